#include <corosync/corotypes.h>
#include <gtest/gtest.h>

#include <string>

#include "conformance/cluster/judge/cluster_for_test.h"

namespace cmapsim {
inline namespace cluster {
namespace {

constexpr int64_t kOnA = ProcessId(0, 7);
constexpr int64_t kOnB = ProcessId(1, 8);

// A process on each of two nodes. Both are in the group "app", and have heard each other.
class JoinJudgeTest : public ::testing::Test {
 protected:
  JoinJudgeTest() {
    for (const int64_t process : {kOnA, kOnB}) Call(1, process, /*joins=*/true);
    for (const int64_t process : {kOnA, kOnB})
      Of(2, process, ev::Sees{process, "app", false, 0, 1, {process, kOnA, kOnB}});
    for (const int64_t process : {kOnA, kOnB}) Of(3, process, ev::Sends{process, "app", 1});
    for (const int64_t process : {kOnA, kOnB}) {
      for (const int64_t sender : {kOnA, kOnB})
        Of(3, process, ev::Hears{process, "app", sender, 1});
    }
  }

  void Of(double at, int64_t process, const auto& fields) {
    cluster_.Event(at, process == kOnA ? "a" : "b", fields);
  }
  void Call(double at, int64_t process, bool joins, int result = CS_OK) {
    for (const int told : {0, result}) Of(at, process, ev::Asks{process, "app", joins, told});
  }
  void SeeLeaveOfB(bool lists_nodes = false) {
    Of(5, kOnA, ev::Sees{kOnA, "app", lists_nodes, 1, 0, {kOnB, kOnA}});
  }
  std::string Ids() const {
    return MadeUpCluster(cluster_).OfAll(9, ev::Look()).OfAll(10, ev::Calm()).Ids("group.");
  }

  MadeUpCluster cluster_{2, "", "talk: little"};
};

TEST_F(JoinJudgeTest, WantsALeaveToBeTold) {
  EXPECT_EQ(Ids(), "");
  Call(4, kOnB, /*joins=*/false);
  EXPECT_EQ(Ids(), "group.ghost/never-left");
  SeeLeaveOfB();
  EXPECT_EQ(Ids(), "");
}

TEST_F(JoinJudgeTest, WantsNoLeaveThatNobodyAskedFor) {
  SeeLeaveOfB();
  EXPECT_EQ(Ids(), "group.leave/unasked group.absent/several");
}

TEST_F(JoinJudgeTest, LetsAProcessGoWithItsNode) {
  cluster_.Ring(4, "a", false).Ring(4, "b", false);
  EXPECT_EQ(Ids(), "group.ghost/node-left");
  SeeLeaveOfB(/*lists_nodes=*/true);
  Of(5, kOnB, ev::Sees{kOnB, "app", true, 1, 0, {kOnA, kOnB}});
  EXPECT_EQ(Ids(), "");
}

TEST_F(JoinJudgeTest, WantsTheListsOfAChangeToFit) {
  Of(5, kOnA, ev::Sees{kOnA, "app", true, 1, 0, {kOnB, kOnA, kOnB}});
  EXPECT_EQ(Ids(), "group.change/several");
}

TEST_F(JoinJudgeTest, WantsTheLastMessageOnceAndInItsGroup) {
  Of(4, kOnB, ev::Sends{kOnB, "app", 2});
  Of(4, kOnB, ev::Hears{kOnB, "app", kOnB, 2});
  EXPECT_EQ(Ids(), "group.flow/several");
  Of(5, kOnA, ev::Hears{kOnA, "app", kOnB, 2});
  EXPECT_EQ(Ids(), "");
  Of(6, kOnA, ev::Hears{kOnA, "app", kOnB, 2});
  Of(7, kOnA, ev::Hears{kOnA, "app", kOnB, 0});
  EXPECT_EQ(Ids(), "group.once/several group.whole/several");
}

TEST_F(JoinJudgeTest, WantsACallToBeTaken) {
  Call(4, kOnB, /*joins=*/false, CS_ERR_NOT_EXIST);
  EXPECT_EQ(Ids(), "group.change/refused");
}

TEST_F(JoinJudgeTest, LetsADaemonThatStopsRefuseACall) {
  Of(4, kOnB, ev::Stop());
  Call(4, kOnB, /*joins=*/true, CS_ERR_NOT_EXIST);
  SeeLeaveOfB();
  EXPECT_EQ(Ids(), "");
  Of(6, kOnB, ev::Start());
  Call(7, kOnB, /*joins=*/true, CS_ERR_NOT_EXIST);
  EXPECT_EQ(Ids(), "group.change/refused");
}

TEST_F(JoinJudgeTest, LeavesOutALeaveThatMayBeUnderWay) {
  Call(8.95, kOnB, /*joins=*/false);
  EXPECT_EQ(Ids(), "");
}

TEST_F(JoinJudgeTest, LeavesOutTheMembersAfterAnInterruptedSynchronisation) {
  Call(4, kOnB, /*joins=*/false);
  cluster_.Enter(5, "a", Phase::kMembership).Event(6, "a", ev::Says{LogMeaning::kNewRing});
  EXPECT_EQ(Ids(), "");
}

}  // namespace
}  // namespace cluster
}  // namespace cmapsim
