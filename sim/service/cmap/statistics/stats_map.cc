#include "sim/service/cmap/statistics/stats_map.h"

#include <algorithm>
#include <charconv>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <utility>

#include "sim/plan/plan.h"
#include "sim/service/cmap/rules.h"

namespace cmapsim::cmap {
namespace {

constexpr std::string_view kConnections = "stats.ipcs.service0.";

// The statistics of each connection, in the order in which the daemon creates the keys.
struct Row {
  const char* name;
  ValueType type;
};
constexpr Row kRows[] = {
    {"queueing", ValueType::kInt32},
    {"queued", ValueType::kUInt32},
    {"invalid_request", ValueType::kUInt64},
    {"overload", ValueType::kUInt64},
    {"sent", ValueType::kUInt32},
    {"procname", ValueType::kString},
    {"requests", ValueType::kUInt64},
    {"responses", ValueType::kUInt64},
    {"dispatched", ValueType::kUInt64},
    {"send_retries", ValueType::kUInt64},
    {"recv_retries", ValueType::kUInt64},
    {"flow_control", ValueType::kUInt32},
    {"flow_control_count", ValueType::kUInt64},
};

// These keys can be set. Setting one only clears statistics.
bool IsClear(std::string_view key) { return key.starts_with("stats.clear."); }

// The number in place of the address in the key of a connection. 0: there is none.
uint64_t SerialIn(std::string_view key) {
  constexpr std::string_view kBeforeSerial = ".0x";
  const size_t before = key.find(kBeforeSerial);
  uint64_t serial = 0;
  if (before == key.npos) return serial;
  std::from_chars(key.data() + before + kBeforeSerial.size(), key.data() + key.size(), serial, 16);
  return serial;
}

const KeyTable& FreshStatistics() {
  static const KeyTable table = [] {
    std::vector<FirstKey> keys;
    const auto add = [&keys](const char* key, const char* text) {
      std::optional<Value> value = ParseValue(text);
      if (!value) std::abort();  // the recording is damaged
      keys.push_back({key, std::move(*value), false});
    };
#define STATISTIC(key, value) add(key, value);
#include "sim/service/cmap/statistics/stats_corosync_3_1_7.inc"
#undef STATISTIC
    return KeyTable(keys, {});
  }();
  return table;
}

}  // namespace

StatsMap::StatsMap(Connections& connections) : Map(FreshStatistics(), connections) {}

void StatsMap::Restart(const ReleaseRow& release) {
  if (open_ || changed_) Reset(FreshStatistics());
  watches_.clear();
  watch_of_.clear();
  ring_ = IdleRing(release.counts_each_sent_token);
  open_ = changed_ = false;
  serial_ = active_ = closed_ = 0;
  if (release.counts_each_sent_token) {  // the daemon has sent each token that it has received
    Set(IdleRing::kSentTokens, ValueType::kUInt64, std::string(ValueOf(IdleRing::kTokens).bytes));
  }
}

void StatsMap::Connected(Connection& connection, const ClientProcess& process) {
  connection.requests = connection.responses = connection.notifications = 0;
  connection.answering = false;
  ++serial_;
  // In most runs pid and serial are the same as before; then the prefix is kept.
  if (connection.pid != process.pid || connection.serial != serial_) {
    char prefix[64];
    std::snprintf(prefix, sizeof prefix, "%s%d.0x%llx.", kConnections.data(), process.pid,
                  static_cast<unsigned long long>(serial_));
    connection.prefix.assign(prefix);
    connection.pid = process.pid;
    connection.serial = serial_;
  }
  connection.process.assign(process.name);
  if (open_) AddKeys(connection);
  ++active_;
}

void StatsMap::AddKeys(const Connection& connection) {
  for (const Row& row : kRows) {
    const std::string key = connection.prefix + row.name;
    Announce(store.Set(kNoNode, key, row.type, std::string(FixedValueSize(row.type), '\0')));
  }
}

void StatsMap::Disconnected(const Connection& connection) {
  if (open_) {
    for (const Row& row : kRows) Delete(connection.prefix + row.name);
  }
  // After ClearConnections, active_ may be lower than the number of connections: like the daemon's
  // counter, it wraps.
  --active_;
  ++closed_;
}

void StatsMap::Open() {
  if (std::exchange(open_, true)) return;
  for (const auto& connection : connections_.all()) AddKeys(*connection);
}

void StatsMap::ClearConnections(ConnectionId by) {
  active_ = closed_ = 0;
  for (const auto& connection : connections_.all()) {
    connection->requests = connection->responses = connection->notifications = 0;
    // All other connections already have their reply.
    connection->answering = connection->id == by;
  }
}

std::vector<std::string> StatsMap::KeysBelow(std::string_view prefix) const {
  std::vector<std::string> keys;
  const KeyTree& tree = store.tree();
  for (NodeId node = tree.Next(kRootNode, kRootNode); node != kNoNode;
       node = tree.Next(node, kRootNode)) {
    if (store.KeyOf(node).starts_with(prefix)) keys.emplace_back(store.KeyOf(node));
  }
  return keys;
}

void StatsMap::ClearNumbers(std::string_view prefix) {
  for (const std::string& key : KeysBelow(prefix)) {
    const std::string_view name = std::string_view(key).substr(key.rfind('.') + 1);
    if (name == "enabled" || name == "connected" || name == "mtu") continue;
    const ValueType type = store.ValueOf(store.Find(key)).type;
    Set(key, type, std::string(FixedValueSize(type), '\0'));
  }
}

CsError StatsMap::SetByClient(ConnectionId by, std::string_view key, ValueType, std::string_view) {
  if (!IsClear(key)) return CsError::kAccess;
  const std::string_view what = key.substr(std::string_view("stats.clear.").size());
  const bool all = what.starts_with("all");
  const bool links = all || what.starts_with("knet");
  const bool totem = all || what.starts_with("totem");
  const bool connections = all || what.starts_with("ipc");
  const bool pauses = all || what.starts_with("schedmiss");
  if (links) ClearNumbers("stats.knet.");
  if (links || totem) {  // 3.1.7 clears totem's numbers together with those of the links
    ring_.ForgetTokens();
    ClearNumbers("stats.srp.");
  }
  if (connections) ClearConnections(by);
  if (pauses) {
    for (const std::string& pause : KeysBelow("stats.schedmiss.")) Delete(pause);
  }
  return links || totem || connections || pauses ? CsError::kOk : CsError::kNotSupported;
}

CsError StatsMap::MayChange(std::string_view key) const {
  return IsClear(key) ? CsError::kNotSupported : CsError::kAccess;
}

Connection* StatsMap::OwnerOf(std::string_view key) const {
  const uint64_t serial = SerialIn(key);
  if (serial == 0) return nullptr;
  const auto all = connections_.all();
  const size_t place = connections_.CountOlder(serial);
  return place < all.size() && key.starts_with(all[place]->prefix) ? all[place] : nullptr;
}

bool StatsMap::Read(std::optional<ConnectionId> by, std::string_view key, ValueType& type) {
  const NodeId node = store.Find(key);
  if (node == kNoNode) return false;
  const ValueView held = store.ValueOf(node);
  type = held.type;
  value_.assign(held.bytes);
  const auto number = [this](uint64_t n) {
    value_.assign(reinterpret_cast<const char*>(&n), sizeof n);
    return true;
  };
  if (ring_.turns()) {
    uint64_t bits = 0;
    std::memcpy(&bits, value_.data(), std::min(value_.size(), sizeof bits));
    if (const auto counted = ring_.Counted(key)) return number(bits + *counted);
    // A number that a plan has set stays until it is set to 0.
    const auto measured = bits == 0 ? ring_.Measured(key) : std::nullopt;
    if (measured) value_.assign(reinterpret_cast<const char*>(&*measured), value_.size());
  }
  if (key == "stats.ipcs.global.active") return number(active_);
  if (key == "stats.ipcs.global.closed") return number(closed_);
  if (!key.starts_with(kConnections)) return true;
  const Connection* const owner = OwnerOf(key);
  if (owner == nullptr) {
    // An iterator may still hold the key of a closed connection, which has no value. A connection
    // that a plan describes has its own address, or a stored name.
    const NodeId name = store.Find(std::string(key.substr(0, key.rfind('.'))) + ".procname");
    return SerialIn(key) > serial_ || (name != kNoNode && store.ValueOf(name).bytes.size() > 1);
  }
  const std::string_view name = key.substr(owner->prefix.size());
  if (name == "procname") {
    value_.assign(owner->process);
    value_ += '\0';
  }
  if (name == "requests") return number(owner->requests);
  if (name == "dispatched") return number(owner->notifications);
  if (name != "responses") return true;
  const bool sent = owner->answering && by != owner->id;
  return number(owner->responses + (sent ? 1 : 0));
}

CsError StatsMap::Get(std::optional<ConnectionId> by, std::string_view key, uint64_t,
                      ValueView& out) {
  ValueType type{};
  if (!Read(by, key, type)) return CsError::kNotExist;
  out = {type, value_};
  return CsError::kOk;
}

uint64_t* StatsMap::Counter(std::string_view key) {
  if (key == "stats.ipcs.global.active") return &active_;
  if (key == "stats.ipcs.global.closed") return &closed_;
  Connection* const owner = OwnerOf(key);
  if (owner == nullptr) return nullptr;
  const std::string_view name = key.substr(owner->prefix.size());
  if (name == "requests") return &owner->requests;
  if (name == "responses") return &owner->responses;
  if (name == "dispatched") return &owner->notifications;
  return nullptr;
}

CsError StatsMap::Set(std::string_view key, ValueType type, std::string_view value) {
  if (!IsValueLength(type, value)) return CsError::kInvalidParam;
  if (uint64_t* const counter = Counter(key)) {
    if (type != ValueType::kUInt64) return CsError::kInvalidParam;
    std::memcpy(counter, value.data(), sizeof *counter);
    return CsError::kOk;
  }
  const NodeId node = store.Find(key);
  if (node == kNoNode && !IsKeyName(key)) return CsError::kNameTooLong;
  changed_ = true;
  std::string first(value);
  if (const auto counted = ring_.Counted(key); counted && first.size() == sizeof *counted) {
    uint64_t number = 0;
    std::memcpy(&number, first.data(), sizeof number);
    number -= *counted;  // Read adds it
    std::memcpy(first.data(), &number, sizeof number);
  }
  const Change change = store.Set(node, key, type, first);
  // Trackers are told of a new value at the next Update.
  change.event == kTrackAdd ? Announce(change) : store.Finish(change);
  return CsError::kOk;
}

CsError StatsMap::Adjust(std::string_view key, int32_t step) {
  if (uint64_t* const counter = Counter(key)) {
    *counter += static_cast<uint64_t>(int64_t{step});
    return CsError::kOk;
  }
  const NodeId node = store.Find(key);
  if (node == kNoNode) return CsError::kNotExist;
  // The value that clients see, with what the ring has counted.
  const ValueView held = ValueOf(key);
  if (held.type < ValueType::kInt8 || held.type > ValueType::kUInt64) return CsError::kInvalidParam;
  std::string adjusted(held.bytes);
  AdjustInteger(step, adjusted);
  return Set(key, held.type, adjusted);
}

ValueView StatsMap::ValueOf(std::string_view key) {
  ValueType type{};
  if (!Read(std::nullopt, key, type)) return {};
  return {type, value_};
}

ValueView StatsMap::Listed(NodeId node) const {
  const ValueView held = store.ValueOf(node);
  return held.type == ValueType::kString ? ValueView{held.type, {}} : held;
}

CsError StatsMap::MayTrack(int32_t mask) const {
  // Unlike the ordinary map, this map ignores unknown bits of the mask.
  const bool whole = (mask & kTrackAdd) != 0 && (mask & kTrackDelete) != 0;
  return (mask & kTrackPrefix) != 0 && !whole ? CsError::kNotSupported : CsError::kOk;
}

TrackerId StatsMap::Track(ConnectionId by, std::optional<std::string_view> key, int32_t mask,
                          uint64_t instance) {
  const bool nothing = (mask & (kTrackAdd | kTrackDelete)) == 0;
  const TrackerId id = Map::Track(by, nothing ? std::string_view() : key, mask, instance);
  if ((mask & kTrackPrefix) == 0 && key) {
    watches_.push_front({id, std::string(*key), Number(*key).value_or(0)});
    watch_of_[id] = watches_.begin();
  }
  return id;
}

void StatsMap::Untrack(TrackerId id) {
  if (const auto watch = watch_of_.extract(id)) watches_.erase(watch.mapped());
  Map::Untrack(id);
}

void StatsMap::Announce(const Change& change) {
  if (change.event == 0) return;
  changed_ = true;
  if (ValueView value; Get(std::nullopt, change.key, 0, value) == CsError::kOk) {
    // The old value is not kept. The daemon sends the new value twice.
    Notification notification = {
        .event = change.event, .key = change.key, .new_value = value, .old_value = value};
    trackers.ForEachInterested(
        store.tree(), change.node, change.event,
        [&](const Tracker& tracker) { connections_.Tell(tracker, notification); });
  }
  store.Finish(change);
}

std::optional<uint64_t> StatsMap::Number(std::string_view key) {
  ValueType type{};
  uint64_t number = 0;
  if (!Read(std::nullopt, key, type) || value_.size() > sizeof number) return std::nullopt;
  if (type == ValueType::kString) return std::nullopt;
  std::memcpy(&number, value_.data(), value_.size());
  return number;
}

bool StatsMap::UpdateDue() {
  return std::any_of(watches_.begin(), watches_.end(), [this](const Watch& watch) {
    const bool changes = ring_.turns() && ring_.Changes(watch.key);
    return changes || Number(watch.key).value_or(watch.last) != watch.last;
  });
}

void StatsMap::Update() {
  for (Watch& watch : watches_) {
    const auto number = Number(watch.key);
    if (!number || *number == watch.last) continue;
    watch.last = *number;
    const ValueView value = ValueOf(watch.key);
    Notification notification = {
        .event = kTrackModify, .key = watch.key, .new_value = value, .old_value = value};
    connections_.Tell(trackers.At(watch.tracker), notification);
  }
}

}  // namespace cmapsim::cmap
