#include "sim/service/model/cluster_keys.h"

#include <algorithm>
#include <string>

#include "sim/service/model/votequorum.h"

namespace cmapsim::model {

KeyValues VotequorumKeys(const KeyReader& keys) {
  const ClusterView cluster = ReadCluster(keys);
  KeyValues made = Votequorum(keys, cluster).Keys();
  made.emplace(kProviderKey, Value::String(kVotequorumProvider));
  // Stored inputs have these keys also in a cluster that is not quorate.
  made["runtime.votequorum.lowest_node_id"] =
      Value::Integer(ValueType::kUInt32, cluster.members.front());
  made["runtime.votequorum.highest_node_id"] =
      Value::Integer(ValueType::kUInt32, cluster.members.back());
  if (const auto waits = made.find("runtime.votequorum.wait_for_all_status"); waits != made.end())
    waits->second = Value::Integer(ValueType::kUInt8, 0);
  return made;
}

KeyValues MemberKeys(const KeyReader& keys) {
  KeyValues made;
  for (const ListedNode& node : ReadCluster(keys).nodes) {
    const std::string member = PrefixOfMember(node.id);
    made.emplace(member + "config_version",
                 Value::Integer(ValueType::kUInt64, keys.Number("totem.config_version")));
    made.emplace(member + "ip", Value::String(node.TextOfAddresses()));
    made.emplace(member + "join_count", Value::Integer(ValueType::kUInt32, 1));
    made.emplace(member + "status", Value::String("joined"));
  }
  return made;
}

bool HasDefaultCluster(const Plan& plan) {
  const bool lists_all_keys =
      plan.keys &&
      (plan.keys->empty() || std::ranges::count(*plan.keys, kIcmap, &FirstKey::map) > 0);
  return !lists_all_keys && plan.cluster.nodes == 0 && plan.cluster.config.empty();
}

void AddImpliedVotequorum(const Plan& plan, cmap::Service& maps) {
  const auto is_removed = [&plan](std::string_view key) {
    return std::ranges::count(plan.removed_keys, key) > 0;
  };
  if (!HasDefaultCluster(plan) || is_removed(kProviderKey)) return;
  const KeyReader keys([&maps](std::string_view key) { return maps.Peek(key); });
  if (keys.Has(kProviderKey) && keys.Has("runtime.votequorum.this_node_id")) return;
  // A reload keeps only what corosync.conf has.
  if (!keys.Has(kProviderKey))
    maps.configuration().Edit({{kProviderKey, Value::String(kVotequorumProvider)}}, {});
  for (const auto& [key, value] : VotequorumKeys(keys)) {
    if (!keys.Has(key) && !is_removed(key)) maps.SetByService(kIcmap, key, value.type, value.bytes);
  }
}

}  // namespace cmapsim::model
