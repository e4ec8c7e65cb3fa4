// The statistics map (CMAP_MAP_STATS) of corosync. The service makes its keys; clients can
// read, iterate over and track them.
//
//   stats.Connected(connection, process);     // counts the connection; its keys are made at Open
//   stats.Open();
//   stats.ValueOf("stats.ipcs.global.active");   // 1
//
// Connections are counted as the daemon counts them. Their keys contain the client's pid and a
// serial number. With an uptime, the statistics of an idle ring are counted too (idle_ring.h). All
// other statistics keep the values of a fresh daemon until Set changes them. Trackers are
// told of a new value at the next Update; the owner calls it every kStatsPeriod (types.h) if
// UpdateDue. For what was observed, see docs/corosync/observed.md ("Maps").
//
// The ring's counters advance only for programs, and for plans with a `clock`. With knet, each node
// of the nodelist has link statistics: `reload` adds and removes the links, and `member` connects
// and disconnects them. There are no stats.schedmiss. keys, and no connections to other services.
#pragma once

#include <cstdint>
#include <list>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

#include "sim/service/cmap/map.h"
#include "sim/service/cmap/statistics/idle_ring.h"

namespace cmapsim::cmap {

class StatsMap final : public Map {
 public:
  explicit StatsMap(Connections& connections);
  // Restarts the map together with the service.
  void Restart(const ReleaseRow& release);
  // Without an uptime the ring counts nothing.
  void SetUptime(Nanos uptime_ns) { ring_.SetUptime(uptime_ns); }

  void Connected(Connection& connection, const ClientProcess& process);
  // Requires that the connection's trackers and iterators are already removed.
  void Disconnected(const Connection& connection);
  // Call this when a connection starts to use the map: it creates the keys of connections.
  void Open();

  [[nodiscard]] CsError MayChange(std::string_view key) const override;
  CsError SetByClient(ConnectionId by, std::string_view key, ValueType, std::string_view) override;
  // The client's buffer size is ignored (observed, 3.1.7).
  CsError Get(std::optional<ConnectionId> by, std::string_view key, uint64_t,
              ValueView& out) override;
  // A string has length 0 there (observed, 3.1.7).
  [[nodiscard]] ValueView Listed(NodeId node) const override;
  // If a statistic is counted here, it goes on from the number that is set.
  CsError Set(std::string_view key, ValueType type, std::string_view value) override;
  CsError Adjust(std::string_view key, int32_t step) override;
  [[nodiscard]] CsError MayTrack(int32_t mask) const override;
  TrackerId Track(ConnectionId by, std::optional<std::string_view> key, int32_t mask,
                  uint64_t instance) override;
  void Untrack(TrackerId id) override;
  void Announce(const Change& change) override;

  // Valid until the next call.
  [[nodiscard]] ValueView ValueOf(std::string_view key);

  // Whether Update may have something to tell: a tracked value differs from the last one told, or
  // the ring will change it.
  [[nodiscard]] bool UpdateDue();
  void Update();

 private:
  // A tracker of one key, which Update tells of new values.
  struct Watch {
    TrackerId tracker;
    std::string key;
    uint64_t last;
  };

  void AddKeys(const Connection& connection);
  void ClearConnections(ConnectionId by);
  // Sets all numbers below the prefix to 0, except those that describe the state of a link.
  void ClearNumbers(std::string_view prefix);
  [[nodiscard]] std::vector<std::string> KeysBelow(std::string_view prefix) const;
  // Reads the value of a key into `value_`. Returns false if the key has no value any more.
  bool Read(std::optional<ConnectionId> by, std::string_view key, ValueType& type);
  // The connection that the key describes, or null.
  [[nodiscard]] Connection* OwnerOf(std::string_view key) const;
  // The variable that counts this statistic, or null if it is not counted here.
  [[nodiscard]] uint64_t* Counter(std::string_view key);
  // The value as a number; nothing if the key is missing or holds no number.
  [[nodiscard]] std::optional<uint64_t> Number(std::string_view key);

  IdleRing ring_;
  bool open_ = false;
  bool changed_ = false;      // the store is no longer that of a fresh daemon
  std::list<Watch> watches_;  // the newest first
  std::unordered_map<TrackerId, std::list<Watch>::iterator> watch_of_;
  uint64_t serial_ = 0;
  uint64_t active_ = 0;
  uint64_t closed_ = 0;
  std::string value_;
};

}  // namespace cmapsim::cmap
