#include "testing/fuzz/inputs/cluster_keys.h"

#include <gtest/gtest.h>

#include "sim/plan/yaml/plan_yaml.h"
#include "testing/fuzz/inputs/input.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

// The plan of a program for an input that sets or deletes one key before the start.
Plan PlanOfProgram(const std::string& given, bool has_cluster_keys, const std::string& key,
                   std::optional<std::string_view> value) {
  FuzzTarget target = *ReadTarget({.run = [] {}}, InputFormat::kFormat2);
  target.is_main = true;
  target.has_cluster_keys = has_cluster_keys;
  target.first = ParsePlan("cmapsim: 1\n" + given, "given").value();
  target.keys = {{key, {ValueType::kUInt32, {}}}};
  const InputDecoder decoder(target);
  const std::string input = ActionThatChanges(key, value, /*is_first=*/true);
  Plan plan;
  const InputExtras extras =
      decoder.Decode({reinterpret_cast<const uint8_t*>(input.data()), input.size()}, plan);
  decoder.SetFirstKeys(extras.first_keys, plan);
  return ParsePlan(FormatPlan(plan), "printed").value();
}

std::string FirstValue(const Plan& plan, std::string_view key) {
  const cmap::KeyTable table = cmap::FirstKeysOf(plan);
  const auto value = table.Find(key);
  return value ? FormatValue(value->type, value->bytes) : "none";
}

TEST(FirstKeys, APlanListsOnlyThoseThatDiffer) {
  const Plan plan = PlanOfProgram("added_keys: [{key: totem.version, value: uint32:2}]", false,
                                  "nodelist.node.0.nodeid", "\7");
  EXPECT_FALSE(plan.keys);
  EXPECT_EQ(plan.added_keys.size(), 5U) << FormatPlan(plan);
  EXPECT_EQ(plan.removed_keys.size(), 4U) << FormatPlan(plan);
  EXPECT_EQ(FirstValue(plan, "runtime.members.1.status"), "none");
  EXPECT_EQ(FirstValue(plan, "runtime.members.7.status"), "string:\"joined\"");
}

TEST(ClusterKeys, FollowThePlanAndTheInputUnlessThePlanGivesThem) {
  const std::string given =
      "added_keys:\n"
      "  - {key: nodelist.node.0.nodeid, value: uint32:3}\n"
      "  - {key: nodelist.node.1.nodeid, value: uint32:5}\n"
      "  - {key: nodelist.node.1.ring0_addr, value: string:\"10.0.0.5\"}\n"
      "  - {key: runtime.votequorum.highest_node_id, value: uint32:99}\n";
  const Plan other_id = PlanOfProgram(given, true, "nodelist.node.0.nodeid", "\7");
  EXPECT_EQ(FirstValue(other_id, "runtime.votequorum.this_node_id"), "uint32:7");
  EXPECT_EQ(FirstValue(other_id, "runtime.votequorum.lowest_node_id"), "uint32:5");
  EXPECT_EQ(FirstValue(other_id, "runtime.votequorum.highest_node_id"), "uint32:99");
  EXPECT_EQ(FirstValue(other_id, "runtime.members.1.status"), "none");
  EXPECT_EQ(FirstValue(other_id, "runtime.members.5.status"), "string:\"joined\"");

  const Plan alone = PlanOfProgram(given, true, "nodelist.node.1.nodeid", std::nullopt);
  EXPECT_EQ(FirstValue(alone, "runtime.votequorum.ev_barrier"), "uint32:1");
  EXPECT_EQ(FirstValue(alone, "runtime.members.5.status"), "none");
  EXPECT_EQ(FirstValue(PlanOfProgram("", true, "quorum.provider", std::nullopt), "quorum.provider"),
            "string:\"corosync_votequorum\"");
}

TEST(Statistics, ActionsOnThoseOfConnectionsLetAPeerComeAndGo) {
  const HashedKeys keys({{"stats.ipcs.global.active", {ValueType::kUInt64, {}}, false, kStatsMap}});
  const KeyValues first;
  Plan plan;
  KeyChanges changes(first, plan);
  const std::vector<KeyAction> actions = {{.verb = KeyVerb::kDelete, .operand = ""},
                                          {.verb = KeyVerb::kAdd, .operand = std::string(20, 'n')},
                                          {.verb = KeyVerb::kDelete, .operand = ""}};
  keys.Apply(actions, changes);
  ASSERT_EQ(plan.steps.size(), 2U);
  EXPECT_EQ(plan.steps[0].op, Op::kInitialize);
  EXPECT_EQ(plan.steps[0].name, std::string(kMaxProcessName, 'n'));
  EXPECT_EQ(plan.steps[1].op, Op::kFinalize);
  EXPECT_EQ(plan.steps[1].peer, plan.steps[0].peer);
}

TEST(Statistics, ThoseOfARemovedLinkDoNotReturn) {
  const KeyValues first = {{"nodelist.node.0.nodeid", Value::Integer(ValueType::kUInt32, 1)},
                           {"nodelist.node.0.ring0_addr", Value::String("10.0.0.1")}};
  const Value mtu = Value::Integer(ValueType::kUInt32, 500);
  Plan plan;
  KeyChanges changes(first, plan);
  changes.Set("stats.knet.node1.link0.mtu", mtu);
  changes.Set("nodelist.node.0.nodeid", Value::Integer(ValueType::kUInt32, 2));
  changes.Set("stats.knet.node1.link0.mtu", mtu);
  EXPECT_EQ(plan.steps.size(), 1U);
}

}  // namespace
}  // namespace fuzz
}  // namespace cmapsim
