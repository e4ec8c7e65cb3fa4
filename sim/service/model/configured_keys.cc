#include "sim/service/model/configured_keys.h"

#include <arpa/inet.h>
#include <grp.h>
#include <pwd.h>

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "sim/core/lists.h"
#include "sim/core/text.h"
#include "sim/plan/corosync/configuration_file.h"
#include "sim/plan/fresh_corosync.h"
#include "sim/service/cmap/cluster/cluster.h"
#include "sim/service/cmap/configuration/configuration.h"
#include "sim/service/model/cluster_keys.h"
#include "sim/service/model/votequorum.h"

namespace cmapsim::model {
namespace {

// The settings that are numbers (coroparse.c). The others are strings.
struct NumericSettings {
  std::string_view section;
  ValueType type;
  std::string_view names;
};
constexpr NumericSettings kNumericSettings[] = {
    {"nodelist.node.", ValueType::kUInt32, "nodeid quorum_votes"},
    {"pload.", ValueType::kUInt32, "count size"},
    {"quorum.", ValueType::kUInt32,
     "expected_votes votes last_man_standing_window leaving_timeout"},
    {"quorum.", ValueType::kUInt8,
     "two_node expected_votes_tracking allow_downscale wait_for_all auto_tie_breaker "
     "last_man_standing"},
    {"quorum.device.", ValueType::kUInt32, "timeout sync_timeout votes"},
    {"quorum.device.", ValueType::kUInt8, "master_wins"},
    {"resources.", ValueType::kUInt32, "watchdog_timeout"},
    {"totem.", ValueType::kUInt32,
     "version nodeid threads token token_coefficient token_retransmit token_warning hold "
     "token_retransmits_before_loss_const join send_join consensus merge downcheck fail_recv_const "
     "seqno_unchanged_const heartbeat_failures_allowed max_network_delay window_size max_messages "
     "miss_count_const knet_pmtud_interval knet_mtu knet_compression_threshold netmtu"},
    {"totem.", ValueType::kInt32, "knet_compression_level"},
    {"totem.", ValueType::kUInt64, "config_version"},
    {"totem.interface.", ValueType::kUInt8, "ttl knet_link_priority"},
    {"totem.interface.", ValueType::kUInt16, "mcastport"},
    {"totem.interface.", ValueType::kUInt32,
     "knet_ping_interval knet_ping_timeout knet_ping_precision knet_pong_count"}};

ValueType TypeOfSetting(std::string_view key) {
  const std::string_view name = NameOfSetting(key);
  std::string_view section = key.substr(0, key.size() - name.size());
  for (const std::string_view numbered : {"nodelist.node.", "totem.interface."}) {
    if (section.starts_with(numbered)) section = numbered;
  }
  for (auto [of, type, names] : kNumericSettings) {
    while (of == section && !names.empty()) {
      if (TakeTo(names, " ") == name) return type;
    }
  }
  return ValueType::kString;
}

ErrorOr<Value> ValueOfSetting(const std::string& key, std::string_view text) {
  const ValueType type = TypeOfSetting(key);
  if (type == ValueType::kString) return Value::String(text);
  // corosync reads the number with strtoll.
  std::string_view digits = text.substr(text.starts_with('+') ? 1 : 0);
  while (digits.size() > 1 && digits.front() == '0') digits.remove_prefix(1);
  if (auto value = ParseValue(std::string(ValueTypeName(type)).append(":").append(digits)))
    return *std::move(value);
  return Error(key + " is `" + std::string(text) + "`; expected a number of the type " +
               std::string(ValueTypeName(type)));
}

// A file can name several users and groups. Those that this machine does not have are left out,
// because the file is usually from another machine.
void AddPermittedUsers(const ConfigurationFile& file, KeyValues& keys) {
  for (const Setting& setting : file.settings()) {
    const bool is_user = setting.key == "uidgid.uid";
    if (!is_user && setting.key != "uidgid.gid") continue;
    std::optional<uint32_t> id = ParseNumber<uint32_t>(setting.value);
    if (const passwd* const user = !id && is_user ? getpwnam(setting.value.c_str()) : nullptr)
      id = user->pw_uid;
    if (const group* const found = !id && !is_user ? getgrnam(setting.value.c_str()) : nullptr)
      id = found->gr_gid;
    if (!id) continue;
    keys[(is_user ? "uidgid.config.uid." : "uidgid.config.gid.") + std::to_string(*id)] =
        Value::Integer(ValueType::kUInt8, 1);
  }
}

ErrorOr<KeyValues> KeysOfFile(std::string_view text) {
  const ConfigurationFile file(text);
  KeyValues keys;
  for (const auto& [key, setting] : file.Keys()) {
    const bool selects_link = key.ends_with(".linknumber") || key.ends_with(".ringnumber");
    if (selects_link || key.starts_with("uidgid.")) continue;
    auto value = ValueOfSetting(key, setting);
    if (!value) return Error(value.error());
    keys.emplace(key, *std::move(value));
  }
  AddPermittedUsers(file, keys);
  return keys;
}

// The file that `--corosync` writes for this many nodes.
KeyValues KeysOfNumberedNodes(uint32_t count) {
  KeyValues keys = {{kProviderKey, Value::String(kVotequorumProvider)},
                    {"totem.cluster_name", Value::String("cmapsim")},
                    {"totem.crypto_cipher", Value::String("none")},
                    {"totem.crypto_hash", Value::String("none")},
                    {"totem.transport", Value::String("knet")},
                    {"totem.version", Value::Integer(ValueType::kUInt32, 2)}};
  for (uint32_t id = 1; id <= count; ++id) {
    const std::string node = "nodelist.node." + std::to_string(id - 1) + ".";
    keys[node + "name"] = Value::String("node" + std::to_string(id));
    keys[node + "nodeid"] = Value::Integer(ValueType::kUInt32, id);
    keys[node + "ring0_addr"] = Value::String("10.0.0." + std::to_string(id));
  }
  return keys;
}

KeyReader ReaderOf(const KeyValues& keys) {
  return KeyReader([&keys](std::string_view key) -> std::optional<cmap::ValueView> {
    const auto at = keys.find(key);
    if (at == keys.end()) return std::nullopt;
    return cmap::ValueView{at->second.type, at->second.bytes};
  });
}

// Returns the ids in the order of the nodelist. A node without an id gets its IPv4 address as one.
NodeIds CompleteNodeIds(KeyValues& keys) {
  const KeyReader reader = ReaderOf(keys);
  NodeIds ids;
  for (;;) {
    const std::string node = "nodelist.node." + std::to_string(ids.size()) + ".";
    const auto first = keys.lower_bound(node);
    if (first == keys.end() || !first->first.starts_with(node)) return ids;
    if (!reader.Has(node + "nodeid")) {
      in_addr address = {htonl((10U << 24) + static_cast<uint32_t>(ids.size()) + 1)};
      inet_pton(AF_INET, reader.Text(node + "ring0_addr").c_str(), &address);
      const uint32_t mask =
          reader.Text("totem.clear_node_high_bit") == "yes" ? INT32_MAX : UINT32_MAX;
      keys[node + "nodeid"] = Value::Integer(ValueType::kUInt32, ntohl(address.s_addr) & mask);
    }
    ids.push_back(reader.Number(node + "nodeid"));
  }
}

ErrorOr<void> ChooseLocalNode(const NodeIds& ids, uint32_t local, KeyValues& keys) {
  const auto at = local == 0 ? ids.begin() : std::ranges::find(ids, local);
  if (at == ids.end() && local != 0) {
    std::string listed;
    for (const uint32_t id : ids) AddListed(listed, std::to_string(id));
    return Error("invalid local node: there is no node " + std::to_string(local) +
                 "; expected one of " + listed);
  }
  if (!ids.empty()) {
    keys["nodelist.local_node_pos"] =
        Value::Integer(ValueType::kUInt32, static_cast<uint64_t>(at - ids.begin()));
  }
  return {};
}

ErrorOr<void> CheckNodesAndQuorum(NodeIds ids, const KeyReader& keys) {
  if (ids.size() > kMaxClusterNodes) {
    return Error("the cluster has " + std::to_string(ids.size()) + " nodes; expected at most " +
                 std::to_string(kMaxClusterNodes));
  }
  std::ranges::sort(ids);
  if (const auto twice = std::ranges::adjacent_find(ids); twice != ids.end())
    return Error("two nodes have the id " + std::to_string(*twice));
  if (!ids.empty() && ids.front() == 0) return Error("a node has the id 0; expected 1 or more");
  if (!keys.Has(kProviderKey)) return {};
  if (keys.Text(kProviderKey) != kVotequorumProvider) {
    return Error("the quorum provider `" + keys.Text(kProviderKey) +
                 "` is not simulated; expected corosync_votequorum");
  }
  if (Votequorum(keys, ReadCluster(keys)).device_can_operate()) return {};
  return Error(
      "corosync does not start with a quorum device and one of two_node, last_man_standing, "
      "auto_tie_breaker or allow_downscale");
}

// The keys of the cluster's corosync.conf, and `nodelist.local_node_pos`.
ErrorOr<KeyValues> ConfiguredKeys(const PlannedCluster& cluster) {
  auto keys = cluster.config.empty() ? KeysOfNumberedNodes(std::max(cluster.nodes, 1U))
                                     : KeysOfFile(cluster.config);
  if (!keys) return keys;
  const NodeIds ids = CompleteNodeIds(*keys);
  return ChooseLocalNode(ids, cluster.local_node, *keys)
      .and_then([&] { return CheckNodesAndQuorum(ids, ReaderOf(*keys)); })
      .map([&] { return *std::move(keys); });
}

// Whether a fresh corosync's key does not apply to the configured cluster.
bool IsReplaced(std::string_view key, const KeyReader& configured) {
  const bool uses_knet = !configured.Text("totem.transport").starts_with("udp");
  return key.starts_with("totem.") || key.starts_with("nodelist.") ||
         key.starts_with("runtime.members.") ||
         (!uses_knet && key.starts_with("runtime.config.totem.interface."));
}

}  // namespace

ErrorOr<void> CheckCluster(const PlannedCluster& cluster) {
  if (cluster == PlannedCluster()) return {};
  return ConfiguredKeys(cluster).map([](const KeyValues&) {});
}

cmap::KeyTable FirstKeysWithCluster(const Plan& plan) {
  if (plan.cluster == PlannedCluster()) return cmap::FirstKeysOf(plan);
  KeyValues configured = ConfiguredKeys(plan.cluster).value_or(KeyValues());
  std::vector<FirstKey> given = plan.keys.value_or(std::vector<FirstKey>());
  given.insert(given.end(), plan.added_keys.begin(), plan.added_keys.end());
  const KeyReader reader = ReaderOf(configured);
  if (reader.Has(kProviderKey)) {
    const ClusterView cluster = ReadCluster(reader);
    Votequorum votes(reader, cluster);
    static_cast<void>(votes.BeginRing(cluster));
    votes.ExchangeVotes(cluster);
    votes.EndRing();
    configured.merge(votes.Keys());
    configured.merge(VotequorumKeys(reader));  // the model only changes keys that exist
  }
  configured.merge(MemberKeys(reader));

  std::vector<FirstKey> keys = FreshFirstKeys(plan.corosync);
  std::erase_if(keys, [&](const FirstKey& fresh) { return IsReplaced(fresh.key, reader); });
  for (const auto& [key, value] : configured) keys.push_back({key, value});
  const auto table_of = [&plan](const std::vector<FirstKey>& all) {
    return cmap::KeyTable(all, FreshReadOnlyPrefixes(), FreshReadOnlyKeys(plan.corosync),
                          plan.corosync);
  };
  // Let a service derive the settings of totem and of the links.
  const cmap::KeyTable underived = table_of(keys);
  cmap::Service service(underived);
  cmap::StartAfter(service, {Step()});
  keys.clear();
  service.ForEachKey(kIcmap, [&](std::string_view key, const cmap::ValueView& value) {
    if (std::ranges::count(plan.removed_keys, key) == 0)
      keys.push_back({std::string(key), cmap::OfMap(value)});
  });
  keys.insert(keys.end(), given.begin(), given.end());
  return table_of(keys);
}

}  // namespace cmapsim::model
