// The CMAP service as a state machine: a request goes in, a reply and notifications come out. No
// I/O, no time.
//
//   Service service(FreshCorosyncKeys());
//   service.SetNotify([](ConnectionId to, const Notification& n) { ... });
//   service.Connect(1);
//   service.TrackAdd(1, "test.", kTrackAdd | kTrackPrefix, /*instance=*/77, track_handle);
//   // Notifies connection 1 before it returns:
//   CsError e = service.Set(1, "test.a", ValueType::kUInt8, bytes);
//
// The service behaves like corosync: as its manual pages say and, where they say nothing, as the
// daemon was observed to behave. The .cc names each such observation. They are of 3.1.7, and hold
// for later versions unless release() says otherwise. Errors are the numbers of cs_error_t. Not
// thread-safe. Reset() goes back to the initial keys and keeps the memory, so that a service can be
// reused.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <string_view>

#include "sim/core/time.h"
#include "sim/plan/plan.h"
#include "sim/service/cmap/configuration/configuration.h"
#include "sim/service/cmap/store.h"
#include "sim/service/cmap/types.h"

namespace cmapsim::cmap {

class Service {
 public:
  using NotifyFn = std::function<void(ConnectionId to, const Notification&)>;

  // `first_keys` must outlive the service, which shares them and never changes them.
  explicit Service(const KeyTable& first_keys);
  ~Service();
  Service(const Service&) = delete;
  Service& operator=(const Service&) = delete;

  // `fn` is called while a request is carried out. It must not call the service.
  void SetNotify(NotifyFn fn);
  // `fn` is called for each change of the ordinary map, whoever makes it. `value` is null if the
  // key was deleted. `fn` must not change the service.
  using WatchFn = std::function<void(std::string_view key, const ValueView* value)>;
  void SetWatch(WatchFn fn);
  // Returns to the state after construction with these initial keys.
  void Reset(const KeyTable& first_keys);
  // Restarts the service: clears all state; handles are never reused.
  void Restart(const KeyTable& first_keys);

  // The caller chooses the ids of connections. Disconnect removes the connection's trackers and
  // iterators. The transport affects the prefix of iterators (see IterNext in the .cc).
  void Connect(ConnectionId id, Transport transport = Transport::kShm,
               const ClientProcess& process = kVirtualClient);
  void Disconnect(ConnectionId id);
  [[nodiscard]] bool IsConnected(ConnectionId id) const;

  CsError Set(ConnectionId by, std::string_view key, ValueType type, std::string_view value);
  CsError Delete(ConnectionId by, std::string_view key);
  // `capacity` is the client's buffer size; 0 asks only for type and length (observed, 3.1.7). On
  // CS_OK the view is valid until the next change.
  CsError Get(ConnectionId by, std::string_view key, uint64_t capacity, ValueView& out);
  CsError AdjustInt(ConnectionId by, std::string_view key, int32_t step);

  CsError IterInit(ConnectionId by, std::string_view prefix, uint64_t& iter_handle);
  CsError IterNext(ConnectionId by, uint64_t iter_handle, std::string_view& key, ValueView& value);
  CsError IterFinalize(ConnectionId by, uint64_t iter_handle);

  // An empty key tracks all keys. `instance` comes back in every notification.
  CsError TrackAdd(ConnectionId by, std::string_view key, int32_t mask, uint64_t instance,
                   uint64_t& track_handle);
  // On CS_OK `instance` is the one that was given to TrackAdd.
  CsError TrackDelete(ConnectionId by, uint64_t track_handle, uint64_t& instance);

  CsError SetCurrentMap(ConnectionId by, int32_t map);

  // Changes that the daemon makes itself. Read-only keys can be changed, and no connection's
  // statistics count the change. If the service counts a statistic, it goes on from the number that
  // is set.
  CsError SetByService(int32_t map, std::string_view key, ValueType type, std::string_view value);
  CsError DeleteByService(int32_t map, std::string_view key);
  CsError AdjustByService(int32_t map, std::string_view key, int32_t step);

  // Clients cannot change these keys either, until the next restart. The list must stay valid.
  void MakeReadOnly(std::span<const std::string_view> keys);

  // The daemon has read this nodelist, and so adds and removes the statistics of links.
  void FollowNodelist(const Configuration::Keys& keys);
  void SetLinksConnected(uint32_t node, bool is_connected);

  // Counts messages that the daemon sent or received. Trackers are notified of each one and, as by
  // the daemon, without the old value. A missing key is not created.
  void CountMessage(std::string_view key, int count = 1);

  using KeyFn = std::function<void(std::string_view key, const ValueView& value)>;
  // Calls `fn` for each key of a map in the order of iteration. `fn` must not call the service.
  void ForEachKey(int32_t map, const KeyFn& fn) const;
  // The same for the keys of the ordinary map that begin with `prefix`, which must not be empty.
  void ForEachKeyBelow(std::string_view prefix, const KeyFn& fn) const;
  // The value of a key in the ordinary map, valid until the next change.
  [[nodiscard]] std::optional<ValueView> Peek(std::string_view key) const;

  // The version that the initial keys belong to.
  [[nodiscard]] const ReleaseRow& release() const;
  // The file that a reload reads again (cluster/cluster.h).
  [[nodiscard]] Configuration& configuration();

  // The daemon checks the statistics every kStatsPeriod. StatsUpdateDue says whether UpdateStats
  // could tell a tracker anything.
  [[nodiscard]] bool StatsUpdateDue() const;
  void UpdateStats();

  // Sets how long the daemon has run. The statistics of an idle ring follow from it (idle_ring.h);
  // without an uptime they do not change.
  void SetUptime(Nanos uptime_ns);

  // Makes the connection of a peer, which has neither trackers nor iterators, use this map from now
  // on. This does not count as a request.
  void UseMap(ConnectionId id, int32_t map);

  // The number of trackers that a connection holds.
  [[nodiscard]] size_t TrackerCount(ConnectionId id) const;

  // How often since Reset a request made corosync 3.1.7 free memory that an iterator still uses (a
  // key deleted twice under it). After the first time a real daemon may do anything; this service
  // goes on in a defined way.
  [[nodiscard]] int64_t FreedUnderIterator() const;

 private:
  struct Impl;
  std::unique_ptr<Impl> impl_;
};

}  // namespace cmapsim::cmap
