#include "conformance/judge/concurrent/judge_history.h"

#include <algorithm>
#include <string>
#include <utility>

#include "conformance/judge/concurrent/linearization.h"
#include "conformance/judge/concurrent/linearizer.h"
#include "conformance/judge/concurrent/relations.h"
#include "conformance/judge/function_clauses.h"
#include "conformance/judge/model/event_capacity.h"
#include "conformance/judge/trace_lines.h"
#include "conformance/spec/clause_ids.h"
#include "sim/core/invariant.h"
#include "sim/plan/occurrences.h"
#include "sim/plan/operations.h"

namespace cmapsim {
inline namespace judge {
namespace {

constexpr SituationId kInjected = SituationId::kFaultInCall;
constexpr std::string_view kNoOrder = "no order explains it";  // the outcome
constexpr char kNoOrderDetail[] =
    "the calls are not linearizable (outcome \"no order explains it\")";

// Tells whether the call depends on a world or changes it. The history alone judges the other
// calls.
bool NeedsLinearization(const Operation& operation) {
  return IsLibraryCall(operation.step->op) && operation.step->op != Op::kDispatch;
}

// Tells whether so much is pending that a real daemon may hold events back.
bool MayOverflowQueue(const Linearization& world) {
  EventCapacity capacity;
  for (const Linearization::Notification& n : world.pending()) capacity.AddEvent(n.change);
  return capacity.MayBeFull();
}

class HistoryJudge {
 public:
  HistoryJudge(Observations& observations, History& history, int32_t from, bool live)
      : observations_(observations),
        history_(history),
        from_(from),
        live_(live),
        event_delay_ns_(
            MostEventDelay(*history.plan, std::ssize(history.moments), live, history.rest_ns)),
        worlds_(CmapModel{&history}) {}

  void Judge() {
    for (const Moment& moment : history_.moments) {
      // The model cannot follow the lines from `beyond` on, so only a crash is judged there.
      if (line_ >= history_.beyond) lost_ = true;
      JudgeLine(moment);
      if (live_ && !lost_ && !flooded_) flooded_ = worlds_.Any(&MayOverflowQueue);
      ++line_;
    }
  }

 private:
  const Operation& At(Index<Operation> index) const { return history_.operations[index]; }

  void JudgeLine(const Moment& moment) {
    switch (moment.kind) {
      case Moment::Kind::kCall:
        last_ = moment.operation;
        if (NeedsLinearization(At(moment.operation))) worlds_.BeginOperation(moment.operation);
        return;
      case Moment::Kind::kReturn:
        return OnReturn(At(moment.operation));
      case Moment::Kind::kCallback:
        return observations_.Of(ObservationTopic::kCallback, [&] { OnCallback(moment); });
      case Moment::Kind::kOther:
        return OnExternalStep(At(moment.operation));
      case Moment::Kind::kFault:
        if (const Nanos held_ns = TimeToRecover(*moment.fault); held_ns > 0)
          held_until_ns_ = std::max(held_until_ns_, moment.event->at_ns + held_ns);
        return OnFault(*moment.fault);
      case Moment::Kind::kEnding:
        return OnEnding();
      default:
        return;
    }
  }

  // Adds an observation of the call, unless the current line lies before `from`.
  void AddObservation(Conformity conformity, std::string_view clause_id, std::string outcome,
                      const Operation& operation, std::string detail,
                      const Situation& situation = {}) {
    if (line_ < from_ || clause_id.empty() || operation.ByOther()) return;
    // The outcome is printed before the detail, unless the detail names it already, as it does for
    // kNoOrder and for a breakdown.
    const bool adds =
        conformity == Conformity::kDeparts && outcome != kNoOrder && !has_broken_down_;
    Observation seen = {clause_id,  situation,          std::move(outcome),
                        conformity, operation.step->id, std::move(detail),
                        adds};
    seen.operation = static_cast<int32_t>(operation.index.number());
    observations_.Add(std::move(seen));
  }
  void Conforms(std::string_view clause_id, std::string_view outcome, const Operation& operation) {
    if (!lost_)
      AddObservation(Conformity::kConforms, clause_id, std::string(outcome), operation, {});
  }
  void Departs(std::string_view clause_id, std::string outcome, const Operation& operation,
               const std::string& why, const Situation& situation = {}) {
    if (lost_) return;
    AddObservation(Conformity::kDeparts, clause_id, std::move(outcome), operation,
                   NameOfCall(operation.step->op) + " (step " + std::to_string(operation.step->id) +
                       ", task " + std::to_string(operation.task) + "): " + why,
                   situation.IsUsual() ? SituationOf(operation) : situation);
    lost_ = true;
  }
  void MarkUnknown(const Operation& operation, std::string outcome, std::string why,
                   SituationId situation) {
    AddObservation(Conformity::kUnknown, ClauseOf(*operation.step), std::move(outcome), operation,
                   std::move(why), situation);
  }

  SituationId SituationOf(const Operation& operation) const {
    if (operation.MayBeConfused()) return operation.confused;
    if (faults_ > 0) return SituationId::kAfterFault;
    if (!history_.plan->tasks.empty()) return SituationId::kSeveralTasks;
    return history_.signalled ? SituationId::kSignalHandler : SituationId::kAfterFault;
  }

  // Returns true if nothing more can be judged. Reports once that the search reached its limit.
  bool ReportIfSearchGaveUp(const Operation& operation) {
    if (!worlds_.gave_up() || lost_) return lost_;
    MarkUnknown(operation, "not judged",
                "cmapsim gave up searching for a valid ordering of the calls after " +
                    std::to_string(worlds_.work()) + " states",
                SituationId::kTooManyOrders);
    lost_ = true;
    return true;
  }

  void OnFault(const Fault& fault) {
    if (OnlyDelays(fault)) return;
    ++faults_;
    const FaultMeaning meaning = MeaningOf(fault.kind);
    if (meaning == FaultMeaning::kCuts) return OnClose();
    if ((meaning != FaultMeaning::kKills && meaning != FaultMeaning::kRestarts) || lost_) return;
    (void)worlds_.ApplyEvent(
        [&](Linearization& world) {
          world.Kill(/*comes_back=*/meaning == FaultMeaning::kRestarts);
          return true;
        },
        [](Index<Operation> /*any*/) { return true; });
  }

  // The service may have closed the connection of any open request, and so lost its events.
  // If none is open, it was that of a request that has timed out, and no line says which.
  void OnClose() {
    bool is_open = false;
    for (const Operation& operation : history_.operations) {
      if (operation.called > line_) break;
      if (operation.returned < line_ || !operation.hits.Has(FaultMeaning::kCuts)) continue;
      is_open = is_open || AsksService(operation.step->op);
      worlds_.ForEach(
          [&](Linearization& world) { world.DoubtNotifications(operation.connection); });
    }
    if (!is_open) lost_ = true;
  }

  void OnExternalStep(const Operation& operation) {
    if (operation.step->op == Op::kSignal) return;
    if (lost_) return;
    if (worlds_.ApplyEvent([&](Linearization& world) { return world.Apply(operation); },
                           [&](Index<Operation> other) {
                             return operation.step->op == Op::kService ||
                                    OrderMatters(At(other), operation);
                           })) {
      return;
    }
    // The other client's result contradicts an earlier result of the client under test. So the last
    // call on the same key is blamed.
    const Operation* blamed = nullptr;
    for (const Operation& earlier : history_.operations) {
      if (earlier.called >= line_) break;
      if (!earlier.ByOther() && earlier.step->key == operation.step->key) blamed = &earlier;
    }
    if (blamed == nullptr) {
      lost_ = true;
      return;
    }
    Departs(ClauseOf(*blamed->step), std::string(kNoOrder), *blamed,
            "another client's " + NameOfCall(operation.step->op) + " (step " +
                std::to_string(operation.step->id) + ") then returned " +
                std::string(operation.result) + "; " + kNoOrderDetail);
  }

  void OnReturn(const Operation& operation) {
    const Step& step = *operation.step;
    if (lost_ || operation.result == kNotOfferedResult) return;
    if (operation.had_failed_call && operation.result == "CS_ERR_LIBRARY") {
      worlds_.ForEach(
          [&](Linearization& world) { world.DoubtNotifications(operation.connection); });
    }
    if (operation.excuse != Excuse::kNone) {
      if (line_ >= from_) JudgeExcused({observations_, operation}, operation, operation.excuse);
      if (operation.excuse == Excuse::kNoEffect && NeedsLinearization(operation))
        worlds_.Drop(operation.index);
      return;
    }
    if (step.op == Op::kDispatch) return OnDispatch(operation);
    if (!NeedsLinearization(operation)) return;
    const bool right = operation.unknown || worlds_.Return(operation.index);
    if (ReportIfSearchGaveUp(operation)) return;
    if (right && operation.unknown) return;
    const bool value = step.op == Op::kGet && operation.Ok();
    if (right && value) Conforms(id::cmap_get_value, "CS_OK", operation);
    if (right)
      return Conforms(ClauseOf(*operation.step), operation.Ok() ? "CS_OK" : "an error", operation);
    if (!operation.MayBeConfused() && step.key) {
      if (const Operation* cause = FindCauseWithSwappedReply(KeyText(*step.key))) {
        return Departs(ClauseOf(*cause->step), std::string(kNoOrder), *cause,
                       "the call returned " + std::string(cause->result) + ", and a later " +
                           NameOfCall(step.op) + " on the same key returned " +
                           std::string(operation.result) + "; " + kNoOrderDetail);
      }
    }
    const std::string shown = value ? " " + std::string(operation.outputs->Field("value")) : "";
    Departs(value ? id::cmap_get_value : ClauseOf(*operation.step), std::string(kNoOrder),
            operation,
            "the call returned " + std::string(operation.result) + shown + "; " + kNoOrderDetail);
  }

  void OnCallback(const Moment& moment) {
    const Operation& dispatch = At(moment.operation);
    if (lost_) return;
    if (!moment.tracker) {
      return Departs(id::cmap_track_add_user_data, "unknown", dispatch,
                     "a callback received user data that belongs to no tracker");
    }
    const bool right = worlds_.ApplyEvent(
        [&](Linearization& world) {
          return world.ConsumeNotification(moment, history_.operations);
        },
        [&](Index<Operation> other) { return MayCauseEvents(At(other)); });
    if (ReportIfSearchGaveUp(dispatch)) return;
    if (right) return Conforms(id::cmap_track_add_notify_fn, "called", dispatch);
    const std::string why = "a callback reported " + std::string(moment.event->Field("event")) +
                            " " + std::string(moment.event->Field("key")) +
                            " new=" + std::string(moment.event->Field("new")) +
                            " old=" + std::string(moment.event->Field("old")) + "; " +
                            kNoOrderDetail;
    const Operation* cause =
        dispatch.MayBeConfused() ? nullptr : FindCauseWithSwappedReply(moment.event->Field("key"));
    if (cause != nullptr) {
      return Departs(ClauseOf(*cause->step), std::string(kNoOrder), *cause,
                     "the call returned " + std::string(cause->result) + ", and " + why);
    }
    Departs(CallbackClause(moment), std::string(kNoOrder), dispatch, why,
            MayBeTornEvent(moment) ? SituationId::kCutEvent : SituationId::kUsual);
  }

  // Tells whether another dispatch may have cut the event in two. Then the callback fits a pending
  // event except for the values, which come last in an event. Over shared memory an event is taken
  // in one step.
  bool MayBeTornEvent(const Moment& moment) const {
    const Operation& dispatch = At(moment.operation);
    if (history_.plan->transport != Transport::kSocket || dispatch.MayBeConfused()) return false;
    if (CountOtherDispatches(history_, dispatch, dispatch.called, line_) == 0) return false;
    return worlds_.Any([&](const Linearization& world) {
      return std::ranges::any_of(world.pending(), [&](const Linearization::Notification& n) {
        return n.tracker == moment.tracker && n.MatchesCallback(*moment.event);
      });
    });
  }

  // Returns a change of the key whose reply may have been swapped with another request's. So it is
  // unknown whether the change was made.
  const Operation* FindCauseWithSwappedReply(std::string_view key) const {
    for (const Operation& operation : history_.operations) {
      if (operation.called >= line_) break;
      const Step& step = *operation.step;
      if (operation.ByOther() || !ChangesKey(step.op) || !operation.MayBeConfused() || !step.key)
        continue;
      if (KeyText(*step.key) == key) return &operation;
    }
    return nullptr;
  }

  // Returns the clause that a callback breaks if no world explains it.
  std::string_view CallbackClause(const Moment& moment) const {
    const auto returned_before = [&](Index<Operation> by) {
      return by && At(by).returned < moment.since;
    };
    for (const Operation& other : history_.operations) {
      if (other.step->op != Op::kTrackDelete || other.tracker != moment.tracker) continue;
      if (other.Ok() && returned_before(other.index)) return id::cmap_track_delete_removes;
    }
    if (!worlds_.Any([&](const Linearization& world) {
          return !returned_before(world.FinalizedBy(At(moment.tracker).connection));
        })) {
      return id::cmap_finalize_no_more_callbacks;
    }
    return id::cmap_track_add_notify_fn;
  }

  // --- dispatches

  // Tells whether a thread of the library may not have come to rest since a fault.
  bool MayLibraryThreadBeDelayed(const Operation& dispatch) const {
    return history_.rest_ns > 0 && dispatch.begun_ns < held_until_ns_ + history_.rest_ns;
  }

  // Returns the line up to which the library must have seen all when the dispatch began.
  int32_t LastLineSeenBy(const Operation& dispatch) const {
    int32_t line = dispatch.called;
    const Nanos rested_since_ns = dispatch.begun_ns - history_.rest_ns;
    while (line > At(dispatch.connection).called &&
           (MayLibraryThreadBeDelayed(dispatch) ||
            history_.moments[static_cast<size_t>(line - 1)].event->at_ns > rested_since_ns)) {
      --line;
    }
    return line;
  }

  // Counts the notifications that this dispatch must have found: their causes had returned before
  // it began.
  int64_t CountSurelyPending(const Linearization& world, const Operation& dispatch) const {
    if (dispatch.hits.HidesEvents() || MayLibraryThreadBeDelayed(dispatch)) return 0;
    if (event_delay_ns_ > 0 && history_.stops) return 0;
    return std::ranges::count_if(world.pending(), [&](const Linearization::Notification& n) {
      return !n.perhaps && world.ConnectionOf(n.tracker) == dispatch.connection &&
             !world.IsDeleted(n.tracker) && At(n.cause).returned < dispatch.called &&
             At(n.cause).outputs->at_ns + event_delay_ns_ <= dispatch.begun_ns;
    });
  }

  bool RequireNothingPending(const Operation& dispatch) {
    const int64_t in_hand = CountOtherDispatches(history_, dispatch, line_, line_);
    return worlds_.KeepStatesIf(
        [&](const Linearization& world) { return CountSurelyPending(world, dispatch) <= in_hand; });
  }

  // Returns the cause of a missing notification, if its reply may have been swapped with another
  // request's. Then the change may never have been made, and the dispatch had nothing to find.
  const Operation* FindCauseWithSwappedReply(const Operation& dispatch) const {
    const Operation* untrue = nullptr;
    const auto look = [&](const Linearization& world) {
      for (const Linearization::Notification& n : world.pending()) {
        const Operation& cause = At(n.cause);
        if (n.perhaps || !cause.MayBeConfused() || cause.ByOther()) continue;
        if (world.ConnectionOf(n.tracker) == dispatch.connection) untrue = &cause;
      }
      return untrue != nullptr;
    };
    static_cast<void>(worlds_.Any(look));
    return untrue;
  }

  // Reports notifications that are missing. Blames their cause if its reply may have been swapped.
  void ReportMissedEvents(std::string_view clause_id, std::string outcome,
                          const Operation& dispatch, const std::string& why) {
    const Operation* cause = FindCauseWithSwappedReply(dispatch);
    if (cause == nullptr) {
      return observations_.Of(ObservationTopic::kMissingEvent,
                              [&] { Departs(clause_id, std::move(outcome), dispatch, why); });
    }
    Departs(ClauseOf(*cause->step), std::string(kNoOrder), *cause,
            "the call returned " + std::string(cause->result) +
                ", but no callback reported its change; " + kNoOrderDetail);
  }

  bool MayMeetStaleEvent(const Operation& dispatch) const {
    return worlds_.Any([&](const Linearization& world) {
      return std::ranges::any_of(world.pending(), [&](const Linearization::Notification& n) {
        return world.ConnectionOf(n.tracker) == dispatch.connection && world.IsDeleted(n.tracker);
      });
    });
  }

  void OnDispatch(const Operation& dispatch) {
    if (!dispatch.connection) {
      if (!dispatch.Ok()) return;
      return Departs(FunctionClauses(Op::kDispatch).returns, "CS_OK", dispatch,
                     "the handle does not belong to any connection");
    }
    if (At(dispatch.connection).step->op == Op::kInitializeMap) return;
    if (const Operation* finalize = FinalizeBefore(history_, dispatch, dispatch.returned)) {
      return JudgeDispatchAfterFinalize(dispatch, *finalize, std::string(dispatch.result));
    }
    const bool failed = dispatch.result == "CS_ERR_LIBRARY";
    if (KilledBefore(history_, dispatch, dispatch.returned)) {
      history_.operations[dispatch.index].hits.Add(DispatchRow::kDeath);
      if (failed) return Conforms(FunctionClauses(Op::kDispatch).dead, "an error", dispatch);
      if (dispatch.callbacks == 0 && KilledBefore(history_, dispatch, LastLineSeenBy(dispatch)) &&
          !MayMeetStaleEvent(dispatch) && !dispatch.hits.HidesEvents()) {
        return Departs(FunctionClauses(Op::kDispatch).dead, DispatchOutcome(dispatch.result, 0),
                       dispatch, "the service is gone, so the call must return CS_ERR_LIBRARY");
      }
    }
    if (dispatch.had_failed_call && failed) return;
    JudgeDispatchMode(dispatch);
  }

  // `outcome`: the dispatch's result, or "blocked".
  void JudgeDispatchAfterFinalize(const Operation& dispatch, const Operation& finalize,
                                  std::string outcome) {
    if (finalize.returned > dispatch.called) {
      return AddObservation(Conformity::kUndocumented,
                            id::undocumented_dispatch_finalize_in_another_task, std::move(outcome),
                            dispatch, {},
                            {SituationId::kMode, DispatchModeName(dispatch.step->mode)});
    }
    constexpr std::string_view kId = id::cmap_finalize_handle_not_reused;
    if (outcome != "CS_OK" && outcome != "blocked") return Conforms(kId, "an error", dispatch);
    Departs(kId, std::move(outcome), dispatch, "the handle was already finalized");
  }

  void JudgeDispatchMode(const Operation& dispatch) {
    const int32_t mode = dispatch.step->mode;
    const std::string_view id = ClauseOf(*dispatch.step);
    std::string outcome = DispatchOutcome(dispatch.result, dispatch.callbacks);
    const bool empty_handed = dispatch.callbacks == 0;
    if (dispatch.result == "CS_ERR_BAD_HANDLE" && empty_handed && MayMeetStaleEvent(dispatch)) {
      AddObservation(Conformity::kDeparts, id, std::move(outcome), dispatch,
                     "the dispatch received an event of a deleted tracker",
                     SituationId::kDeletedTracker);
      return;
    }
    if (!IsDispatchType(mode)) return;
    if (!MayReturn(mode, dispatch.result, dispatch.callbacks)) {
      return Departs(id, outcome, dispatch, "this dispatch type never allows this outcome");
    }
    if (mode == kDispatchAll && !flooded_) {
      if (!RequireNothingPending(dispatch)) {
        return ReportMissedEvents(id, "callbacks left waiting", dispatch,
                                  "the dispatch left callbacks pending");
      }
      // The dispatch has consumed all events of deleted trackers, so drop them, unless a fault
      // delays or hides events.
      if (event_delay_ns_ == 0 && !dispatch.hits.HasErrno()) {
        worlds_.ForEach([&](Linearization& world) { world.DropStaleEvents(dispatch.connection); });
      }
    }
    if (dispatch.Ok()) return Conforms(id, outcome, dispatch);
    constexpr std::string_view kTryAgain = id::cmap_dispatch_one_nonblocking_try_again;
    if (flooded_ || RequireNothingPending(dispatch)) return Conforms(kTryAgain, outcome, dispatch);
    ReportMissedEvents(kTryAgain, "CS_ERR_TRY_AGAIN with a callback pending", dispatch,
                       "a callback was pending");
  }

  // --- the end

  void OnEnding() {
    const EndingKind kind = *history_.ending;
    if (kind == EndingKind::kFinished) return;
    if (kind == EndingKind::kDeadlock && EndedBySignal(history_)) return;
    if (kind != EndingKind::kDeadlock && kind != EndingKind::kStall) return OnBreakdown(kind);
    for (const Operation& operation : history_.operations) {
      if (IsOpen(history_, operation)) OnBlocked(operation);
    }
  }

  void OnBreakdown(EndingKind kind) {
    if (!last_) return;
    const Operation& operation = LikeliestFatalCall(history_, last_);
    const std::string outcome = BreakdownOutcome(kind, history_.ending_detail);
    if (kind == EndingKind::kLivelock && (operation.hits.Repeats() || line_ >= history_.beyond)) {
      return MarkUnknown(operation, outcome, std::string(kRetriesForEver), kInjected);
    }
    if (kind == EndingKind::kCrash && EndedBySignal(history_)) return;
    lost_ = false;
    has_broken_down_ = true;
    Departs(ClauseOf(*operation.step), outcome, operation,
            "the run ended during the call: " + std::string(EndingName(kind)) + " " +
                std::string(history_.ending_detail));
  }

  void OnBlocked(const Operation& operation) {
    const Step& step = *operation.step;
    if (lost_ || step.op == Op::kSleep || step.op == Op::kJoin || step.op == Op::kPoll) return;
    if (ClauseOf(*operation.step).empty()) return;
    if (operation.hits.Repeats()) {
      return MarkUnknown(operation, "blocked", std::string(kRetriesForEver), kInjected);
    }
    if (step.op == Op::kDispatch) return OnBlockedDispatch(operation);
    if (history_.stops) return;
    if (live_ && MayWaitForBlockedService(history_, operation)) {
      return MarkUnknown(operation, "blocked", std::string(kServiceAwaitsByte), kInjected);
    }
    Departs(FunctionClauses(step.op).returns, "blocked", operation, "the call never returns");
  }

  void OnBlockedDispatch(const Operation& dispatch) {
    if (!dispatch.connection) {
      return Departs(FunctionClauses(Op::kDispatch).returns, "blocked", dispatch,
                     "the handle does not belong to any connection");
    }
    if (const Operation* finalize = FinalizeBefore(history_, dispatch, line_)) {
      return JudgeDispatchAfterFinalize(dispatch, *finalize, "blocked");
    }
    if (KilledBefore(history_, dispatch, line_)) {
      history_.operations[dispatch.index].hits.Add(DispatchRow::kDeath);
      // If another task dispatches too, use kSeveralTasks, whatever killed the service.
      const bool has_rival =
          !dispatch.MayBeConfused() &&
          std::ranges::any_of(history_.operations, [&](const Operation& other) {
            return other.step->op == Op::kDispatch && other.task != dispatch.task &&
                   other.connection == dispatch.connection && other.returned > dispatch.called;
          });
      return Departs(FunctionClauses(Op::kDispatch).dead, "blocked", dispatch,
                     "the service is gone and the call never returns",
                     has_rival ? SituationId::kSeveralTasks : SituationId::kUsual);
    }
    if (!IsDispatchType(dispatch.step->mode)) return;
    const std::string_view id = ClauseOf(*dispatch.step);
    if (!MayWait(dispatch.step->mode, dispatch.callbacks)) {
      return Departs(id, "blocked", dispatch, "this dispatch type must not block");
    }
    // A stopped daemon does not send its queued events, so the dispatch is right to wait.
    if (history_.stops && (flooded_ || event_delay_ns_ > 0)) return;
    if (dispatch.hits.HidesEvents()) return;
    const bool right = worlds_.KeepStatesIf([&](const Linearization& world) {
      return std::ranges::none_of(world.pending(), [&](const Linearization::Notification& n) {
        return !n.perhaps && !world.IsDeleted(n.tracker) &&
               world.ConnectionOf(n.tracker) == dispatch.connection;
      });
    });
    if (!right) {
      return ReportMissedEvents(id, "blocked with a callback pending", dispatch,
                                "a callback is pending");
    }
    Conforms(id, "blocked", dispatch);
  }

  Observations& observations_;
  History& history_;
  int32_t from_;
  bool live_;
  Nanos event_delay_ns_;     // at most
  Nanos held_until_ns_ = 0;  // by a fault, in some thread
  Linearizer<CmapModel> worlds_;
  int32_t line_ = 0;
  Index<Operation> last_;         // the call that was made last
  int32_t faults_ = 0;            // that were injected so far and do more than delay
  bool flooded_ = false;          // a real daemon may hold events back, from some line on
  bool lost_ = false;             // no world is left, or nothing more can be judged
  bool has_broken_down_ = false;  // the run has ended in a crash or the like
};

}  // namespace

void JudgeHistory(Observations& observations, History& history, int32_t from, bool live) {
  CheckInvariant(static_cast<bool>(history.ending),
                 "the history being judged does not say how the run ended");
  CheckInvariant(std::ranges::count(history.moments, Moment::Kind::kMisfit, &Moment::kind) == 0,
                 "the history being judged has a line that does not match the plan");
  RelateOperations(history);
  HistoryJudge(observations, history, from, live).Judge();
}

}  // namespace judge
}  // namespace cmapsim
