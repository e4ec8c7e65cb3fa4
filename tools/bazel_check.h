// Turns what Bazel tells a test into the options of a check.
//
//   ApplyTo(*bazel, std::chrono::steady_clock::now(), options);
#pragma once

#include <chrono>

#include "tools/bazel_variables.h"
#include "tools/commands/core/check_run.h"

namespace cmapsim {
inline namespace tools {

// Copies Bazel's seed, shard, filter and output paths into `options`. Shrinking ends when three
// quarters of the test's timeout have passed since `begin`; the rest is for reports. An empty
// `service` becomes "sim", or "both" if an option is about a daemon.
void ApplyTo(const BazelTest& bazel, std::chrono::steady_clock::time_point begin,
             CheckOptions& options);

}  // namespace tools
}  // namespace cmapsim
