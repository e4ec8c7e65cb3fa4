#include "tools/bazel_variables.h"

#include <algorithm>
#include <cstdlib>
#include <fstream>

#include "sim/core/text.h"

namespace cmapsim {
inline namespace tools {
namespace {

std::string FindingsFolderIn(const std::string& folder) {
  return folder.empty() ? "cmapsim-findings" : folder + "/cmapsim-findings";
}

class Variables {
 public:
  explicit Variables(const Variable& variable) : variable_(variable) {}

  std::string Text(const char* name) {
    const char* value = variable_(name);
    return value == nullptr ? "" : value;
  }

  // Returns nothing if the variable is absent or empty.
  template <typename Number>
  std::optional<Number> NumberOf(const char* name) {
    const std::string text = Text(name);
    if (text.empty()) return std::nullopt;
    const auto number = ParseNumber<Number>(text);
    if (!number && error_.empty()) {
      error_.append(name).append("=").append(text).append(": is no number that it can hold");
    }
    return number;
  }

  [[nodiscard]] const std::string& error() const { return error_; }

 private:
  const Variable& variable_;
  std::string error_;
};

}  // namespace

ErrorOr<BazelTest> ReadBazelTest(const Variable& variable) {
  Variables variables(variable);
  BazelTest bazel;
  bazel.seed = variables.NumberOf<uint64_t>("TEST_RANDOM_SEED");
  // A test without shards has no such variables, or 0 in both.
  bazel.shard_total = variables.NumberOf<int32_t>("TEST_TOTAL_SHARDS").value_or(0);
  bazel.shard_index = variables.NumberOf<int32_t>("TEST_SHARD_INDEX").value_or(0);
  bazel.shard_status_file = variables.Text("TEST_SHARD_STATUS_FILE");
  bazel.filter = variables.Text("TESTBRIDGE_TEST_ONLY");
  bazel.xml_output_file = variables.Text("XML_OUTPUT_FILE");
  bazel.outputs_dir = variables.Text("TEST_UNDECLARED_OUTPUTS_DIR");
  bazel.tmpdir = variables.Text("TEST_TMPDIR");
  bazel.timeout = std::chrono::seconds(variables.NumberOf<int32_t>("TEST_TIMEOUT").value_or(0));
  bazel.infrastructure_failure_file = variables.Text("TEST_INFRASTRUCTURE_FAILURE_FILE");
  if (!variables.error().empty()) return Error(variables.error());
  if (bazel.shard_total == 0) bazel.shard_total = 1;
  if (bazel.shard_index < 0 || bazel.shard_total < 0 || bazel.shard_index >= bazel.shard_total) {
    return Error("TEST_SHARD_INDEX=" + std::to_string(bazel.shard_index) +
                 ": must be below TEST_TOTAL_SHARDS, which is " +
                 std::to_string(bazel.shard_total));
  }
  return bazel;
}

ErrorOr<BazelTest> BeginBazelTest() {
  auto bazel = ReadBazelTest([](const char* name) { return std::getenv(name); });
  if (bazel && !bazel->shard_status_file.empty() && !std::ofstream(bazel->shard_status_file)) {
    return Error("TEST_SHARD_STATUS_FILE=" + bazel->shard_status_file + ": cannot be made");
  }
  return bazel;
}

std::string BazelTest::FindingsFolder() const {
  return FindingsFolderIn(outputs_dir.empty() ? tmpdir : outputs_dir);
}

void ReportMachineFailure(const BazelTest& bazel, const std::string& what) {
  if (bazel.infrastructure_failure_file.empty()) return;
  // The first line names the part that failed, and the second one gives the reason.
  std::string line = what;
  std::replace(line.begin(), line.end(), '\n', ' ');
  std::ofstream(bazel.infrastructure_failure_file) << "machine\n" << line << '\n';
}

std::string FindingsFolder(const Variable& variable) {
  return FindingsFolderIn(Variables(variable).Text("TEST_UNDECLARED_OUTPUTS_DIR"));
}

}  // namespace tools
}  // namespace cmapsim
