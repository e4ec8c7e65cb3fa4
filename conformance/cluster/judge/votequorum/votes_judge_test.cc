// Each rule of the model, with both verdicts of a made-up daemon.
#include <gtest/gtest.h>

#include <string>

#include "conformance/cluster/judge/cluster_for_test.h"
#include "conformance/cluster/judge/spec/clauses.h"

namespace cmapsim {
inline namespace cluster {
namespace {

// What the model demands of the next membership: "+RULE" to be quorate, "-RULE" not to be, or "".
std::string DemandAfter(const MadeUpCluster& cluster, double at, const std::string& members) {
  std::string demands;
  for (const bool quorate : {false, true}) {
    const std::string id = MadeUpCluster(cluster).Ring(at, members, quorate).Ids("quorum.votes");
    if (id.empty()) continue;
    EXPECT_NE(SentenceOfId(id), nullptr) << id;
    demands += (quorate ? "-" : "+") + id.substr(id.find('/') + 1);
  }
  return demands;
}

TEST(VotesJudge, CountsVotes) {
  EXPECT_EQ(DemandAfter({4, ""}, 5, "bcd"), "+majority");
  EXPECT_EQ(DemandAfter({4, ""}, 5, "ab"), "-minority");
  EXPECT_EQ(DemandAfter({3, "nodelist.node.1.quorum_votes: 3"}, 5, "b"), "+majority");
  EXPECT_EQ(DemandAfter({3, "nodelist.node.1.quorum_votes: 3"}, 5, "ac"), "-minority");
  EXPECT_EQ(DemandAfter({3, "quorum.expected_votes: 5"}, 5, "ab"), "-override");
  EXPECT_EQ(
      DemandAfter({3, "quorum.expected_votes: 5, quorum.expected_votes_tracking: 1"}, 5, "ab"),
      "-override-tracking");
  EXPECT_EQ(DemandAfter({4, "quorum.expected_votes: 2"}, 5, "ab"), "-never_decreases");
}

TEST(VotesJudge, SeesAWrongVerdictThatLastsNoTime) {
  EXPECT_EQ(MadeUpCluster(3, "").Ring(5, "a", true).Ring(5, "abc", true).Ids("quorum.votes"),
            "quorum.votes/minority");
}

TEST(VotesJudge, DoesNotCountOnTheVotesOfADaemonThatEnds) {
  EXPECT_EQ(DemandAfter(MadeUpCluster(3, "").Event(4, "a", ev::Stop()), 5, "ab"), "");
  EXPECT_EQ(MadeUpCluster(2, "")
                .Event(4, "a", ev::Stop())
                .Event(5, "a", ev::End())
                .Event(5, "b", ev::Quorum{false, 3})
                .Ids("quorum.votes"),
            "");
  EXPECT_EQ(DemandAfter(MadeUpCluster(5, "").Event(4, "a", ev::Stop()), 5, "abcd"), "+majority");
}

TEST(VotesJudge, LeavesTheVoteOfADeviceOpen) {
  const std::string device = "quorum.device.model: net, quorum.device.votes: 1";
  EXPECT_EQ(DemandAfter({4, device}, 5, "abc"), "+majority");
  EXPECT_EQ(DemandAfter({4, device}, 5, "ab"), "");
  EXPECT_EQ(DemandAfter({4, device}, 5, "a"), "-minority");
}

TEST(VotesJudge, KnowsTwoNode) {
  EXPECT_EQ(DemandAfter({2, "quorum.two_node: 1"}, 5, "b"), "+two_node");
  EXPECT_EQ(DemandAfter(MadeUpCluster(2, "quorum.two_node: 1").Kill(0, "a"), 5, "b"), "+two_node");
  EXPECT_EQ(DemandAfter({3, "quorum.two_node: 1"}, 5, "b"), "-two_node_disabled");
  const auto restarted = [](const std::string& settings) {
    return MadeUpCluster(2, settings).Kill(1, "a").Kill(1, "b").Event(2, "a", ev::Start());
  };
  EXPECT_EQ(DemandAfter(restarted("quorum.two_node: 1"), 5, "a"), "-wait_for_all");
  EXPECT_EQ(DemandAfter(restarted("quorum.two_node: 1, quorum.wait_for_all: 0"), 5, "a"),
            "+two_node");
}

TEST(VotesJudge, WaitsForAllOnlyTheFirstTime) {
  const MadeUpCluster formed(3, "quorum.wait_for_all: 1");
  EXPECT_EQ(DemandAfter(formed, 5, "ab"), "+majority");
  MadeUpCluster parted = MadeUpCluster(formed).Reach(1, "ab").Reach(1, "c").Kill(1, "a");
  EXPECT_EQ(DemandAfter(MadeUpCluster(parted).Event(2, "a", ev::Start()), 5, "ab"), "");
  parted.Kill(1, "b").Event(2, "ab", ev::Start());
  EXPECT_EQ(DemandAfter(parted, 5, "ab"), "-wait_for_all");
  EXPECT_EQ(DemandAfter(parted.Reach(3, "abc"), 5, "abc"), "+majority");
}

TEST(VotesJudge, LowersTheVotesAfterTheWindowOfLastManStanding) {
  const MadeUpCluster three = MadeUpCluster(5, "quorum.last_man_standing: 1").Ring(5, "abc", true);
  EXPECT_EQ(DemandAfter(three, 14, "ab"), "-minority");
  EXPECT_EQ(DemandAfter(three, 16, "ab"), "+last_man_standing");
  EXPECT_EQ(DemandAfter(three, 16, "a"), "-minority");
  EXPECT_EQ(DemandAfter(three, 16, "ad"), "");
  EXPECT_EQ(DemandAfter(MadeUpCluster(three).Ring(20, "abcde", true), 40, "ab"), "-minority");
  EXPECT_EQ(DemandAfter(MadeUpCluster(5, "").Ring(5, "abc", true), 16, "ab"), "-minority");
}

TEST(VotesJudge, BreaksTies) {
  const std::string on = "quorum.auto_tie_breaker: 1";
  const std::string by = on + ", quorum.auto_tie_breaker_node: ";
  EXPECT_EQ(DemandAfter({4, on}, 5, "ad"), "+tie_breaker");
  EXPECT_EQ(DemandAfter({4, on}, 5, "bc"), "-tie_loser");
  EXPECT_EQ(DemandAfter({4, on}, 5, "a"), "-minority");
  EXPECT_EQ(DemandAfter({4, by + "highest"}, 5, "ab"), "-tie_loser");
  EXPECT_EQ(DemandAfter({4, by + "3 1"}, 5, "ab"), "-tie_loser");
  EXPECT_EQ(DemandAfter(MadeUpCluster(4, by + "3 1").Ring(5, "abd", true), 9, "ab"),
            "+tie_breaker");
  EXPECT_EQ(DemandAfter(MadeUpCluster(4, on).Ring(5, "bcd", true), 9, "bc"), "");
  // The nodes have had a membership of which their clients were not notified.
  EXPECT_EQ(DemandAfter(MadeUpCluster(4, on).Enter(4, "bc", Phase::kMembership), 5, "bc"), "");
}

TEST(VotesJudge, LetsOnlyALeaveInGoodOrderScaleDown) {
  const MadeUpCluster formed(4, "quorum.allow_downscale: 1");
  EXPECT_EQ(DemandAfter(MadeUpCluster(formed).Kill(1, "d").Ring(5, "abc", true), 9, "ab"),
            "-minority");
  EXPECT_EQ(DemandAfter(MadeUpCluster(formed).Event(1, "d", ev::Stop()), 9, "ab"), "");
}

TEST(VotesJudge, FollowsReloads) {
  const auto reloaded = [](int nodes, const std::string& settings, const std::string& readers) {
    return MadeUpCluster(nodes, "")
        .Step(1, "reload: " + settings)
        .Event(1, readers, ev::Log{"Config reload requested by node 1"});
  };
  EXPECT_EQ(DemandAfter(reloaded(3, "{quorum.expected_votes: 5}", "abc"), 20, "ab"), "-override");
  EXPECT_EQ(DemandAfter(reloaded(3, "{quorum.expected_votes: 5}", "ab"), 20, "ab"), "");
  EXPECT_EQ(DemandAfter(reloaded(2, "{quorum.two_node: 1}", "ab"), 20, "a"), "+two_node");
  EXPECT_EQ(DemandAfter(reloaded(2, "{quorum.auto_tie_breaker: 1}", "ab"), 20, "a"), "-minority");
  EXPECT_EQ(DemandAfter(reloaded(3, "{nodelist.node.3.nodeid: 4}", "abc"), 20, "ab"), "-minority");
}

TEST(VotesJudge, FollowsAnOptionThatACommandHasEditedOnceAllHaveReloaded) {
  using enum CommandEffect;
  const auto edited = [](MadeUpCluster cluster, double at, const std::string& nodes,
                         const std::string& value) {
    cluster.Event(at, "a", ev::Effect{kReloads})
        .Event(at, "ab", ev::Log{"Config reload requested by node 1"});
    for (const char node : nodes) {
      cluster.Event(at, {&node, 1}, ev::QuorumOption{"two_node", value})
          .Event(at, {&node, 1}, ev::Effect{kEditsSetting, 0, "quorum.two_node"});
    }
    return cluster;
  };
  EXPECT_EQ(DemandAfter(edited({2, ""}, 1, "ab", "1"), 2, "a"), "+two_node");
  const MadeUpCluster half = edited({2, "quorum.two_node: 1"}, 1, "a", kRemovedValue);
  EXPECT_EQ(DemandAfter(half, 20, "a"), "");
  EXPECT_TRUE(half.ResultOf("quorum.votes").starts_with("not judged after 1.0 s"));
  const MadeUpCluster both = edited(half, 2, "b", kRemovedValue);
  EXPECT_EQ(DemandAfter(both, 3, "a"), "-minority");
  EXPECT_EQ(both.ResultOf("quorum.votes"), "held");
}

TEST(VotesJudge, SaysThatADaemonHasMissedAReload) {
  EXPECT_EQ(MadeUpCluster(3, "")
                .Step(1, "reload: {quorum.expected_votes: 5}")
                .Event(1, "ab", ev::Log{"Config reload requested by node 1"})
                .ResultOf("quorum.votes"),
            "not judged after 1.0 s: a daemon missed the last reload");
}

TEST(VotesJudge, FollowsTheNodelist) {
  const std::string reload = "Config reload requested by node 1";
  MadeUpCluster cluster = MadeUpCluster(4, "").Kill(1, "d").Ring(5, "abc", true);
  EXPECT_EQ(DemandAfter(cluster, 30, "ab"), "-minority");
  cluster.Step(10, "remove: d").Event(10, "abc", ev::Log{reload});
  EXPECT_EQ(DemandAfter(cluster, 30, "ab"), "+majority");
  cluster.Step(30, "add: d").Event(30, "abc", ev::Log{reload});
  EXPECT_EQ(DemandAfter(cluster.Event(30, "d", ev::Start()).Ring(31, "abcd", true), 50, "ab"),
            "-minority");
}

TEST(VotesJudge, SaysThatItDoesNotKnowWhatACommandHasChanged) {
  using enum CommandEffect;
  const auto after = [](const ev::Effect& effect) {
    return MadeUpCluster(3, "").Event(1, "a", effect);
  };
  for (const MadeUpCluster& cluster :
       {MadeUpCluster(3, "").Step(1, "run: grep expected_votes corosync.conf"), after({kReloads}),
        after({kEditsSetting, 0, "logging.debug"})})
    EXPECT_EQ(DemandAfter(cluster, 5, "a"), "-minority");
  for (const MadeUpCluster& cluster :
       {after({kSetsVotes}), after({kEditsSetting, 0, "quorum.device.votes"}),
        MadeUpCluster(3, "").Step(1, "reload: {quorum.expected_votes: 1}, on: a")}) {
    EXPECT_EQ(DemandAfter(cluster, 5, "a"), "");
    EXPECT_TRUE(cluster.ResultOf("quorum.votes").starts_with("not judged after 1.0 s"));
  }
}

}  // namespace
}  // namespace cluster
}  // namespace cmapsim
