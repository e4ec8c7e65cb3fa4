// Reads the environment variables that Bazel sets for a test (see its test encyclopedia).
//
//   auto bazel = ReadBazelTest(&std::getenv);         // the error names a malformed variable
//   options.seed = bazel->seed.value_or(1);           // --runs_per_test: each run has its own
//   options.directory = FindingsDirectory(&std::getenv);    // a command may run in a test
//
// No other code of cmapsim reads these variables, except tests. If the program is run by hand, all
// are absent.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>

#include "sim/core/error_or.h"
#include "tools/commands/core/check_run.h"

namespace cmapsim {
inline namespace tools {

// Returns the value of an environment variable, or null if it is not set.
using Variable = std::function<const char*(const char* name)>;

// The settings that Bazel gives a test in its environment.
struct BazelTest {
  std::optional<uint64_t> seed;   // TEST_RANDOM_SEED
  int32_t shard_index = 0;        // TEST_SHARD_INDEX
  int32_t shard_total = 1;        // TEST_TOTAL_SHARDS
  std::string shard_status_file;  // TEST_SHARD_STATUS_FILE: made, to say that shards are understood
  std::string filter;             // TESTBRIDGE_TEST_ONLY: a glob of clauses
  bool fail_fast = false;         // TESTBRIDGE_TEST_RUNNER_FAIL_FAST
  std::string xml_output_file;    // XML_OUTPUT_FILE
  std::string outputs_dir;        // TEST_UNDECLARED_OUTPUTS_DIR
  std::string tmpdir;             // TEST_TMPDIR; empty: not run by Bazel
  std::chrono::seconds timeout{0};  // TEST_TIMEOUT; 0: none
  // TEST_INFRASTRUCTURE_FAILURE_FILE: the test writes here if the machine caused its failure, and
  // not the tested library.
  std::string infrastructure_failure_file;

  // The directory for a test's findings: in outputs_dir, else in tmpdir, else in the working
  // directory.
  [[nodiscard]] std::string FindingsDirectory() const;
};

[[nodiscard]] ErrorOr<BazelTest> ReadBazelTest(const Variable& variable);

// Calls `run`, the main function of a test's program, and returns its exit status. Messages begin
// with `speaker`, and an exception becomes one of them.
[[nodiscard]] int RunTestProgram(const char* speaker, int (*run)(int, char**), int argc,
                                 char** argv);

// Reads the variables of this process, and tells Bazel that it understands shards.
[[nodiscard]] ErrorOr<BazelTest> BeginBazelTest();

// Copies Bazel's seed, shard, filter and output paths into `options`. Shrinking ends when three
// quarters of the test's timeout have passed since `begin`; the rest is for reports. An empty
// `service` becomes "sim", or "both" if an option is about a daemon.
void ApplyBazelSettings(const BazelTest& bazel, std::chrono::steady_clock::time_point begin,
                        CheckOptions& options);

// Prints a note if --test_filter is given to a test that has no use for it. It is no error, because
// Bazel gives one filter to all tests of a command.
void NoteUnusedFilter(const BazelTest& bazel);

// Tells Bazel that the machine caused the test's failure, and why. Does nothing if Bazel names no
// file, or if the file cannot be written. The test fails anyway.
void ReportMachineFailure(const BazelTest& bazel, const std::string& what);

// The directory for a command's findings: among the outputs of the test that runs it, else in the
// working directory.
[[nodiscard]] std::string FindingsDirectory(const Variable& variable);

}  // namespace tools
}  // namespace cmapsim
