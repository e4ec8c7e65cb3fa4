#include "tools/commands/core/start/bazel_variables.h"

#include <gtest/gtest.h>

#include <fstream>
#include <iterator>
#include <map>
#include <string>

namespace cmapsim {
inline namespace tools {
namespace {

using Environment = std::map<std::string, std::string>;

Variable VariablesOf(const Environment& environment) {
  return [&environment](const char* name) -> const char* {
    const auto at = environment.find(name);
    return at == environment.end() ? nullptr : at->second.c_str();
  };
}

ErrorOr<BazelTest> Read(const Environment& environment) {
  return ReadBazelTest(VariablesOf(environment));
}

TEST(BazelTestEnvironment, IsReadAsBazelDocumentsIt) {
  const auto bazel = Read({{"TEST_RANDOM_SEED", "17"},
                           {"TEST_SHARD_INDEX", "2"},
                           {"TEST_TOTAL_SHARDS", "3"},
                           {"TEST_SHARD_STATUS_FILE", "/status"},
                           {"TESTBRIDGE_TEST_ONLY", "cmap_get.*"},
                           {"TESTBRIDGE_TEST_RUNNER_FAIL_FAST", "1"},
                           {"XML_OUTPUT_FILE", "/test.xml"},
                           {"TEST_UNDECLARED_OUTPUTS_DIR", "/outputs"},
                           {"TEST_TMPDIR", "/tmpdir"},
                           {"TEST_TIMEOUT", "60"}});
  ASSERT_TRUE(bazel) << bazel.error();
  EXPECT_EQ(bazel->xml_output_file, "/test.xml");
  EXPECT_EQ(bazel->shard_status_file, "/status");
  const std::chrono::steady_clock::time_point begin{};
  CheckOptions options;
  ApplyBazelSettings(*bazel, begin, options);
  EXPECT_EQ(options.search.seed, 17U);
  EXPECT_EQ(options.search.limits.shard.index, 2);
  EXPECT_EQ(options.search.limits.shard.total, 3);
  EXPECT_EQ(options.search.clause, "cmap_get.*");
  EXPECT_TRUE(options.fail_fast);
  EXPECT_EQ(options.search.findings, "/outputs/cmapsim-findings");
  EXPECT_EQ(options.shrink_deadline, begin + std::chrono::seconds(45));
}

TEST(BazelTestEnvironment, MayBeAbsentOrEmpty) {
  for (const Environment& environment : {Environment{}, Environment{{"TEST_RANDOM_SEED", ""},
                                                                    {"TEST_TOTAL_SHARDS", "0"},
                                                                    {"TEST_SHARD_INDEX", "0"},
                                                                    {"TEST_TIMEOUT", ""}}}) {
    const auto bazel = Read(environment);
    ASSERT_TRUE(bazel) << bazel.error();
    CheckOptions options;
    ApplyBazelSettings(*bazel, {}, options);
    EXPECT_EQ(options.search.seed, std::nullopt);
    EXPECT_EQ(options.search.limits.shard.total, 1);
    EXPECT_EQ(options.search.clause, "*");
    EXPECT_EQ(options.search.findings, "cmapsim-findings");
    EXPECT_EQ(options.shrink_deadline, std::chrono::steady_clock::time_point::max());
  }
}

TEST(ApplyBazelSettings, RunsADaemonThatIsNamedUnlessTheServiceIsGiven) {
  const auto service = [](const std::string& given, std::string TargetOptions::*option) {
    CheckOptions options;
    options.service = given;
    options.target.*option = "/my/build";
    ApplyBazelSettings({}, {}, options);
    return options.service;
  };
  EXPECT_EQ(service("", &TargetOptions::library), "sim");
  EXPECT_EQ(service("", &TargetOptions::corosync), "both");
  EXPECT_EQ(service("", &TargetOptions::corosync_library_dir), "both");
  EXPECT_EQ(service("", &TargetOptions::service_command), "both");
  EXPECT_EQ(service("sim", &TargetOptions::corosync), "sim");
}

TEST(BazelTestEnvironment, WithoutUndeclaredOutputsFindingsGoToTheTemporaryDirectory) {
  CheckOptions options;
  ApplyBazelSettings(*Read({{"TEST_TMPDIR", "/tmpdir"}}), {}, options);
  EXPECT_EQ(options.search.findings, "/tmpdir/cmapsim-findings");
}

// A command does not use TEST_TMPDIR, and ignores malformed variables that it does not need.
TEST(BazelTestEnvironment, GivesACommandTheDirectoryOfOutputs) {
  const auto directory = [](const Environment& environment) {
    return FindingsDirectory(VariablesOf(environment));
  };
  EXPECT_EQ(directory({{"TEST_UNDECLARED_OUTPUTS_DIR", "/outputs"}}), "/outputs/cmapsim-findings");
  EXPECT_EQ(directory({{"TEST_UNDECLARED_OUTPUTS_DIR", ""}}), "cmapsim-findings");
  EXPECT_EQ(directory({{"TEST_TMPDIR", "/tmpdir"}, {"TEST_TIMEOUT", "x"}}), "cmapsim-findings");
  EXPECT_EQ(directory({}), "cmapsim-findings");
}

TEST(NoteUnusedFilter, SpeaksOnlyIfThereIsAFilter) {
  const auto said = [](const Environment& environment) {
    testing::internal::CaptureStderr();
    NoteUnusedFilter(*Read(environment));
    return testing::internal::GetCapturedStderr();
  };
  EXPECT_EQ(said({}), "");
  EXPECT_EQ(said({{"TESTBRIDGE_TEST_ONLY", "a*"}}).find("cmapsim: note: --test_filter=a* "), 0U);
}

TEST(ReportMachineFailure, WritesThePartAndTheReasonInTwoLines) {
  const std::string path = testing::TempDir() + "/infrastructure_failure";
  const auto bazel = Read({{"TEST_INFRASTRUCTURE_FAILURE_FILE", path}});
  ASSERT_TRUE(bazel) << bazel.error();
  ReportMachineFailure(*bazel, "the disk\nis full");
  std::ifstream file(path);
  EXPECT_EQ(std::string(std::istreambuf_iterator<char>(file), {}), "machine\nthe disk is full\n");
  ReportMachineFailure(*Read({}), "nobody asked");
  ReportMachineFailure(*Read({{"TEST_INFRASTRUCTURE_FAILURE_FILE", "/no/such/file"}}), "as well");
}

TEST(BazelTestEnvironment, AMalformedVariableIsNamed) {
  for (const auto& [name, value] : Environment{{"TEST_RANDOM_SEED", "-1"},
                                               {"TEST_TOTAL_SHARDS", "two"},
                                               {"TEST_SHARD_INDEX", "1"},
                                               {"TEST_TIMEOUT", "1e9"}}) {
    const auto bazel = Read({{name, value}});
    ASSERT_FALSE(bazel) << name;
    EXPECT_EQ(bazel.error().find(name + "=" + value), 0U) << bazel.error();
  }
}

}  // namespace
}  // namespace tools
}  // namespace cmapsim
