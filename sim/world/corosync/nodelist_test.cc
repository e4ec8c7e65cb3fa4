#include "sim/world/corosync/nodelist.h"

#include <gtest/gtest.h>

#include "sim/world/corosync/configuration.h"

namespace cmapsim {
inline namespace corosync {
namespace {

TEST(Nodelist, HasWhatTheWriterWrote) {
  const auto nodes = NodesOf(ClusterConfigurationOf({"alpha", "beta"}, /*rings=*/2, ""));
  ASSERT_EQ(nodes.size(), 2);
  EXPECT_EQ(nodes[1].name, "beta");
  EXPECT_EQ(nodes[1].id, 2);
  ASSERT_EQ(nodes[1].addresses.size(), 2);
  EXPECT_EQ(nodes[1].addresses[1].ip, AddressOf("10.0.1.2", 0, 0).ip);
}

TEST(Nodelist, ANodeWithOnlyAHostNameGetsAnAddressAnIdAndAName) {
  const auto nodes = NodesOf("nodelist {\n  node {\n    ring0_addr: left\n  }\n}\n");
  ASSERT_EQ(nodes.size(), 1);
  EXPECT_EQ(nodes[0].name, "left");
  EXPECT_EQ(nodes[0].id, 0x0a000001);
}

TEST(Nodelist, LosesANodeInEachListAndGetsItBack) {
  const std::string whole = ClusterConfigurationOf({"a", "b", "c"}, /*rings=*/1, "");
  const std::string more = "nodelist {\r\n node{\n }\n # node {\n node {\n  quorum_votes: 3\n }\n}";
  EXPECT_EQ(NamesInNodelist(WithUnlisted(whole, 0b010)), (std::vector<std::string>{"a", "c"}));
  const std::string fewer = WithUnlisted(whole + more, 0b010);
  EXPECT_NE(fewer.find("# not listed:   quorum_votes: 3\n# not listed:  }\n}"), fewer.npos);
  EXPECT_EQ(WithUnlisted(fewer, 0b010), fewer);
  EXPECT_EQ(WithUnlisted(fewer, 0), whole + more);
}

}  // namespace
}  // namespace corosync
}  // namespace cmapsim
