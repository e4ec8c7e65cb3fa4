// The promise of redundant links, with a made-up pair whose token times out after 3 s.
#include <gtest/gtest.h>

#include <string>

#include "conformance/cluster/judge/cluster_for_test.h"

namespace cmapsim {
inline namespace cluster {
namespace {

constexpr char kCut[] = "cut: a, and: b, ring: 0";

MadeUpCluster TwoLinks(const std::string& more = "") {
  return {2,
          "nodelist.node.0.ring0_addr: 10.0.0.1, nodelist.node.0.ring1_addr: 10.0.1.1, "
          "nodelist.node.1.ring0_addr: 10.0.0.2, nodelist.node.1.ring1_addr: 10.0.1.2" +
              more,
          "rings: 2"};
}
MadeUpCluster WithTimeout(int link, int milliseconds) {
  const std::string prefix = ", totem.interface." + std::to_string(link) + ".knet_ping_";
  return TwoLinks(prefix + "interval: 200" + prefix + "timeout: " + std::to_string(milliseconds));
}

// Whether it is a finding that these members form a new membership after the step.
bool IsBlamed(MadeUpCluster cluster, const char* members = "a", const char* step = kCut,
              double at = 60) {
  return cluster.Step(at, step).Ring(at + 7, members, false).Ids("links.") == "links.failover";
}

TEST(Failover, KeepsTheMembershipIfAnotherLinkHasLongBeenWhole) {
  EXPECT_TRUE(IsBlamed(TwoLinks(), "ab"));
  EXPECT_TRUE(IsBlamed(TwoLinks(), "a", "loss: 100%, ring: 1"));
  EXPECT_TRUE(IsBlamed(TwoLinks(), "a", kCut, 40));
  EXPECT_FALSE(IsBlamed(TwoLinks(), "a", kCut, 39));
  EXPECT_FALSE(IsBlamed(TwoLinks(), "a", "cut: a"));
  EXPECT_FALSE(IsBlamed(TwoLinks(), "a", "loss: 50%, ring: 0"));
  EXPECT_EQ(TwoLinks().Step(60, kCut).ResultOf("links.failover"), "held");
  EXPECT_TRUE(TwoLinks().ResultOf("links.failover").starts_with("not judged"));
}

TEST(Failover, NeedsLinksAndDaemonsThatHaveBeenSteady) {
  const auto healed = [](const std::string& ring, double at) {
    return TwoLinks().Step(1, "cut: a, ring: " + ring).Step(at, "heal: all");
  };
  EXPECT_FALSE(IsBlamed(healed("1", 30)));
  EXPECT_TRUE(IsBlamed(healed("0", 30)));
  EXPECT_FALSE(IsBlamed(healed("0", 50)));
  EXPECT_FALSE(IsBlamed(TwoLinks().Step(1, "mtu: 600, ring: 1")));
  EXPECT_FALSE(IsBlamed(TwoLinks().Step(30, "freeze: a, for: 2s")));
  EXPECT_FALSE(IsBlamed(TwoLinks().Step(30, "reload: {totem.token: 2000}")));
  EXPECT_FALSE(IsBlamed(TwoLinks().Step(60, kCut), "a", "cut: a, and: b, ring: 1"));
  EXPECT_FALSE(IsBlamed(TwoLinks().Step(60, kCut), "a", "freeze: b, for: 9s", 70));
}

TEST(Failover, KeepsOnlyTheMembersAfterEarlierDelays) {
  const auto once_slow = TwoLinks().Step(1, "latency: 600ms, ring: 0").Step(10, "heal: all");
  EXPECT_FALSE(IsBlamed(once_slow, "ab"));
  EXPECT_TRUE(IsBlamed(once_slow, "a"));
}

TEST(Failover, PromisesNothingAfterAFailureToReceive) {
  MadeUpCluster cluster = TwoLinks().Step(60, kCut);
  cluster.Event(61, "b", ev::Log{"error [TOTEM ] FAILED TO RECEIVE"}).Ring(62, "a", false);
  EXPECT_EQ(cluster.Ids("links."), "");
  EXPECT_TRUE(cluster.ResultOf("links.failover").ends_with("`fail_recv_const`"));
}

TEST(Failover, DependsOnThePingTimeoutOfTheCutLink) {
  EXPECT_TRUE(IsBlamed(WithTimeout(0, 1000), "ab"));
  EXPECT_FALSE(IsBlamed(WithTimeout(0, 2900), "ab"));
  EXPECT_TRUE(IsBlamed(WithTimeout(0, 2900)));
  EXPECT_FALSE(IsBlamed(WithTimeout(0, 3000)));
  EXPECT_TRUE(IsBlamed(WithTimeout(1, 9000)));
  EXPECT_FALSE(IsBlamed(WithTimeout(1, 300)));
  EXPECT_FALSE(IsBlamed(TwoLinks(", totem.interface.0.knet_pong_count: 1")));
}

}  // namespace
}  // namespace cluster
}  // namespace cmapsim
