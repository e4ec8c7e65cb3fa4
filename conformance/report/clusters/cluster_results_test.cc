#include "conformance/report/clusters/cluster_results.h"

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

}  // namespace
}  // namespace report
}  // namespace cmapsim
