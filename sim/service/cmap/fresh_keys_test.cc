#include <gtest/gtest.h>

#include "sim/core/random.h"
#include "sim/plan/yaml/plan_yaml.h"
#include "sim/service/cmap/peer_step.h"
#include "sim/service/cmap/store.h"

namespace cmapsim::cmap {
namespace {

TEST(GivenKeys, StayReadOnlyAsInCorosyncUnlessThePlanSaysOtherwise) {
  const auto plan = ParsePlan(R"(cmapsim: 1
keys:
  - {key: totem.version, value: uint32:2}
  - {key: nodelist.node.0.nodeid, value: uint32:1}
  - {key: runtime.config.totem.join, value: uint32:50}
  - {key: runtime.config.totem.token, value: uint32:5000, read_only: false}
  - {key: totem.token, value: uint32:5000})",
                              "plan");
  ASSERT_TRUE(plan) << plan.error();
  EXPECT_EQ(ParsePlan(FormatPlan(*plan), "again").value(), *plan);
  const KeyTable first = FirstKeysOf(*plan);
  for (const char* const key : {"totem.version", "nodelist.node.0.nodeid", "nodelist.node.1.name",
                                "runtime.config.totem.join", "totem.cluster_name"})
    EXPECT_TRUE(first.IsReadOnly(key)) << key;
  EXPECT_FALSE(first.IsReadOnly("runtime.config.totem.token"));
  EXPECT_FALSE(first.IsReadOnly("totem.token"));
  EXPECT_FALSE(ParsePlan(
      "cmapsim: 1\nadded_keys: [{key: totem.version, value: uint32:2, read_only: false}]", "plan"));
}

TEST(RemovedKeys, AreMissingInBothMapsAndStayReadOnly) {
  const auto plan = ParsePlan(
      "cmapsim: 1\nremoved_keys: [nodelist.node.0.name, stats.srp.mcast_rx, totem.tokn]\n", "plan");
  ASSERT_TRUE(plan) << plan.error();
  EXPECT_EQ(ParsePlan(FormatPlan(*plan), "again").value().removed_keys, plan->removed_keys);
  EXPECT_TRUE(IsOnlySimulated(*plan));
  EXPECT_EQ(IdleRemovals(*plan), std::vector<std::string>{"totem.tokn"});

  const KeyTable first = FirstKeysOf(*plan);
  Service service(first);
  SetFirstStatistics(service, *plan);
  EXPECT_FALSE(service.Peek("nodelist.node.0.name"));
  EXPECT_TRUE(service.Peek("nodelist.node.0.nodeid"));
  EXPECT_TRUE(first.IsReadOnly("nodelist.node.0.name"));
  EXPECT_EQ(service.AdjustByService(kStatsMap, "stats.srp.mcast_rx", 0), CsError::kNotExist);
}

TEST(RemovedKeys, ContradictNeitherOfTheOtherLists) {
  const auto problem = [](const std::string& list) {
    const auto plan = ParsePlan(
        "cmapsim: 1\n" + list + ": [{key: a.b, value: uint8:1}]\nremoved_keys: [a.b]\n", "plan");
    return plan ? "none" : plan.error();
  };
  EXPECT_TRUE(problem("keys").starts_with("plan:3:1: \"removed_keys\" cannot")) << problem("keys");
  EXPECT_TRUE(problem("added_keys").starts_with("plan:3:16: \"a.b\" is in both"))
      << problem("added_keys");
}

// Clients can observe the shape of the tree, so it is a part of this text.
std::string SubtreeText(const Store& store, NodeId id) {
  const KeyNode& node = store.tree().At(id);
  std::string text = std::string(1, node.label) + std::to_string(node.tail_length) +
                     (node.never_released ? "!" : "");
  if (node.alive()) text.append(store.KeyOf(id)).append("=").append(store.ValueOf(id).bytes);
  for (NodeId child = node.first_child; child != kNoNode;
       child = store.tree().At(child).next_sibling) {
    EXPECT_EQ(store.tree().At(child).parent, id);
    text += "(" + SubtreeText(store, child) + ")";
  }
  return text;
}

TEST(KeyTable, WithChangesIsLikeOneThatIsMadeOfTheResult) {
  Random random(1);
  const auto any_name = [&random] {
    std::string name(1 + random.Below(5), 'a');
    for (char& each : name) each = "ab"[random.Below(2)];
    return name;
  };
  for (int round = 0; round < 300; ++round) {
    std::vector<FirstKey> keys;
    KeyTable::Changes changes;
    for (int i = 0; i < 8; ++i) {
      keys.push_back({any_name(), Value::String("old")});
      changes[any_name()] = i % 3 == 0 ? std::optional(Value::String("new")) : std::nullopt;
    }
    const KeyTable changed = KeyTable(keys, {}).With(changes);
    std::erase_if(keys, [&changes](const FirstKey& first) { return changes.contains(first.key); });
    for (const auto& [key, value] : changes) {
      if (value) keys.push_back({key, *value});
    }
    const KeyTable whole(keys, {});
    ASSERT_EQ(SubtreeText(Store(changed), kRootNode), SubtreeText(Store(whole), kRootNode));
    std::map<std::string, std::string> listed;
    changed.ForEach([&](auto key, const ValueView& value) { listed.emplace(key, value.bytes); });
    whole.ForEach([&](auto key, const ValueView& value) {
      EXPECT_EQ(listed.extract(std::string(key)).mapped(), value.bytes);
      EXPECT_EQ(changed.Find(key).value().bytes, value.bytes);
    });
    EXPECT_TRUE(listed.empty());
  }
}

}  // namespace
}  // namespace cmapsim::cmap
