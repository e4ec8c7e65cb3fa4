#include <gtest/gtest.h>

#include "conformance/cluster/judge/cluster_for_test.h"

namespace cmapsim {
inline namespace cluster {
namespace {

// `by`: the index of the node that fences `node`. By default its watchdog resets it.
MadeUpCluster PowerOff(MadeUpCluster cluster, double at, const char* node, int by = kNoNode,
                       bool is_asked = false) {
  const PowerCause cause = by == kNoNode ? PowerCause::kWatchdog : PowerCause::kFenced;
  return cluster.Event(at, node, ev::Power{cause, by, is_asked}).Event(at, node, ev::Kill());
}

MadeUpCluster CutCluster(int nodes, const char* one, const char* others) {
  return MadeUpCluster(nodes, "")
      .Step(1, std::string("cut: ") + one)
      .Reach(1, one)
      .Reach(1, others);
}

TEST(PowerJudge, FindsThatAllNodesAreOffUnlessThePlanHasDoneIt) {
  const MadeUpCluster one_off = PowerOff(CutCluster(2, "b", "a"), 9, "b", 0);
  EXPECT_EQ(one_off.Ids("fencing."), "");
  EXPECT_EQ(PowerOff(one_off, 9.5, "a", 1).Ids("fencing."), "fencing.all-off/race");
  EXPECT_EQ(PowerOff(one_off, 9.5, "a").Ids("fencing."), "fencing.all-off");
  EXPECT_EQ(MadeUpCluster(one_off).Kill(10, "a").Ids("fencing."), "");
  EXPECT_EQ(PowerOff(MadeUpCluster(1, ""), 2, "a", kNoNode, /*is_asked=*/true).Ids("fencing."), "");
  EXPECT_EQ(PowerOff(MadeUpCluster(one_off).Step(9, "run: echo testing the watchdog"), 10, "a")
                .Ids("fencing."),
            "fencing.all-off");
}

TEST(PowerJudge, KnowsTheResetsAfterANodeHasRejoinedDuringItsFencing) {
  const auto ids = [](double rejoins_at, int by = kNoNode) {
    MadeUpCluster cluster = CutCluster(3, "a", "bc").Ring(2, "a", false).Reach(2, "abc");
    if (rejoins_at < 6) cluster.Ring(rejoins_at, "abc", true);
    cluster.Event(6, "b", ev::AwaitsWatchdog{0, 10 * kSecond});
    if (rejoins_at >= 6) cluster.Ring(rejoins_at, "abc", true);
    return PowerOff(PowerOff(PowerOff(cluster, 20, "c", by), 21, "b", by), 22, "a", by)
        .Ids("fencing.");
  };
  for (const double at : {5.8, 15.0})
    EXPECT_EQ(ids(at), "fencing.healthy/rejoined fencing.all-off/rejoined");
  for (const double at : {2.5, 17.0}) EXPECT_EQ(ids(at), "fencing.healthy fencing.all-off");
  EXPECT_EQ(ids(15, /*by=*/0), "fencing.healthy fencing.all-off");
}

TEST(PowerJudge, FindsTheThirdResetSinceTheLastStep) {
  const auto again = [](const MadeUpCluster& cluster, double at) {
    return PowerOff(cluster, at, "b", 0).Event(at + 5, "b", ev::Start());
  };
  MadeUpCluster twice = again(again(CutCluster(2, "b", "a"), 10), 20);
  EXPECT_EQ(twice.Ids("fencing."), "");
  EXPECT_EQ(again(twice, 30).Ids("fencing."), "fencing.loop");
  EXPECT_EQ(PowerOff(twice, 30, "b", 0, /*is_asked=*/true).Ids("fencing."), "");
  EXPECT_EQ(again(twice.Step(28, "run: date"), 30).Ids("fencing."), "fencing.loop");
  EXPECT_EQ(again(twice.Step(29, "freeze: b, for: 9s"), 30).Ids("fencing."), "");
}

TEST(PowerJudge, LetsOnlyACommandWithAnEffectEndALoop) {
  for (const std::string operation : {"start", "monitor"}) {
    MadeUpCluster cluster(3, "");
    for (const double at : {10, 20, 30}) {
      cluster.Step(at, "run: date").Event(at, "b", ev::OperationFails{operation, "vip", "error"});
      cluster = PowerOff(cluster, at + 1, "b", 0).Event(at + 5, "b", ev::Start());
    }
    EXPECT_EQ(cluster.Ids("fencing."), operation == "start" ? "fencing.loop" : "");
  }
}

TEST(PowerJudge, SaysThatChangedVotesMayExplainAReset) {
  const auto after = [](CommandEffect effect) {
    return PowerOff(MadeUpCluster(3, "").Event(1, "a", ev::Effect{effect}), 2, "c")
        .ResultOf("fencing.healthy");
  };
  EXPECT_EQ(after(CommandEffect::kSetsVotes), "not judged after 2.0 s: the plan changed the votes");
  EXPECT_EQ(after(CommandEffect::kWritesDisk), "violated");  // there is no sbd
}

TEST(PowerJudge, CallsOnlyANodeHealthyThatNothingHasTouched) {
  EXPECT_EQ(PowerOff(CutCluster(3, "c", "ab"), 9, "a").Ids("fencing."), "fencing.healthy");
  EXPECT_EQ(PowerOff(CutCluster(3, "c", "ab"), 9, "c", 0).Ids("fencing."), "");
  EXPECT_EQ(PowerOff(CutCluster(3, "c", "ab").Step(8, "heal: all").Reach(8, "abc"), 9, "c", 0)
                .Ids("fencing."),
            "");
  EXPECT_EQ(PowerOff(MadeUpCluster(2, "").Kill(1, "b"), 9, "a").Ids("fencing.h"),
            "fencing.healthy");
  EXPECT_EQ(PowerOff(MadeUpCluster(3, "").Kill(1, "b").Kill(1, "c"), 9, "a").Ids("fencing.h"), "");
  EXPECT_EQ(PowerOff(MadeUpCluster(3, ""), 2, "c", 0, /*is_asked=*/true).Ids("fencing."), "");
  EXPECT_EQ(
      PowerOff(MadeUpCluster(3, "").Step(1, "run: echo fence, on: c"), 2, "c", 0).Ids("fencing."),
      "fencing.healthy");
  EXPECT_EQ(PowerOff(MadeUpCluster(3, "").Step(1, "loss: 50%, on: b"), 9, "c", 0).Ids("fencing."),
            "");
}

}  // namespace
}  // namespace cluster
}  // namespace cmapsim
