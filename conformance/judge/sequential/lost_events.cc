#include "conformance/judge/sequential/lost_events.h"

#include <fmt/format.h>

#include <algorithm>
#include <bit>

#include "conformance/judge/function_clauses.h"
#include "conformance/judge/trace_lines.h"
#include "conformance/spec/clause_ids.h"

namespace cmapsim {
inline namespace judge {
namespace {

bool IsPrefixed(const Delivery& delivery, const Event& e) {
  const Tracker& t = delivery.TrackerOf(e);
  return t.IsPrefix() && t.key != delivery.ChangeOf(e).name;
}

// Tells whether another tracker that `fits` was told of the same change.
template <typename Fits>
bool WasDeliveredToAnother(const Delivery& delivery, const Event& lost, Fits fits) {
  return std::any_of(delivery.events().begin(), delivery.events().end(), [&](const Event& e) {
    return e.change == lost.change && e.tracker != lost.tracker &&
           e.state == Event::State::kDispatched && fits(delivery.TrackerOf(e));
  });
}

}  // namespace

// Summarises which events were dispatched and which were lost. What distinguishes the two groups is
// most likely the cause.
struct LostEvents::Survey {
  bool anything = false;  // an event was dispatched
  bool prefixed = false;  // an event that a prefix tracks was dispatched
  int32_t kinds = 0;      // kinds of change that were dispatched
  int32_t missing_kinds = 0;
  bool missing_only_prefixed = true;
  std::map<const Connection*, Index<MapChange>> last_told;

  [[nodiscard]] bool IsOneEventKindMissing() const {
    return anything && std::popcount(static_cast<uint32_t>(missing_kinds)) == 1 &&
           (kinds & missing_kinds) == 0;
  }
  [[nodiscard]] bool AreOnlyPrefixEventsMissing() const {
    return anything && missing_only_prefixed && !prefixed;
  }
};

void LostEvents::NoteSkippedEvents(const Call& call, std::string_view clause,
                                   std::string_view outcome, Nanos due_by_ns) {
  // The counts show the skipped event only if it was pending when the call began. It may also have
  // arrived while the call ran.
  const bool counts_tell = call.at_begin.due > call.callbacks;
  const Index<Passing> passing =
      passings_.Add({call, call.connection, clause, outcome, StaleEventSituation(call.at_begin),
                     counts_tell ? call.EventsInWords() : "an event stayed pending"});
  for (const Index<Event> event : delivery_.QueueOf(*call.connection)) {
    if (delivery_.events()[event].IsDue(due_by_ns)) passed_by_[event].push_back(passing);
  }
}

void LostEvents::NoteDelivered(Index<Event> event) {
  const auto at = passed_by_.find(event);
  if (at == passed_by_.end()) return;
  for (const Index<Passing> passing : at->second) passings_[passing].convicted = true;
  passed_by_.erase(at);
}

LostEvents::Survey LostEvents::SurveyEvents() const {
  Survey survey;
  for (const Event& e : delivery_.events()) {
    if (e.state != Event::State::kDispatched) continue;
    survey.anything = true;
    survey.kinds |= delivery_.ChangeOf(e).event;
    survey.prefixed = survey.prefixed || IsPrefixed(delivery_, e);
    Index<MapChange>& last = survey.last_told[delivery_.TrackerOf(e).connection];
    last = std::max(last, e.change);
  }
  for (const auto& [event, passings] : passed_by_) {
    const Event& e = delivery_.events()[event];
    if (e.optional) continue;
    survey.missing_kinds |= delivery_.ChangeOf(e).event;
    survey.missing_only_prefixed = survey.missing_only_prefixed && IsPrefixed(delivery_, e);
  }
  return survey;
}

std::string_view LostEvents::ClauseOfLost(const Event& lost, const Survey& survey) const {
  const Tracker& t = delivery_.TrackerOf(lost);
  const int32_t kind = delivery_.ChangeOf(lost).event;
  if (WasDeliveredToAnother(delivery_, lost, [&](const Tracker& other) {
        return other.connection == t.connection && other.key == t.key &&
               other.IsPrefix() == t.IsPrefix();
      })) {
    return id::cmap_track_add_several_times;
  }
  const bool prefix =
      survey.anything ? survey.AreOnlyPrefixEventsMissing() : IsPrefixed(delivery_, lost);
  if (prefix && !survey.IsOneEventKindMissing()) return id::cmap_track_add_track_type_prefix;
  if ((survey.kinds & kind) == 0) return EventClause(kind);
  if (WasDeliveredToAnother(delivery_, lost, [&](const Tracker& other) {
        return other.connection != t.connection;
      })) {
    return id::cmap_initialize_several;
  }
  if (WasDeliveredToAnother(delivery_, lost,
                            [&](const Tracker& other) { return other.key != t.key; })) {
    return id::cmap_track_add_several_keys;
  }
  return id::cmap_track_add_notify_fn;
}

// Tells whether some call on this connection surely left other events pending, and broke the same
// clause. Then that explains this event as well.
bool LostEvents::IsExplainedByEarlyReturn(const std::vector<Index<Passing>>& passings) const {
  return std::any_of(passings.begin(), passings.end(), [&](Index<Passing> index) {
    const Passing& own = passings_[index];
    return std::any_of(passings_.begin(), passings_.end(), [&](const Passing& other) {
      return other.convicted && other.clause == own.clause && other.connection == own.connection;
    });
  });
}

// Tells whether the event was not lost, but only left pending. This is likely if a single call
// skipped it and all newer events, because that call may just have stopped early. Polls dispatch
// nothing, so an event that only polls skipped is not lost either.
bool LostEvents::IsOnlyLeftPending(const Event& e, const std::vector<Index<Passing>>& passings,
                                   const Survey& survey) const {
  if (std::all_of(passings.begin(), passings.end(), [&](Index<Passing> index) {
        return passings_[index].clause == id::cmap_fd_get_poll;
      })) {
    return true;
  }
  const auto last = survey.last_told.find(delivery_.TrackerOf(e).connection);
  return passings.size() == 1 && (last == survey.last_told.end() || last->second <= e.change) &&
         !survey.IsOneEventKindMissing() && !survey.AreOnlyPrefixEventsMissing();
}

void LostEvents::Judge() {
  if (passings_.empty()) return;
  const Survey survey = SurveyEvents();
  for (const auto& [event, passings] : passed_by_) {
    const Event& e = delivery_.events()[event];
    Passing& first = passings_[passings.front()];
    // Skip an event that is optional, or that an early return of a dispatch explains. After a
    // failed system call an early return is no excuse, because an expectation may accept late
    // events there, but no lost ones.
    if (e.optional || (!first.connection->had_failed_call && IsExplainedByEarlyReturn(passings)))
      continue;
    if (IsOnlyLeftPending(e, passings, survey)) {
      first.convicted = true;
      continue;
    }
    const MapChange& change = delivery_.ChangeOf(e);
    const int32_t tracked_by = delivery_.TrackerOf(e).step;
    first.call.MissesEvent(
        ClauseOfLost(e, survey), tracked_by,
        fmt::format("no callback reported the {} event for {} that step {} caused (the tracker was "
                    "added in step {})",
                    EventWord(change.event), change.key, change.step, tracked_by));
  }
  for (const Passing& passing : passings_) {
    if (!passing.convicted) continue;
    passing.call.DepartsWith(passing.clause, passing.outcome, passing.seen, passing.situation);
  }
}

}  // namespace judge
}  // namespace cmapsim
