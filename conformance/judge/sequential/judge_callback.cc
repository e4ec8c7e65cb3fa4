#include <fmt/format.h>

#include <algorithm>
#include <string>

#include "conformance/judge/sequential/rules.h"

namespace cmapsim {
inline namespace judge {
namespace {

constexpr std::string_view kCalled = "called";

std::string TextOfCallback(const Callback& cb) {
  return fmt::format("{} {} new={} old={}", cb.event, cb.key, cb.new_text, cb.old_text);
}

// Returns the type from the text of a value: "uint8:1", "string[5000]sha256:...".
std::string_view TypeOf(std::string_view text) { return text.substr(0, text.find_first_of(":![")); }

// Returns how a value differs from the expected one, in words that never change. Empty: it does not
// differ.
std::string_view Difference(std::string_view expected, std::string_view got) {
  if (expected.empty() || expected == got) return {};
  if (got == "unset") return "unset";
  if (expected == "unset") return "set";
  if (got.starts_with("invalid(")) return "no value";
  if (TypeOf(expected) != TypeOf(got)) return "another type";
  const auto a = ParseValue(expected);
  const auto b = ParseValue(got);
  const bool lengths_known = a && b;
  const bool same_length =
      lengths_known ? a->bytes.size() == b->bytes.size()
                    : expected.substr(0, expected.find(']')) == got.substr(0, got.find(']'));
  return same_length ? "other data" : "another length";
}

// Tells whether the value has a type but no data: "binary!".
bool IsEmpty(std::string_view text) {
  const auto value = ParseValue(text);
  return value && value->type != ValueType::kUnset && value->bytes.empty();
}

void JudgeValue(const Call& call, std::string_view clause_id, SituationId situation,
                std::string_view expected, std::string_view got) {
  if (expected == "unset" && IsEmpty(got)) {
    call.Conforms(clause_id, kAsDocumented);
    return call.DepartsWith(id::cmap_track_add_callback_unset_fields, "type is not 0",
                            fmt::format("the value should be unset, but was {}", got), situation);
  }
  const ScopedPart about(call, TypeOf(expected));
  const std::string_view difference = Difference(expected, WithoutData(got));
  if (!difference.empty()) {
    return call.Departs(clause_id, difference, fmt::format("expected {}, got {}", expected, got));
  }
  call.Conforms(clause_id, kAsDocumented);
  if (got == "unset") call.Conforms(id::cmap_track_add_callback_unset_fields, "all 0", situation);
  if (got == "unset!data") {
    call.DepartsWith(id::cmap_track_add_callback_unset_fields, "data is not 0",
                     "the value is unset, but its data is not NULL", situation);
  }
}

void JudgeEventArgument(const Call& call, const Callback& cb, const MapChange& change,
                        const Tracker& t) {
  const std::string_view expected = EventWord(change.event);
  if (change.event == 0 || cb.event == expected) {
    call.Conforms(id::cmap_track_add_callback_event, kAsDocumented);
    if (t.IsPrefix())
      call.Conforms(id::cmap_track_add_track_type_prefix_never_returned, kAsDocumented);
    return;
  }
  if (cb.event == std::to_string(change.event | kTrackPrefix)) {
    return call.Departs(id::cmap_track_add_track_type_prefix_never_returned,
                        "CMAP_TRACK_PREFIX in event",
                        fmt::format("expected event {}, got {}", expected, cb.event));
  }
  const bool named = cb.event == "ADD" || cb.event == "MODIFY" || cb.event == "DELETE";
  call.Departs(
      id::cmap_track_add_callback_event,
      fmt::format("{} for {}", named ? cb.event : "no event", expected),
      fmt::format("expected event {}, but the callback reported {}", expected, TextOfCallback(cb)));
}

// Judges an argument that must equal the expected one.
void JudgeArgument(const Call& call, std::string_view clause_id, std::string_view other,
                   std::string_view expected, std::string_view got) {
  if (got == expected) return call.Conforms(clause_id, kAsDocumented);
  call.Departs(clause_id, other, fmt::format("expected {}, got {}", expected, got));
}

void JudgeUserData(const Call& call, const Callback& cb, const Tracker& t, bool other_user_data) {
  if (cb.slot == t.slot && !other_user_data)
    return call.Conforms(id::cmap_track_add_user_data, "unchanged");
  call.Departs(id::cmap_track_add_user_data, cb.slot == kNone ? "unknown" : "another tracker's",
               fmt::format("expected the user_data of tracker {}", t.slot));
}

// Notes the clauses that this callback keeps: about the kind of change, the prefix or key, and
// several trackers or connections.
void RecordTrackingConformity(const RunState& state, const Call& call, const Tracker& t,
                              const MapChange& change) {
  call.Conforms(id::cmap_track_add_notify_fn, kCalled);
  if (change.event != 0) {
    const ScopedPart about(call, t.IsPrefix() ? "a prefix" : "a key");
    call.Conforms(EventClause(change.event), kCalled);
  }
  const bool by_prefix = t.IsPrefix() && change.name != t.key;
  call.Conforms(by_prefix ? id::cmap_track_add_track_type_prefix : id::cmap_track_add_key_name,
                kCalled);
  const auto is_beside = [&](Index<Tracker> other) {
    return &state.trackers[other] != &t && state.trackers[other].state == Tracker::State::kLive;
  };
  const auto& by_key = t.connection->trackers_by_key;
  const bool same_key = std::ranges::any_of(by_key.at(t.key), is_beside);
  const bool other_key = std::ranges::any_of(by_key, [&](const auto& some) {
    return some.first != t.key && std::ranges::any_of(some.second, is_beside);
  });
  if (same_key) call.Conforms(id::cmap_track_add_several_times, kCalled);
  if (other_key) call.Conforms(id::cmap_track_add_several_keys, kCalled);
  if (state.open_by_name.size() > 1) call.Conforms(id::cmap_initialize_several, kCalled);
}

// --- order, about which the pages say nothing

// corosync 3.1.7 calls trackers of longer keys first. For one key, it first calls trackers without
// CMAP_TRACK_PREFIX, newest first, and then those with it, oldest first (libqb 2.0.6, trie.c).
bool IsNotifiedBefore(const Table<Tracker>& trackers, Index<Tracker> first, Index<Tracker> second) {
  const Tracker& a = trackers[first];
  const Tracker& b = trackers[second];
  if (a.key.size() != b.key.size()) return a.key.size() > b.key.size();
  if (a.TracksAll()) return first > second;
  if (a.IsPrefix() != b.IsPrefix()) return !a.IsPrefix();
  return a.IsPrefix() ? first < second : first > second;
}

void RecordOrder(const RunState& state, const Call& call, const Event& e) {
  const MapChange& change = state.delivery.ChangeOf(e);
  if (!change.ordered || !change.certain || e.optional) return;
  Connection& c = *call.connection;
  if (c.last_change && c.last_change != e.change) {
    call.Records(id::undocumented_order_changes, c.last_change < e.change
                                                     ? "in the order of the changes"
                                                     : "not in the order of the changes");
  } else if (c.last_change && c.last_tracker != e.tracker) {
    const bool as_known = IsNotifiedBefore(state.trackers, c.last_tracker, e.tracker);
    call.Records(id::undocumented_order_trackers, as_known ? "longest key first" : "another order");
  }
  if (e.change < c.last_change) return;
  c.last_change = e.change;
  c.last_tracker = e.tracker;
}

// --- callbacks that should not have run

struct Unfounded {
  std::string_view clause;
  std::string_view outcome;
};

Unfounded ClauseOfUnexpectedCallback(const RunState& state, const Match& match) {
  switch (match.kind) {
    case Match::Kind::kTold:
      return {id::cmap_track_add_notify_fn, "called twice for one change"};
    case Match::Kind::kDeletedTracker:
      return {id::cmap_track_delete_removes, "called after cmap_track_delete"};
    case Match::Kind::kBeforeTracking:
      return {id::cmap_track_add_notify_fn, "called for a change before cmap_track_add"};
    case Match::Kind::kUnchanged:
      return {id::cmap_track_add_notify_fn, "called without a change"};
    case Match::Kind::kNotInMask:
      return {EventClause(state.delivery.changes()[match.change].event),
              "called without being asked for"};
    case Match::Kind::kNotCovered: {
      const Tracker& t = state.trackers[match.tracker];
      const bool begins = state.delivery.changes()[match.change].name.starts_with(t.key);
      return {id::cmap_track_add_key_name, !t.IsPrefix() && begins
                                               ? "called for a key that begins with it"
                                               : "called for another key"};
    }
    case Match::Kind::kOtherConnection:
      return {id::cmap_initialize_handle_identifies, "called for another connection's tracker"};
    case Match::Kind::kNoTracker:
      return {id::cmap_dispatch_tracking_needed, "called without a tracker"};
    default:
      return {id::cmap_track_add_notify_fn, "spurious callback"};
  }
}

void JudgeEvent(RunState& state, const Call& call, const Callback& cb, const Match& match) {
  const Event& e = state.delivery.events()[match.event];
  const Tracker& t = state.delivery.TrackerOf(e);
  const MapChange& change = state.delivery.ChangeOf(e);
  RecordTrackingConformity(state, call, t, change);
  JudgeArgument(call, id::cmap_track_add_callback_cmap_handle, "another handle",
                call.connection->name, cb.handle);
  // Skip the track handle if cmap_track_add failed, because it then returned none.
  if (!t.name.empty()) {
    JudgeArgument(call, id::cmap_track_add_callback_cmap_track_handle, "another handle", t.name,
                  cb.track);
  }
  JudgeUserData(call, cb, t, match.other_user_data);
  JudgeEventArgument(call, cb, change, t);
  JudgeArgument(call, id::cmap_track_add_callback_key_name, "another name", change.key, cb.key);
  JudgeValue(call, id::cmap_track_add_callback_new_value, SituationId::kNewValue, change.new_text,
             cb.new_text);
  JudgeValue(call, id::cmap_track_add_callback_old_value, SituationId::kOldValue, change.old_text,
             cb.old_text);
  if (change.new_text.empty() || change.old_text.empty()) JudgeFormOfCallback(state, call, cb);
  if (t.TracksAll()) call.Records(id::undocumented_track_add_null_key, "told", NullKeySituation(t));
  RecordOrder(state, call, e);
  state.delivery.Dispatched(*call.connection, match.event, call.serial);
  state.lost.NoteDelivered(match.event);
}

// Judges a callback in a call that must not run callbacks. Returns false if the call may run them.
bool JudgedAsForbiddenCallback(RunState& state, const Call& call, const Callback& cb) {
  if (call.finalized || call.handle_of_finalized) {
    call.DepartsWith(id::cmap_finalize_no_more_callbacks, "callback after cmap_finalize",
                     TextOfCallback(cb));
    return true;
  }
  if (call.connection != nullptr) return false;
  if (!call.handle_unknown) {
    call.DepartsWith(FunctionClauses(Op::kDispatch).returns, "a callback", TextOfCallback(cb),
                     InvalidHandleSituation(call));
  }
  state.derailed = true;
  return true;
}

}  // namespace

SituationId NullKeySituation(const Tracker& t) {
  return t.IsPrefix() ? SituationId::kChangesWithPrefix : SituationId::kChangesWithoutPrefix;
}

void JudgeCallback(RunState& state, Call& call, const TraceEvent& event) {
  const Callback cb = ReadCallback(state, event);
  if (call.step->op != Op::kDispatch) {
    call.DepartsWith(id::cmap_dispatch_dispatches, "callback outside of cmap_dispatch",
                     fmt::format("a callback ran during {} and reported {}",
                                 NameOfCall(call.step->op), TextOfCallback(cb)));
    state.derailed = true;
    return;
  }
  if (call.connection != nullptr && RepeatsLastCallback(state, *call.connection, cb)) {
    // Stop judging a long run here, because each repeated callback scans all pending events.
    constexpr size_t kLongRun = 5'000;
    if (state.observations.seen().size() > kLongRun) state.derailed = true;
    // The repeated callback is not counted. Otherwise the call would also be blamed for the number
    // of its callbacks.
    return call.DepartsWith(id::cmap_track_add_notify_fn, "called twice for one change",
                            TextOfCallback(cb));
  }
  call.callbacks += 1;
  if (JudgedAsForbiddenCallback(state, call, cb)) return;
  Connection& c = *call.connection;
  ++c.use.callbacks;
  if (!c.modelled) {
    JudgeFormOfCallback(state, call, cb);
    if (c.map == kStatsMap && !state.injected)
      JudgeStatisticCallback(state.statistic_watches, call, event);
    return;
  }
  call.Conforms(id::cmap_dispatch_dispatches, kCalled);
  const Match match = MatchCallback(state, c, cb, event.at_ns);
  if (match.kind == Match::Kind::kEvent) return JudgeEvent(state, call, cb, match);
  if (match.kind == Match::Kind::kUnknowable) return JudgeFormOfCallback(state, call, cb);
  const Unfounded wrong = ClauseOfUnexpectedCallback(state, match);
  call.DepartsWith(wrong.clause, wrong.outcome, TextOfCallback(cb));
  if (match.kind == Match::Kind::kDeletedTracker && match.change) {
    state.delivery.DropStaleEventsBefore(c, match.change.Next());
  }
}

}  // namespace judge
}  // namespace cmapsim
