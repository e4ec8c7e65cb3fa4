#include "conformance/judge/sequential/delivery.h"

#include <utility>

#include "conformance/judge/function_clauses.h"
#include "conformance/judge/model/event_capacity.h"

namespace cmapsim {
inline namespace judge {
namespace {

Nanos SaturatingAdd(Nanos a, Nanos b) { return a > kNever - b ? kNever : a + b; }

}  // namespace

SituationId StaleEventSituation(const Pending& pending) {
  if (pending.stale_events + pending.uncertain == 0) return SituationId::kUsual;
  if (pending.due == 0) return SituationId::kOnlyDeletedTrackers;
  return pending.stale_first ? SituationId::kDeletedTrackerFirst : SituationId::kUsual;
}

void Delivery::HoldUp(Nanos now_ns, Nanos until_ns) {
  held_until_ns_ = std::max(held_until_ns_, until_ns);
  for (Event& e : events_) {
    if (e.due_ns > now_ns) e.due_ns = std::max(e.due_ns, SaturatingAdd(until_ns, rest_ns_));
  }
}

Nanos Delivery::ArrivalTimeOf(Nanos now_ns, int64_t events_before) const {
  return std::max(SaturatingAdd(now_ns, MostEventDelay(plan_, events_before, live_, rest_ns_)),
                  SaturatingAdd(held_until_ns_, rest_ns_));
}

Index<MapChange> Delivery::AddChangeAndEvents(MapChange change, bool doubtful, Nanos now_ns,
                                              int32_t caused_in) {
  const Index<MapChange> index = changes_.Add(std::move(change));
  const MapChange& c = changes_[index];
  if (c.unchanged) return index;
  const int32_t fits = c.event != 0 ? c.event : kTrackAdd | kTrackModify;
  const Index<Event> first = events_.next();
  for (const Tracker& t : trackers_) {
    if (t.state == Tracker::State::kDeleted || (t.mask & fits) == 0 || !t.Covers(c.name)) continue;
    Connection& connection = *t.connection;
    if (!connection.modelled || service_.SurelyDead(connection.epoch)) continue;
    Event e;
    e.change = index;
    e.tracker = trackers_.Of(t);
    e.optional = !c.certain || doubtful || t.state == Tracker::State::kUncertain || t.TracksAll() ||
                 service_.PerhapsDead(connection.epoch);
    UpdateFloodedFlag(connection);
    e.due_ns = ArrivalTimeOf(now_ns, std::ssize(connection.queue_));
    e.caused_in = caused_in;
    connection.queue_.push_back(events_.Add(e));
  }
  // No page says in which order the trackers are notified. So if a connection may be full, any of
  // its events for this change may be held back.
  for (Index<Event> i = first; i < events_.next(); i = i.Next()) {
    events_[i].held_back = TrackerOf(events_[i]).connection->flooded_;
  }
  return index;
}

void Delivery::UpdateFloodedFlag(Connection& c) const {
  if (c.queue_.empty()) c.flooded_ = false;
  if (!live_ || c.flooded_) return;
  EventCapacity capacity;
  for (const Index<Event> index : c.queue_) capacity.AddEvent(ChangeOf(events_[index]));
  c.flooded_ = capacity.MayBeFull();
}

void Delivery::SendHeldBack(Connection& c, Nanos now_ns) {
  if (!c.flooded_) return;
  EventCapacity capacity;
  auto next = c.queue_.begin();
  for (; next != c.queue_.end() && !capacity.MayBeFull(); ++next)
    capacity.AddEvent(ChangeOf(events_[*next]));
  c.flooded_ = next != c.queue_.end();
  for (auto sent = c.queue_.begin(); sent != next; ++sent) {
    Event& e = events_[*sent];
    if (c.flooded_ && e.change == events_[*next].change) break;
    if (std::exchange(e.held_back, false)) e.due_ns = std::max(e.due_ns, now_ns + rest_ns_);
  }
}

void Delivery::MarkUnordered(Index<MapChange> change, Index<MapChange> since, Nanos due_ns) {
  changes_[change].ordered = false;
  for (Event& e : events_) {
    if (e.change != change) continue;
    e.due_ns = due_ns;
    // A tracker that was added while the change was in flight may have missed it.
    if (since < TrackerOf(e).since) e.optional = true;
  }
}

void Delivery::MakeDueBy(Index<MapChange> change, Nanos now_ns) {
  for (Event& e : events_) {
    if (e.change == change) e.due_ns = std::min(e.due_ns, now_ns);
  }
}

void Delivery::DeleteTracker(Tracker& tracker) {
  tracker.state = Tracker::State::kDeleted;
  tracker.connection->may_have_stale_events_ = true;
  for (const Index<Event> index : tracker.connection->queue_) {
    Event& e = events_[index];
    if (&trackers_[e.tracker] == &tracker) e.state = Event::State::kStale;
  }
}

void Delivery::Finalize(Connection& c) {
  for (const Index<Event> index : c.queue_) events_[index].state = Event::State::kGone;
  c.queue_.clear();
  for (const auto& [name, t] : c.trackers_by_name) trackers_[t].state = Tracker::State::kDeleted;
}

void Delivery::Dispatched(Connection& c, Index<Event> event, int32_t serial) {
  Event& e = events_[event];
  e.state = Event::State::kDispatched;
  e.dispatched_in = serial;
  c.last_event_ = event;
  const auto at = std::ranges::lower_bound(c.queue_, event);
  // The daemon sends in order, so the events of earlier changes are no longer held back.
  for (auto before = c.queue_.begin(); e.held_back && before != at; ++before) {
    Event& earlier = events_[*before];
    if (earlier.change < e.change && ChangeOf(earlier).ordered && ChangeOf(e).ordered) {
      earlier.held_back = false;
    }
  }
  if (at != c.queue_.end() && *at == event) c.queue_.erase(at);
  DropStaleEventsBefore(c, e.change);
}

void Delivery::DropStaleEventsBefore(Connection& c, Index<MapChange> change, Nanos now_ns) {
  if (!std::exchange(c.may_have_stale_events_, false)) return;
  std::erase_if(c.queue_, [&](Index<Event> index) {
    Event& e = events_[index];
    if (e.state != Event::State::kStale) return false;
    if (e.change >= change || e.held_back || e.due_ns > now_ns) {
      // An older stale event that may not have arrived stays queued, but becomes optional, because
      // the dispatch may have consumed it.
      e.optional = e.optional || e.change < change;
      c.may_have_stale_events_ = true;
      return false;
    }
    e.state = Event::State::kGone;
    return true;
  });
}

void Delivery::DropOldestStaleEvent(Connection& c) {
  const auto stale_event = std::ranges::find_if(
      c.queue_, [&](Index<Event> index) { return events_[index].state == Event::State::kStale; });
  if (stale_event == c.queue_.end()) return;
  events_[*stale_event].state = Event::State::kGone;
  c.queue_.erase(stale_event);
}

Pending Delivery::PendingAt(const Connection& c, Nanos now_ns) const {
  Pending pending;
  pending.next = events_.next();
  Index<MapChange> first_stale = changes_.next();
  Index<MapChange> first_waiting = changes_.next();
  for (const Index<Event> index : c.queue_) {
    const Event& e = events_[index];
    if (e.state == Event::State::kWaiting) {
      pending.waiting += 1;
      pending.due += e.IsDue(now_ns) ? 1 : 0;
      pending.uncertain += TrackerOf(e).state == Tracker::State::kUncertain ? 1 : 0;
      first_waiting = std::min(first_waiting, e.change);
    } else {
      pending.stale_events += 1;
      if (e.optional) continue;
      pending.sure_stale_events += e.HasArrived(now_ns) ? 1 : 0;
      first_stale = std::min(first_stale, e.change);
    }
  }
  pending.stale_first = first_stale < first_waiting;
  return pending;
}

}  // namespace judge
}  // namespace cmapsim
