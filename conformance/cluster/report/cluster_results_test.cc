#include "conformance/cluster/report/cluster_results.h"

#include <gtest/gtest.h>

#include "conformance/cluster/judge/cluster_for_test.h"

namespace cmapsim {
inline namespace report {
namespace {

TEST(OutcomeOfClusters, IsIncompleteByOneRealRunThatIsNotJudged) {
  MadeUpCluster delayed =
      MadeUpCluster(2, "").OfAll(0, ev::RealTime()).OfAll(1, ev::Delayed{kNotableDelay});
  RecordedTarget results = NewClusterRecord(1, "*");
  const ClusterTrace judged = delayed.Judged(9);
  AddClusterRun(delayed.Event(5, "a", ev::Spins{kSecond, Spin::kNoClient}).Judged(9), results);
  AddClusterRun(judged, results);
  EXPECT_EQ(OutcomeOfClusters(results).status, 2);
  EXPECT_TRUE(WhyNotComplete(results).starts_with("in 1 run, daemon.spin/no-client"));
}

TEST(OutcomeOfClusters, CountsARowThatIsDownOnlyInAStrictTable) {
  RecordedTarget results = NewClusterRecord(1, "*");
  FailureTable& table = results.clusters.table;
  table.rows = {{.severity = Severity::kDown}};
  EXPECT_EQ(OutcomeOfClusters(results).status, 0);
  table.is_strict = true;
  EXPECT_EQ(OutcomeOfClusters(results).status, 1);
  table.rows[0].is_allowed = true;
  EXPECT_EQ(OutcomeOfClusters(results).status, 0);
}

TEST(OutcomeOfClusters, KeepsTheVerdictOfTheShardThatBlamesTheBuild) {
  RecordedTarget results = NewClusterRecord(1, "*");
  ClusterFinding finding = {{.id = "group.order", .runs = 2}};
  finding.repeats = {{24, 5}, {24, 3}};
  finding.is_by_chance = true;
  results.clusters.Add(finding);
  results.clusters.Add(finding);
  EXPECT_EQ(OutcomeOfClusters(results).line,
            "nothing new found in 0 runs; 1 finding also occurred on the reference build");
  EXPECT_NE(FormatClusterFindings(results).find(
                "not new: reproduced in 5 of 24 variations of the plan, and in 3 of 24"),
            std::string::npos);
  finding.rank = 9;
  finding.repeats.on_build.showing = 24;
  finding.is_by_chance = false;
  EXPECT_EQ(results.clusters.Add(finding).repeats.on_build.showing, 24);
  EXPECT_EQ(OutcomeOfClusters(results).status, 1);
}

TEST(ClusterResults, SayWhatAWrittenPlanHasLeftUnjudged) {
  const auto after = [](NotJudgedReason omission) {
    ClusterTrace trace;
    trace.events.emplace_back(TimeAndNode(), ev::LeftOut{omission, "daemon.growth", "it", "so"});
    RecordedTarget results = NewClusterRecord(1, "*");
    AddOmissionsOfWrittenPlan("cut.yaml", trace, results);
    const Outcome outcome = OutcomeOfClusters(results);
    return std::to_string(outcome.status) + " " + outcome.line;
  };
  EXPECT_EQ(after(NotJudgedReason::kInapplicable), "0 nothing found in 0 runs");
  EXPECT_EQ(after(NotJudgedReason::kPartial),
            "0 nothing found in 0 runs; the daemons' memory use is not judged");
  EXPECT_EQ(after(NotJudgedReason::kAsked),
            "2 nothing found in 0 runs; not complete: daemon.growth is not judged in cut.yaml: so");
}

}  // namespace
}  // namespace report
}  // namespace cmapsim
