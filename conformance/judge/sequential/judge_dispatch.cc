#include <fmt/format.h>

#include <algorithm>
#include <string>

#include "conformance/judge/sequential/rules.h"

namespace cmapsim {
inline namespace judge {
namespace {

constexpr SituationId kOnlyStale = SituationId::kOnlyDeletedTrackers;
constexpr SituationId kStaleFirst = SituationId::kDeletedTrackerFirst;

std::string Detail(const Call& call, std::string_view expected) {
  return fmt::format("{}, and the call returned {}; expected {}", call.EventsInWords(), call.result,
                     expected);
}

void Departs(const Call& call, std::string_view clause_id, std::string_view expected,
             SituationId situation = SituationId::kUsual) {
  call.Departs(clause_id, DispatchOutcome(call.result, call.callbacks), Detail(call, expected),
               situation);
}

void Conforms(const Call& call, std::string_view clause_id,
              SituationId situation = SituationId::kUsual) {
  call.Conforms(clause_id, DispatchOutcome(call.result, call.callbacks), situation);
}

// Returns the situation of a dispatch that kept its clause. Only stale events that had surely
// arrived count.
SituationId SituationOfConformingDispatch(const Call& call) {
  return call.at_begin.sure_stale_events == 0 ? SituationId::kUsual
                                              : StaleEventSituation(call.at_begin);
}

// Like SituationOfConformingDispatch, for a dispatch that ran callbacks. So there were not only
// stale events.
SituationId SituationAfterCallbacks(const Call& call) {
  const SituationId met = SituationOfConformingDispatch(call);
  return met == kOnlyStale ? SituationId::kUsual : met;
}

// corosync 3.1.7 drops an event of a deleted tracker and returns, instead of taking the next event.
bool ReturnedForStaleEvent(const Call& call) {
  return call.result == "CS_ERR_BAD_HANDLE" && call.callbacks == 0 &&
         call.at_begin.stale_events + call.at_begin.uncertain > 0;
}

void JudgeOne(const Call& call) {
  if (MayReturn(kDispatchOne, call.result, call.callbacks)) {
    Conforms(call, id::cmap_dispatch_one, SituationAfterCallbacks(call));
    if (call.at_begin.due > 1) {
      call.Records(id::undocumented_dispatch_one_callbacks,
                   call.callbacks == 1 ? "one callback" : "several callbacks");
    }
    return;
  }
  Departs(call, id::cmap_dispatch_one, "CS_OK after at least one callback",
          ReturnedForStaleEvent(call) && call.at_begin.due > 0
              ? kStaleFirst
              : StaleEventSituation(call.at_begin));
}

// Tells whether events that were due when the call began are still pending.
bool AreDueEventsStillPending(const Delivery& delivery, const Call& call) {
  const auto& queue = delivery.QueueOf(*call.connection);
  return !call.hits().HidesEvents() &&
         std::any_of(queue.begin(), queue.end(), [&](Index<Event> index) {
           return index < call.at_begin.next && delivery.events()[index].IsDue(call.begun_ns);
         });
}

// Records whether the call also dispatched the events that its own callbacks caused.
void RecordCausedEvents(const Delivery& delivery, const Call& call) {
  bool dispatched = false;
  bool left = false;
  for (const Event& e : delivery.events().From(call.at_begin.next)) {
    if (e.caused_in != call.serial || delivery.TrackerOf(e).connection != call.connection) continue;
    dispatched = dispatched || e.dispatched_in == call.serial;
    left = left || e.IsDue(call.outputs->at_ns);
  }
  if ((!dispatched && !left) || call.hits().HidesEvents()) return;
  call.Records(id::undocumented_dispatch_all_caused_by_callbacks,
               left ? "left for a later call" : "dispatched by the same call");
}

// Records trackers of NULL that were told nothing, although the call dispatched all that was
// pending.
void RecordUndelivered(Delivery& delivery, const Call& call) {
  if (call.hits().HidesEvents() || call.hits().HasErrno()) return;
  while (const auto undelivered =
             delivery.TakeUndelivered(*call.connection, [&](Index<Event> index, const Event& e) {
               return e.state == Event::State::kWaiting && index < call.at_begin.next &&
                      delivery.TrackerOf(e).TracksAll() && delivery.ChangeOf(e).certain &&
                      e.HasArrived(call.begun_ns);
             })) {
    call.Records(id::undocumented_track_add_null_key, "not told",
                 NullKeySituation(delivery.TrackerOf(*undelivered)));
  }
}

// Notes two clauses that a dispatch keeps if it runs no callback: deleted trackers are not told of
// changes, and nobody is told without a tracker.
void NoteClausesWithoutCallback(const RunState& state, const Call& call) {
  if (state.delivery.PendingAt(*call.connection, kNever).stale_events > 0) {
    call.Conforms(id::cmap_track_delete_removes, "no callback");
  }
  const bool tracks = std::any_of(
      state.trackers.begin(), state.trackers.end(),
      [&call](const Tracker& tracker) { return tracker.connection == call.connection; });
  if (!tracks && call.callbacks == 0)
    call.Conforms(id::cmap_dispatch_tracking_needed, "no callback");
}

void JudgeAll(RunState& state, const Call& call) {
  if (!call.Ok())
    return Departs(call, id::cmap_dispatch_all, "CS_OK after all pending callbacks have run");
  RecordCausedEvents(state.delivery, call);
  if (AreDueEventsStillPending(state.delivery, call)) {
    state.lost.NoteSkippedEvents(call, id::cmap_dispatch_all, "callbacks left waiting",
                                 call.begun_ns);
  } else {
    Conforms(call, id::cmap_dispatch_all, SituationOfConformingDispatch(call));
    RecordUndelivered(state.delivery, call);
  }
  NoteClausesWithoutCallback(state, call);
  if (call.hits().HasErrno()) return state.delivery.DoubtStaleEvents(*call.connection);
  state.delivery.DropStaleEvents(*call.connection, call.outputs->at_ns);
}

void JudgeOneNonblocking(RunState& state, const Call& call) {
  const bool try_again = call.result == "CS_ERR_TRY_AGAIN";
  if (call.callbacks > 1)
    return Departs(call, id::cmap_dispatch_one_nonblocking, "at most one callback");
  if (call.Ok() && call.callbacks == 1) {
    return Conforms(call, id::cmap_dispatch_one_nonblocking, SituationAfterCallbacks(call));
  }
  if (try_again && call.callbacks == 0) {
    if (AreDueEventsStillPending(state.delivery, call)) {
      return state.lost.NoteSkippedEvents(call, id::cmap_dispatch_one_nonblocking_try_again,
                                          "CS_ERR_TRY_AGAIN with a callback pending",
                                          call.begun_ns);
    }
    Conforms(call, id::cmap_dispatch_one_nonblocking_try_again,
             SituationOfConformingDispatch(call));
    return RecordUndelivered(state.delivery, call);
  }
  const SituationId situation = StaleEventSituation(call.at_begin);
  if (call.at_begin.due > 0 && !try_again) {
    return Departs(call, id::cmap_dispatch_one_nonblocking, "CS_OK after one callback",
                   ReturnedForStaleEvent(call) ? kStaleFirst : situation);
  }
  Departs(call, id::cmap_dispatch_one_nonblocking_try_again, "CS_ERR_TRY_AGAIN", situation);
}

void JudgeInvalidMode(const Call& call) {
  if (call.result == "CS_ERR_INVALID_PARAM" && call.callbacks == 0) {
    return call.Conforms(id::cmap_dispatch_possible_types, call.result,
                         SituationId::kInvalidDispatchType);
  }
  // With an invalid dispatch type, libcmap 3.1.7 goes on until the connection breaks or is
  // finalized, as with CS_DISPATCH_BLOCKING.
  const bool as_blocking = call.died || (call.finalized && call.callbacks > 0);
  call.Departs(id::cmap_dispatch_possible_types,
               as_blocking ? "treated as CS_DISPATCH_BLOCKING"
                           : DispatchOutcome(call.result, call.callbacks),
               Detail(call, "CS_ERR_INVALID_PARAM"), SituationId::kInvalidDispatchType);
}

void JudgeByMode(RunState& state, const Call& call) {
  const int32_t mode = call.step->mode;
  // Count the dispatch in the row "deleted trackers" if events of deleted trackers were pending,
  // even if the situation of its observation does not mention them.
  if (call.at_begin.sure_stale_events > 0) call.hits().Add(DispatchRow::kDeletedTrackers);
  // Allow a second after an error, because a library may sleep before it repeats the failed call.
  const Nanos excused_ns =
      call.hits().HostDelay() + (call.hits().Has(DispatchRow::kError) ? kSecond : 0);
  // The library may also wait for a lock held by another thread that a fault delays.
  if (call.waited_ns > excused_ns && !MayWait(mode, /*callbacks=*/0) &&
      !state.delivery.IsHeldUpAfter(call.begun_ns)) {
    return call.DepartsWith(
        ClauseOf(*call.step), "waited",
        fmt::format(
            "this dispatch type must not block, but the call took {}, not counting its callbacks",
            FormatDuration(call.waited_ns)));
  }
  switch (mode) {
    case kDispatchOne:
      return JudgeOne(call);
    case kDispatchAll:
      return JudgeAll(state, call);
    case kDispatchBlocking:
      return Departs(call, id::cmap_dispatch_blocking, "it to block while the connection is open");
    default:
      return JudgeOneNonblocking(state, call);
  }
}

// Tells whether the result would be correct if the service were alive.
bool WouldBeRightWithService(const Delivery& delivery, const Call& call) {
  if (call.surely_dead && call.callbacks == 0 && !call.hits().HidesEvents()) return false;
  if (call.step->mode == kDispatchAll && AreDueEventsStillPending(delivery, call)) return false;
  return MayReturn(call.step->mode, call.result, call.callbacks);
}

// The service died before or during the call.
void JudgeWithoutService(RunState& state, const Call& call) {
  const std::string_view dead = FunctionClauses(Op::kDispatch).dead;
  const bool right =
      call.result == "CS_ERR_LIBRARY" || WouldBeRightWithService(state.delivery, call);
  const bool unnoticed = !call.surely_dead && call.callbacks > 0;
  if (unnoticed && !right) return JudgeByMode(state, call);
  const bool waited = call.at_begin.waiting > 0 || call.callbacks > 0;
  const SituationId situation = waited ? SituationId::kEventsWaitingAtDeath : SituationId::kUsual;
  if (!right) return Departs(call, dead, "CS_ERR_LIBRARY", situation);
  Conforms(call, dead, situation);
  if (call.surely_dead && waited) {
    call.Records(id::undocumented_dispatch_waiting_when_service_died,
                 call.callbacks == 0 ? "thrown away" : "dispatched");
  }
}

}  // namespace

void JudgeDispatch(RunState& state, const Call& call) {
  if (call.connection == nullptr) {
    if (call.handle_of_finalized && call.callbacks == 0) {
      call.Conforms(id::cmap_finalize_no_more_callbacks, "no callback");
    }
    return JudgeInvalidHandle(state, call);
  }
  Connection& c = *call.connection;
  c.was_ready = false;
  if (!c.modelled && state.injected) return;
  if (!c.modelled) return JudgeStatisticsDispatch(state.statistic_watches, call);
  if (!IsDispatchType(call.step->mode)) {
    if (!call.perhaps_dead) JudgeInvalidMode(call);
    return;
  }
  if (call.finalized) {
    call.Conforms(id::cmap_finalize_no_more_callbacks, "no callback");
    return call.Records(id::undocumented_dispatch_finalize_in_callback, call.result,
                        {SituationId::kMode, DispatchModeName(call.step->mode)});
  }
  const bool dead = call.surely_dead || call.died || state.service.SurelyDead(c.epoch);
  if (dead || (state.service.PerhapsDead(c.epoch) && call.result == "CS_ERR_LIBRARY")) {
    // If an injected errno has broken the connection, the service may be alive, so the dispatch
    // does not count in the row "death".
    if (!c.had_failed_call || c.epoch != kNone) call.hits().Add(DispatchRow::kDeath);
    JudgeWithoutService(state, call);
  } else {
    JudgeByMode(state, call);
  }
  const bool wrong_for_stale_event = ReturnedForStaleEvent(call);
  if (wrong_for_stale_event || call.result == "CS_ERR_TRY_AGAIN")
    NoteClausesWithoutCallback(state, call);
  if (wrong_for_stale_event) state.delivery.DropOldestStaleEvent(c);
}

void JudgeBlockedDispatch(RunState& state, const Call& call) {
  const int32_t mode = call.step->mode;
  const std::string_view id = ClauseOf(*call.step);
  if (call.connection == nullptr) {
    return call.Departs(FunctionClauses(Op::kDispatch).returns, "blocked",
                        "expected an error for an invalid handle", InvalidHandleSituation(call));
  }
  const Connection& c = *call.connection;
  if (!c.modelled) return;
  if (call.finalized) {
    return call.DepartsWith(id::cmap_finalize_no_more_callbacks, "blocked",
                            "the connection was finalized in a callback of this call");
  }
  if (state.service.SurelyDead(c.epoch)) {
    if (!c.had_failed_call) call.hits().Add(DispatchRow::kDeath);
    return call.DepartsWith(FunctionClauses(Op::kDispatch).dead, "blocked",
                            "the service is gone and the call never returns");
  }
  if (!IsDispatchType(mode)) {
    return call.Departs(id, "treated as CS_DISPATCH_BLOCKING",
                        "expected CS_ERR_INVALID_PARAM; the call never returns",
                        SituationId::kInvalidDispatchType);
  }
  if (!MayWait(mode, call.callbacks)) {
    return call.DepartsWith(id, "blocked", "this dispatch type must not block");
  }
  if (call.hits().HidesEvents()) return;
  if (const Nanos end_ns = state.delivery.EndOfWait(); state.delivery.CountDue(c, end_ns) > 0) {
    return state.lost.NoteSkippedEvents(call, id, "blocked with a callback pending", end_ns);
  }
  // This breaks cmap_fd_get(3), and a return would break cmap_dispatch(3). No library can keep both
  // pages if a tracker is deleted between the poll and the dispatch, so either is accepted.
  if (mode == kDispatchOne && c.was_ready && call.at_begin.stale_events > 0)
    call.Conforms(id, kBlockedAfterReadyPoll, kOnlyStale);
  call.Conforms(
      id, "blocked",
      mode == kDispatchBlocking ? SituationOfConformingDispatch(call) : SituationId::kUsual);
  NoteClausesWithoutCallback(state, call);
}

}  // namespace judge
}  // namespace cmapsim
