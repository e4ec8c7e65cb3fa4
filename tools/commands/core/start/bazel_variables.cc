#include "tools/commands/core/start/bazel_variables.h"

#include <algorithm>
#include <cstdlib>
#include <exception>
#include <fstream>

#include "conformance/report/terminal/wrap.h"
#include "sim/core/text.h"
#include "tools/commands/core/command.h"
#include "tools/commands/core/output.h"

namespace cmapsim {
inline namespace tools {
namespace {

std::string FindingsDirectoryIn(const std::string& directory) {
  return directory.empty() ? "cmapsim-findings" : directory + "/cmapsim-findings";
}

std::string TextOf(const Variable& variable, const char* name) {
  const char* value = variable(name);
  return value == nullptr ? "" : value;
}

bool AsksForDaemon(const TargetOptions& target) {
  return !target.corosync.empty() || !target.corosync_library_dir.empty() ||
         !target.service_command.empty() || target.real_time;
}

}  // namespace

ErrorOr<BazelTest> ReadBazelTest(const Variable& variable) {
  std::string error;
  // Returns nothing if the variable is absent or empty.
  const auto number_of = [&]<typename Number>(const char* name, Number /*type*/) {
    const std::string text = TextOf(variable, name);
    const auto number = ParseNumber<Number>(text);
    if (!number && !text.empty() && error.empty()) {
      error.append(name).append("=").append(text).append(": not a number, or out of range");
    }
    return number;
  };
  BazelTest bazel;
  bazel.seed = number_of("TEST_RANDOM_SEED", uint64_t());
  // A test without shards lacks the next two variables, or has 0 in both.
  bazel.shard_total = number_of("TEST_TOTAL_SHARDS", int32_t()).value_or(0);
  bazel.shard_index = number_of("TEST_SHARD_INDEX", int32_t()).value_or(0);
  bazel.shard_status_file = TextOf(variable, "TEST_SHARD_STATUS_FILE");
  bazel.filter = TextOf(variable, "TESTBRIDGE_TEST_ONLY");
  bazel.fail_fast = TextOf(variable, "TESTBRIDGE_TEST_RUNNER_FAIL_FAST") == "1";
  bazel.xml_output_file = TextOf(variable, "XML_OUTPUT_FILE");
  bazel.outputs_dir = TextOf(variable, "TEST_UNDECLARED_OUTPUTS_DIR");
  bazel.tmpdir = TextOf(variable, "TEST_TMPDIR");
  bazel.timeout = std::chrono::seconds(number_of("TEST_TIMEOUT", int32_t()).value_or(0));
  bazel.infrastructure_failure_file = TextOf(variable, "TEST_INFRASTRUCTURE_FAILURE_FILE");
  if (!error.empty()) return Error(error);
  if (bazel.shard_total == 0) bazel.shard_total = 1;
  if (bazel.shard_index < 0 || bazel.shard_total < 0 || bazel.shard_index >= bazel.shard_total) {
    return Error("TEST_SHARD_INDEX=" + std::to_string(bazel.shard_index) +
                 ": must be less than TEST_TOTAL_SHARDS, which is " +
                 std::to_string(bazel.shard_total));
  }
  return bazel;
}

int RunTestProgram(const char* speaker, int (*run)(int, char**), int argc, char** argv) {
  g_speaker = speaker;
  SurviveSigpipe();
  try {
    return run(argc, argv);
  } catch (const std::exception& e) {
    return FailWith(std::string("internal error: ") + e.what());
  }
}

ErrorOr<BazelTest> BeginBazelTest() {
  auto bazel = ReadBazelTest([](const char* name) { return std::getenv(name); });
  if (bazel && !bazel->shard_status_file.empty() && !std::ofstream(bazel->shard_status_file)) {
    return Error("TEST_SHARD_STATUS_FILE=" + bazel->shard_status_file +
                 ": cannot create this file");
  }
  return bazel;
}

std::string BazelTest::FindingsDirectory() const {
  return FindingsDirectoryIn(outputs_dir.empty() ? tmpdir : outputs_dir);
}

void ApplyBazelSettings(const BazelTest& bazel, std::chrono::steady_clock::time_point begin,
                        CheckOptions& options) {
  if (options.service.empty()) options.service = AsksForDaemon(options.target) ? "both" : "sim";
  SearchOptions& search = options.search;
  if (bazel.seed) search.seed = bazel.seed;
  search.limits.shard = {.index = bazel.shard_index, .total = bazel.shard_total};
  if (!bazel.filter.empty()) search.clause = bazel.filter;
  if (bazel.fail_fast) options.fail_fast = true;
  search.findings = bazel.FindingsDirectory();
  search.junit = bazel.xml_output_file;
  if (!bazel.outputs_dir.empty()) search.json = bazel.outputs_dir + "/result.json";
  if (bazel.timeout.count() > 0) options.shrink_deadline = begin + bazel.timeout * 3 / 4;
}

void NoteUnusedFilter(const BazelTest& bazel) {
  if (bazel.filter.empty()) return;
  Inform("cmapsim: note: --test_filter=" + bazel.filter +
         " has no effect on this test; only cmap_conformance_test supports it");
}

void ReportMachineFailure(const BazelTest& bazel, const std::string& what) {
  if (bazel.infrastructure_failure_file.empty()) return;
  // The first line names the part that failed, and the second one gives the reason.
  std::string line = what;
  std::replace(line.begin(), line.end(), '\n', ' ');
  std::ofstream(bazel.infrastructure_failure_file) << "machine\n" << line << '\n';
}

std::string FindingsDirectory(const Variable& variable) {
  return FindingsDirectoryIn(TextOf(variable, "TEST_UNDECLARED_OUTPUTS_DIR"));
}

}  // namespace tools
}  // namespace cmapsim
