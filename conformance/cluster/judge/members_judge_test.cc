#include <gtest/gtest.h>

#include "conformance/cluster/judge/cluster_for_test.h"

namespace cmapsim {
inline namespace cluster {
namespace {

TEST(MembersJudge, KnowsTheOldVoteOnlyByItsReturn) {
  const auto ids = [](bool has_lost_vote, const std::string& settings) {
    return MadeUpCluster(3, settings)
        .Step(1, "cut: b")
        .Reach(1, "b")
        .Reach(1, "ac")
        .Ring(5, "ac", true)
        .Ring(6, "b", !has_lost_vote)
        .Event(7, "b", ev::Quorum{true, 2})
        .Ids("quorum.split");
  };
  EXPECT_EQ(ids(true, "quorum.device.model: cmapsim"), "quorum.split/old-vote");
  EXPECT_EQ(ids(false, "quorum.device.model: cmapsim"), "quorum.split");
  EXPECT_EQ(ids(true, ""), "quorum.split");
}

std::string IdsOfSplit(MadeUpCluster cluster, const std::string& rest = "b") {
  cluster.Step(50, "cut: a").Reach(50, "a").Reach(50, rest);
  return cluster.Ring(57, "a", true).Ring(57, rest, true).Ids("quorum.split", 58);
}

TEST(MembersJudge, AllowsASplitOnlyIfTheSettingsInForceDo) {
  EXPECT_EQ(IdsOfSplit({2, "quorum.two_node: 1"}), "");
  EXPECT_EQ(IdsOfSplit({2, "quorum.expected_votes: 1"}), "");
  EXPECT_EQ(IdsOfSplit({2, "quorum.expected_votes: 3"}), "quorum.split");
  const std::string stands = "quorum.last_man_standing: 1";
  EXPECT_EQ(IdsOfSplit({2, stands}), "quorum.split");
  EXPECT_EQ(IdsOfSplit(MadeUpCluster(2, stands).Ring(9, "ab", true)), "");
  const auto reloaded_by = [](const std::string& nodes) {
    return MadeUpCluster(2, "quorum.two_node: 1")
        .Step(1, "reload: {quorum.two_node: 0}")
        .Event(1, nodes, ev::Log{"Config reload requested"});
  };
  EXPECT_EQ(IdsOfSplit(reloaded_by("ab")), "quorum.split");
  EXPECT_EQ(IdsOfSplit(reloaded_by("a")), "");
}

TEST(MembersJudge, TakesNoSplitThatATieBreakerPreventsForAKnownOne) {
  const std::string breaks = "quorum.auto_tie_breaker: 1, ";
  EXPECT_EQ(IdsOfSplit({2, breaks + "quorum.two_node: 1"}), "quorum.split");
  EXPECT_EQ(IdsOfSplit({3, breaks + "quorum.two_node: 1"}, "bc"), "quorum.split");
  EXPECT_EQ(IdsOfSplit({3, breaks + "nodelist.node.0.quorum_votes: 2"}, "bc"), "quorum.split");
  EXPECT_EQ(IdsOfSplit({2, breaks + "nodelist.node.0.quorum_votes: 2"}), "quorum.split/tie-votes");
}

TEST(MembersJudge, WantsANewDaemonOfTwoToWait) {
  const auto restarted = [](const std::string& settings) {
    return IdsOfSplit(MadeUpCluster(2, settings).Kill(1, "a").Event(49, "a", ev::Start()));
  };
  EXPECT_EQ(restarted("quorum.two_node: 1"), "quorum.split");
  EXPECT_EQ(restarted("quorum.two_node: 1, quorum.wait_for_all: 0"), "");
}

TEST(MembersJudge, KnowsAHashWithoutACipherByItsImpossibleMtu) {
  const auto ids = [](const std::string& cipher, const std::string& mtu) {
    return MadeUpCluster(2, "totem.crypto_hash: sha1, totem.crypto_cipher: " + cipher)
        .Event(1, "a", ev::Log{"debug [TOTEM ] Knet pMTU change: " + mtu})
        .Ring(3, "a", false)
        .Ids("members.return");
  };
  EXPECT_EQ(ids("none", "-27"), "members.return/hash-only");
  EXPECT_EQ(ids("none", "418"), "");
  EXPECT_EQ(ids("aes256", "-27"), "");
}

}  // namespace
}  // namespace cluster
}  // namespace cmapsim
