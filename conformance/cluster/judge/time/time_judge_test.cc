// Each rule on time, with a made-up daemon that keeps it and one that does not.
#include <gtest/gtest.h>

#include <string>

#include "conformance/cluster/judge/cluster_for_test.h"
#include "conformance/cluster/judge/results/cluster_trace.h"

namespace cmapsim {
inline namespace cluster {
namespace {

// With these settings a death is noticed within 2.2 s, and the cluster has a minute to recover.
const std::string kQuick = "totem.transport: udpu, totem.token: 1000, totem.token_coefficient: 1";

MadeUpCluster ThreeNodes(const std::string& more = "") { return {3, kQuick, more}; }

std::string Remarks(const MadeUpCluster& cluster, double end) {
  std::string remarks;
  for (const ClusterEvent& event : cluster.Judged(end).events) {
    if (event.kind == EventKind::kRemark && event.node != kNoNode) remarks += RemarkIn(event);
  }
  return remarks;
}

TEST(TimeJudge, WantsADeathNoticedWithinTheTimeouts) {
  EXPECT_EQ(ThreeNodes().Kill(1, "c").Ring(3.2, "ab", true).Ids("members."), "");
  EXPECT_EQ(ThreeNodes().Kill(1, "c").Ring(3.8, "ab", true).Ids("members."),
            "members.prompt/death");
  const MadeUpCluster cut = ThreeNodes().Step(1, "cut: c").Reach(1, "ab").Reach(1, "c");
  EXPECT_EQ(MadeUpCluster(cut).Ring(3, "ab", true).Ring(3, "c", false).Ids("members."), "");
  EXPECT_EQ(MadeUpCluster(cut).Ring(3, "ab", true).Ids("members."), "members.prompt/death");
  EXPECT_EQ(
      ThreeNodes().Kill(1, "c").Step(2, "freeze: a, for: 3s").Ring(7, "ab", true).Ids("members."),
      "");
  EXPECT_EQ(ThreeNodes("jitter: 1ms").Kill(1, "c").Ring(9, "ab", true).Ids("members."), "");
}

TEST(TimeJudge, JudgesAgainOnceTheLinksAreGood) {
  const auto judged = [](const std::string& fault, const std::string& repair) {
    return ThreeNodes("rings: 2")
        .Step(1, fault)
        .Step(2, repair)
        .Kill(50, "c")
        .Ring(59, "ab", true)
        .Ids("members.");
  };
  const std::string late = "members.prompt/death";
  EXPECT_EQ(judged("loss: 30%, on: a", "loss: 0%, on: a"), late);
  EXPECT_EQ(judged("loss: 30%, on: a", "heal: a"), late);
  EXPECT_EQ(judged("loss: 30%", "heal: a"), "");
  EXPECT_EQ(judged("down: a", "heal: a"), late);
  EXPECT_EQ(judged("cut: a, and: b, ring: 1", "heal: a, ring: 1"), late);
  EXPECT_EQ(judged("cut: a, and: b, ring: 1", "heal: a, ring: 0"), "");
}

TEST(TimeJudge, JudgesUntilTheSettingsDiffer) {
  EXPECT_EQ(ThreeNodes()
                .Kill(1, "c")
                .Ring(3.8, "ab", true)
                .Step(9, "start: c, corosync: {totem.key: x}")
                .Ids("members."),
            "members.prompt/death");
}

TEST(TimeJudge, WantsPartsToMergeWithoutATimeout) {
  const auto healed = [](MadeUpCluster cluster) {
    cluster.Step(1, "cut: c").Reach(1, "ab").Reach(1, "c").Ring(3, "ab", true).Ring(3, "c", false);
    return cluster.Step(9, "heal: all").Reach(9, "abc");
  };
  EXPECT_EQ(healed(ThreeNodes()).Ring(9.8, "abc", true).Ids("members."), "");
  EXPECT_EQ(healed(ThreeNodes()).Ring(10.4, "abc", true).Ids("members."), "members.prompt/merge");
  EXPECT_EQ(
      healed(ThreeNodes()).Step(9, "freeze: a, for: 1s").Ring(10.4, "abc", true).Ids("members."),
      "");
  EXPECT_EQ(healed(ThreeNodes()).Step(9, "run: date").Ring(10.4, "abc", true).Ids("members."),
            "members.prompt/merge");
  EXPECT_EQ(ThreeNodes().Step(9, "heal: all").Ids("members."), "");
}

TEST(TimeJudge, LetsAMergeWaitForAHeldTokenAndForKnet) {
  const auto merged = [](MadeUpCluster cluster, double at) {
    cluster.Step(1, "cut: b").Reach(1, "a").Reach(1, "b").Ring(22, "a", false).Ring(22, "b", false);
    return cluster.Step(60, "heal: all").Reach(60, "ab").Ring(at, "ab", true).Ids("members.");
  };
  const MadeUpCluster udpu(2, "totem.transport: udpu, totem.token: 10000");
  EXPECT_EQ(merged(udpu, 62.5), "");
  EXPECT_EQ(merged(udpu, 63), "members.prompt/merge");
  MadeUpCluster knet(2, "totem.token: 10000");
  EXPECT_EQ(merged(knet, 63), "");
  EXPECT_EQ(merged(knet.Step(0.5, "reload: {totem.transport: udpu}"), 63), "");
}

TEST(TimeJudge, WantsTheTimeoutsToBeAwaited) {
  EXPECT_EQ(ThreeNodes().Kill(1, "c").Ring(2.5, "ab", true).Ids("members."),
            "members.stable/hasty");
}

TEST(TimeJudge, WantsADeathNoticedSoonerAfterAReload) {
  const auto noticed = [](double at) {
    return ThreeNodes()
        .Step(1, "reload: {totem.token: 4000}")
        .Event(1, "abc", ev::Log{"Config reload requested"})
        .Step(9, "reload: {totem.token: 1000}")
        .Event(9, "abc", ev::Log{"Config reload requested"})
        .Kill(20, "c")
        .Ring(at, "ab", true)
        .Ids("members.");
  };
  EXPECT_EQ(noticed(22.2), "");
  EXPECT_EQ(noticed(28), "members.prompt/death");
}

TEST(TimeJudge, WantsALeaveNoticedAtOnce) {
  const MadeUpCluster left =
      ThreeNodes().Step(1, "stop: c").Event(1, "c", ev::Stop()).Event(2, "c", ev::End());
  EXPECT_EQ(MadeUpCluster(left).Ring(2.1, "ab", true).Ids("members."), "");
  EXPECT_EQ(MadeUpCluster(left).Ring(3, "ab", true).Ids("members."), "members.prompt/leave");
}

TEST(TimeJudge, LetsTwoLeavesAtOnceNeedATimeout) {
  MadeUpCluster left = ThreeNodes().Step(1, "stop: [b, c]").Event(1, "bc", ev::Stop());
  EXPECT_EQ(left.Event(2, "bc", ev::End()).Ring(4, "a", false).Ids("members."), "");
}

TEST(TimeJudge, WantsAReasonForANewMembership) {
  const auto after = [](const std::string& step) {
    return ThreeNodes().Step(1, step).Ring(2, "abc", true).Ids("members.");
  };
  for (const std::string step :
       {"loss: 1%", "clock: a, by: 1h", "freeze: a, for: 500ms", "reload: {totem.token: 2000}"}) {
    EXPECT_EQ(after(step), "members.stable/no-reason") << step;
  }
  for (const std::string step : {"loss: 2%", "freeze: a, for: 900ms", "cut: a, from: b", "mtu: 600",
                                 "reload: {totem.hold: 900}"}) {
    EXPECT_EQ(after(step), "") << step;
  }
  EXPECT_EQ(after("run: date"), "members.stable/no-reason");
  EXPECT_EQ(MadeUpCluster(3, "").Step(1, "loss: 1%").Ring(5, "abc", true).Ids("members."), "");
}

TEST(TimeJudge, TakesTheTokenOfAReload) {
  const auto frozen = [](const std::string& readers) {
    return ThreeNodes()
        .Step(1, "reload: {totem.token: 8000}")
        .Event(1, readers, ev::Log{"Config reload requested by node 1"})
        .Step(3, "freeze: b, for: 4s")
        .Ring(7, "abc", true)
        .Ids("members.");
  };
  EXPECT_EQ(frozen("abc"), "members.stable/no-reason");
  EXPECT_EQ(frozen("ab"), "");
}

TEST(TimeJudge, TellsMembershipsWithoutEnd) {
  const auto restless = [](const std::string& step) {
    MadeUpCluster cluster = ThreeNodes().Step(1, step);
    for (int second = 2; second <= 41; ++second) cluster.Ring(second, "abc", true);
    return cluster;
  };
  EXPECT_EQ(restless("heal: all").Ids("members."), "members.stable/endless");
  EXPECT_EQ(restless("cut: a, and: b").Ids("members."), "");
  EXPECT_EQ(Remarks(restless("cut: a, and: b"), 41),
            "formed 40 memberships in 40.0 s, although no node or link changed");
}

TEST(TimeJudge, TellsAQuorumWithoutAWorkingMembership) {
  const auto stalled = [](const std::string& step) {
    return ThreeNodes().Step(1, step).Enter(2, "a", Phase::kGather);
  };
  EXPECT_EQ(stalled("heal: all").Ids("quorum.", 20), "");
  EXPECT_EQ(stalled("heal: all").Ids("quorum.", 40), "quorum.stale");
  EXPECT_EQ(stalled("cut: a, from: b").Ids("quorum.", 40), "");
  EXPECT_EQ(Remarks(stalled("cut: a, from: b").Ring(40, "a", false), 50),
            "has reported quorum for 38.0 s without a working membership");
}

TEST(TimeJudge, WaitsUntilKnetUsesALinkAgain) {
  const auto ids = [](const std::string& transport, double end) {
    return MadeUpCluster(3, "totem.token: 1000, totem.transport: " + transport)
        .Step(1, "heal: all")
        .Enter(2, "a", Phase::kGather)
        .Ids("quorum.", end);
  };
  EXPECT_EQ(ids("udpu", 35), "quorum.stale");
  EXPECT_EQ(ids("knet", 35), "");
  EXPECT_EQ(ids("knet", 50), "quorum.stale");
}

TEST(TimeJudge, KnowsLatePingsOnlySoonAfterTheReloadThatFollowsALongerToken) {
  const auto ids = [](const std::string& transport, const std::string& token, double at) {
    return MadeUpCluster(3, "totem.token: 1500, totem.transport: " + transport)
        .Step(1, "reload: {totem.token: " + token + "}")
        .Step(9, "reload: {totem.token: 1500}")
        .Enter(at, "a", Phase::kGather)
        .Ids("members.stable");
  };
  EXPECT_EQ(ids("knet", "2500", 11), "members.stable/late-pings");
  EXPECT_EQ(ids("knet", "2500", 30), "members.stable/no-reason");
  EXPECT_EQ(ids("knet", "1500", 11), "members.stable/no-reason");
  EXPECT_EQ(ids("udpu", "2500", 11), "members.stable/no-reason");
}

TEST(Outages, AreTheLongestOfEachNode) {
  EXPECT_EQ(FormatOutages(ThreeNodes().Judged(9)), "");
  const MadeUpCluster cluster =
      ThreeNodes().Enter(1, "abc", Phase::kGather).Ring(2.5, "ab", true).Ring(4, "ab", true);
  EXPECT_EQ(FormatOutages(cluster.Judged(9)),
            "longest time without a working membership: c 8.0 s, a b 1.5 s");
}

}  // namespace
}  // namespace cluster
}  // namespace cmapsim
