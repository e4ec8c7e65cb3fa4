#include "sim/service/cmap/service.h"

#include <utility>

#include "sim/service/cmap/map.h"
#include "sim/service/cmap/own_trackers.h"
#include "sim/service/cmap/rules.h"
#include "sim/service/cmap/statistics/links.h"
#include "sim/service/cmap/statistics/stats_map.h"

namespace cmapsim::cmap {
namespace {

// The daemon itself reacts to changes of this map.
class OrdinaryMap final : public Map {
 public:
  OrdinaryMap(Service& service, const KeyTable& first_keys, Connections& connections)
      : Map(first_keys, connections), own_trackers(service) {}

  void Announce(const Change& change) override {
    if (change.event == 0) return;
    if (watch) watch(change.key, change.event == kTrackDelete ? nullptr : &change.new_value);
    OwnTrackers::Reaction reaction = OwnTrackers::ReactionTo(change.key);
    Notification notification = {.event = change.event,
                                 .key = change.key,
                                 .new_value = change.new_value,
                                 .old_value = change.old_value};
    trackers.ForEachInterested(store.tree(), change.node, change.event,
                               [&](const Tracker& tracker) {
                                 if (OwnTrackers::ComeBefore(tracker, reaction))
                                   own_trackers.React(reaction, change);
                                 connections_.Tell(tracker, notification);
                               });
    if (reaction != OwnTrackers::Reaction::kNone) own_trackers.React(reaction, change);
    store.Finish(change);
    own_trackers.TakeMessages();
  }

  OwnTrackers own_trackers;
  Service::WatchFn watch;
};

}  // namespace

struct Service::Impl {
  Impl(Service& service, const KeyTable& first_keys)
      : icmap(service, first_keys, connections), stats(connections) {}

  Map& MapOf(int32_t map) { return map == kStatsMap ? static_cast<Map&>(stats) : icmap; }
  // Like the function above, but first makes the keys that the map creates only on demand, if
  // `prefix` can cover them.
  Map& MapOf(int32_t map, std::string_view prefix) {
    if (map == kStatsMap && (prefix.empty() || prefix.starts_with("stats.knet.node")))
      links.MakeKeys();
    return MapOf(map);
  }

  // The connection of a request, which the statistics count.
  Connection& Requested(ConnectionId id) {
    Connection& connection = connections.At(id);
    if (std::exchange(connection.answering, true)) ++connection.responses;
    ++connection.requests;
    return connection;
  }

  // For a request that carries a name. Cuts the name at its first NUL, like the daemon.
  Connection& Requested(ConnectionId id, std::string_view& name) {
    name = BeforeNul(name);
    Connection& connection = Requested(id);
    if (connection.transport == Transport::kSocket) connection.last_name.assign(name);
    return connection;
  }

