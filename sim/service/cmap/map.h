// A map of the service: its keys, trackers and iterators, and the requests that change them.
//
//   Map& map = *connection.map;
//   CsError error = map.MayChange(key);
//   if (error == CsError::kOk) error = map.Delete(key);    // tells the trackers
//
// The functions behave as in the ordinary map. The statistics (statistics/stats_map.h) override
// those in which they differ.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "sim/service/cmap/connections.h"
#include "sim/service/cmap/store.h"

namespace cmapsim::cmap {

class Map {
 public:
  Map(const KeyTable& first_keys, Connections& connections)
      : store(first_keys), connections_(connections) {}
  virtual ~Map() = default;
  void Reset(const KeyTable& first_keys);

  // Whether a client may delete or adjust the key.
  [[nodiscard]] virtual CsError MayChange(std::string_view key) const;
  virtual CsError SetByClient(ConnectionId by, std::string_view key, ValueType type,
                              std::string_view value);
  // On CS_OK the view is valid until the next call.
  virtual CsError Get(std::optional<ConnectionId> by, std::string_view key, uint64_t capacity,
                      ValueView& out);
  // The value as an iteration reports it.
  [[nodiscard]] virtual ValueView Listed(NodeId node) const { return store.ValueOf(node); }

  // These change read-only keys too, as the daemon does.
  virtual CsError Set(std::string_view key, ValueType type, std::string_view value);
  virtual CsError Adjust(std::string_view key, int32_t step);
  CsError Delete(std::string_view key);

  [[nodiscard]] virtual CsError MayTrack(int32_t mask) const;
  // Without a key, the tracker is for all keys. An empty key matches no key.
  virtual TrackerId Track(ConnectionId by, std::optional<std::string_view> key, int32_t mask,
                          uint64_t instance);
  virtual void Untrack(TrackerId id) { trackers.Remove(store.tree(), id); }

  // Tells the trackers of the change, then finishes it.
  virtual void Announce(const Change& change) = 0;

  Store store;
  TrackerTable trackers;
  IteratorTable iterators;

 protected:
  Connections& connections_;

 private:
  std::string adjusted_;  // keeps its memory
};

}  // namespace cmapsim::cmap
