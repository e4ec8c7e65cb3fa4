#include "conformance/cluster/report/compare_ids.h"

#include <gtest/gtest.h>

#include <optional>

#include "conformance/cluster/report/cluster_results.h"
#include "conformance/cluster/report/recorded_target.h"
#include "conformance/compare/compare.h"
#include "conformance/compare/result_file.h"

namespace cmapsim {
inline namespace compare {
namespace {

using enum Change::Kind;

// A search of 500 runs, of which so many have shown the id. All of them show another id of its
// clause, which must hide nothing.
RecordedTarget SearchWithFinding(int64_t runs, ClusterFinding finding = {}) {
  RecordedTarget search = NewClusterRecord(1, "*");
  search.target.library_sha256 = search.clusters.old_build_sha256 = "1";
  search.cases = 500;
  search.clusters.written_plans = {"a.yaml"};
  search.clusters.Add({{.id = "group.gap/other", .runs = 500}});
  finding.id = "group.gap/x";
  finding.runs = runs;
  if (runs > 0) search.clusters.Add(finding);
  if (runs == 0 && finding.repeats.on_build.runs > 0)
    search.clusters.absent[finding.id] = finding.repeats;
  return ReadResults(FormatJson({Concluded(search)}), "a.json").value().targets.at(0);
}

ClusterFinding FindingWith(RepeatedRuns repeats, RepeatedRuns on_old_build = {},
                           bool is_written = false, bool is_expected = false) {
  ClusterFinding finding;
  finding.repeats = {repeats, on_old_build};
  finding.written_plans.resize(is_written ? 1 : 0, "a.yaml");
  finding.is_expected = is_expected;
  return finding;
}

std::optional<Change::Kind> KindOfChange(const RecordedTarget& before,
                                         const RecordedTarget& after) {
  const std::vector<Change> changes = Compare({before}, {after}).changes;
  if (changes.empty()) return std::nullopt;
  EXPECT_EQ(changes.size(), 1U);
  EXPECT_EQ(changes[0].clause, "group.gap/x");
  return changes[0].kind;
}

TEST(CompareIds, CountsANewIdUnlessItIsRareAndDoesNotComeAgain) {
  EXPECT_EQ(KindOfChange(SearchWithFinding(0), SearchWithFinding(3)), kNewlyFailing);
  EXPECT_EQ(KindOfChange(SearchWithFinding(0), SearchWithFinding(1, FindingWith({8, 1}))),
            kNewlyFailing);
  EXPECT_EQ(KindOfChange(SearchWithFinding(0), SearchWithFinding(1, FindingWith({8, 0}))),
            kByChance);
  EXPECT_EQ(KindOfChange(SearchWithFinding(0),
                         SearchWithFinding(1, FindingWith({8, 0}, {}, /*is_written=*/true))),
            kNewlyFailing);
}

TEST(CompareIds, AsksTheOldBuild) {
  EXPECT_EQ(KindOfChange(SearchWithFinding(0), SearchWithFinding(1, FindingWith({8, 0}, {8, 0}))),
            kNewlyFailing);
  RecordedTarget after = SearchWithFinding(3, FindingWith({}, {2, 1}));
  EXPECT_EQ(KindOfChange(SearchWithFinding(0), after), kByChance);
  after.clusters.old_build_sha256 = "of another build";
  EXPECT_EQ(KindOfChange(SearchWithFinding(0), after), kNewlyFailing);
}

TEST(CompareIds, CountsAnOldIdIfItComesFarMoreOftenOrInAWrittenPlan) {
  EXPECT_EQ(KindOfChange(SearchWithFinding(20), SearchWithFinding(35)), std::nullopt);
  EXPECT_EQ(KindOfChange(SearchWithFinding(90), SearchWithFinding(20)), std::nullopt);
  EXPECT_EQ(
      KindOfChange(SearchWithFinding(20), SearchWithFinding(90, FindingWith({}, {}, false, true))),
      kNewlyFailing);
  EXPECT_EQ(KindOfChange(SearchWithFinding(20),
                         SearchWithFinding(20, FindingWith({}, {}, /*is_written=*/true))),
            kNewlyFailing);
}

TEST(CompareIds, CountsAKnownDefectThatIsBackWithAllDelays) {
  EXPECT_EQ(
      KindOfChange(SearchWithFinding(0), SearchWithFinding(4, FindingWith({}, {}, false, true))),
      kByChance);
  EXPECT_EQ(KindOfChange(SearchWithFinding(0),
                         SearchWithFinding(1, FindingWith({8, 3}, {8, 0}, true, true))),
            kNewDeparture);
  EXPECT_EQ(KindOfChange(SearchWithFinding(0),
                         SearchWithFinding(1, FindingWith({8, 8}, {8, 0}, true, true))),
            kNewlyFailing);
}

TEST(CompareIds, TakesTheVerdictOfTheReference) {
  ClusterFinding rare = FindingWith({96, 3}, {96, 0});
  rare.is_by_chance = true;
  EXPECT_EQ(KindOfChange(SearchWithFinding(0), SearchWithFinding(3, rare)), kByChance);
  RecordedTarget blamed = SearchWithFinding(3, FindingWith({24, 20}, {24, 1}));
  EXPECT_EQ(KindOfChange(SearchWithFinding(0), blamed), kNewlyFailing);
  EXPECT_EQ(KindOfChange(SearchWithFinding(1), blamed), kNewlyFailing);
  blamed.clusters.old_build_sha256.clear();
  EXPECT_EQ(KindOfChange(blamed, blamed), std::nullopt);
  EXPECT_EQ(KindOfChange(SearchWithFinding(3, rare), blamed), kNewlyFailing);
  rare.repeats = {{24, 20}, {24, 20}};
  EXPECT_EQ(KindOfChange(SearchWithFinding(3, rare), blamed), std::nullopt);
}

TEST(CompareIds, CallsNothingFixedAfterAnotherPlanUnlessTheOldOneWasRepeated) {
  RecordedTarget before = SearchWithFinding(90);
  before.identity.shard.inputs = {{"plan", "old.yaml", "", "12"}};
  EXPECT_EQ(KindOfChange(before, SearchWithFinding(0)), kNotRetested);
  EXPECT_EQ(KindOfChange(before, SearchWithFinding(0, FindingWith({24, 0}, {24, 9}))), kFixed);
}

TEST(CompareIds, CallsNothingFixedThatChanceExplains) {
  EXPECT_EQ(KindOfChange(SearchWithFinding(9), SearchWithFinding(0)), kByChance);
  EXPECT_EQ(KindOfChange(SearchWithFinding(90), SearchWithFinding(0)), kFixed);
  EXPECT_EQ(KindOfChange(SearchWithFinding(9), SearchWithFinding(0, FindingWith({8, 0}))),
            kByChance);
  EXPECT_EQ(KindOfChange(SearchWithFinding(9), SearchWithFinding(0, FindingWith({96, 0}, {96, 4}))),
            kByChance);
  EXPECT_EQ(KindOfChange(SearchWithFinding(9), SearchWithFinding(0, FindingWith({24, 0}, {24, 9}))),
            kFixed);
  // One clean run of a written plan proves a fix, unless the finding is known or intermittent.
  EXPECT_EQ(KindOfChange(SearchWithFinding(1, FindingWith({}, {}, /*is_written=*/true)),
                         SearchWithFinding(0)),
            kFixed);
  EXPECT_EQ(KindOfChange(SearchWithFinding(1, FindingWith({}, {}, true, /*is_expected=*/true)),
                         SearchWithFinding(0)),
            kByChance);
  EXPECT_EQ(KindOfChange(SearchWithFinding(1, FindingWith({8, 5}, {}, /*is_written=*/true)),
                         SearchWithFinding(0)),
            kByChance);
  const RecordedTarget steady = SearchWithFinding(1, FindingWith({8, 8}, {}, /*is_written=*/true));
  EXPECT_EQ(KindOfChange(steady, SearchWithFinding(0)), kFixed);
  EXPECT_EQ(KindOfChange(steady, SearchWithFinding(0, FindingWith({24, 1}))), kByChance);
}

}  // namespace
}  // namespace compare
}  // namespace cmapsim
