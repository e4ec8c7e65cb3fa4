#include <fmt/format.h>
#include <gtest/gtest.h>

#include <map>
#include <set>
#include <string>
#include <vector>

#include "conformance/programs/situations/situations.h"
#include "conformance/programs/trials/trials.h"

namespace cmapsim {
inline namespace programs {
namespace {

// The values of a nodelist as text, by keys such as "0.name".
using NodeValues = std::map<std::string, std::string>;

std::vector<Trial> TrialsForNodes(auto add, const NodeValues& nodes, const std::string& more = "") {
  Baseline baseline;
  baseline.real_corosync = true;
  baseline.run.keys = "quorum.provider string:\"corosync_votequorum\"\n" + more + "\n";
  for (const auto& [key, value] : nodes)
    baseline.run.keys += fmt::format("nodelist.node.{} {}\n", key, value);
  std::vector<Trial> trials;
  add(baseline, trials);
  return trials;
}

NodeValues NodesAfter(const Trial& trial, NodeValues nodes) {
  const size_t prefix = std::string("nodelist.node.").size();
  for (const std::string& key : trial.steps.at(0).deleted) {
    if (key.starts_with("nodelist.")) nodes.erase(key.substr(prefix));
  }
  for (const FirstKey& one : trial.steps.at(0).keys) {
    if (one.key.starts_with("nodelist.")) nodes[one.key.substr(prefix)] = FormatValue(one.value);
  }
  return nodes;
}

NodeValues OneListedNode(const std::string& name, const std::string& address) {
  return {{"0.name", fmt::format("string:\"{}\"", name)},
          {"0.nodeid", "uint32:5"},
          {"0.ring0_addr", fmt::format("string:\"{}\"", address)}};
}

TEST(FurtherNodes, RepeatNoNameOrAddress) {
  for (const NodeValues& listed :
       {OneListedNode("node6", "10.0.0.111"), OneListedNode("east", "10.0.0.102"),
        OneListedNode("east", "node7"), OneListedNode("east", "127.0.0.1")}) {
    for (const auto add : {&AddLargeNodelist, &AddDegradedClusters}) {
      for (const Trial& trial : TrialsForNodes(add, listed)) {
        std::set<std::string> seen;
        for (const auto& [key, value] : NodesAfter(trial, listed))
          EXPECT_TRUE(seen.insert(value).second) << DisturbanceText(trial) << ": " << value;
      }
    }
  }
}

TEST(FurtherNodes, AvoidOnlyTheNamesAndAddressesOfOthers) {
  const auto second = [](const NodeValues& listed, const std::string& more = "") {
    NodeValues nodes = NodesAfter(TrialsForNodes(&AddLargeNodelist, listed, more).at(0), listed);
    return nodes["1.name"] + " " + nodes["1.ring0_addr"];
  };
  EXPECT_EQ(second(OneListedNode("node5", "10.0.0.1")), R"(string:"node6" string:"10.0.0.102")");
  EXPECT_EQ(second(OneListedNode("Node6.example.org", "fd00:c::102")),
            R"(string:"node7" string:"fd00:c::0:103")");
  const Value member = Value::String("r(0) ip(10.0.0.102) ");
  EXPECT_EQ(second(OneListedNode("east", "east"), "runtime.members.5.ip " + FormatValue(member)),
            R"(string:"node6" string:"10.0.0.103")");
}

TEST(LargeNodelist, HasAllKeysOfTheLocalNodeAtItsEnd) {
  for (const char* const missing : {"", "0.name", "0.nodeid"}) {
    NodeValues listed = OneListedNode("east", "10.0.0.1");
    listed["0.quorum_votes"] = "uint32:3";
    listed.erase(missing);
    const Trial trial = TrialsForNodes(&AddLargeNodelist, listed).at(0);
    EXPECT_EQ(DegradationOf(trial), kWithLargeNodelist) << missing;
    const NodeValues nodes = NodesAfter(trial, listed);
    NodeValues last;
    for (const auto& [key, value] : nodes) {
      if (key.starts_with("19.")) last["0" + key.substr(2)] = value;
    }
    EXPECT_EQ(last, listed) << missing;
    EXPECT_TRUE(nodes.contains("0.name") && nodes.contains("0.nodeid")) << missing;
    EXPECT_FALSE(nodes.contains("0.quorum_votes")) << missing;
  }
}

}  // namespace
}  // namespace programs
}  // namespace cmapsim
