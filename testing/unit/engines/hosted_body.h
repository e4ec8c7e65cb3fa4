// Runs a body on the virtual host (host_engine.h), in a forked process. That is many
// times as fast as a world, but the virtual host refuses what it cannot do exactly.
//
//   PreloadVirtualHost(argv);                             // before main
//   const ErrorOr<BodyEnd> end = RunHosted(body, context, output);   // the error says why not
//
// The run has no effect outside of its process, so the caller can discard it and use a world.
#pragma once

#include <string>

#include "sim/core/error_or.h"
#include "testing/unit/forked_body.h"

namespace cmapsim {
inline namespace unit {

// Executes the program again with the virtual host's library, unless it has that or cannot use it.
void PreloadVirtualHost(char** argv);

// The error completes "The cases run in worlds, because ...". `output` gets what the body has
// written on standard output. The caller decides whether to call CollectCoverage.
[[nodiscard]] ErrorOr<BodyEnd> RunHosted(void (*body)(void* context), void* context,
                                         std::string& output);

}  // namespace unit
}  // namespace cmapsim
