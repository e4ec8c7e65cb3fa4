// The judge's model of events: which trackers must get a callback for a change, and which events
// are pending on each connection.
//
//   Delivery delivery(plan, live, service, trackers);
//   delivery.AddChangeAndEvents(change, now_ns, caused_in);  // an event for each tracker
//   delivery.CountDue(connection, now_ns)                    // the events that are due by now
//   delivery.Dispatched(connection, event, call);            // its callback ran
//
// A *stale event* is an event of a tracker that was deleted meanwhile. It may still lie in the
// queue of its connection.
#pragma once

#include <algorithm>
#include <cstdint>
#include <deque>
#include <limits>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "conformance/judge/index.h"
#include "conformance/judge/model/connection_counters.h"
#include "conformance/judge/model/map_model.h"
#include "conformance/judge/model/service_model.h"
#include "conformance/spec/situations.h"
#include "sim/plan/plan.h"

namespace cmapsim {
inline namespace judge {

inline constexpr Nanos kNever = std::numeric_limits<Nanos>::max();
inline constexpr int32_t kNone = -1;

struct Tracker;

// One change of a key in a run, with the step that made it.
struct MapChange : KeyChange {
  std::string name;  // the key
  int32_t step = kNone;
  bool ordered = true;  // false: its place among the other changes is uncertain
};

// The notification of one tracker about one change, and whether it was dispatched.
struct Event {
  enum class State {
    kWaiting,
    kDispatched,
    kStale,
    kGone,  // it will never be dispatched
  };
  Index<MapChange> change;
  Index<Tracker> tracker;
  State state = State::kWaiting;
  bool optional = false;      // it is also correct if it never comes
  bool held_back = false;     // the daemon may have had no space for it, and sends it later
  Nanos due_ns = 0;           // unless it is held back, it has arrived by then; kNever: unknown
  int32_t caused_in = kNone;  // serial number of the innermost dispatch whose callback caused it
  int32_t dispatched_in = kNone;  // serial number of the dispatch that ran its callback

  [[nodiscard]] bool HasArrived(Nanos now_ns) const {
    return (held_back ? kNever : due_ns) <= now_ns;
  }
  [[nodiscard]] bool IsDue(Nanos now_ns) const {
    return state == State::kWaiting && !optional && HasArrived(now_ns);
  }
};

// What the judge knows of one connection of the client, with its queue of events.
struct Connection {
  int32_t slot = kNone;
  std::string_view name;  // h1; views point into the trace
  int32_t map = 0;        // as cmap_initialize_map numbers them
  bool by_map = false;    // made by cmap_initialize_map
  bool modelled = true;   // false: to another map, which has no model
  int32_t epoch = 0;      // the service's epoch when it was made; kNone: it has failed for good
  bool finalized = false;
  bool had_failed_call = false;  // a system call of it has failed, so it may fail for good
  bool answered = false;         // a request over it succeeded
  bool was_ready = false;        // a poll since the last dispatch has found its descriptor ready
  std::optional<uint64_t> context = {};
  ConnectionUse use;
  // The change and the tracker of the last event whose order is certain.
  Index<MapChange> last_change;
  Index<Tracker> last_tracker;
  // All trackers that it has had, oldest first. They spare the judge a look at each one.
  std::multimap<std::string_view, Index<Tracker>> trackers_by_name;
  std::map<std::string, std::vector<Index<Tracker>>> trackers_by_key;

 private:
  friend class Delivery;
  std::deque<Index<Event>> queue_;      // pending events and stale events, oldest first
  Index<Event> last_event_;             // the event that was dispatched last
  bool may_have_stale_events_ = false;  // else nobody has to look through a long queue
  bool flooded_ = false;  // so much is pending that the daemon may hold events back (live only)
};

// What the judge knows of one tracker that cmap_track_add has made.
struct Tracker : TrackedKeys {
  enum class State {
    kLive,
    kUncertain,  // something departed: it may exist or not
    kDeleted,
  };
  int32_t slot = kNone;
  int32_t step = kNone;
  Connection* connection = nullptr;
  std::string_view name;  // k1
  State state = State::kLive;
  Index<MapChange> since;  // the first change after it was added
};

// The events that are pending on a connection at some instant.
struct Pending {
  Index<Event> next;      // the index that the next event will get
  int32_t due = 0;        // events that must be dispatched
  int32_t waiting = 0;    // all that are pending, also late and optional ones
  int32_t uncertain = 0;  // of these: perhaps stale events, as their trackers may be deleted
  int32_t stale_events = 0;
  int32_t sure_stale_events = 0;  // of these: surely arrived
  bool stale_first = false;       // a stale event surely lies before the others
};

// Returns the situation that stale events cause for a dispatch.
[[nodiscard]] SituationId StaleEventSituation(const Pending& pending);

// Holds all changes and events of a run, and keeps each connection's queue up to date.
class Delivery {
 public:
  // All arguments must outlive this object.
  Delivery(const Plan& plan, bool live, const ServiceModel& service, Table<Tracker>& trackers)
      : plan_(plan), live_(live), service_(service), trackers_(trackers) {}

  // Call this before the first change. See History::rest_ns.
  void SetRest(Nanos rest_ns) { rest_ns_ = rest_ns; }
  // A fault holds up some thread until then, and so all events that are not due yet.
  void HoldUp(Nanos now_ns, Nanos until_ns);
  // When the event of a change at `now_ns` has arrived, if so many are before it.
  [[nodiscard]] Nanos ArrivalTimeOf(Nanos now_ns, int64_t events_before) const;
  // Tells whether a fault may have held up a thread of the library after this time.
  [[nodiscard]] bool IsHeldUpAfter(Nanos at_ns) const { return at_ns < held_until_ns_; }

  // Adds a change, and an event for each tracker that must be told. `doubtful`: the events may
  // never come.
  Index<MapChange> AddChangeAndEvents(MapChange change, bool doubtful, Nanos now_ns,
                                      int32_t caused_in);
  // The time of the change is uncertain: it was made at some time after `since` was the next
  // change. Its events are due at `due_ns`.
  void MarkUnordered(Index<MapChange> change, Index<MapChange> since, Nanos due_ns);
  void MakeDueBy(Index<MapChange> change, Nanos now_ns);
  // The daemon has had time to send the events that it held back, as far as they have space.
  void SendHeldBack(Connection& c, Nanos now_ns);

  void DeleteTracker(Tracker& tracker);
  void Finalize(Connection& c);
  // Makes the events that `fits` selects optional.
  template <typename Fits>
  void Doubt(Fits fits) {
    for (Event& e : events_) e.optional = e.optional || fits(e);
  }

  void Dispatched(Connection& c, Index<Event> event, int32_t serial);
  // Drops stale events that are older than this change. The dispatch that reached the change must
  // have met them, unless they were held back, or were not due at `now_ns`.
  void DropStaleEventsBefore(Connection& c, Index<MapChange> change, Nanos now_ns = kNever);
  void DropStaleEvents(Connection& c, Nanos now_ns) {
    DropStaleEventsBefore(c, changes_.next(), now_ns);
  }
  void DropOldestStaleEvent(Connection& c);
  // A dispatch has failed, and may have taken stale events before.
  void DoubtStaleEvents(const Connection& c) {
    for (const Index<Event> i : c.queue_) {
      if (events_[i].state == Event::State::kStale) events_[i].optional = true;
    }
  }
  // Takes the newest event that fits out of the queue. Nothing: no event fits.
  template <typename Fits>
  std::optional<Event> TakeUndelivered(Connection& c, Fits fits) {
    const auto at = std::find_if(c.queue_.rbegin(), c.queue_.rend(),
                                 [&](Index<Event> i) { return fits(i, events_[i]); });
    if (at == c.queue_.rend()) return std::nullopt;
    Event& e = events_[*at];
    e.state = Event::State::kGone;
    c.queue_.erase(std::next(at).base());
    return e;
  }

  [[nodiscard]] Pending PendingAt(const Connection& c, Nanos now_ns) const;
  [[nodiscard]] int32_t CountDue(const Connection& c, Nanos now_ns) const {
    return PendingAt(c, now_ns).due;
  }
  // The time up to which events arrive for a call that waits for ever. A stopped daemon does not
  // send what it holds back.
  [[nodiscard]] Nanos EndOfWait() const { return service_.PerhapsStopped() ? kNever - 1 : kNever; }
  [[nodiscard]] const Table<Event>& events() const { return events_; }
  [[nodiscard]] const Table<MapChange>& changes() const { return changes_; }
  [[nodiscard]] const std::deque<Index<Event>>& QueueOf(const Connection& c) const {
    return c.queue_;
  }
  [[nodiscard]] Index<Event> LastOf(const Connection& c) const { return c.last_event_; }
  [[nodiscard]] const MapChange& ChangeOf(const Event& e) const { return changes_[e.change]; }
  [[nodiscard]] const Tracker& TrackerOf(const Event& e) const { return trackers_[e.tracker]; }

 private:
  // Notes whether the service may hold back an event that is sent now.
  void UpdateFloodedFlag(Connection& c) const;

  const Plan& plan_;
  bool live_;
  Nanos rest_ns_ = 0;
  Nanos held_until_ns_ = 0;
  const ServiceModel& service_;
  Table<Tracker>& trackers_;
  Table<MapChange> changes_;
  Table<Event> events_;
};

}  // namespace judge
}  // namespace cmapsim
