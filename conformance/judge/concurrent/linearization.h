// The model of CMAP for the linearizability check. A *world* here is the state after one possible
// order of a history's operations: the service's map, the connections and trackers, and the pending
// notifications. It has only what the manual pages promise.
//
//   Linearization world(plan);
//   if (!world.Apply(set)) ...                      // this world cannot give the set's result
//   Linearization other = world;                    // a copy: after a fault, both may be true
//   other.ApplyWithUnknownResult(interrupted_set);  // as if it had succeeded
//   world == other                                  // whether they are the same world
//
// It shares no code with sim/service/cmap.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "conformance/judge/history.h"
#include "conformance/judge/model/map_model.h"

namespace cmapsim {
inline namespace judge {

// One world: the state of CMAP after one possible order of the operations so far.
class Linearization {
 public:
  explicit Linearization(const Plan& plan) : map_(plan, /*live=*/false) {}
  auto operator<=>(const Linearization&) const = default;

  // Applies the operation with the result that it returned. Returns false if this world cannot give
  // that result. The world must not be used after that.
  [[nodiscard]] bool Apply(const Operation& operation);
  // Applies an operation whose result is unknown. Returns false if it has no effect.
  [[nodiscard]] bool ApplyWithUnknownResult(const Operation& operation);
  // The service dies. If it comes back by itself, its first answer shows when.
  void Kill(bool comes_back = false);

  struct Notification {
    Index<Operation> tracker;  // the track_add
    Index<Operation> cause;    // what changed the key
    KeyChange change;
    // It may never come, because its tracker or its change is uncertain.
    bool perhaps = false;
    auto operator<=>(const Notification&) const = default;
    // Tells whether a callback's line reports this change of the key. The values may differ.
    [[nodiscard]] bool MatchesCallback(const TraceEvent& shown) const;
  };
  // Removes the pending notification that a callback reports. Returns false if there is none. Also
  // returns false if the tracker was deleted, or its connection finalized, before the event was
  // taken.
  [[nodiscard]] bool ConsumeNotification(const Moment& callback,
                                         const Table<Operation>& operations);
  [[nodiscard]] const std::vector<Notification>& pending() const { return pending_; }
  [[nodiscard]] bool IsDeleted(Index<Operation> tracker) const;
  // Returns the finalize that ended the connection, if one did.
  [[nodiscard]] Index<Operation> FinalizedBy(Index<Operation> connection) const;
  [[nodiscard]] Index<Operation> ConnectionOf(Index<Operation> tracker) const;
  // From now on, notifications on the connection may be missing.
  void DoubtNotifications(Index<Operation> connection);
  // Drops the connection's notifications of deleted trackers.
  void DropStaleEvents(Index<Operation> connection);

 private:
  struct Connection {
    bool dead = false;
    bool modelled = true;  // false: of another map
    bool doubtful = false;
    Index<Operation> finalized_by;
    std::optional<uint64_t> context;
    auto operator<=>(const Connection&) const = default;
  };
  struct Tracker {
    Index<Operation> connection;
    TrackedKeys keys;
    bool perhaps = false;
    Index<Operation> deleted_by = {};
    auto operator<=>(const Tracker&) const = default;
  };

  // Tells whether the state of the connection alone explains the result. Nothing: the call itself
  // must be judged.
  [[nodiscard]] std::optional<bool> JudgeByConnectionState(const Operation& operation);
  [[nodiscard]] bool ApplyChange(const Operation& operation);
  [[nodiscard]] bool ApplyGet(const Operation& operation);
  [[nodiscard]] bool ApplyContext(const Operation& operation);
  [[nodiscard]] bool ApplyTrackAdd(const Operation& operation);
  [[nodiscard]] bool ApplyTrackDelete(const Operation& operation);
  [[nodiscard]] bool ApplyService(ServiceAction action);
  // Returns false if the map stays as it is.
  bool ChangeKeyAndNotify(const Operation& cause);
  // Marks the notifications that fit as uncertain, and sorts all of them again.
  template <typename Fits>
  void DoubtPending(const Fits& fits);

  MapModel map_;
  std::map<Index<Operation>, Connection> connections_;  // by their initialize
  std::map<Index<Operation>, Tracker> trackers_;        // by their track_add
  std::vector<Notification> pending_;                   // sorted: no page promises an order
  bool service_dead_ = false;
  bool comes_back_ = false;
};

// Tells whether a result can show in which order the two took effect.
[[nodiscard]] bool OrderMatters(const Operation& a, const Operation& b);
// Tells whether the operation can cause callbacks, or end them.
[[nodiscard]] bool MayCauseEvents(const Operation& operation);

// The model of CMAP for the search of an order (linearizer.h).
struct CmapModel {
  using State = Linearization;
  using Operation = Index<judge::Operation>;

  const History* history;  // must outlive it

  [[nodiscard]] State Init() const { return Linearization(*history->plan); }
  // If it is unknown whether an operation took effect, it does so here as if it had succeeded.
  [[nodiscard]] bool Step(State& world, Operation index) const {
    const judge::Operation& operation = history->operations[index];
    if (operation.excuse == Excuse::kNoEffect) return false;
    return operation.unknown ? world.ApplyWithUnknownResult(operation) : world.Apply(operation);
  }
  [[nodiscard]] bool OrderMatters(Operation a, Operation b) const {
    return judge::OrderMatters(history->operations[a], history->operations[b]);
  }
};

}  // namespace judge
}  // namespace cmapsim
