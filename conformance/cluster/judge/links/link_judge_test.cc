#include <gtest/gtest.h>

#include <string>

#include "conformance/cluster/judge/cluster_for_test.h"

namespace cmapsim {
inline namespace cluster {
namespace {

// A link of the node a that connects it to b.
ev::Link LinkToB(int number, int64_t uses) {
  return {number, Only(1), 0, {0, uses}, "n3", std::to_string(number) + " 10.0.0.1"};
}

std::string Judged(MadeUpCluster cluster, const ev::Link& first, const ev::Link& second) {
  return cluster.OfAll(9, ev::Look())
      .Event(9, "a", first)
      .Event(9, "a", second)
      .OfAll(10, ev::Calm())
      .Ids("links.");
}
std::string Judged(const std::string& settings, int64_t on_first, int64_t on_second) {
  return Judged(MadeUpCluster(2, settings), LinkToB(0, on_first), LinkToB(1, on_second));
}

constexpr char kSecondIsBetter[] = "totem.interface.1.knet_link_priority: 5";

TEST(LinkJudge, PassiveModeTakesTheHighestPriorityAndThenTheLowestNumber) {
  EXPECT_EQ(Judged("", 6, 0), "");
  EXPECT_EQ(Judged("", 0, 6), "links.traffic/passive");
  EXPECT_EQ(Judged(kSecondIsBetter, 0, 6), "");
  EXPECT_EQ(Judged(kSecondIsBetter, 6, 0), "links.traffic/passive");
  EXPECT_EQ(Judged(kSecondIsBetter, 1, 6), "links.traffic/passive");
}

TEST(LinkJudge, OtherModesTakeEachLinkOnceEnoughIsSent) {
  EXPECT_EQ(Judged("totem.link_mode: active", 6, 6), "");
  EXPECT_EQ(Judged("totem.link_mode: active", 6, 0), "links.traffic/active");
  EXPECT_EQ(Judged("totem.link_mode: rr", 0, 4), "links.traffic/rr");
  EXPECT_EQ(Judged("totem.link_mode: rr", 0, 3), "");
}

TEST(LinkJudge, LeavesOutALinkThatIsDownOrHasChanged) {
  ev::Link down = LinkToB(1, 0);
  down.connected = 0;
  down.states = "n1";
  EXPECT_EQ(Judged(MadeUpCluster(2, kSecondIsBetter), LinkToB(0, 6), down), "");
  ev::Link changed = LinkToB(1, 0);
  changed.changed = Only(1);
  EXPECT_EQ(Judged(MadeUpCluster(2, kSecondIsBetter), LinkToB(0, 6), changed), "");
}

TEST(LinkJudge, DoesNotCallTheStatusHeldIfEachLinkHasChanged) {
  const auto result = [](NodeSet changed) {
    ev::Link link = LinkToB(0, 6);
    link.changed = changed;
    MadeUpCluster cluster(2, "");
    return cluster.Event(9, "a", link).OfAll(10, ev::Calm()).ResultOf("links.status");
  };
  EXPECT_EQ(result(0), "held");
  EXPECT_TRUE(result(Only(1)).starts_with("not judged")) << result(Only(1));
}

TEST(LinkJudge, FollowsAReloadOnceTheDaemonHasReadIt) {
  MadeUpCluster cluster(2, kSecondIsBetter);
  cluster.Step(1, "reload: {totem.interface.1.knet_link_priority: null}");
  EXPECT_EQ(Judged(cluster, LinkToB(0, 0), LinkToB(1, 6)), "");
  cluster.Event(2, "a", ev::Says{LogMeaning::kReloads});
  EXPECT_EQ(Judged(cluster, LinkToB(0, 0), LinkToB(1, 6)), "links.traffic/passive");
}

TEST(LinkJudge, KeepsOutANodeWithAnotherCipher) {
  const auto restarted = [](const std::string& settings, std::string_view members) {
    return MadeUpCluster(2, "totem.secauth: on")
        .Kill(1, "b")
        .Step(2, "start: b, corosync: {" + settings + "}")
        .Event(2, "b", ev::Start())
        .Ring(3, members, true)
        .Ids("links.");
  };
  EXPECT_EQ(restarted("totem.crypto_cipher: aes128", "ab"), "links.crypto");
  EXPECT_EQ(restarted("totem.crypto_cipher: aes128", "b"), "");
  EXPECT_EQ(restarted("totem.crypto_cipher: aes128", "a"), "");
  EXPECT_EQ(restarted("totem.crypto_cipher: aes256", "ab"), "");
}

TEST(LinkJudge, KeepsOutANodeWithAnotherKey) {
  const auto restarted = [](const std::string& before, const std::string& after) {
    return MadeUpCluster(2, before, "files: {/etc/a: one, /etc/b: one, /etc/c: two}")
        .Kill(1, "b")
        .Step(2, "start: b, corosync: {" + after + "}")
        .Event(2, "b", ev::Start())
        .Ring(3, "ab", true)
        .Ids("links.");
  };
  const std::string with_file = "totem.crypto_hash: sha1, totem.keyfile: /etc/a";
  EXPECT_EQ(restarted("totem.crypto_hash: sha1", "totem.key: x"), "links.crypto/key");
  EXPECT_EQ(restarted("totem.crypto_hash: none", "totem.key: x"), "");
  EXPECT_EQ(restarted(with_file, "totem.keyfile: /etc/c"), "links.crypto/key");
  EXPECT_EQ(restarted(with_file, "totem.keyfile: /etc/b"), "") << "it has the same key";
  EXPECT_EQ(restarted(with_file, "totem.key: x"), "") << "the file overrides it";
}

TEST(LinkJudge, WantsTheStatusToAgreeWithTheStatistics) {
  for (const auto& [states, name] :
       {std::pair("n1", "1 10.0.1.1"), {"d3", "1 10.0.1.1"}, {"n3", "0 10.0.1.1"}}) {
    ev::Link link = LinkToB(1, 0);
    link.states = states;
    link.name = name;
    EXPECT_EQ(Judged(MadeUpCluster(2, ""), LinkToB(0, 6), link), "links.status") << states << name;
  }
}

TEST(LinkJudge, DoubtsTheChoiceOfALinkAfterALongDelayInRealTime) {
  const auto delayed = [](Nanos delay) {
    return Judged(MadeUpCluster(2, "").OfAll(0, ev::RealTime()).OfAll(1, ev::Delayed{delay}),
                  LinkToB(0, 0), LinkToB(1, 6));
  };
  EXPECT_EQ(delayed(kNotableDelay), "links.traffic/passive");
  EXPECT_EQ(delayed(2 * kSecond), "");
}

}  // namespace
}  // namespace cluster
}  // namespace cmapsim
