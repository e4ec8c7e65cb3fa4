#include "conformance/compare/result_file.h"

#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "conformance/report/made_up_reports.h"

namespace cmapsim {
inline namespace compare {
namespace {

using namespace report::made_up;

auto ReadTargets(std::string_view text, const std::string& path) {
  return ReadResults(text, path, ResultKinds::kOnlyTargets).map([](const ResultFile& file) {
    return file.targets;
  });
}

TargetReport SavedReport() {
  TargetReport report = Report({});
  report.target.version = "3.1.7";
  report.target.transport = Transport::kSocket;
  report.target.calls_without_row = {"process_vm_readv of libx.so"};
  report.target.lacking_functions = {"cmap_inc"};
  report.seed = UINT64_MAX;
  report.results.push_back({.clause = "cmap_dispatch.one",
                            .property = "dispatch/one/a",
                            .verdict = kFail,
                            .compatible = Verdict::kUnexpectedPass,
                            .cases = 3,
                            .situation = "deleted_tracker.only",
                            .detail = "expected \"this\",\n got \xff that",
                            .plan = "findings/a.yaml"});
  report.results.push_back({.clause = "cmap_dispatch.all",
                            .property = "",
                            .detail = "no property",
                            .reason = "it is so"});
  report.search_time = std::chrono::milliseconds(1234);
  return report;
}

nlohmann::json JsonOf(const TargetReport& report) {
  return nlohmann::json::parse(FormatJson(RecordsOf({{report}})));
}

TEST(Json, HasTheKeysThatScriptsRelyOn) {
  const auto json = JsonOf(SavedReport());
  ASSERT_EQ(json.size(), 1u);
  const auto& one = json[0];
  EXPECT_EQ(one["target"]["name"], "libcmap, simulated, shm");
  EXPECT_EQ(one["target"]["library"], "/lib/libcmap.so.4");
  EXPECT_EQ(one["target"]["sha256"], "ab12");
  EXPECT_EQ(one["target"]["version"], "3.1.7");
  EXPECT_EQ(one["target"]["service"], "sim");
  EXPECT_EQ(one["target"]["transport"], "socket");
  EXPECT_EQ(one["target"]["calls_without_row"][0], "process_vm_readv of libx.so");
  EXPECT_EQ(one["target"]["not_offered"][0], "cmap_inc");
  EXPECT_EQ(one["seed"], UINT64_MAX);
  const auto& result = one["results"][0];
  EXPECT_EQ(result["clause"], "cmap_dispatch.one");
  EXPECT_EQ(result["property"], "dispatch/one/a");
  EXPECT_EQ(result["verdict"], "fail");
  EXPECT_EQ(result["compatible"], "unexpected pass");
  EXPECT_EQ(result["cases"], 3);
  EXPECT_EQ(result["situation"], "deleted_tracker.only");
  EXPECT_EQ(result["plan"], "findings/a.yaml");
  EXPECT_EQ(one["results"][1]["situation"], "usual");
  EXPECT_TRUE(one["results"][1]["plan"].is_null());
  EXPECT_EQ(one["results"][1]["detail"], "no property (known: it is so)");
}

TEST(Json, CountsResultsByVerdict) {
  const auto json = JsonOf(SavedReport());
  EXPECT_EQ(json[0]["counts"]["fail"], 1);
  EXPECT_EQ(json[0]["counts"]["not reached"], 1);
  EXPECT_EQ(json[0]["counts"]["pass"], 0);
  EXPECT_EQ(json[0]["counts"].size(), 8u);
  EXPECT_EQ(json[0]["counts"]["flaky"], 0);
  EXPECT_TRUE(json[0]["trouble"].is_null());
  EXPECT_EQ(json[0]["compatible_counts"]["unexpected pass"], 1);
}

TEST(Json, OfNothingIsAnEmptyArray) { EXPECT_EQ(FormatJson(RecordsOf({})), "[]\n"); }

TEST(ReadResults, ReadsWhatWasWritten) {
  TargetReport report = SavedReport();
  report.search_time = {};
  report.problem = "interrupted";
  report.situations = {
      {"a", "of.another_version", kFail, kPass, 9, 2, {{"CS_OK", 7}}, {}, "so", true}};
  report.causes = {{"a", "usual", 2, 9, "wrong", "a.yaml", "p", {"b"}}};
  report.lacking = {{"c", 1, {"part"}}};
  report.traces = {{"a.yaml", "12", {"0 = finished"}}};
  const std::string text = FormatJson(RecordsOf({{report}}));
  const auto targets = ReadTargets(text, "new.json");
  ASSERT_TRUE(targets) << targets.error();
  EXPECT_EQ(FormatJson(*targets), text);
}

// A result file as an earlier version wrote it.
constexpr std::string_view kFile = R"([{
  "target": {"name": "t", "library": "/l", "sha256": "ab", "version": ""},
  "seed": 3, "cases": 10, "trouble": null,
  "results": [
    {"clause": "a", "property": "p/1", "verdict": "pass", "compatible": "pass", "cases": 2,
     "detail": "", "plan": null},
    {"clause": "a", "property": "p/2", "verdict": "fail", "compatible": "fail", "cases": 3,
     "detail": "wrong", "plan": "x.yaml"}]
}])";

TEST(ReadResults, AddsUpTheResultsOfAClause) {
  const auto targets = ReadTargets(kFile, "old.json");
  ASSERT_TRUE(targets) << targets.error();
  ASSERT_EQ(targets->size(), 1u);
  const RecordedTarget& target = targets->front();
  EXPECT_EQ(target.seed, 3u);
  EXPECT_FALSE(target.has_situations);
  const std::vector<ClauseResults> clauses = ClausesOf(target);
  ASSERT_EQ(clauses.size(), 1u);
  EXPECT_EQ(clauses[0].sum.verdict, kFail);
  EXPECT_EQ(clauses[0].sum.cases, 5);
  EXPECT_EQ(clauses[0].sum.detail, "wrong");
  EXPECT_EQ(clauses[0].sum.plan, "x.yaml");
}

std::string ErrorOf(const std::string& text) {
  const auto targets = ReadTargets(text, "old.json");
  return targets ? "none" : targets.error();
}

std::string Replaced(std::string_view from, std::string_view to) {
  std::string text(kFile);
  text.replace(text.find(from), from.size(), to);
  return text;
}

TEST(ReadResults, SaysWhatIsWrongAndWhere) {
  EXPECT_TRUE(ErrorOf(std::string(kFile.substr(0, 100))).starts_with("old.json:3: invalid JSON"));
  EXPECT_TRUE(ErrorOf("{}").starts_with("old.json: not a JSON array of targets"));
  EXPECT_TRUE(
      ErrorOf(Replaced("\"seed\": 3,", "")).starts_with("old.json: target 1: seed is missing"));
  EXPECT_TRUE(ErrorOf(Replaced("\"cases\": 3", "\"cases\": \"3\""))
                  .starts_with("old.json: target 1.results[1].cases: expected a number"));
  EXPECT_TRUE(ErrorOf(Replaced("\"fail\"", "\"fails\"")).find("fails is not a valid verdict") !=
              std::string::npos);
  EXPECT_TRUE(ErrorOf("").starts_with("old.json:1: invalid JSON"));
}

}  // namespace
}  // namespace compare
}  // namespace cmapsim
