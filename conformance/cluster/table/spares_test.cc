#include "conformance/cluster/table/spares.h"

#include <gtest/gtest.h>

#include "conformance/cluster/table/table_for_test.h"

namespace cmapsim {
inline namespace cluster {
namespace {

TEST(Spares, FollowFromTheVotes) {
  const auto with = [](const Voting& voting) {
    UserFiles files =
        FilesWith("nodes: " + std::to_string(voting.votes.size()), CibWith(Monitored("vip")));
    files.voting = voting;
    return SparesOf(files, TraceOf(files, {})).at(0);
  };
  const std::string stop = " node goes, the rest stop their resources";
  EXPECT_EQ(with({{1, 1}}), "to spare: 0 of 2 nodes; if a" + stop);
  EXPECT_EQ(with({{1, 1, 1, 1}}), "to spare: 1 of 4 nodes; if another" + stop);
  EXPECT_EQ(with({{1, 2, 1}}), "to spare: 0 of 3 nodes; at worst, if a" + stop);
  EXPECT_EQ(with({.votes = {1, 1}, .features = {.tie_breaker = true, .ids = {2, 1}}}),
            "to spare: 0 of 2 nodes; at worst, if a" + stop);
  EXPECT_TRUE(with({.votes = {1, 1}, .two_node = true})
                  .starts_with("to spare: 1 of 2 nodes; if the last one reboots"));
  EXPECT_EQ(with({.votes = {1, 1, 1, 1}, .features = {.device = true, .device_votes = 1}}),
            "to spare: 2 of 4 nodes while the quorum device votes; if another" + stop);
}

TEST(Spares, NameWhatReliesOnOneLinkDeviceOrNode) {
  const auto with = [](const std::string& fields, const std::string& devices,
                       const std::string& score) {
    const std::string resources =
        devices + "<group id='g'>" + Primitive("db") + "</group>" + Primitive("vip");
    const UserFiles files = FilesWith("nodes: [a, b]\n" + fields, CibWith(resources));
    const std::string answer =
        "<r><node name='a' online='true'/><node name='b' online='true'/><resources><resource "
        "id='vip'><node name='a'/></resource></resources></r><s><ban node='b' resource='g' "
        "weight='-1000000'/></s><configuration>" +
        resources + "<constraints><rsc_colocation rsc='vip' with-rsc='g' score='" + score +
        "'/></constraints></configuration>";
    return SparesOf(
        files, TraceOf(files, {At(0, 0,
                                  ev::Output{Source::kService,
                                             static_cast<int>(Service::kSimulation), answer})}));
  };
  EXPECT_EQ(with("", Boards(), "INFINITY").at(0),
            "no spare: corosync has only one link; only one fence device for each node; vip can "
            "run only on a");
  EXPECT_TRUE(with("rings: 2", Boards() + Board("all", ""), "100").empty());
}

}  // namespace
}  // namespace cluster
}  // namespace cmapsim
