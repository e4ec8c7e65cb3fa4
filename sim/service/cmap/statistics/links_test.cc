#include <gtest/gtest.h>

#include <set>

#include "sim/service/cmap/cluster/cluster.h"
#include "sim/service/cmap/rules.h"

namespace cmapsim::cmap {
namespace {

using LinkTexts = std::vector<std::string>;

std::vector<FirstKey> SecondNode(uint32_t id) {
  return {{"nodelist.node.1.nodeid", Value::Integer(ValueType::kUInt32, id)},
          {"nodelist.node.1.ring0_addr", Value::String("10.0.0.2")},
          {"nodelist.node.1.ring1_addr", Value::String("10.1.0.2")},
          {"nodelist.node.0.ring1_addr", Value::String("10.1.0.1")}};
}

// "node1.link0=1" for a link that is connected.
LinkTexts LinksOf(const Service& service) {
  LinkTexts links;
  service.ForEachKey(kStatsMap, [&links](std::string_view key, const ValueView& value) {
    if (key.ends_with(".connected"))
      links.push_back(std::string(key.substr(11, 11)) + "=" +
                      std::to_string(NumberOf(value.bytes)));
  });
  return links;
}

TEST(LinkStatistics, AReloadAnnouncesEachKeyOfANewOrRemovedLink) {
  Service service(FreshCorosyncKeys());
  LinkTexts told;
  service.SetNotify([&told](ConnectionId, const Notification& n) {
    told.push_back((n.event == kTrackAdd ? "+" : "-") + std::string(n.key));
  });
  service.Connect(1);
  service.SetCurrentMap(1, kStatsMap);
  uint64_t track = 0;
  service.TrackAdd(1, "stats.knet.", kTrackAdd | kTrackDelete | kTrackPrefix, 0, track);

  Reload(service, SecondNode(2), {});
  ASSERT_EQ(told.size(), 2U * 39);
  EXPECT_EQ(told.front(), "+stats.knet.node2.link0.enabled");
  EXPECT_EQ(told.back(), "+stats.knet.node2.link1.up_count");
  // The new link must have the same keys and types as the link that was recorded from a daemon.
  std::map<std::string, std::set<std::pair<std::string, ValueType>>> fields;
  service.ForEachKey(kStatsMap, [&fields](std::string_view key, const ValueView& value) {
    if (key.starts_with("stats.knet.node"))
      fields[std::string(key.substr(11, 11))].emplace(key.substr(22), value.type);
  });
  EXPECT_EQ(fields["node2.link1"], fields["node1.link0"]);

  told.clear();
  Reload(service, {}, {});
  EXPECT_TRUE(told.empty());
  ChangeMember(service, 2, /*joined=*/true, "");
  EXPECT_EQ(LinksOf(service), LinkTexts({"node1.link0=1", "node2.link0=1", "node2.link1=1"}));

  Reload(service, SecondNode(3), {});
  ASSERT_EQ(told.size(), 4U * 39);
  EXPECT_EQ(told[0], "-stats.knet.node2.link0.enabled");
  EXPECT_EQ(told[39], "+stats.knet.node3.link0.enabled");
  Reload(service, {}, {"nodelist.node.1."});
  EXPECT_EQ(LinksOf(service), LinkTexts({"node1.link0=1"}));
}

TEST(LinkStatistics, ALateClientFindsThoseOfTheNodelistAndItsMembers) {
  Plan plan;
  plan.added_keys = SecondNode(2);
  const KeyTable first = FirstKeysOf(plan);
  Service service(first);
  EXPECT_EQ(LinksOf(service), LinkTexts({"node1.link0=1", "node2.link0=0", "node2.link1=0"}));

  service.Restart(first);
  Reload(service, SecondNode(3), {});
  ChangeMember(service, 3, /*joined=*/true, "");
  EXPECT_EQ(LinksOf(service), LinkTexts({"node1.link0=1", "node3.link0=1", "node3.link1=1"}));
}

TEST(LinkStatistics, StayWithoutKnetOrANodelist) {
  Plan udpu;
  udpu.added_keys = SecondNode(2);
  udpu.added_keys.push_back(KeyOfUdpu());
  for (const KeyTable& first : {FirstKeysOf(udpu), KeyTable({}, {})}) {
    Service service(first);
    Reload(service, {}, {});
    EXPECT_EQ(LinksOf(service), LinkTexts({"node1.link0=1"}));
  }
}

}  // namespace
}  // namespace cmapsim::cmap
