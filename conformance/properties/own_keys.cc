// Tests corosync's own keys (cmap_keys(7)): what it derives from a client's changes, what it
// refuses, and whom it admits. Each key is read before and after, because a library may cache it.
#include <string>
#include <string_view>
#include <vector>

#include "conformance/properties/registry.h"
#include "conformance/spec/keys/read_only_keys.h"
#include "sim/core/lists.h"
#include "sim/plan/corosync/releases.h"

namespace cmapsim {
inline namespace generate {
namespace suite {
namespace own_keys {
namespace {

constexpr uint32_t kBuffer = 64;
constexpr size_t kMostBelowPrefix = 50;  // keys, for the prefixes that are iterated
constexpr char kInUse[] = "runtime.config.totem.";

void ReadPlainAndTyped(Script& s, const std::string& key, ValueType type) {
  s.Add(Get(key, kBuffer));
  s.Add(GetTyped(type, key));
}

// Makes a change, by the client itself or by another one.
void ChangeByAnyClient(Script& s, Step change) { s.Add(ByPeerIf(s.OneIn(2), std::move(change))); }

void TrackPrefixAndKey(Script& s, std::string_view prefix, std::string_view key) {
  s.Track(prefix, kTrackAll | kTrackPrefix);
  s.Track(key, kTrackAll);
}

// Each setting gets a value that corosync accepts, then 0 or another value, and is deleted.
void ChangeTotemSettings(Script& s) {
  const auto number = [&s](uint32_t least) {
    return Value::Integer(ValueType::kUInt32, least + s.Below(least / 4 + 1));
  };
  const std::pair<std::string, Value> settings[] = {
      {"token", number(4000)},
      {"token_retransmits_before_loss_const", number(6)},
      {"token_retransmit", number(500)},
      {"hold", number(200)},
      {"consensus", number(5000)},
      {"token_warning", number(50)},
      {"max_network_delay", number(60)},
      {"window_size", number(70)},
      {"max_messages", number(20)},
      {"miss_count_const", number(7)},
      {"knet_pmtud_interval", number(40)},
      {"knet_mtu", number(1200)},
      {"join", number(80)},
      {"merge", number(300)},
      {"downcheck", number(1500)},
      {"fail_recv_const", number(3000)},
      {"seqno_unchanged_const", number(100)},
      {"send_join", number(10)},
      {"heartbeat_failures_allowed", number(3)},
      {"knet_compression_threshold", number(130)},
      {"knet_compression_level", Value::Integer(ValueType::kInt32, 2)},
      {"knet_compression_model", Value::String("zlib")},
      {"block_unlisted_ips", Value::String("no")},
      {"cancel_token_hold_on_retransmit", Value::String("yes")}};
  // Some of the first five settings are computed from the others.
  constexpr size_t kRelated = 5;
  s.Connect();
  for (const auto& [name, value] : settings) {
    s.Add(Get("totem." + name, kBuffer));
    s.Add(Get(kInUse + name, kBuffer));
  }
  TrackPrefixAndKey(s, "runtime.config.", kInUse + settings[0].first);
  for (size_t i = 0; i < std::size(settings); ++i) {
    const auto& [name, value] = settings[i];
    const std::string key = "totem." + name;
    const bool is_number = value.type == ValueType::kUInt32;
    std::vector<Step> changes = {Set(key, value), Delete(key)};
    if (is_number) {
      changes.insert(changes.begin() + 1, {OnKey(Op::kInc, key), Set(key, number(0)), changes[0]});
    }
    for (Step& change : changes) {
      ChangeByAnyClient(s, std::move(change));
      s.Add(Get(key, kBuffer));
      ReadPlainAndTyped(s, kInUse + name, value.type);
      for (size_t other = 0; i < kRelated && other < kRelated; ++other)
        s.Add(Get(kInUse + settings[other].first, kBuffer));
    }
    s.Add(Dispatch(kDispatchAll));
  }
}

void ChangeConfigVersion(Script& s) {
  constexpr char kKey[] = "totem.config_version";
  const auto read = [&s] {
    s.Add(Sleep(kSecond));
    for (const char* key : {"runtime.services.cmap.0.tx", "runtime.services.cmap.0.rx",
                            "runtime.members.1.config_version"}) {
      ReadPlainAndTyped(s, key, ValueType::kUInt64);
    }
    s.Add(Dispatch(kDispatchAll));
  };
  s.Connect();
  s.Add(Get(kKey, kBuffer));
  read();
  TrackPrefixAndKey(s, "runtime.", "runtime.services.cmap.0.rx");
  const Value version = Value::Integer(ValueType::kUInt64, (uint64_t{1} << 32) + s.Below(100));
  for (const Step& change : {Set(kKey, version), OnKey(Op::kInc, kKey), OnKey(Op::kDec, kKey),
                             Set(kKey, Value::Integer(ValueType::kUInt64, 2)), Delete(kKey)}) {
    ChangeByAnyClient(s, change);
    read();
  }
}

// Each kind of change is refused, and has no effect. The first value is that of the node's id,
// which a daemon must refuse although it would change nothing.
void TryRefusedChanges(Script& s, const std::string& key) {
  s.Add(Get(key, kBuffer));
  s.Track(key, kTrackAll);
  for (const Step& change : {Set(key, Value::Integer(ValueType::kUInt32, 1)), Set(key, Small(2)),
                             OnKey(Op::kInc, key), OnKey(Op::kDec, key), Delete(key)}) {
    s.Add(change);
    s.Add(Get(key, kBuffer));
  }
}

void SetOrdinaryKey(Script& s, const std::string& key) {
  for (const Step& step : {Get(key, kBuffer), Set(key, Value::String("off")), Get(key, kBuffer)})
    s.Add(step);
}

// A key whose name only begins like a read-only one is an ordinary key. In the end, iterations must
// return the keys that were read.
void TryChangingReadOnlyKeys(Script& s) {
  s.Connect();
  std::vector<std::string_view> names(kAlwaysReadOnly.begin(), kAlwaysReadOnly.end());
  // The judge knows which of these the daemon's release protects.
  for (const ReleaseRow& release : ReleaseTable()) AddIfNew(release.fixed_key, names);
  for (const std::string_view name : names) {
    const bool is_prefix = name.ends_with('.');
    TryRefusedChanges(s, std::string(name) + (is_prefix ? "new" : ""));
    const std::string near = std::string(name.substr(0, name.size() - (is_prefix ? 1 : 0))) + "_x";
    if (!near.starts_with("runtime.")) SetOrdinaryKey(s, near);
  }
  for (const char* const key :
       {"internal_configuration.service.0.ver", "nodelist.local_node_pos", "nodelist.node.0.nodeid",
        "nodelist.node.0.name", "runtime.config.totem.token", "runtime.services.cmap.0.tx",
        "system.move_to_root_cgroup"}) {
    TryRefusedChanges(s, key);
  }
  // cmap_keys(7) lets clients change these. Their effects do not show in the map.
  for (const char* const key :
       {"logging.debug", "logging.logger_subsys.CMAP.debug", "runtime.blackbox.dump_state"})
    SetOrdinaryKey(s, key);
  s.Add(Dispatch(kDispatchAll));
  for (const char* const prefix :
       {"nodelist.", "totem.", "runtime.config.", "runtime.services.cmap."})
    s.Iterate(0, prefix, kMostBelowPrefix);
}

// Only the simulated service changes such keys at will, as a reload or another node would.
void LetServiceChangeKeys(Script& s) {
  s.Connect();
  for (const std::string key : {"nodelist.local_node_pos",
                                "nodelist.node.0.nodeid",
                                "nodelist.node.0.name",
                                "nodelist.node.1.ring0_addr",
                                "totem.cluster_name",
                                "totem.transport",
                                "totem.nodeid",
                                "nodelist.node.0.ring0_addr",
                                "runtime.members.1.ip",
                                "runtime.members.1.status",
                                "runtime.votequorum.this_node_id",
                                "runtime.services.cpg.0.tx",
                                "runtime.config.totem.token",
                                "quorum.provider",
                                "logging.to_stderr",
                                "system.sched_rr",
                                "internal_configuration.service.0.name",
                                "config.reload_in_progress",
                                "uidgid.config.uid.1",
                                "resources.watchdog_device"}) {
    s.Track(key, kTrackAll);
    for (const auto& value : std::initializer_list<std::optional<Value>>{
             Value::Integer(ValueType::kUInt32, 7), Value::Integer(ValueType::kUInt32, 8),
             std::nullopt, Value::String("first"), Value::String("the second"), Small(1), Small(2),
             Value::Integer(ValueType::kUInt64, 3), Value::Integer(ValueType::kUInt64, 4)}) {
      s.Add(ChangeStep(key, value, std::nullopt));
      ReadPlainAndTyped(s, key, value ? value->type : ValueType::kUInt32);
      s.Iterate(0, key, 2);
    }
    s.Add(Dispatch(kDispatchAll));
  }
  // Programs find the nodes by iterations over these prefixes.
  for (const std::string prefix : {"nodelist.", "nodelist.node.", "runtime.members."}) {
    s.Iterate(0, prefix, kMostBelowPrefix);
    s.Add(ChangeStep(prefix + "2.name", Value::String("new"), std::nullopt));
    s.Iterate(0, prefix, kMostBelowPrefix);
  }
}

void ForceGather(Script& s) {
  const Step read = Get("stats.srp.gather_entered", kBuffer, 1);
  s.Connect();
  s.ConnectTo(kStatsMap, 1);
  s.Add(read);
  for (int i = 0; i < 2; ++i) {
    ChangeByAnyClient(s, Set("runtime.force_gather", Value::String("yes")));
    s.Add(Sleep(kSecond));
    s.Add(read);
  }
}

// After each change of a key, the user tries to connect, and so do others with similar ids.
void ConnectAsOtherUsers(Script& s) {
  constexpr uint32_t kIds[] = {500, 66'000, 3'000'000'000};
  const uint32_t user = kIds[s.plan().seed % std::size(kIds)];
  const uint32_t group = user + 1;
  const auto key_of = [](const char* kind, uint32_t number) {
    return "uidgid." + std::string(kind) + "." + std::to_string(number);
  };
  const auto connect = [&](uint32_t as_user, uint32_t as_group, bool is_admitted) {
    s.Add(Get(key_of("uid", as_user), kBuffer));
    s.Add(Get(key_of("gid", as_group), kBuffer));
    Step& step = s.Add(Initialize(1));
    step.user = as_user;
    step.group = as_group;
    if (is_admitted) s.Add(Get("test.a", kBuffer, 1));
    if (is_admitted) s.Add(Finalize(1));
  };
  s.Connect();
  connect(user, group, false);
  for (const std::string& key : {key_of("uid", user), key_of("gid", group)}) {
    for (const Step& shuts_out : {Delete(key), Set(key, Small(0))}) {
      ChangeByAnyClient(s, Set(key, Small(1)));
      connect(user, group, true);
      if (shuts_out.op == Op::kDelete) {
        connect(group, user, false);
        connect(user / 10, user / 10, false);
        connect(user, group, true);
      }
      ChangeByAnyClient(s, shuts_out);
      connect(user, group, false);
    }
  }
  connect(user, 0, true);
  connect(0, group, true);
}

}  // namespace
}  // namespace own_keys

void AddOwnKeyProperties(std::vector<Property>& out) {
  const PropertyAdder adder(out, "own-keys", TargetNeeds::kVirtualClock);
  const auto add = [&adder](std::string_view name, std::string_view sentence, Clauses clauses,
                            void (*write)(Script&), Services services, int64_t table) {
    Property& property =
        adder(name, sentence, std::move(clauses), write, services != Services::kAll);
    property.services = services;
    property.table = table;
    property.gets_faults = false;
  };
  add("settings", "each totem setting appears under runtime.config", {id::cmap_keys_runtime_config},
      &own_keys::ChangeTotemSettings, Services::kWithOwnKeys, 3);
  add("version",
      "changing totem.config_version updates the node's version and the message counters under "
      "runtime.*",
      {id::cmap_keys_runtime_services, id::cmap_keys_runtime_config_version},
      &own_keys::ChangeConfigVersion, Services::kWithOwnKeys, 3);
  add("read-only",
      "clients cannot change corosync's read-only keys, but can change keys with similar names",
      {id::cmap_set_returns}, &own_keys::TryChangingReadOnlyKeys, Services::kWithOwnKeys, 1);
  add("changed", "a client sees each change that the daemon makes to its own keys",
      {id::cmap_get_value}, &own_keys::LetServiceChangeKeys, Services::kAll, 1);
  add("force-gather", "a client forces the daemon into the GATHER state",
      {id::cmap_keys_runtime_force_gather}, &own_keys::ForceGather, Services::kCorosync, 3);
  add("users",
      "setting a uidgid key grants access to a user or group, and deleting the key revokes it",
      {id::cmap_keys_uidgid}, &own_keys::ConnectAsOtherUsers, Services::kCorosync, 3);
}

}  // namespace suite
}  // namespace generate
}  // namespace cmapsim
