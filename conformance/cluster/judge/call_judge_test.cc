// The answers of calls, and the keys after a reload, of made-up daemons.
#include <gtest/gtest.h>

#include <string>

#include "conformance/cluster/judge/cluster_for_test.h"

namespace cmapsim {
inline namespace cluster {
namespace {

TEST(CallJudge, WantsEachExpectedWordInTheAnswer) {
  const auto answered = [](const std::string& expected, const std::string& answer) {
    return MadeUpCluster(2, "")
        .Step(1, "call: 'sleep 1s; votequorum_getinfo 1 -> " + expected + "'")
        .Event(2, "a", ev::Output{Source::kStep, 0, "sleep 1s: done"})
        .Event(2, "a", ev::Output{Source::kStep, 0, "votequorum_getinfo 1: " + answer})
        .Ids("command.");
  };
  EXPECT_EQ(answered("total=2 CS_OK", "CS_OK votes=1 total=2"), "");
  EXPECT_EQ(answered("CS_ERR_BUSY|CS_OK", "CS_OK"), "");
  EXPECT_EQ(answered("total=2", "CS_OK total=21"), "command.expected/votequorum_getinfo");
  EXPECT_EQ(answered("1:", "CS_OK"), "command.expected/votequorum_getinfo");
}

TEST(CallJudge, WantsAnExpectedAnswerToCome) {
  EXPECT_EQ(MadeUpCluster(2, "").Step(1, "call: cpg_join g -> CS_OK").Ids("command."),
            "command.expected/ends");
  EXPECT_EQ(MadeUpCluster(2, "").Step(1, "call: cpg_join g").Ids("command."), "");
  const auto killed = MadeUpCluster(2, "").Step(1, "call: cpg_join g -> CS_OK").Kill(1, "a");
  EXPECT_EQ(killed.Ids("command."), "");
  EXPECT_EQ(killed.ResultOf("command.expected"),
            "not judged after 1.0 s: its node was killed before the call returned");
}

MadeUpCluster ClusterAfterReload(const std::string& after_reload, const std::string& after_start,
                                 const std::string& log = "") {
  return MadeUpCluster(2, "")
      .Step(1, "reload: {totem.join: 60}")
      .Event(1, "a", ev::Log{log})
      .Event(1, "a", ev::Keys{1, false, after_reload})
      .Event(9, "a", ev::Keys{1, true, after_start});
}

TEST(ReloadJudge, WantsTheKeysOfANewDaemon) {
  const std::string keys = "quorum.two_node uint8:1\ttotem.join uint32:60\t";
  EXPECT_EQ(ClusterAfterReload(keys, keys).Ids("reload."), "");
  EXPECT_EQ(ClusterAfterReload(keys, "totem.join uint32:60\t").Ids("reload."),
            "reload.keys/quorum");
  EXPECT_EQ(ClusterAfterReload("quorum.two_node uint8:1\t", keys).Ids("reload."),
            "reload.keys/totem");
  EXPECT_EQ(ClusterAfterReload("totem.join uint32:50\t", "totem.join uint32:60\t").Ids("reload."),
            "reload.keys/totem");
  EXPECT_EQ(ClusterAfterReload("", keys, "entry 'x' cannot be changed at run-time").Ids("reload."),
            "");
}

TEST(ReloadJudge, WantsTheNumbersOfTheFileInUse) {
  const auto ids = [](const std::string& key, int written, int used) {
    const std::string keys = key + " uint32:" + std::to_string(written) + "\truntime.config." +
                             key + " uint32:" + std::to_string(used) + "\t";
    return ClusterAfterReload(keys, keys).Ids("reload.");
  };
  EXPECT_EQ(ids("totem.join", 60, 60), "");
  EXPECT_EQ(ids("totem.join", 60, 50), "reload.keys/ignored");
  EXPECT_EQ(ids("totem.join", 0, 50), "");
  EXPECT_EQ(ids("totem.token", 1000, 1650), "");
  EXPECT_EQ(ids("totem.interface.0.knet_ping_interval", 200, 750), "");
}

TEST(ReloadJudge, RemarksOnPingsThatFollowTheOldToken) {
  const std::string key = "runtime.config.totem.interface.0.knet_ping_timeout uint32:";
  const MadeUpCluster stale = ClusterAfterReload(key + "500\t", key + "900\t");
  EXPECT_EQ(stale.Ids("reload."), "");
  EXPECT_NE(FormatClusterTrace(stale.Judged(10)).find("from the previous value of `token`"),
            std::string::npos);
  const std::string set = "totem.interface.0.knet_ping_timeout uint32:900\t";
  EXPECT_EQ(ClusterAfterReload(key + "500\t" + set, key + "900\t" + set).Ids("reload."),
            "reload.keys/runtime");
}

TEST(DaemonJudge, BlamesOnlyTheDaemonThatWasAskedToReload) {
  const auto refused = [](MadeUpCluster cluster) {
    return cluster.Event(3, "a", ev::Refused{Source::kStep, 0, "CS_ERR_LIBRARY"}).Ids("command.");
  };
  MadeUpCluster asked = MadeUpCluster(2, "").Step(1, "reload: {totem.join: 60}");
  EXPECT_EQ(refused(asked), "command.expected/reload");
  EXPECT_EQ(refused(asked.Kill(1, "a").Event(2, "a", ev::Start()).Ring(2, "a", false)), "");
}

TEST(MembersJudge, WantsAnswersThatAgreeWithTheCallbacks) {
  const auto answered = [](const ev::Answers& answers) {
    return MadeUpCluster(2, "")
        .OfAll(5, ev::Look())
        .Event(5, "ab", ev::Cmap{3})
        .Event(5, "a", answers)
        .OfAll(5, ev::Calm())
        .Ids("members.");
  };
  EXPECT_EQ(answered({1, true, 3, 2, 2}), "");
  EXPECT_EQ(answered({0, true, 3, 2, 2}), "members.answers/quorum_getquorate");
  EXPECT_EQ(answered({1, false, 3, 2, 2}), "members.answers/flag");
  EXPECT_EQ(answered({1, true, 1, 2, 2}), "members.answers/voters");
  EXPECT_EQ(answered({1, true, 3, 2, 3}), "members.answers/votes");
}

TEST(VotesJudge, KnowsForWhomItsOwnDeviceVotes) {
  const auto ended = [](bool first, bool second) {
    return MadeUpCluster(2, "quorum.device.model: cmapsim, quorum.device.votes: 1")
        .Reach(1, "a")
        .Reach(1, "b")
        .Ring(9, "a", first)
        .Ring(9, "b", second)
        .OfAll(20, ev::Calm())
        .Ids("quorum.votes");
  };
  EXPECT_EQ(ended(true, false), "");
  EXPECT_EQ(ended(false, false), "quorum.votes/majority");
  EXPECT_EQ(ended(true, true), "quorum.votes/minority");
}

}  // namespace
}  // namespace cluster
}  // namespace cmapsim
