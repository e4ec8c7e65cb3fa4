#include <fmt/format.h>

#include <algorithm>

#include "conformance/judge/sequential/rules.h"

namespace cmapsim {
inline namespace judge {
namespace {

constexpr int32_t kComeAndGo = kTrackAdd | kTrackDelete;
constexpr int32_t kEventBits = kComeAndGo | kTrackModify;

void AddTracker(RunState& state, const Call& call, Tracker::State tracker_state) {
  Tracker t;
  t.slot = call.step->tracker;
  t.step = call.step->id;
  t.connection = call.connection;
  t.name = call.Output("track");
  t.key = call.step->key.value_or("");
  t.mask = call.step->track;
  t.state = tracker_state;
  t.since = state.delivery.changes().next();
  call.connection->trackers_by_name.emplace(t.name, state.trackers.next());
  call.connection->trackers_by_key[t.key].push_back(state.trackers.next());
  state.trackers.Add(std::move(t));
  state.iterators.NoteTreeChanged();
  state.failed_trackers.erase(call.step->tracker);
}

// Two live trackers of one connection need different handles, so that each can be deleted alone.
void JudgeNewTrackHandle(const Table<Tracker>& trackers, const Call& call) {
  const std::string_view name = call.Output("track");
  const auto [first, last] = call.connection->trackers_by_name.equal_range(name);
  const bool taken = std::any_of(first, last, [&](const auto& named) {
    return trackers[named.second].state != Tracker::State::kDeleted;
  });
  if (!taken) return call.Conforms(id::cmap_track_add_cmap_track_handle, "a new handle");
  call.DepartsWith(id::cmap_track_add_cmap_track_handle, "the handle of another tracker",
                   fmt::format("the new handle {} already belongs to an existing tracker", name));
}

// Judges a call that must return CS_OK. If it fails beside another tracker, the clause about
// several trackers is broken.
void JudgeRequiredTrackAdd(const Table<Tracker>& trackers, const Call& call) {
  if (call.Ok()) return JudgeOk(call);
  bool same_key = false;
  bool other_key = false;
  for (const Tracker& t : trackers) {
    if (t.connection != call.connection || t.state != Tracker::State::kLive) continue;
    (t.key == call.step->key ? same_key : other_key) = true;
  }
  if (!same_key && !other_key) return JudgeOk(call);
  call.Departs(same_key ? id::cmap_track_add_several_times : id::cmap_track_add_several_keys,
               call.result,
               fmt::format("expected CS_OK while another tracker exists, got {}", call.result));
}

// Tells whether the call asks for some of the changes under a prefix of the statistics, but not for
// both that can be tracked there.
bool AsksForPartOfPrefix(const Call& call) {
  const int32_t mask = call.step->track;
  return call.connection->map == kStatsMap && (mask & kTrackPrefix) != 0 &&
         (mask & kComeAndGo) != kComeAndGo;
}

// Judges how statistics are tracked. The page allows additions and deletions under a prefix, and
// modifications of a key. Returns true if the page does not promise that the call succeeds.
bool JudgeTrackedStatistics(const Call& call) {
  if (call.connection->map != kStatsMap) return false;
  const int32_t mask = call.step->track;
  if (mask == (kTrackModify | kTrackPrefix)) {
    if (call.Ok()) {
      call.Departs(
          id::cmap_track_add_notes_stats_keys, "modifications of a prefix",
          "expected an error, because the statistics map cannot track modifications by prefix");
    } else {
      call.Conforms(id::cmap_track_add_notes_stats_keys, "an error", SituationId::kPrefixModified);
    }
    return true;
  }
  const bool key = mask == kTrackModify;
  if (!key && mask != (kComeAndGo | kTrackPrefix)) return false;
  call.Expects(key ? id::cmap_track_add_notes_stats_keys : id::cmap_track_add_notes_stats_prefixes,
               "CS_OK", call.result);
  return false;
}

// Returns the clause for a question that the pages leave open. Any result is then correct. Empty:
// there is no such question.
std::string_view UndocumentedClauseOf(const Call& call) {
  const Step& step = *call.step;
  if (step.null_output) return id::undocumented_null_output;
  if (step.key && step.key->size() > kLongestKey) return id::undocumented_track_add_long_key;
  if (AsksForPartOfPrefix(call)) {
    // The page says that modifications under a prefix cannot be tracked, but says nothing about the
    // other masks, so those are undocumented.
    return step.track == (kTrackModify | kTrackPrefix) ? ""
                                                       : id::undocumented_track_add_stats_prefix;
  }
  if (!step.key || step.key->empty()) return id::undocumented_track_add_null_key;
  if ((step.track & kEventBits) == 0) return id::undocumented_track_add_empty_track_type;
  return {};
}

Situation SituationOfUndocumentedClause(std::string_view open, const Step& step) {
  if (open == id::undocumented_null_output) return InFunction(step.op);
  if (open != id::undocumented_track_add_null_key) return {};
  return (step.track & kTrackPrefix) != 0 ? SituationId::kAddedWithPrefix
                                          : SituationId::kAddedWithoutPrefix;
}

// Returns the tracker that the call names. Empty: it names no tracker of its connection.
Index<Tracker> TrackerToDelete(const RunState& state, const Call& call) {
  const Step& step = *call.step;
  if (step.raw_track || state.failed_trackers.contains(step.tracker)) return {};
  const auto last = state.trackers.Last([&](const Tracker& t) { return t.slot == step.tracker; });
  const bool valid = last && state.trackers[last].state != Tracker::State::kDeleted &&
                     state.trackers[last].connection == call.connection;
  return valid ? last : Index<Tracker>();
}

}  // namespace

void JudgeTrackAdd(RunState& state, const Call& call) {
  const Step& step = *call.step;
  if (call.connection == nullptr) return JudgeInvalidHandle(state, call);
  const std::string_view open = UndocumentedClauseOf(call);
  const bool bad_mask = (step.track & ~(kEventBits | kTrackPrefix)) != 0;
  if (step.null_notify || bad_mask) {
    const bool refused = call.result == "CS_ERR_INVALID_PARAM";
    // CS_ERR_INVALID_PARAM is correct even if the service is gone.
    if (!refused && JudgedWithoutService(state, call)) return;
    if (!step.null_notify && call.connection->map == kStatsMap) {
      if (call.Ok()) AddTracker(state, call, Tracker::State::kUncertain);
      return call.Records(id::undocumented_track_add_stats_bits, call.result);
    }
    call.Expects(step.null_notify ? id::cmap_track_add_invalid_notify_fn
                                  : id::cmap_track_add_invalid_track_type,
                 "CS_ERR_INVALID_PARAM", call.result);
    if (call.Ok()) AddTracker(state, call, Tracker::State::kUncertain);
    return;
  }
  const bool may_be_gone = call.Ok() || call.result == "CS_ERR_LIBRARY";
  if ((open.empty() || may_be_gone) && JudgedWithoutService(state, call)) return;
  if (!open.empty()) {
    call.Records(open, call.result, SituationOfUndocumentedClause(open, step));
    if (call.Ok() && !step.null_output) AddTracker(state, call, Tracker::State::kLive);
    return;
  }
  if (!JudgeTrackedStatistics(call)) JudgeRequiredTrackAdd(state.trackers, call);
  if (!call.Ok()) return;
  JudgeNewTrackHandle(state.trackers, call);
  AddTracker(state, call, Tracker::State::kLive);
  if (call.connection->map == kStatsMap) {
    state.statistic_watches.Track(call.connection, state.trackers.Of(state.trackers.back()),
                                  call.Output("track"), *step.key, step.track);
  }
}

void JudgeTrackDelete(RunState& state, const Call& call) {
  const Step& step = *call.step;
  if (call.connection == nullptr) return JudgeInvalidHandle(state, call);
  const Index<Tracker> tracker = TrackerToDelete(state, call);
  const bool valid = static_cast<bool>(tracker);
  const bool refused = !valid && call.result == "CS_ERR_BAD_HANDLE";
  // For an invalid track handle, CS_ERR_BAD_HANDLE is correct even if the service is gone.
  if (!refused && JudgedWithoutService(state, call)) return;
  if (!valid) {
    call.Expects(
        id::cmap_track_delete_bad_handle, "CS_ERR_BAD_HANDLE", call.result,
        IsUncheckedHandle(step.raw_track) ? SituationId::kUncheckedHandle : SituationId::kUsual);
    if (!call.Ok()) return;
    // The call accepted an invalid track handle, so it may have deleted any tracker, or none.
    for (Tracker& t : state.trackers) {
      if (t.state != Tracker::State::kDeleted) t.state = Tracker::State::kUncertain;
    }
    return state.delivery.Doubt([](const Event& /*any*/) { return true; });
  }
  state.statistic_watches.Untrack(tracker);
  // An error is not judged if the tracker is uncertain: an earlier call that failed may have
  // deleted it.
  if (call.Ok() || state.trackers[tracker].state == Tracker::State::kLive) JudgeOk(call);
  if (call.Ok()) return state.delivery.DeleteTracker(state.trackers[tracker]);
  MarkTrackerUncertain(state, call);
}

void MarkTrackerUncertain(RunState& state, const Call& call) {
  if (call.step->op == Op::kTrackAdd) {
    AddTracker(state, call, Tracker::State::kUncertain);
    state.failed_trackers.insert(call.step->tracker);
  } else if (const Index<Tracker> tracker = TrackerToDelete(state, call)) {
    state.trackers[tracker].state = Tracker::State::kUncertain;
    state.delivery.Doubt([&](const Event& e) { return e.tracker == tracker; });
  }
}

}  // namespace judge
}  // namespace cmapsim
