#include "testing/fuzz/inputs/cluster_keys.h"

#include <set>

#include "sim/plan/fresh_corosync.h"
#include "testing/fuzz/inputs/cluster_view.h"
#include "testing/fuzz/inputs/votequorum.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

constexpr std::string_view kOfMembers = "runtime.members.";
constexpr char kProvider[] = "quorum.provider";

// Returns the keys of votequorum and of the members, as corosync 3.1.7 has them once all nodes have
// joined.
KeyValues ClusterKeys(const KeyReader& keys) {
  const ClusterView cluster = ReadCluster(keys);
  KeyValues made = Votequorum(keys, cluster).Keys();
  made.emplace(kProvider, Value::String("corosync_votequorum"));
  // Stored inputs have these keys also in a cluster that is not quorate.
  made["runtime.votequorum.lowest_node_id"] =
      Value::Integer(ValueType::kUInt32, cluster.members.front());
  made["runtime.votequorum.highest_node_id"] =
      Value::Integer(ValueType::kUInt32, cluster.members.back());
  if (const auto waits = made.find("runtime.votequorum.wait_for_all_status"); waits != made.end())
    waits->second = Value::Integer(ValueType::kUInt8, 0);
  for (const ListedNode& node : cluster.nodes) {
    const std::string member = std::string(kOfMembers) + std::to_string(node.id) + ".";
    std::string addresses;
    for (const auto& [number, link] : node.links)
      addresses += "r(" + std::to_string(number) + ") ip(" + link.address + ") ";
    made.emplace(member + "config_version",
                 Value::Integer(ValueType::kUInt64, keys.Number("totem.config_version")));
    made.emplace(member + "ip", Value::String(addresses));
    made.emplace(member + "join_count", Value::Integer(ValueType::kUInt32, 1));
    made.emplace(member + "status", Value::String("joined"));
  }
  return made;
}

KeyValues ClusterKeys(const KeyValues& first, const ChangedKeys& changed) {
  return ClusterKeys(KeyReader([&](std::string_view key) -> std::optional<cmap::ValueView> {
    const Value* const value = FindValue(first, changed, key);
    return value == nullptr ? std::nullopt
                            : std::optional(cmap::ValueView{value->type, value->bytes});
  }));
}

}  // namespace

Plan WithClusterKeys(Plan plan) {
  if (plan.keys) return plan;
  std::set<std::string> given(plan.removed_keys.begin(), plan.removed_keys.end());
  for (const FirstKey& first : plan.added_keys) given.insert(first.key);
  const cmap::KeyTable table = cmap::FirstKeysOf(plan);
  const KeyValues made = ClusterKeys(KeyReader([&](auto key) { return table.Find(key); }));
  for (const auto& [key, value] : made) {
    const auto held = table.Find(key);
    if (!given.contains(key) && !(held && held->bytes == value.bytes))
      plan.added_keys.push_back({key, value});
  }
  for (const FirstKey& fresh : FreshFirstKeys(plan.corosync)) {
    if (fresh.key.starts_with(kOfMembers) && !made.contains(fresh.key) &&
        !given.contains(fresh.key))
      plan.removed_keys.push_back(fresh.key);
  }
  return plan;
}

void UpdateKeysDerivedFromNodelist(const KeyValues& first, ChangedKeys& changed) {
  // An input may not delete quorum.provider, because the simulated votequorum answers in any case.
  std::erase_if(changed, [](const auto& each) { return each.first == kProvider && !each.second; });
  if (changed.empty()) return;
  const KeyValues before = ClusterKeys(first, {});
  const KeyValues after = ClusterKeys(first, changed);
  for (const auto& [key, value] : before) {
    const auto held = first.find(key);
    if (held == first.end() || held->second != value) continue;
    const auto now = after.find(key);
    if (now == after.end()) changed.emplace(key, std::nullopt);
    if (now != after.end() && now->second != value) changed.emplace(key, now->second);
  }
  // Add the new keys, except those of a new member: a step of the plan lets that node join.
  for (const auto& [key, value] : after) {
    if (!before.contains(key) && !first.contains(key) && !key.starts_with(kOfMembers))
      changed.emplace(key, value);
  }
}

}  // namespace fuzz
}  // namespace cmapsim
