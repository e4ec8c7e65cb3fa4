#include "tools/bazel_check.h"

namespace cmapsim {
inline namespace tools {

void ApplyTo(const BazelTest& bazel, std::chrono::steady_clock::time_point begin,
             CheckOptions& options) {
  if (bazel.seed) options.seed = *bazel.seed;
  options.shard = {.index = bazel.shard_index, .total = bazel.shard_total};
  if (!bazel.filter.empty()) options.clause = bazel.filter;
  options.findings_folder = bazel.FindingsFolder();
  if (bazel.timeout.count() > 0) options.shrink_deadline = begin + bazel.timeout * 3 / 4;
}

}  // namespace tools
}  // namespace cmapsim