  const ReleaseRow* release = nullptr;
  Connections connections;
  OrdinaryMap icmap;
  StatsMap stats;
  LinkStatistics links{icmap, stats};
  Configuration configuration;
  CheckSequence checks;
};

Service::Service(const KeyTable& first_keys) : impl_(std::make_unique<Impl>(*this, first_keys)) {
  Restart(first_keys);
}

Service::~Service() = default;

void Service::SetNotify(NotifyFn fn) { impl_->connections.SetNotify(std::move(fn)); }

void Service::SetWatch(WatchFn fn) { impl_->icmap.watch = std::move(fn); }

void Service::MakeReadOnly(std::span<const std::string_view> keys) {
  impl_->icmap.store.MakeReadOnly(keys);
}

void Service::Reset(const KeyTable& first_keys) {
  impl_->checks = {};
  Restart(first_keys);
}

void Service::Restart(const KeyTable& first_keys) {
  impl_->release = &first_keys.release();
  impl_->icmap.Reset(first_keys);
  impl_->icmap.own_trackers.Clear();
  impl_->configuration.StartWith(first_keys);
  impl_->stats.Restart(release());
  impl_->links.Restart(first_keys);
  impl_->connections.Clear();
}

void Service::Connect(ConnectionId id, Transport transport, const ClientProcess& process) {
  Connection& connection = impl_->connections.Add(id);
  connection.transport = transport;
  connection.map = &impl_->icmap;
  connection.iterators.Clear();
  connection.trackers.Clear();
  connection.last_name.clear();
  connection.leaving = false;
  impl_->stats.Connected(connection, process);
}

bool Service::IsConnected(ConnectionId id) const { return impl_->connections.Find(id) != nullptr; }

void Service::Disconnect(ConnectionId id) {
  Connection& connection = impl_->connections.At(id);
  Map& map = *connection.map;
  // Iterators first: when an iterator leaves its key, this may complete a deletion, and the other
  // connections must be told.
  connection.leaving = true;
  connection.iterators.ForEach(
      [&](IteratorId i) { map.Announce(map.iterators.Remove(map.store, i)); });
  connection.trackers.ForEach([&](TrackerId t) { map.Untrack(t); });
  impl_->stats.Disconnected(connection);
  impl_->connections.Remove(connection);
}

CsError Service::Set(ConnectionId by, std::string_view key, ValueType type,
                     std::string_view value) {
  Map& map = *impl_->Requested(by, key).map;
  return map.SetByClient(by, key, type, value);
}

CsError Service::Delete(ConnectionId by, std::string_view key) {
  Map& map = *impl_->Requested(by, key).map;
  const CsError error = map.MayChange(key);
  return error == CsError::kOk ? map.Delete(key) : error;
}

CsError Service::Get(ConnectionId by, std::string_view key, uint64_t capacity, ValueView& out) {
  Map& map = *impl_->Requested(by, key).map;
  return map.Get(by, key, capacity, out);
}

CsError Service::AdjustInt(ConnectionId by, std::string_view key, int32_t step) {
  Map& map = *impl_->Requested(by, key).map;
  const CsError error = map.MayChange(key);
  return error == CsError::kOk ? map.Adjust(key, step) : error;
}

CsError Service::IterInit(ConnectionId by, std::string_view prefix, uint64_t& iter_handle) {
  // An empty prefix means all keys. A prefix with a NUL as its first character does not.
  const bool has_prefix = !prefix.empty();
  Connection& connection = impl_->Requested(by, prefix);
  IteratorTable& iterators = connection.map->iterators;
  const IteratorId id = has_prefix ? iterators.Add(prefix) : iterators.Add();
  iter_handle = connection.iterators.Create(id, impl_->checks);
  return CsError::kOk;
}

CsError Service::IterNext(ConnectionId by, uint64_t iter_handle, std::string_view& key,
                          ValueView& value) {
  Connection& connection = impl_->Requested(by);
  const IteratorId* const id = connection.iterators.Get(iter_handle);
  if (id == nullptr) return CsError::kBadHandle;
  // corosync 3.1.7 keeps a pointer to the prefix inside the request, and libqb receives each
  // request from a socket into the same memory. So at its first step the iterator uses the last
  // name that the connection has sent.
  Map& map = *connection.map;
  Iterator& iterator = map.iterators.At(*id);
  if (connection.transport == Transport::kSocket && iterator.node == kRootNode)
    iterator.prefix.assign(connection.last_name);

  const IteratorTable::Step step = map.iterators.Next(map.store, *id);
  map.Announce(step.left);
  if (step.node == kNoNode) return CsError::kNoSections;
  key = map.store.KeyOf(step.node);
  value = map.Listed(step.node);
  return CsError::kOk;
}

CsError Service::IterFinalize(ConnectionId by, uint64_t iter_handle) {
  Connection& connection = impl_->Requested(by);
  const IteratorId* const id = connection.iterators.Get(iter_handle);
  if (id == nullptr) return CsError::kBadHandle;
  Map& map = *connection.map;
  map.Announce(map.iterators.Remove(map.store, *id));
  connection.iterators.Destroy(iter_handle);
  return CsError::kOk;
}

CsError Service::TrackAdd(ConnectionId by, std::string_view key, int32_t mask, uint64_t instance,
                          uint64_t& track_handle) {
  const bool has_key = !key.empty();
  Connection& connection = impl_->Requested(by, key);
  Map& map = *connection.map;
  if (const CsError error = map.MayTrack(mask); error != CsError::kOk) return error;
  const TrackerId id = map.Track(by, has_key ? std::optional(key) : std::nullopt, mask, instance);
  track_handle = connection.trackers.Create(id, impl_->checks);
  return CsError::kOk;
}

CsError Service::TrackDelete(ConnectionId by, uint64_t track_handle, uint64_t& instance) {
  Connection& connection = impl_->Requested(by);
  const TrackerId* const id = connection.trackers.Get(track_handle);
  if (id == nullptr) return CsError::kBadHandle;
  instance = connection.map->trackers.At(*id).instance;
  connection.map->Untrack(*id);
  connection.trackers.Destroy(track_handle);
  return CsError::kOk;
}

CsError Service::SetCurrentMap(ConnectionId by, int32_t map) {
  Connection& connection = impl_->Requested(by);
  const bool iterators = connection.iterators.AnyAndLeak();
  const bool trackers = connection.trackers.AnyAndLeak();
  if (iterators || trackers) return CsError::kBusy;
  if (map != kIcmap && map != kStatsMap) return CsError::kNotExist;
  UseMap(by, map);
  return CsError::kOk;
}

CsError Service::SetByService(int32_t map, std::string_view key, ValueType type,
                              std::string_view value) {
  return impl_->MapOf(map, key).Set(key, type, value);
}

CsError Service::DeleteByService(int32_t map, std::string_view key) {
  return impl_->MapOf(map, key).Delete(key);
}

CsError Service::AdjustByService(int32_t map, std::string_view key, int32_t step) {
  return impl_->MapOf(map, key).Adjust(key, step);
}

void Service::FollowNodelist(const Configuration::Keys& keys) { impl_->links.Follow(keys); }

void Service::SetLinksConnected(uint32_t node, bool is_connected) {
  impl_->links.SetConnected(node, is_connected);
}

void Service::CountMessage(std::string_view key, int count) {
  OrdinaryMap& map = impl_->icmap;
  const NodeId node = map.store.Find(key);
  if (node == kNoNode) return;
  // Only a tracker can see the values in between.
  int step = count;
  map.trackers.ForEachInterested(map.store.tree(), node, kTrackModify,
                                 [&step](const Tracker&) { step = 1; });
  for (; count > 0; count -= step) {
    const ValueView held = map.store.ValueOf(node);
    std::string counted(held.bytes);
    AdjustInteger(step, counted);
    Change change = map.store.Set(node, key, held.type, counted);
    change.old_value = {};
    map.Announce(change);
  }
}

const ReleaseRow& Service::release() const { return *impl_->release; }

Configuration& Service::configuration() { return impl_->configuration; }

void Service::ForEachKey(int32_t map, const KeyFn& fn) const {
  const Store& store = impl_->MapOf(map, "").store;
  for (NodeId node = store.tree().Next(kRootNode, kRootNode); node != kNoNode;
       node = store.tree().Next(node, kRootNode)) {
    const std::string_view key = store.KeyOf(node);
    fn(key, map == kStatsMap ? impl_->stats.ValueOf(key) : store.ValueOf(node));
  }
}

void Service::ForEachKeyBelow(std::string_view prefix, const KeyFn& fn) const {
  const Store& store = impl_->icmap.store;
  const KeyTree& tree = store.tree();
  const NodeId top = tree.FindPrefix(prefix);
  for (NodeId node = top; node != kNoNode; node = tree.Next(node, top)) {
    if (tree.At(node).alive()) fn(store.KeyOf(node), store.ValueOf(node));
  }
}

std::optional<ValueView> Service::Peek(std::string_view key) const {
  ValueView value;
  if (impl_->icmap.Get(std::nullopt, key, 0, value) != CsError::kOk) return std::nullopt;
  return value;
}

bool Service::StatsUpdateDue() const { return impl_->stats.UpdateDue(); }

void Service::UpdateStats() { impl_->stats.Update(); }

void Service::SetUptime(Nanos uptime_ns) { impl_->stats.SetUptime(uptime_ns); }

void Service::UseMap(ConnectionId id, int32_t map) {
  impl_->connections.At(id).map = &impl_->MapOf(map, "");
  if (map == kStatsMap) impl_->stats.Open();
}

size_t Service::TrackerCount(ConnectionId id) const {
  size_t count = 0;
  impl_->connections.At(id).trackers.ForEach([&count](TrackerId) { ++count; });
  return count;
}

int64_t Service::FreedUnderIterator() const {
  return impl_->icmap.store.tree().releases_under_iterator();
}

}  // namespace cmapsim::cmap
