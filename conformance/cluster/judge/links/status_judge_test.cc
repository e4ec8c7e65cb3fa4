#include <gtest/gtest.h>

#include <string>

#include "conformance/cluster/judge/cluster_for_test.h"

namespace cmapsim {
inline namespace cluster {

namespace {

constexpr uint32_t kLinks0And2 = 0b101;
constexpr uint32_t kAllRings = 0b111;

MadeUpCluster WithLinks0And2() {
  const std::string node = "{ring0_addr: x, ring2_addr: y}";
  return {2, "nodelist.node: [" + node + ", " + node + "]", "rings: 3"};
}

// What the node a says about b at this time, when the ring 2 has been cut since the start.
std::string Judged(double at, uint32_t enabled, uint32_t connected, bool is_reachable = true) {
  return WithLinks0And2()
      .Event(at, "a", ev::PeerStatus{1, false, is_reachable, enabled, connected, 0b011, 0b100})
      .Ids("links.");
}

TEST(StatusJudge, WantsTheLinksByTheirNumbers) {
  EXPECT_EQ(Judged(60, kLinks0And2, 0b001), "");
  EXPECT_EQ(Judged(60, 0b011, 0b001), "links.status/enabled");
  EXPECT_EQ(Judged(60, kLinks0And2, kLinks0And2), "links.status/connected");
  EXPECT_EQ(Judged(60, kLinks0And2, 0), "links.status/connected");
  EXPECT_EQ(Judged(60, kLinks0And2, 0b001, false), "links.status/reachable");
}

TEST(StatusJudge, GivesKnetTheTimeToNoticeACut) {
  EXPECT_EQ(Judged(6, kLinks0And2, kLinks0And2), "");
}

TEST(StatusJudge, LeavesOutALinkThatIsNeitherWholeNorCut) {
  const auto judged = [](uint32_t whole_rings) {
    return WithLinks0And2()
        .Event(60, "a", ev::PeerStatus{1, false, true, kLinks0And2, 0b001, whole_rings, 0})
        .Ids("links.");
  };
  EXPECT_EQ(judged(kAllRings), "links.status/connected");
  EXPECT_EQ(judged(0b011), "");
}

TEST(StatusJudge, JudgesAgainOnceTheLinksAreGood) {
  const auto judged = [](const std::string& fault, const std::string& repair) {
    return WithLinks0And2()
        .Step(1, fault)
        .Step(2, repair)
        .Event(90, "a", ev::PeerStatus{1, true})
        .Ids("links.");
  };
  EXPECT_EQ(judged("down: b", "heal: all"), "links.status/refused");
  EXPECT_EQ(judged("latency: 2s", "heal: all"), "links.status/refused");
  EXPECT_EQ(judged("down: b", "heal: a"), "");
}

TEST(StatusJudge, LeavesOutAnAddressThatTheMachineLacks) {
  const auto judged = [](const std::string& address) {
    return WithLinks0And2()
        .Step(1, "reload: {nodelist.node.0.ring1_addr: " + address + "}")
        .Event(90, "a", ev::PeerStatus{1, true})
        .Ids("links.");
  };
  EXPECT_EQ(judged("10.0.1.1"), "links.status/refused");
  EXPECT_EQ(judged("192.168.5.1"), "");
}

TEST(DaemonJudge, WantsTheLinkThatAReloadAddsIfTheMachineCanHaveIt) {
  const auto judged = [](const std::string& settings) {
    return WithLinks0And2()
        .Step(1, "reload: {nodelist.node.0.ring1_addr: " + settings + "}")
        .Event(2, "a", ev::Log{"knet_link_set_config failed: Invalid argument (22)"})
        .Ids("links.");
  };
  EXPECT_EQ(judged("10.0.1.1"), "links.status/after-reload");
  EXPECT_EQ(judged("192.168.5.1"), "");
  EXPECT_EQ(judged("10.0.1.1, totem.interface.1.knet_transport: sctp"), "");
}

TEST(StatusJudge, WantsEachAddressOnce) {
  const auto judged = [](int count, uint32_t rings) {
    return WithLinks0And2().Event(60, "a", ev::PeerAddresses{1, count, rings}).Ids("links.");
  };
  EXPECT_EQ(judged(2, kLinks0And2), "");
  EXPECT_EQ(judged(3, kLinks0And2), "links.status/addresses");
  EXPECT_EQ(judged(2, 0b011), "links.status/addresses");
}

TEST(ReloadJudge, WantsABadFileToBeRefusedAndToChangeNothing) {
  MadeUpCluster asked(2, "totem.token: 2000, quorum.two_node: 1");
  asked.Step(1, "bad_reload: {totem.join: 1, quorum.two_node: null}")
      .OfAll(1, ev::BadFile{true})
      .Event(1, "ab", ev::Log{"Config reload requested"})
      .Event(1, "ab", ev::Log{"Configuration is not valid"});
  EXPECT_TRUE(asked.ResultOf("reload.keys").starts_with("not judged"));
  EXPECT_EQ(asked.ResultOf("quorum.votes"), "held");
  const auto judged = [&](const auto& event) {
    return MadeUpCluster(asked).Event(2, "a", event).Ids("");
  };
  EXPECT_EQ(judged(ev::BadReload()), "");
  EXPECT_EQ(judged(ev::BadReload{.is_accepted = true}), "reload.keys/accepted");
  EXPECT_EQ(judged(ev::BadReload{.changes_votes = true}), "reload.keys/refused");
  EXPECT_EQ(judged(ev::KeyChange{"totem.join", "", "uint32:1"}), "reload.keys/refused");
  EXPECT_EQ(judged(ev::KeyChange{"totem.token", "uint32:2000", ""}), "reload.keys/refused");
  EXPECT_EQ(judged(ev::KeyChange{"quorum.two_node", "uint8:1", ""}), "");
  const ev::KeyChange ping = {"runtime.config.totem.interface.0.knet_ping_timeout", "1", "2"};
  EXPECT_EQ(judged(ping), "reload.keys/refused");
  asked.Step(1, "reload: {totem.token: 5000}");
  EXPECT_EQ(judged(ping), "");
}

TEST(ReloadJudge, LetsADaemonIgnoreOnlyWhatCannotBeReloaded) {
  const auto judged = [](const std::string& key) {
    return MadeUpCluster(2, "")
        .Step(1, "reload: {totem.token: 5000, totem.transport: udpu}")
        .Event(
            2, "a",
            ev::Log{"Modified entry '" + key + "' in corosync.conf cannot be changed at run-time"})
        .Ids("reload.");
  };
  EXPECT_EQ(judged("totem.token"), "reload.keys/ignored");
  EXPECT_EQ(judged("totem.transport"), "");
}

}  // namespace

}  // namespace cluster
}  // namespace cmapsim
