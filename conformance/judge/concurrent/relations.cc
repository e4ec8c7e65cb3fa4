#include "conformance/judge/concurrent/relations.h"

#include <algorithm>
#include <map>
#include <set>
#include <string_view>
#include <vector>

#include "sim/core/invariant.h"
#include "sim/plan/operations.h"

namespace cmapsim {
inline namespace judge {
namespace {

class RelationFinder {
 public:
  explicit RelationFinder(History& history)
      : history_(history),
        has_delays_(history.stops || std::ranges::any_of(history.plan->faults, &OnlyDelays)) {}

  void Relate() {
    for (Moment& moment : history_.moments) {
      Follow(moment);
      ++line_;
    }
    for (Operation& operation : history_.operations) SetDerivedFields(operation);
  }

 private:
  // A slot of the plan: what it holds, and how many calls are filling it now.
  struct Slot {
    Index<Operation> holds;
    int32_t giving = 0;
  };

  Operation& At(Index<Operation> index) { return history_.operations[index]; }
  void StopJudgingAt(int32_t line) { history_.beyond = std::min(history_.beyond, line); }

  void Follow(Moment& moment) {
    if (moment.has_issued_handle) StopJudgingAt(line_);
    if (moment.kind == Moment::Kind::kCall) OnCall(At(moment.operation));
    if (moment.kind == Moment::Kind::kReturn) OnReturn(At(moment.operation));
    if (moment.kind == Moment::Kind::kCallback) moment.tracker = TrackerOfCallback(moment);
    if (moment.kind == Moment::Kind::kHandler) history_.signalled = true;
    if (moment.kind != Moment::Kind::kFault) return;
    const Fault& fault = *moment.fault;
    if (!IsInContract(fault)) StopJudgingAt(line_);
    if (MeaningOf(fault.kind) == FaultMeaning::kCuts || IsErrno(fault)) {
      for (const Operation* operation : open_)
        first_failed_call_.emplace(ConnectionOf(*operation), line_);
    }
    // Mark all connections, because the fault may have hit a library thread that serves them.
    if (!IsErrno(fault) || history_.rest_ns == 0) return;
    for (const auto& [number, slot] : connections_) first_failed_call_.emplace(slot.holds, line_);
  }

  void OnCall(Operation& operation) {
    const Step& step = *operation.step;
    if (operation.interrupts) operation.confused = SituationId::kHandlerWithinCall;
    if (UsesConnection(step.op)) {
      operation.connection =
          CallThatFilledSlot(connections_[step.connection], step.raw_handle.has_value());
    }
    if (step.op == Op::kTrackDelete) {
      operation.tracker = CallThatFilledSlot(trackers_[step.tracker], step.raw_track.has_value());
    }
    if (Slot* slot = SlotFilledBy(step)) ++slot->giving;
    for (const Operation* other : open_) NoteOverlappingCalls(operation, *other);
    open_.push_back(&operation);
  }

  void OnReturn(Operation& operation) {
    std::erase(open_, &operation);
    Slot* const slot = SlotFilledBy(*operation.step);
    if (slot == nullptr) return;
    --slot->giving;
    if (operation.Ok()) slot->holds = operation.index;
    // After a failed call the slot may hold its old handle or none, so later lines cannot be
    // judged.
    if (!operation.Ok() && slot->holds) StopJudgingAt(line_ + 1);
  }

  Slot* SlotFilledBy(const Step& step) {
    if (MakesConnection(step.op)) return &connections_[step.connection];
    return step.op == Op::kTrackAdd ? &trackers_[step.tracker] : nullptr;
  }

  // `raw`: the plan gives a number in place of the slot's handle.
  Index<Operation> CallThatFilledSlot(const Slot& slot, bool raw) {
    if (raw || slot.giving > 0) StopJudgingAt(line_);
    return raw ? Index<Operation>() : slot.holds;
  }

  // Notes open calls that can disturb each other: two that make connections, or two requests on one
  // connection.
  void NoteOverlappingCalls(const Operation& later, const Operation& earlier) {
    if (MakesConnection(later.step->op) && MakesConnection(earlier.step->op)) {
      at_once_.insert({later.index, earlier.index});
    }
    const bool same = later.connection && later.connection == earlier.connection;
    if (same && AsksService(later.step->op) && AsksService(earlier.step->op)) {
      // The connection counts as shared from the beginning of the earlier call, because others may
      // have seen that call's effect before the later one began.
      shared_.emplace(later.connection, earlier.called);
    }
  }

  // Finds the track_add by user_data. If the step ran several times, the track handle decides.
  Index<Operation> TrackerOfCallback(const Moment& callback) {
    Index<Operation> found;
    for (const Operation& add : history_.operations) {
      if (add.called > line_) break;
      if (add.step != callback.step || add.step->op != Op::kTrackAdd) continue;
      found = add.index;
      const bool returned = add.returned < line_;
      if (returned && add.outputs->Field("track") == callback.event->Field("track")) break;
    }
    return found;
  }

  // Returns the connection that the operation uses or makes.
  static Index<Operation> ConnectionOf(const Operation& operation) {
    return MakesConnection(operation.step->op) ? operation.index : operation.connection;
  }

  // Sets the members that depend on the whole trace.
  void SetDerivedFields(Operation& operation) {
    if (operation.ByOther()) return;
    const auto before_return = [&](const std::map<Index<Operation>, int32_t>& lines) {
      const auto at = lines.find(operation.connection);
      return operation.connection && at != lines.end() && at->second < operation.returned;
    };
    operation.had_failed_call = before_return(first_failed_call_);
    if (operation.outputs != nullptr) {
      NoteWhetherSlow(*operation.step, has_delays_, operation.Took(), operation.hits);
      operation.excuse = ExcuseFor(operation.hits, operation.result);
      const bool is_open =
          operation.interrupts && !operation.Ok() && !IsServiceReply(operation.result);
      if (is_open && IsLibraryCall(operation.step->op)) operation.excuse = Excuse::kOpenCode;
    }
    operation.unknown = HasUnknownEffect(operation);
    if (before_return(shared_)) operation.confused = SituationId::kSharedHandle;
    if (at_once_.contains(ConnectionOf(operation))) {
      operation.confused = SituationId::kConnectedAtOnce;
    }
  }

  bool HasUnknownEffect(const Operation& operation) {
    if (operation.returned == kNotReturned) return true;
    if (operation.Ok()) return false;
    if (operation.excuse != Excuse::kNone) return operation.excuse != Excuse::kNoEffect;
    if (IsServiceReply(operation.result)) return false;
    const bool may_have_failed =
        operation.had_failed_call || operation.hits.Has(DispatchRow::kDeath);
    return (may_have_failed && operation.result == "CS_ERR_LIBRARY") ||
           OverlapsFinalizeOrServiceStep(operation);
  }

  // Tells whether its connection was finalized by another call, or the service was killed, stopped
  // or started, while it was open.
  bool OverlapsFinalizeOrServiceStep(const Operation& operation) {
    return std::ranges::any_of(history_.operations, [&](const Operation& other) {
      if (other.called > operation.returned || other.returned < operation.called) return false;
      if (other.step->op == Op::kService) return true;
      return other.step->op == Op::kFinalize && operation.step->op != Op::kFinalize &&
             other.connection == operation.connection;
    });
  }

  History& history_;
  const bool has_delays_;
  int32_t line_ = 0;
  std::vector<Operation*> open_;
  std::map<int32_t, Slot> connections_;  // by slot
  std::map<int32_t, Slot> trackers_;
  std::map<Index<Operation>, int32_t>
      first_failed_call_;                       // by connection: where it may have begun to fail
  std::map<Index<Operation>, int32_t> shared_;  // where the first of two requests at once began
  std::set<Index<Operation>> at_once_;
};

}  // namespace

void RelateOperations(History& history) {
  const Plan& plan = *history.plan;
  const auto stops = [](const Step* step) {
    return step->op == Op::kService && step->action == ServiceAction::kStop;
  };
  history.beyond = static_cast<int32_t>(history.moments.size());
  history.stops = std::ranges::any_of(StepsById(plan), stops) ||
                  std::ranges::any_of(plan.faults, [](const Fault& fault) {
                    return MeaningOf(fault.kind) == FaultMeaning::kStops;
                  });
  RelationFinder(history).Relate();
}

bool IsKill(const Moment& moment) {
  if (moment.fault != nullptr) {
    const FaultMeaning meaning = MeaningOf(moment.fault->kind);
    return meaning == FaultMeaning::kKills || meaning == FaultMeaning::kRestarts;
  }
  return moment.kind == Moment::Kind::kOther && moment.step->op == Op::kService &&
         moment.step->action == ServiceAction::kKill;
}

bool OnlyDelays(const Fault& fault) {
  const FaultMeaning meaning = MeaningOf(fault.kind);
  return meaning == FaultMeaning::kDelays || meaning == FaultMeaning::kDelaysEvents ||
         meaning == FaultMeaning::kStops || meaning == FaultMeaning::kPauses;
}

const Operation* FinalizeBefore(const History& history, const Operation& call, int32_t before) {
  for (const Operation& other : history.operations) {
    if (other.called >= before) break;
    const bool here = other.step->op == Op::kFinalize && other.connection == call.connection;
    if (here && (other.Ok() || other.returned > before || other.unknown)) return &other;
  }
  return nullptr;
}

bool KilledBefore(const History& history, const Operation& call, int32_t before) {
  CheckInvariant(static_cast<bool>(call.connection), "the call being judged has no connection");
  const auto shows_close = [&](const Operation& request) {
    return request.connection == call.connection && request.returned < before &&
           request.hits.Has(FaultMeaning::kCuts) && request.result == "CS_ERR_LIBRARY" &&
           !request.hits.HasErrno();
  };
  return std::any_of(history.moments.begin() + history.operations[call.connection].called,
                     history.moments.begin() + before, &IsKill) ||
         std::ranges::any_of(history.operations, shows_close);
}

int64_t CountOtherDispatches(const History& history, const Operation& dispatch, int32_t from,
                             int32_t line) {
  return std::ranges::count_if(history.operations, [&](const Operation& other) {
    return other.index != dispatch.index && other.step->op == Op::kDispatch &&
           other.connection == dispatch.connection && other.called < line && other.returned > from;
  });
}

bool IsOpen(const History& history, const Operation& operation) {
  if (operation.returned != kNotReturned) return false;
  return std::ranges::none_of(history.operations, [&](const Operation& later) {
    return operation.index < later.index && later.task == operation.task && !later.ByOther() &&
           later.returned == kNotReturned;
  });
}

const Operation& LikeliestFatalCall(const History& history, Index<Operation> last) {
  const Operation* requesting = nullptr;
  for (const Operation& other : history.operations) {
    if (last < other.index) break;
    if (other.ByOther() || !AsksService(other.step->op) || !IsOpen(history, other)) continue;
    if (other.MayBeConfused() || requesting == nullptr || !requesting->MayBeConfused())
      requesting = &other;
  }
  return requesting != nullptr ? *requesting : history.operations[last];
}

bool EndedBySignal(const History& history) {
  const std::string_view name = history.ending_detail;
  const auto steps = StepsById(*history.plan);
  const auto is = [&](int32_t number) { return SignalName(number) == name; };
  const bool handled = std::ranges::any_of(history.operations, [&](const Operation& call) {
    return call.step->op == Op::kSigaction && is(call.step->signal) && call.Ok();
  });
  const auto& faults = history.plan->faults;
  const bool sent =
      std::ranges::any_of(
          steps, [&](const Step* step) { return step->op == Op::kSignal && is(step->signal); }) ||
      std::ranges::any_of(faults, [&](const Fault& fault) {
        return fault.kind == FaultKind::kHostSignal && is(fault.number);
      });
  return sent && !handled;
}

bool MayWaitForBlockedService(const History& history, const Operation& call) {
  if (history.plan->transport != Transport::kShm) return false;
  return std::ranges::any_of(history.operations, [&call](const Operation& other) {
    return other.hits.HasErrno() && SendsRequest(other.step->op) && !other.Ok() &&
           other.called < call.called;
  });
}

}  // namespace judge
}  // namespace cmapsim
