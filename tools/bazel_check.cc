#include "tools/bazel_check.h"

namespace cmapsim {
inline namespace tools {
namespace {

bool AsksForDaemon(const TargetOptions& target) {
  return !target.corosync.empty() || !target.corosync_library_dir.empty() ||
         !target.service_command.empty() || target.real_time;
}

}  // namespace

void ApplyTo(const BazelTest& bazel, std::chrono::steady_clock::time_point begin,
             CheckOptions& options) {
  if (options.service.empty()) options.service = AsksForDaemon(options.target) ? "both" : "sim";
  SearchOptions& search = options.search;
  if (bazel.seed) search.seed = bazel.seed;
  search.limits.shard = {.index = bazel.shard_index, .total = bazel.shard_total};
  if (!bazel.filter.empty()) search.clause = bazel.filter;
  search.findings = bazel.FindingsDirectory();
  search.junit = bazel.xml_output_file;
  if (!bazel.outputs_dir.empty()) search.json = bazel.outputs_dir + "/result.json";
  if (bazel.timeout.count() > 0) options.shrink_deadline = begin + bazel.timeout * 3 / 4;
}

}  // namespace tools
}  // namespace cmapsim
