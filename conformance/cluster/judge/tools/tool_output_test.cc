#include "conformance/cluster/judge/tools/tool_output.h"

#include <gtest/gtest.h>

#include <string>

#include "conformance/cluster/judge/cluster_for_test.h"
#include "sim/core/lists.h"

namespace cmapsim {
inline namespace cluster {
namespace {

constexpr char kShownLinks[] =
    "Local node ID 1, transport knet\n"
    "LINK ID 0 udp\n\taddr\t= 10.0.0.1\n\tstatus:\n"
    "\t\tnodeid:   1:\tlocalhost\n\t\tnodeid:   2:\tconnected\n"
    "LINK ID 2 udp\n\taddr\t= 10.0.2.1\n\tstatus:\n"
    "\t\tnodeid:   1:\tlocalhost\n\t\tnodeid:   2:\tdisconnected\n";
constexpr char kShownQuorum[] =
    "Nodes:  2\nNode ID:  1\nQuorate:  Yes\n\nExpected votes:  2\nHighest expected: 2\n"
    "Total votes:  2\nQuorum:  2  \nFlags:  Quorate \n\n  Nodeid  Votes Name\n"
    "  1  1 a (local)\n  2  1 b\n";

// The tool runs on the node a, whose link 2 is cut, and prints `wrong` in place of `right`.
std::string IdsOfTool(Service tool, const std::string& right = "", const std::string& wrong = "",
                      int status = 0, double at = 60) {
  MadeUpCluster cluster(2,
                        "nodelist.node: [{ring0_addr: 10.0.0.1, ring2_addr: 10.0.2.1}, "
                        "{ring0_addr: 10.0.0.2, ring2_addr: 10.0.2.2}]",
                        "rings: 3");
  const auto index = static_cast<int>(tool);
  cluster.Event(at, "a", ev::Peer{0, 1}).Event(at, "a", ev::Peer{1, 2, 0b011, 0b100});
  cluster.Event(at, "a", ev::Runs{Source::kService, index});
  std::string text = tool == Service::kCfgtool ? kShownLinks : kShownQuorum;
  for (const std::string& line : SplitLines(text.replace(text.find(right), right.size(), wrong)))
    cluster.Event(at, "a", ev::Output{Source::kService, index, line});
  if (status >= 0) cluster.Event(at, "a", ev::Status{Source::kService, index, status});
  return cluster.Ids("");
}

TEST(StatusTools, ShowEachLinkAndNode) {
  EXPECT_EQ(IdsOfTool(Service::kCfgtool), "");
  const std::pair<std::string, std::string> mistakes[] = {{"LINK ID 2", "LINK ID 1"},
                                                          {"10.0.2.1", "10.0.2.2"},
                                                          {"localhost", "connected"},
                                                          {"disconnected", "connected"},
                                                          {"2:", "0:"},
                                                          {kShownLinks, ""}};
  for (const auto& [right, wrong] : mistakes)
    EXPECT_EQ(IdsOfTool(Service::kCfgtool, right, wrong), "links.status/cfgtool") << right;
  EXPECT_EQ(IdsOfTool(Service::kCfgtool, "disconnected", "connected", 0, 6), "")
      << "knet needs time";
}

TEST(StatusTools, ShowTheMembersAndTheirVotes) {
  EXPECT_EQ(IdsOfTool(Service::kQuorumtool), "");
  for (const char* const right : {"Nodes", "Node ID", "Yes", "Expected", "Highest", "Total",
                                  "Quorum:", "Quorate \n", "(local)", "1 b", "2  1 b"})
    EXPECT_EQ(IdsOfTool(Service::kQuorumtool, right, "7"), "members.answers/quorumtool") << right;
}

TEST(StatusTools, AreNotJudgedIfTheyNeverRun) {
  MadeUpCluster cluster(2, "", "tools: true");
  EXPECT_TRUE(cluster.ResultOf("members.answers").starts_with("not judged"));
}

TEST(StatusTools, LeaveNoPassIfARefusedReloadHasDeletedTheirKey) {
  constexpr auto kIndex = static_cast<int>(Service::kQuorumtool);
  MadeUpCluster cluster(2, "", "tools: true");
  cluster.Step(1, "bad_reload: {quorum.provider: null, totem.join: 1}");
  cluster.Event(1, "a", ev::KeyChange{"quorum.provider", "corosync_votequorum", ""});
  cluster.Event(60, "a", ev::Peer{0, 1}).Event(60, "a", ev::Runs{Source::kService, kIndex});
  cluster.Event(60, "a", ev::Status{Source::kService, kIndex, 1});
  const ClauseResult result = ResultsOfClauses(cluster.Judged(90), "members.answers").at(0);
  EXPECT_EQ(result.verdict, Verdict::kSkipped);
  EXPECT_EQ(result.why, "a rejected reload deleted quorum.provider");
}

TEST(StatusTools, EndWithTheRightStatus) {
  for (const int status : {-1, 1, 2}) {
    EXPECT_EQ(IdsOfTool(Service::kCfgtool, "", "", status), "links.status/cfgtool");
    EXPECT_EQ(IdsOfTool(Service::kQuorumtool, "", "", status), "members.answers/quorumtool");
  }
  EXPECT_EQ(IdsOfTool(Service::kCfgtool, "", "", kNotFound), "") << "the run is not judged";
}

}  // namespace
}  // namespace cluster
}  // namespace cmapsim
