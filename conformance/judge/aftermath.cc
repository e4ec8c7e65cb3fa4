#include "conformance/judge/aftermath.h"

#include <algorithm>
#include <cerrno>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "conformance/judge/function_clauses.h"
#include "conformance/judge/observation_text.h"
#include "conformance/judge/observations.h"
#include "conformance/judge/sequential/rules.h"
#include "sim/core/lists.h"

namespace cmapsim {
inline namespace judge {
namespace {

const Operation* CallOf(const History& history, const Observation& seen) {
  if (seen.operation < 0) return nullptr;
  return &history.operations[Index<Operation>(static_cast<size_t>(seen.operation))];
}

struct FailedCall {
  const Operation* in;
  Hit hit;

  [[nodiscard]] std::string_view Clause() const { return FunctionClauses(in->step->op).returns; }
  [[nodiscard]] Situation SituationOfFailure() const {
    const Op op = in->step->op;
    return {MakesConnection(op)   ? SituationId::kErrnoInInitialize
            : op == Op::kDispatch ? SituationId::kErrnoInDispatch
            : op == Op::kFinalize ? SituationId::kErrnoInFinalize
                                  : SituationId::kErrnoInRequest,
            std::string(LibcCallName(hit.fault->call)) + "." + ErrnoName(hit.fault->number)};
  }
  [[nodiscard]] FaultEffect Effect(std::string outcome) const {
    const bool is_in_call = outcome == kCrashInCall || outcome == in->result;
    return {Clause(), SituationOfFailure(), std::move(outcome), is_in_call, hit.caller};
  }
};

// Returns what a call did that the faults have hit, or nothing if the observation is of something
// else. A crash counts for each open call, because a trace does not say which task has crashed.
std::string OutcomeInCall(const History& history, const Operation& hit, const Observation& seen) {
  const Operation* const call = CallOf(history, seen);
  if (seen.aspect != ObservationTopic::kResult) return {};
  if (hit.returned != kNotReturned) return std::string(call == &hit ? hit.result : "");
  if (call != nullptr ? call->returned != kNotReturned : seen.step != hit.step->id) return {};
  const bool died = history.ending == EndingKind::kCrash || history.ending == EndingKind::kExit;
  return std::string(died ? kCrashInCall : call == &hit ? "never returns" : "");
}

class Aftermath {
 public:
  explicit Aftermath(const History& history) : history_(history) {
    for (const Operation& call : history.operations) {
      for (const Hit& hit : call.hits.faults) {
        if (FailsCall(*hit.fault)) failed_.push_back({&call, hit});
      }
    }
    if (failed_.empty()) return;
    std::map<int32_t, const Operation*> slots;
    for (const Operation& call : history.operations) {
      const Operation*& made_by = slots[call.step->connection];
      if (!call.ByOther() && MakesConnection(call.step->op)) made_by = &call;
      connections_.push_back(call.ByOther() ? nullptr : made_by);
    }
  }

  [[nodiscard]] const std::vector<FailedCall>& failed() const { return failed_; }

  // Tells whether the failed call may be the cause of what was seen.
  [[nodiscard]] bool MayHaveCaused(const FailedCall& failed, const Observation& seen) const {
    if (seen.clause.starts_with("harness.")) return false;
    const Operation* const call = CallOf(history_, seen);
    if (call == nullptr || call == failed.in) return true;
    if (call->returned < failed.hit.line) return false;
    // Rule out a failed cmap_finalize, which is seldom an effect of the failed call. Do not rule
    // out a successful one, because as the plan's last call it may be blamed for the service's end.
    const bool fails_to_finalize = call->step->op == Op::kFinalize && !call->Ok();
    if (fails_to_finalize && !MayBreakFinalize(failed, *call) && !ReturnedUnusableHandle(failed))
      return false;
    if (MayShareConnection(*call, *failed.in)) return true;
    // A trace does not say which task has crashed. So a crash may come from any call that is still
    // open on the connection of the failed call.
    const auto is_open_there = [&](const Operation& other) {
      return other.returned == kNotReturned && MayShareConnection(other, *failed.in);
    };
    // A read that gets a stale reply may damage the memory of any connection.
    const auto has_read_there = [&](const Operation& other) {
      return EffectOf(other.step->op) == OpEffect::kReads && other.called > failed.hit.line &&
             MayShareConnection(other, *failed.in);
    };
    if (call->returned == kNotReturned && history_.ending == EndingKind::kCrash &&
        (std::ranges::any_of(history_.operations, is_open_there) ||
         std::ranges::any_of(history_.operations, has_read_there))) {
      return true;
    }
    const Op op = call->step->op;
    // A failed allocation can also break calls of its kind on other connections, because a table of
    // handles belongs to the whole process.
    const bool same_table =
        EffectOf(op) == EffectOf(failed.in->step->op) && Allocates(failed.hit.fault->call);
    if (MakesConnection(op)) return same_table;
    const auto lacks_tracker = [&](const Operation& add) {
      return add.step->op == Op::kTrackAdd && !add.Ok() && add.returned > failed.hit.line &&
             add.called <= call->called && MayShareConnection(add, *call);
    };
    if (failed.in->step->op == Op::kTrackAdd && Allocates(failed.hit.fault->call) &&
        std::ranges::any_of(history_.operations, lacks_tracker)) {
      return true;
    }
    const bool any_key =
        op == Op::kDispatch || op == Op::kPoll || EffectOf(op) == OpEffect::kIterates;
    return std::ranges::any_of(history_.operations, [&](const Operation& change) {
      return ChangesKey(change.step->op) && MayShareConnection(change, *failed.in) &&
             change.returned > failed.hit.line && change.called < call->returned &&
             (any_key || change.step->key == call->step->key);
    });
  }

  // Returns the outcomes that describe what was seen, the plainest first.
  [[nodiscard]] std::vector<std::string> OutcomesOf(const FailedCall& failed,
                                                    const Observation& seen) const {
    const Operation* const call = CallOf(history_, seen);
    const auto is_slow = [&](const Operation& request) {
      // A request also counts as slow if its reply never came, because the service had died or had
      // no space for it. Such a request waits long, or until a signal comes.
      const bool is_unanswered =
          request.hits.Has(DispatchRow::kSignal) || request.Took() >= kSecond;
      return request.called > failed.hit.line &&
             (call == nullptr || request.called <= call->returned) &&
             MayShareConnection(request, *failed.in) && SendsRequest(request.step->op) &&
             (is_unanswered || request.hits.slow || request.hits.Has(DispatchRow::kDelay));
    };
    std::vector<std::string> outcomes = {HarmOf(failed, seen)};
    if (call != failed.in && OutcomeInCall(history_, *failed.in, seen) == kCrashInCall)
      outcomes.emplace(outcomes.begin(), kCrashInCall);
    if (call == failed.in && MayHaveRepeatedRequest(failed)) outcomes.emplace_back(kWrongResult);
    if (call != nullptr && call->returned != kNotReturned && ReturnedUnusableHandle(failed))
      outcomes.emplace_back("dead handle");
    if (seen.aspect == ObservationTopic::kMissingEvent && !IsEventMissingAfterLaterRequest(seen))
      outcomes.emplace_back("event late");
    if (std::ranges::any_of(history_.operations, is_slow))
      outcomes.emplace_back("wrong after a slow reply");
    return outcomes;
  }

  // Tells whether the entry's `in` and `after` hold. `wrong`: the calls with a wrong result so far.
  [[nodiscard]] bool MeetsConditionsOfEntry(const Expectation& entry, const FailedCall& failed,
                                            const Observation& seen,
                                            const std::set<const Operation*>& wrong) const {
    const Operation* const call = CallOf(history_, seen);
    const auto is_in_time = [&](const Operation& other) {
      return !other.ByOther() && (call == nullptr || other.called <= call->returned);
    };
    // If there is a second fault, do not check `entry.in` and `entry.after`, because no entry can
    // list what a defect does together with each other fault.
    const auto has_second_fault = [&](const Operation& other) {
      return is_in_time(other) && other.hits.faults.size() > (&other == failed.in ? 1U : 0U);
    };
    if (std::ranges::any_of(history_.operations, has_second_fault)) return true;
    // A trace does not say which task has crashed, so `entry.in` may name any unfinished call.
    const auto shows = [&](const Operation& other) {
      return (&other == call ||
              (call->returned == kNotReturned && other.returned == kNotReturned)) &&
             NamesFunction(entry.in, other);
    };
    if (!entry.in.empty() &&
        (call == nullptr || std::ranges::none_of(history_.operations, shows))) {
      return false;
    }
    const auto has_happened = [&](const Operation& other) {
      return is_in_time(other) && other.returned > failed.hit.line &&
             MayShareConnection(other, *failed.in) &&
             ((NamesFunction(entry.after, other) &&
               !ConcernsOnlyOtherTracker(other, failed, seen)) ||
              (wrong.contains(&other) && IsListed(kWrongResult, entry.after)));
    };
    return entry.after.empty() || std::ranges::any_of(history_.operations, has_happened);
  }

 private:
  // A library may repeat a read after CS_ERR_INTERRUPT, or after CS_ERR_INVALID_PARAM, which also
  // means that its buffer was too small. The second request then counts as a later call: libqb
  // gives CS_ERR_TRY_AGAIN if the reply to the first one does not fit its buffer.
  static bool MayHaveRepeatedRequest(const FailedCall& failed) {
    const int number = failed.hit.fault->number;
    return EffectOf(failed.in->step->op) == OpEffect::kReads &&
           failed.in->result == "CS_ERR_TRY_AGAIN" &&
           (number == EINTR || number == EINVAL || number == EMSGSIZE);
  }

  // Tells whether the call has made a connection whose handle is refused, and has never worked.
  [[nodiscard]] bool ReturnedUnusableHandle(const FailedCall& failed) const {
    bool is_refused = false;
    for (const Operation& call : history_.operations) {
      if (&call == failed.in || connections_[call.index.number()] != failed.in) continue;
      if (!IsLibraryCall(call.step->op) || call.step->raw_handle) continue;
      if (call.Ok()) return false;
      is_refused = is_refused || call.result == "CS_ERR_BAD_HANDLE";
    }
    return is_refused && failed.in->Ok();
  }

  // Tells whether the event did not even come after another request of its connection.
  [[nodiscard]] bool IsEventMissingAfterLaterRequest(const Observation& seen) const {
    const Operation* const missed_by = CallOf(history_, seen);
    if (seen.outcome != kNotCalled || missed_by == nullptr) return false;
    bool has_asked = false;
    for (const Operation& later : history_.operations) {
      if (later.called < missed_by->returned || !later.Ok() || !later.hits.faults.empty() ||
          !MayShareConnection(later, *missed_by)) {
        continue;
      }
      if (has_asked && later.step->op == Op::kDispatch && later.step->mode == kDispatchAll)
        return true;
      has_asked = has_asked || SendsRequest(later.step->op);
    }
    return false;
  }

  // Tells whether an event is lost for good, and the call adds or deletes only another tracker. A
  // tracker that was added since the failed call may have got the number of any other.
  [[nodiscard]] bool ConcernsOnlyOtherTracker(const Operation& call, const FailedCall& failed,
                                              const Observation& seen) const {
    const Step& step = *call.step;
    if (step.op != Op::kTrackAdd && step.op != Op::kTrackDelete) return false;
    if (seen.tracker < 0 || step.raw_track || !IsEventMissingAfterLaterRequest(seen)) return false;
    if (step.op == Op::kTrackAdd) return step.id != seen.tracker;
    return std::ranges::none_of(history_.operations, [&](const Operation& add) {
      return add.step->op == Op::kTrackAdd && add.step->tracker == step.tracker &&
             (add.step->id == seen.tracker || add.returned > failed.hit.line);
    });
  }

  // A typed function also counts as that of its page. A poll uses the descriptor of cmap_fd_get.
  static bool NamesFunction(const std::vector<std::string>& list, const Operation& call) {
    const Op op = call.step->op == Op::kPoll ? Op::kFdGet : call.step->op;
    return IsLibraryCall(op) &&
           (IsListed(FunctionClauses(op).function, list) || IsListed(FunctionOf(op), list));
  }

  // cmap_finalize needs no reply, so only damaged memory breaks it: a table that got no memory, or
  // the buffer of a read that got a stale reply.
  [[nodiscard]] bool MayBreakFinalize(const FailedCall& failed, const Operation& finalize) const {
    constexpr std::string_view kBadHandle = "CS_ERR_BAD_HANDLE";
    const auto reads_later = [&](const Operation& call) {
      const OpEffect effect = EffectOf(call.step->op);
      return (effect == OpEffect::kReads || effect == OpEffect::kIterates) &&
             call.returned > failed.hit.line;
    };
    const bool crashes = finalize.returned == kNotReturned && history_.ending == EndingKind::kCrash;
    // A read has overwritten the handle if the handle was still valid in that read, and the next
    // call returns CS_ERR_BAD_HANDLE.
    const auto loses_handle = [&](const Operation& read, const Operation& next) {
      return reads_later(read) && &read != failed.in && read.result != kBadHandle &&
             next.result == kBadHandle && next.returned < finalize.called;
    };
    const auto& all = history_.operations;
    return Allocates(failed.hit.fault->call) ||
           (crashes && std::ranges::any_of(all, reads_later)) ||
           (finalize.result == kBadHandle &&
            std::ranges::adjacent_find(all, loses_handle) != all.end());
  }

  [[nodiscard]] std::string HarmOf(const FailedCall& failed, const Observation& seen) const {
    if (seen.aspect == ObservationTopic::kCallback) return "wrong callback";
    if (seen.aspect == ObservationTopic::kMissingEvent) return "event lost";
    if (seen.aspect == ObservationTopic::kLeftovers) return "left open";
    const Operation* const call = CallOf(history_, seen);
    if (call != nullptr && call->returned == kNotReturned) {
      const bool died =
          history_.ending == EndingKind::kCrash || history_.ending == EndingKind::kExit;
      if (!died) return "never returns";
      return call == failed.in ? std::string(kCrashInCall) : "crash";
    }
    return call == failed.in ? std::string(call->result) : std::string(kWrongResult);
  }

  // libqb takes an unchecked handle for a real connection, and a trace does not say for which.
  [[nodiscard]] bool MayShareConnection(const Operation& call, const Operation& with) const {
    return IsUncheckedHandle(call.step->raw_handle) ||
           connections_[call.index.number()] == connections_[with.index.number()];
  }

  const History& history_;
  std::vector<FailedCall> failed_;
  std::vector<const Operation*> connections_;  // by operation: the call that made its connection
};

void RestateAsEffectOf(const FailedCall& failed, std::string outcome, Observation& seen) {
  const std::string departure = DepartureText(seen);
  seen.suspects = {failed.Effect(outcome)};
  seen.detail = seen.suspects[0].is_in_call ? departure
                                            : "clause " + std::string(seen.clause) +
                                                  " was later violated (" + departure + ")";
  seen.adds_to_outcome = false;
  seen.clause = failed.Clause();
  seen.situation = failed.SituationOfFailure();
  seen.outcome = std::move(outcome);
  seen.step = failed.in->step->id;
  seen.operation = static_cast<int32_t>(failed.in->index.number());
  seen.part.clear();
}

// Adds the faults other than failed calls that the call has met.
void AddOtherSuspects(const History& history, const Operation& call, Observation& seen) {
  const std::string outcome = OutcomeInCall(history, call, seen);
  if (outcome.empty() || !IsLibraryCall(call.step->op)) return;
  const auto has_killed = [&call](const Operation& other) {
    const bool kills = other.step->op == Op::kService && other.step->action == ServiceAction::kKill;
    return other.called < call.returned && (kills || other.hits.Has(DispatchRow::kDeath));
  };
  // A request also waits without an injected fault, as when a step has stopped the service.
  const bool has_waited = call.hits.Has(DispatchRow::kDelay) ||
                          (call.step->op != Op::kDispatch && call.Took() >= kSecond);
  const std::string_view clause = FunctionClauses(call.step->op).returns;
  for (const auto& [has_met, fault] :
       {std::pair(call.hits.Has(FaultMeaning::kAnswers), SituationId::kUnderRefusal),
        {call.hits.Has(DispatchRow::kSignal), SituationId::kUnderSignal},
        {std::ranges::any_of(history.operations, has_killed), SituationId::kUnderDeath},
        {has_waited, SituationId::kUnderDelay}}) {
    if (has_met) seen.suspects.push_back({clause, fault, outcome, true});
  }
}

bool IsAboutStaleEvents(const Situation& situation) {
  return situation.id() == SituationId::kOnlyDeletedTrackers ||
         situation.id() == SituationId::kDeletedTrackerFirst ||
         situation.id() == SituationId::kDeletedTracker;
}

// Returns the kinds of faults that had been injected when the call returned.
DispatchRows FaultKindsInjectedBefore(const History& history, const Operation& call) {
  DispatchRows kinds = 0;
  for (const Operation& other : history.operations) {
    if (other.called > call.returned) break;
    kinds |= other.hits.kinds;
  }
  return kinds & ~Bit(DispatchRow::kDeletedTrackers);
}

DispatchRows RowsOf(const History& history, const Operation& dispatch, const Observation& seen) {
  const bool departs = seen.conformity == Conformity::kDeparts;
  const bool of_result = seen.aspect == ObservationTopic::kResult &&
                         (seen.clause.starts_with(ClauseOf(*dispatch.step)) ||
                          seen.clause.starts_with(kDispatchErrorClauses) ||
                          seen.clause == FunctionClauses(Op::kDispatch).returns);
  // An observation about an invalid handle counts in no row, because the handle is refused before
  // the mode matters.
  const bool of_handle = seen.situation.row().parameter == SituationParameter::kMaybeFunction;
  if (of_handle || (!of_result && !departs)) return 0;
  DispatchRows codes = 0;
  if (of_result) codes = RowOfCode(dispatch.result) | (departs ? dispatch.hits.Codes() : 0);
  if (IsAboutStaleEvents(seen.situation)) return Bit(DispatchRow::kDeletedTrackers);
  const DispatchRows death = dispatch.hits.kinds & Bit(DispatchRow::kDeath);
  if (seen.situation.id() == SituationId::kErrnoInDispatch) {
    if (!of_result || seen.outcome != dispatch.result) return Bit(DispatchRow::kError);
    // The departure counts only for the failed call that its situation names, and not for the other
    // faults of the dispatch.
    Hits cause = {.faults = {}, .kinds = death};
    for (const Hit& hit : dispatch.hits.faults) {
      if (FailsCall(*hit.fault) &&
          FailedCall{&dispatch, hit}.SituationOfFailure() == seen.situation)
        cause.faults.push_back(hit);
    }
    return Bit(DispatchRow::kError) | death | RowOfCode(dispatch.result) | cause.Codes();
  }
  // If the service dies while several tasks run, the departure counts only in the row "death". A
  // delay merely decides which of the threads receives an event.
  if (departs && death != 0 && seen.situation.id() == SituationId::kSeveralTasks) {
    return death | RowOfCode("CS_ERR_LIBRARY");
  }
  if (dispatch.hits.kinds != 0) return dispatch.hits.kinds | codes;
  // If a dispatch without a fault of its own departs, count it for the earlier faults. If it
  // conforms, that is no evidence about those faults, so count it as a usual dispatch.
  const DispatchRows before = departs ? FaultKindsInjectedBefore(history, dispatch) : 0;
  return (before != 0 ? before : Bit(DispatchRow::kUsual)) | codes;
}

}  // namespace

void AttributeToFailedCalls(const History& history, const Expectations& known,
                            std::vector<Observation>& observations) {
  for (Observation& seen : observations) {
    if (seen.conformity != Conformity::kDeparts) continue;
    if (const Operation* const call = CallOf(history, seen)) AddOtherSuspects(history, *call, seen);
  }
  const Aftermath aftermath(history);
  if (aftermath.failed().empty()) return;
  const auto accepted = [&](std::string_view clause, const Situation& met,
                            std::string_view outcome) {
    return known.Accepts(clause, met, outcome) ||
           (known.compatible && CorosyncExpectations().Accepts(clause, met, outcome));
  };
  // Tells whether the departure is known even without a failed call. An entry for a defect that
  // some version has fixed does not count, because the tested build may have the fix.
  const auto is_known_anyway = [&](const Observation& seen) {
    const Expectation* const own = known.Find(seen.clause, seen.situation, seen.outcome);
    const bool has_fix = own != nullptr && !(own->mended.empty() && own->mended_libqb.empty());
    return !has_fix && accepted(seen.clause, seen.situation, seen.outcome);
  };
  using Harm = std::pair<const FailedCall*, std::string>;
  std::set<const Operation*> wrong;
  const auto accepts_harm = [&](const Expectations& file, const FailedCall& cause,
                                const Observation& seen, std::string_view outcome) {
    const Situation met = cause.SituationOfFailure();
    return std::ranges::any_of(file.list(), [&](const Expectation& entry) {
      return entry.Covers(cause.Clause(), met) && entry.CoversCallsOf(cause.hit.caller) &&
             entry.Accepts(outcome) && aftermath.MeetsConditionsOfEntry(entry, cause, seen, wrong);
    });
  };
  const auto known_harm = [&](const auto& causes, const Observation& seen) -> std::optional<Harm> {
    for (const FailedCall* cause : causes) {
      for (std::string& outcome : aftermath.OutcomesOf(*cause, seen)) {
        if (accepts_harm(known, *cause, seen, outcome) ||
            (known.compatible && accepts_harm(CorosyncExpectations(), *cause, seen, outcome))) {
          return Harm(cause, std::move(outcome));
        }
      }
    }
    return std::nullopt;
  };
  std::vector<Observation> kept;
  std::map<const FailedCall*, std::set<std::string>> harms;
  const auto did_harm = [&](const FailedCall* cause) { return harms.contains(cause); };
  for (Observation& seen : observations) {
    std::vector<const FailedCall*> causes;
    for (const FailedCall& failed : aftermath.failed()) {
      if (aftermath.MayHaveCaused(failed, seen)) causes.push_back(&failed);
    }
    if (!causes.empty() && seen.conformity != Conformity::kDeparts) {
      // Drop an observation after a failed call if it is undocumented, because nobody has recorded
      // what corosync does there. Drop it too if the call has done harm or a departure is known,
      // because the clause then holds only by chance.
      if (seen.conformity == Conformity::kUndocumented || std::ranges::any_of(causes, did_harm) ||
          known.Find(seen.clause, seen.situation) != nullptr) {
        continue;
      }
    } else if (!causes.empty() && !is_known_anyway(seen)) {
      if (const auto harm = known_harm(causes, seen)) {
        if (seen.aspect == ObservationTopic::kResult) wrong.insert(CallOf(history, seen));
        if (!harms[harm->first].insert(harm->second).second) continue;
        RestateAsEffectOf(*harm->first, harm->second, seen);
      } else {
        // Order the suspects by likelihood: first the faults within the departing call, and then
        // the other failed system calls, the latest first.
        for (const FailedCall* cause : causes) {
          seen.suspects.insert(seen.suspects.begin(),
                               cause->Effect(aftermath.OutcomesOf(*cause, seen)[0]));
        }
        std::stable_partition(seen.suspects.begin(), seen.suspects.end(),
                              [](const FaultEffect& one) { return one.is_in_call; });
      }
    }
    kept.push_back(std::move(seen));
  }
  observations = std::move(kept);
}

void MarkUnknownAfterHandlerCall(const History& history, const Expectations& known,
                                 std::vector<Observation>& observations) {
  const auto first = std::ranges::find_if(history.operations, [](const Operation& call) {
    return call.interrupts && IsLibraryCall(call.step->op);
  });
  if (first == history.operations.end()) return;
  for (Observation& seen : observations) {
    const Operation* const call = CallOf(history, seen);
    if (seen.conformity != Conformity::kDeparts || call == nullptr ||
        call->returned < first->called ||
        known.Accepts(seen.clause, seen.situation, seen.outcome)) {
      continue;
    }
    seen.conformity = Conformity::kUnknown;
    seen.situation = SituationId::kHandlerWithinCall;
    seen.adds_to_outcome = false;
  }
}

void MarkDispatchRows(const History& history, std::vector<Observation>& observations) {
  for (Observation& seen : observations) {
    const Operation* const call = CallOf(history, seen);
    if (call == nullptr) continue;
    seen.injected = call->hits.kinds;
    if (call->step->op != Op::kDispatch || !IsDispatchType(call->step->mode)) continue;
    seen.mode = call->step->mode;
    seen.rows = RowsOf(history, *call, seen);
    // A dispatch in the row of CS_ERR_INTERRUPT may have returned another code. So decide by
    // CS_ERR_INTERRUPT, and not by the result, whether the errno was forged.
    constexpr std::string_view kInterrupted = "CS_ERR_INTERRUPT";
    const bool of_eintr = (seen.rows & RowOfCode(kInterrupted)) != 0;
    seen.is_forged = call->hits.IsForged(of_eintr ? kInterrupted : call->result);
  }
}

}  // namespace judge
}  // namespace cmapsim
