#include "sim/corosync/nodelist.h"

#include <gtest/gtest.h>

#include "sim/corosync/configuration.h"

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

}  // namespace
}  // namespace corosync
}  // namespace cmapsim
