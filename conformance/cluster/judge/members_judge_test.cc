#include <gtest/gtest.h>

#include "conformance/cluster/judge/cluster_for_test.h"

namespace cmapsim {
inline namespace cluster {
namespace {

TEST(MembersJudge, KnowsTheOldVoteOnlyByItsQuickReturn) {
  const auto quorate_after = [](double pause, const std::string& settings) {
    return MadeUpCluster(3, settings)
        .Step(1, "cut: b")
        .Reach(1, "b")
        .Reach(1, "ac")
        .Ring(5, "ac", true)
        .Ring(6, "b", false)
        .Event(6 + pause, "b", ev::Quorum{true, 2})
        .Ids("quorum.split");
  };
  EXPECT_EQ(quorate_after(0.01, "quorum.device.model: cmapsim"), "quorum.split/old-vote");
  EXPECT_EQ(quorate_after(1, "quorum.device.model: cmapsim"), "quorum.split");
  EXPECT_EQ(quorate_after(0.01, ""), "quorum.split");
}

}  // namespace
}  // namespace cluster
}  // namespace cmapsim
