// Which trackers are told of a change, and in which order.
//
//   TrackerTable trackers;
//   TrackerId id = trackers.Add(store.tree(), "test.", {.mask = kTrackAdd | kTrackPrefix, ...});
//   trackers.ForEachInterested(store.tree(), change, [](const Tracker& t) { ... });
//   trackers.Remove(store.tree(), id);
//
// The order is that of corosync 3.1.7 with libqb 2.0.6. First come the trackers of the key itself,
// then those of its longest tracked prefix, and so on; trackers of all keys come last. For one key,
// trackers of the key alone come first, newest first; then those of the prefix, oldest first.
// Trackers of all keys come newest first.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "sim/plan/plan.h"
#include "sim/service/cmap/key_tree.h"
#include "sim/service/cmap/types.h"

namespace cmapsim::cmap {

using TrackerId = int32_t;

// One subscription (cmap_track_add), linked to the others at the same node of the key tree.
struct Tracker {
  ConnectionId connection = 0;
  int32_t mask = 0;
  uint64_t instance = 0;
  std::string key;
  TrackerId previous = kNoTracker;
  TrackerId next = kNoTracker;
};

// All trackers of one map.
class TrackerTable {
 public:
  void Clear();

  // An empty key means all keys. If the client sent a key whose first character is a NUL, use
  // AddToNothing.
  TrackerId Add(KeyTree& tree, std::string_view key, ConnectionId connection, int32_t mask,
                uint64_t instance);
  // A tracker that no change ever reaches.
  TrackerId AddToNothing(ConnectionId connection, int32_t mask, uint64_t instance);
  void Remove(KeyTree& tree, TrackerId id);
  [[nodiscard]] Tracker& At(TrackerId id) { return trackers_[static_cast<size_t>(id)]; }

  template <typename F>
  void ForEachInterested(const KeyTree& tree, NodeId changed, int32_t event, F f) const {
    for (NodeId node = changed; node != kNoNode; node = tree.At(node).parent) {
      for (TrackerId id = tree.At(node).first_tracker; id != kNoTracker;
           id = trackers_[static_cast<size_t>(id)].next) {
        const Tracker& tracker = trackers_[static_cast<size_t>(id)];
        if ((tracker.mask & event) != 0 && ((tracker.mask & kTrackPrefix) != 0 || node == changed))
          f(tracker);
      }
    }
  }

 private:
  TrackerId New(ConnectionId connection, int32_t mask, uint64_t instance);

  std::vector<Tracker> trackers_;  // free ones stay, for their memory
  std::vector<TrackerId> free_;
  size_t used_ = 0;
};

}  // namespace cmapsim::cmap
