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

}  // namespace
}  // namespace cluster
}  // namespace cmapsim
