#include "conformance/cluster/judge/observed_cluster.h"

#include <gtest/gtest.h>

#include <string>

#include "conformance/cluster/plan/plan_text.h"
#include "sim/cluster/plan/services.h"

namespace cmapsim {
inline namespace cluster {
namespace {

// Gives the cluster these events of its second node, at the instant 5.
const ObservedNode& After(ObservedCluster& cluster, auto... events) {
  (cluster.TakeEvent({{5, 1}, events}), ...);
  return cluster[1];
}

TEST(ObservedCluster, KnowsTheLastQuorumUntilTheDaemonEnds) {
  ObservedCluster cluster;
  EXPECT_EQ(After(cluster, ev::Start(), ev::Quorum{true, 3}).quorum().members, 3);
  EXPECT_EQ(cluster.running(), Only(1));
  EXPECT_EQ(After(cluster, ev::Blind()).quorum().members, 0);
  EXPECT_EQ(cluster.previous().quorum().members, 3);
  EXPECT_EQ(cluster.quorate(), Only(1));
  After(cluster, ev::End());
  EXPECT_EQ(cluster.quorate() | cluster.running(), 0);
}

TEST(ObservedCluster, TellsTheEndOfADaemonFromALossOfPower) {
  ObservedCluster cluster;
  const ObservedNode& node = After(cluster, ev::Reach{3}, ev::Start(), ev::Held{90, true},
                                   ev::Held{40}, ev::Shutdown(), ev::Stop());
  EXPECT_TRUE(node.shuts_down && node.stops);
  After(cluster, ev::End());
  EXPECT_FALSE(node.shuts_down || node.stops || node.has_lost_power);
  EXPECT_TRUE(node.has_power);
  EXPECT_EQ(node.held_until, 90);
  EXPECT_FALSE(After(cluster, ev::Kill()).has_power);
  EXPECT_EQ(node.held_until, 0);
  EXPECT_TRUE(After(cluster, ev::Start()).has_lost_power);
  EXPECT_EQ(node.reach, 3);
}

TEST(ObservedCluster, RemembersHowFarAnInterruptedSynchronisationCame) {
  ObservedCluster cluster;
  const ObservedNode& node =
      After(cluster, ev::Start(), ev::Phase{Phase::kCmap}, ev::Phase{Phase::kGather});
  EXPECT_EQ(node.phase, Phase::kGather);
  EXPECT_EQ(node.phase_at, 5);
  EXPECT_EQ(node.synchronised, Phase::kCmap);
  EXPECT_EQ(After(cluster, ev::Kill(), ev::Start()).synchronised, Phase::kReady);
}

TEST(ObservedCluster, KnowsWhosePacemakerStaysDown) {
  constexpr int kIndex = static_cast<int>(Service::kPacemaker);
  ObservedCluster cluster;
  EXPECT_FALSE(After(cluster, ev::Status{Source::kStep, kIndex, kPacemakerStaysDown}).stays_out);
  EXPECT_TRUE(After(cluster, ev::Status{Source::kService, kIndex, kPacemakerStaysDown}, ev::End())
                  .stays_out);
  EXPECT_FALSE(After(cluster, ev::Runs{Source::kService, kIndex}).stays_out);
  EXPECT_TRUE(After(cluster, ev::SbdStaysOut()).stays_out);
  EXPECT_FALSE(After(cluster, ev::Kill()).stays_out);
}

class ObservedSettings : public testing::Test {
 protected:
  void Step(size_t index) { cluster_.TakeEvent({{}, ev::Step{index}}); }
  [[nodiscard]] std::string Token() const { return cluster_.SettingsOf(1).at("totem.token"); }

  const ClusterPlan plan_ = ParseClusterPlan(R"(
cmapsim: 1
nodes: [a, b]
steps:
  - {reload: {totem.token: 2000, totem.transport: udpu}, on: b}
  - {kill_corosync: b}
  - {start: b, corosync: {totem.token: 4000}}
)",
                                             "a.yaml", {})
                                .value();
  const std::string file_ = "totem {\ntoken: 1000\n}\n";
  ObservedCluster cluster_{plan_, {file_, file_}};
};

TEST_F(ObservedSettings, ChangeWhenTheDaemonReloadsButNotItsTransport) {
  After(cluster_, ev::Start());
  Step(0);
  EXPECT_EQ(cluster_.steps_taken(), 1);
  EXPECT_EQ(cluster_.FileOf(0), file_);
  EXPECT_EQ(Token(), "1000");
  After(cluster_, ev::Says{LogMeaning::kReloads});
  EXPECT_EQ(Token(), "2000");
  EXPECT_FALSE(HasUdpu(cluster_.SettingsOf(1)));
  After(cluster_, ev::End(), ev::Start());
  EXPECT_TRUE(HasUdpu(cluster_.SettingsOf(1)));
}

TEST_F(ObservedSettings, OfAStartCountOnlyIfItBeginsADaemon) {
  After(cluster_, ev::Start());
  Step(2);
  After(cluster_, ev::End(), ev::Start());
  EXPECT_EQ(Token(), "1000");
  Step(1);
  Step(2);
  After(cluster_, ev::End(), ev::Start());
  EXPECT_EQ(Token(), "4000");
}

}  // namespace
}  // namespace cluster
}  // namespace cmapsim
