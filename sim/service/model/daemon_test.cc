// Rules that testing/tests/services_test.sh cannot compare with real daemons, because they depend
// on the timing of requests.
#include "sim/service/model/daemon.h"

#include <gtest/gtest.h>

#include <map>
#include <utility>
#include <vector>

#include "sim/service/cmap/cluster/cluster.h"
#include "sim/service/model/configured_keys.h"

namespace cmapsim::model {
namespace {

Plan PlanWithNodes(uint32_t count) {
  Plan plan;
  plan.cluster.nodes = count;
  return plan;
}

class DaemonTest : public testing::Test, protected Environment {
 protected:
  DaemonTest() {
    daemon_.Start();
    maps_.SetWatch(
        [this](auto key, auto* value) { daemon_.membership().OnKeyChanged(key, value); });
  }

  void Advance(Nanos duration_ns) {
    now_ns_ += duration_ns;
    while (!timers_.empty() && timers_.begin()->first <= now_ns_)
      timers_.extract(timers_.begin()).mapped()();
  }
  cs_error_t Join(ConnectionId id, uint32_t pid) {
    EXPECT_TRUE(daemon_.Connect(id, Service::kCpg));
    return daemon_.groups().Join(id, group_, pid, /*wants_first_ring=*/false);
  }

  Nanos Now() override { return now_ns_; }
  void SetTimer(Nanos at_ns, std::function<void()> function) override {
    timers_.emplace(at_ns, std::move(function));
  }
  void Send(ConnectionId to, Event event, Nanos /*delay_ns*/) override {
    events_[to].push_back(std::move(event));
  }
  void AnswerShutdown(ConnectionId /*to*/, cs_error_t result) override { answer_ = result; }
  void SetMemberStatus(uint32_t id, bool has_joined, const std::string& address) override {
    cmap::ChangeMember(maps_, id, has_joined, address);
  }
  void ShutDown(bool /*is_for_client*/) override { has_shut_down_ = true; }

  const cpg_name group_ = GroupNamed("g");
  Nanos now_ns_ = 0;
  std::multimap<Nanos, std::function<void()>> timers_;
  std::map<ConnectionId, std::vector<Event>> events_;
  std::optional<cs_error_t> answer_;
  bool has_shut_down_ = false;
  const cmap::KeyTable keys_ = FirstKeysWithCluster(PlanWithNodes(3));
  cmap::Service maps_{keys_};
  StoredState stored_;
  Daemon daemon_{maps_, *this, stored_};
};

TEST_F(DaemonTest, OnlyTheFirstQueryAfterAJoinMissesTheProcess) {
  ASSERT_EQ(Join(1, 100), CS_OK);
  EXPECT_EQ(daemon_.groups().MembersForQuery(group_).size(), 0);
  EXPECT_EQ(daemon_.groups().MembersForQuery(group_).size(), 1);
  ASSERT_EQ(Join(2, 200), CS_OK);
  Advance(kMillisecond);
  EXPECT_EQ(daemon_.groups().MembersForQuery(group_).size(), 2);
  EXPECT_EQ(Join(3, 200), CS_ERR_EXIST);
}

TEST_F(DaemonTest, AChangeOfTheGroupInterruptsAFragmentedMessage) {
  ASSERT_EQ(Join(1, 100), CS_OK);
  EXPECT_EQ(daemon_.groups().Multicast(1, "a", {Fragment::kFirst, 3}), CS_ERR_INTERRUPT);
  ASSERT_EQ(daemon_.groups().Multicast(1, "a", {Fragment::kFirst, 3}), CS_OK);
  ASSERT_EQ(daemon_.groups().Multicast(1, "b", {Fragment::kMiddle, 3}), CS_OK);
  ASSERT_EQ(Join(2, 200), CS_OK);
  EXPECT_EQ(daemon_.groups().Multicast(1, "c", {Fragment::kLast, 3}), CS_ERR_INTERRUPT);
  EXPECT_EQ(daemon_.groups().Multicast(1, "a", {Fragment::kFirst, 3}), CS_OK);
}

TEST_F(DaemonTest, AShutdownNeedsEachTrackersConsentInTime) {
  Shutdown& shutdown = daemon_.shutdown();
  shutdown.Track(1);
  EXPECT_EQ(shutdown.Request(2, COROSYNC_CFG_SHUTDOWN_FLAG_REQUEST), std::nullopt);
  EXPECT_EQ(shutdown.Request(3, COROSYNC_CFG_SHUTDOWN_FLAG_REQUEST), CS_ERR_EXIST);
  EXPECT_EQ(events_[1].size(), 1);
  Advance(5 * kSecond);
  EXPECT_EQ(answer_, CS_ERR_BUSY);
  EXPECT_FALSE(has_shut_down_);
  EXPECT_EQ(shutdown.Request(2, COROSYNC_CFG_SHUTDOWN_FLAG_REQUEST), std::nullopt);
  daemon_.Disconnect(1);
  EXPECT_EQ(answer_, CS_OK);
  EXPECT_TRUE(has_shut_down_);
}

TEST_F(DaemonTest, ARingWaitsForThePollOfALivingDevice) {
  QuorumServices& quorum = daemon_.quorum();
  const auto poll = [&] {
    const Ring ring = daemon_.membership().ring();
    return quorum.PollDevice("device", /*casts_vote=*/true, {ring.node, ring.number});
  };
  ASSERT_EQ(quorum.RegisterDevice("device"), CS_OK);
  ASSERT_EQ(poll(), CS_OK);
  daemon_.membership().ChangeMembers({3}, {});
  EXPECT_TRUE(daemon_.AwaitsDevice());
  ASSERT_EQ(poll(), CS_OK);
  EXPECT_FALSE(daemon_.AwaitsDevice());
}

TEST_F(DaemonTest, AKilledNodeLeavesWhenTheTokenIsLost) {
  ASSERT_EQ(daemon_.KillNode(3), CS_OK);
  Advance(3 * kSecond);
  EXPECT_TRUE(daemon_.membership().cluster().IsMember(3));
  Advance(kSecond);
  EXPECT_EQ(daemon_.KillNode(3), CS_ERR_NOT_EXIST);
}

TEST(ConfiguredKeys, NameWhatCorosyncWouldRefuse) {
  const auto problem = [](const std::string& text) {
    const auto result = CheckCluster({.config = text});
    return result ? "" : result.error();
  };
  const std::string node = "node {\nnodeid: 1\nring0_addr: a\n}\n";
  const std::string quorum = "quorum {\nprovider: corosync_votequorum\n";
  EXPECT_EQ(problem("nodelist {\n" + node + "}\n" + quorum + "}\n"), "");
  EXPECT_EQ(problem("nodelist {\n" + node + node + "}\n"), "two nodes have the id 1");
  EXPECT_NE(problem(quorum + "two_node: 1\ndevice {\nmodel: net\n}\n}\n"), "");
  EXPECT_NE(problem("quorum {\nprovider: corosync_ykd\n}\n"), "");
}

}  // namespace
}  // namespace cmapsim::model
