#include "conformance/cluster/judge/results/clause_results.h"

#include <gtest/gtest.h>
#include <signal.h>

#include "conformance/cluster/judge/cluster_for_test.h"
#include "conformance/cluster/judge/spec/clauses.h"

namespace cmapsim {
inline namespace cluster {
namespace {

using enum CommandEffect;

MadeUpCluster ThreeNodeCluster() { return {3, "totem.token: 1000"}; }

TEST(ClauseResults, NameTheClausesOfEachJudgeThatStops) {
  const std::pair<MadeUpCluster, std::vector<std::string>> cases[] = {
      {ThreeNodeCluster().Event(2, "a", ev::Effect{kSignalsDaemon, SIGSTOP}),
       {"quorum.stale", "members.prompt", "members.stable"}},
      {ThreeNodeCluster().Event(2, "a", ev::Effect{kSetsKey, 0, "totem.token"}),
       {"members.prompt"}},
      {ThreeNodeCluster().Event(2, "a", ev::Effect{kEditsSetting, 0, "logging.to_stderr"}),
       {"members.prompt", "quorum.votes"}},
      {ThreeNodeCluster().Step(2, "loss: 30%"),
       {"quorum.stale", "members.prompt", "members.stable"}},
      {ThreeNodeCluster().Step(2, "reload: {totem.hold: 900}"), {"members.stable", "reload.keys"}},
      {ThreeNodeCluster().Kill(2, "b").Kill(2, "c").Ring(9, "a", false), {"members.prompt"}},
      {ThreeNodeCluster().Event(2, "a", ev::Effect{kSetsVotes}),
       {"quorum.agreed", "quorum.majority", "quorum.votes"}},
      {ThreeNodeCluster().Event(0, "a", ev::NoProvider()),
       {"quorum.split", "quorum.votes", "members.answers"}},
      {ThreeNodeCluster().OfAll(2, ev::Restless()), {"members.cmap", "daemon.hang"}},
      {ThreeNodeCluster().Step(2, "run: x, status: 0").Kill(2, "a"), {"command.expected"}},
      {ThreeNodeCluster().OfAll(2, ev::Storm{9}),
       {"daemon.crash", "program.exit", "fencing.loop"}}};
  for (const auto& [cluster, clauses] : cases) {
    for (const std::string& clause : clauses) {
      EXPECT_EQ(ThreeNodeCluster().Step(2, "run: date").ResultOf(clause), "held") << clause;
      EXPECT_TRUE(cluster.ResultOf(clause).starts_with("not judged")) << clause;
      EXPECT_EQ(VerdictOfRun(ResultsOfClauses(cluster.Judged(1000), clause)), Verdict::kSkipped)
          << clause;
    }
  }
  EXPECT_EQ(ThreeNodeCluster().ResultOf("group.gap"), "not judged: the plan has `talk: none`");
  EXPECT_EQ(ThreeNodeCluster().ResultOf("resource.nowhere"), "not judged: the plan has no CIB");
}

TEST(ClauseResults, DecideTheVerdictOfARun) {
  const auto verdict = [](const MadeUpCluster& cluster, const std::string& glob) {
    return VerdictOfRun(ResultsOfClauses(cluster.Judged(9), glob));
  };
  EXPECT_EQ(ResultsOfClauses(ThreeNodeCluster().Judged(9), "*").size(), ClusterClauses().size());
  EXPECT_EQ(verdict(ThreeNodeCluster().Event(2, "a", ev::Effect{kSetsVotes}), "*"), Verdict::kPass);
  EXPECT_EQ(verdict(ThreeNodeCluster().Step(2, "run: x, status: 0").Kill(2, "a"), "[cd]*"),
            Verdict::kSkipped);
  const MadeUpCluster crashed = ThreeNodeCluster().Event(2, "a", ev::End{SIGSEGV});
  EXPECT_EQ(verdict(crashed, "daemon.*"), Verdict::kFail);
  const std::string other = "daemon.crash/SIGBUS";
  EXPECT_EQ(verdict(crashed, other), Verdict::kPass);
  EXPECT_EQ(FormatClauseResults(ResultsOfClauses(crashed.Judged(9), other), other).at(0),
            other + ": held");
  EXPECT_EQ(MadeUpCluster(3, "", "allow: daemon.crash")
                .Event(2, "a", ev::End{SIGSEGV})
                .ResultOf("daemon.crash"),
            "violated, but allowed");
}

TEST(ClauseResults, LeaveASplitUnjudgedOnlyIfVotesMayHaveChanged) {
  const auto after = [](const std::string& key) {
    return ThreeNodeCluster()
        .Event(1, "a", ev::Effect{kSetsKey, 0, key})
        .Reach(2, "a")
        .Reach(2, "bc")
        .Ring(9, "a", true)
        .Ring(9, "bc", true)
        .ResultOf("quorum.split");
  };
  EXPECT_EQ(after("nodelist.node.0.rack"), "violated");
  EXPECT_TRUE(after("nodelist.node.0.quorum_votes").starts_with("not judged after 9.0 s"));
}

TEST(ClauseResults, HaveNoFindingAboutAnEmptyMembership) {
  EXPECT_EQ(ThreeNodeCluster().Event(2, "ab", ev::Quorum{true, 0}).Ids("quorum.split"), "");
}

}  // namespace
}  // namespace cluster
}  // namespace cmapsim
