#include "conformance/cluster/table/spares.h"

#include <fmt/format.h>
#include <gmock/gmock.h>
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
    return SparesOf(files, {}).at(0);
  };
  const std::string stop = " node fails, the rest stop their resources";
  EXPECT_EQ(with({{1, 1}}), "redundancy: 0 of 2 nodes may fail; if a" + stop);
  EXPECT_EQ(with({{1, 1, 1, 1}}), "redundancy: 1 of 4 nodes may fail; if another" + stop);
  EXPECT_EQ(with({{1, 2, 1}}), "redundancy: 0 of 3 nodes may fail; at worst, if a" + stop);
  EXPECT_EQ(with({.votes = {1, 1}, .features = {.tie_breaker = true, .ids = {2, 1}}}),
            "redundancy: 0 of 2 nodes may fail; at worst, if a" + stop);
  EXPECT_TRUE(with({.votes = {1, 1}, .two_node = true})
                  .starts_with("redundancy: 1 of 2 nodes may fail; if the last node then reboots"));
  EXPECT_EQ(
      with({.votes = {1, 1, 1, 1}, .features = {.device = true, .device_votes = 1}}),
      "redundancy: 2 of 4 nodes may fail while the quorum device is available; if another" + stop);
}

// The notes and the lines on spares, for the nodes a to d.
std::string SparesWith(const std::string& nodes, const std::string& status,
                       const std::string& resources = Monitored("vip")) {
  UserFiles files = FilesWith(
      "nodes: [a, b, c, d]\nrings: 2",
      "<cib><configuration><crm_config><cluster_property_set>" + Pair("stonith-enabled", "no") +
          "</cluster_property_set></crm_config><nodes>" + nodes + "</nodes><resources>" +
          resources + "</resources></configuration><status>" + status + "</status></cib>");
  files.voting = {{1, 1, 1, 1}};
  const std::string answer =
      "<r><node name='a' online='true'/><node name='b' online='true'/><resources><resource "
      "id='db'><node name='a'/></resource></resources></r><s/><configuration>" +
      resources + "</configuration>";
  return fmt::format("{}\n{}", fmt::join(files.missing.notes, "\n"),
                     fmt::join(SparesOf(files, SchedulerAnswer(answer)), "\n"));
}

TEST(Spares, LeaveOutNodesThatTheCibLacksOrHasAsOffline) {
  using testing::HasSubstr;
  const std::string three = "<node uname='a'/><node uname='b'/><node uname='c'/>";
  const std::string four = three + "<node uname='d'/>";
  const std::string two_online =
      "<node_state uname='a' in_ccm='true' crmd='online'/><node_state uname='b' in_ccm='17' "
      "crmd='17'/>";
  EXPECT_THAT(SparesWith(four, ""), testing::StartsWith("\nredundancy: 1 of 4 nodes may fail;"));
  EXPECT_THAT(SparesWith("", ""), testing::StartsWith("\nredundancy: 1 of 4 nodes may fail;"));
  EXPECT_THAT(SparesWith(three, ""), HasSubstr("d is in corosync.conf but not in the CIB"));
  EXPECT_THAT(SparesWith(three, ""),
              HasSubstr("redundancy: 0 of 3 nodes may fail (not counting d);"));
  const std::string offline =
      SparesWith(four, two_online + "<node_state uname='c' in_ccm='0' crmd='0'/>");
  const std::string standby = SetOf("instance", Pair("standby", "on")) + "</node>";
  EXPECT_THAT(SparesWith("<node uname='a'/><node uname='b'>" + standby + "<node uname='c'>" +
                             standby + "<node uname='d'>" + standby,
                         ""),
              HasSubstr("redundancy: 0 of 4 nodes may fail; no resource can run on b, c, d"));
  EXPECT_THAT(offline, HasSubstr("c is offline in the CIB's status"));
  EXPECT_THAT(offline, HasSubstr("there is no quorum without c, d"));
}

TEST(Spares, CountPermanentScoresAndADlmWithoutFencing) {
  using testing::HasSubstr;
  const std::string scores =
      SparesWith("<node uname='a'/><node uname='b'>" + SetOf("instance", Pair("master-db", "-1")) +
                     "</node><node uname='c'/><node uname='d'/>",
                 "", "<master id='m'>" + Monitored("db") + "</master>");
  EXPECT_THAT(scores, HasSubstr("b has the promotion score master-db=-1 (which forbids"));
  EXPECT_THAT(scores, HasSubstr("db can be promoted only on a"));
  const std::string dlm =
      SparesWith("", "", Primitive("dlm", "", "class='ocf' provider='pacemaker' type='controld'"));
  EXPECT_THAT(dlm, HasSubstr("with stonith-enabled=false, the real DLM does not start"));
  EXPECT_THAT(dlm, HasSubstr("dlm cannot work without fencing"));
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
    return SparesOf(files, SchedulerAnswer(answer));
  };
  EXPECT_EQ(with("", Boards(), "INFINITY").at(0),
            "single points of failure: corosync has only one link; only one fence device for each "
            "node; vip can run only on a");
  EXPECT_TRUE(with("rings: 2", Boards() + Board("all", ""), "100").empty());
}

}  // namespace
}  // namespace cluster
}  // namespace cmapsim
