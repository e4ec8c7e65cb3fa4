// Judges how a run ended. A call may block for ever only if its page allows it.
#include <fmt/format.h>

#include <string>

#include "conformance/judge/concurrent/relations.h"
#include "conformance/judge/sequential/rules.h"

namespace cmapsim {
inline namespace judge {
namespace {

constexpr uint32_t kMebibyte = 1 << 20;

bool GetsIntoEmptyBuffer(const Step& step) { return step.op == Op::kGet && step.buffer_size == 0; }

// libcmap copies the whole value into an empty buffer. That does no harm if the key is absent, or
// its value is short.
bool MayOverflowEmptyBuffer(RunState& state, const Step& step) {
  constexpr size_t kSmallestBlock = 16;  // the smallest block that an allocator returns
  if (!GetsIntoEmptyBuffer(step) || !step.key) return false;
  if (state.map.IsDoubtful(*step.key)) return true;
  const MapModel::Entry& entry = state.map.Find(*step.key);
  return entry.presence != MapModel::Presence::kAbsent &&
         (!entry.value || entry.value->bytes.size() > kSmallestBlock);
}

bool JudgeBreakdown(RunState& state, const StepObserver& said, const Step& step, EndingKind kind,
                    std::string_view detail) {
  const std::string_view id = ClauseOf(step);
  if (id.empty()) return false;
  const std::string outcome = BreakdownOutcome(kind, detail);
  if (step.null_output) {
    said.Records(id::undocumented_null_output, outcome,
                 TypeGotBy(step.op) ? SituationId::kTypedGetters : InFunction(step.op));
    return true;
  }
  if (step.op == Op::kContextSet) {
    said.DepartsWith(
        id::cmap_context_set_untouched, outcome,
        "the library must not dereference the context, which need not be a valid pointer");
  }
  // Our own buffer ends at a guard page, but a driver's lies in its heap, whose layout then decides
  // how the driver ends. Earlier calls may have damaged that heap too.
  const bool overflows = MayOverflowEmptyBuffer(state, step);
  const bool is_driver = state.options.is_driver;
  if (kind != EndingKind::kCrash && is_driver && overflows) {
    said.DepartsWith(id, EndingName(EndingKind::kCrash),
                     fmt::format("the driver died in cmap_get ({})", outcome),
                     SituationId::kEmptyBuffer);
    return true;
  }
  said.Departs(id, outcome,
               fmt::format("the run ended in {}: {}{}", NameOfCall(step.op), outcome,
                           outcome.ends_with(detail) ? "" : " " + std::string(detail)),
               overflows || (is_driver && GetsIntoEmptyBuffer(step)) ? SituationId::kEmptyBuffer
                                                                     : SituationId::kUsual);
  return true;
}

// Judges a request that never returned.
void JudgeBlockedRequest(const ServiceModel& service, const Call& call) {
  const FunctionRow& row = FunctionClauses(call.step->op);
  const bool asks = AsksService(call.step->op);
  if (asks && (call.surely_dead || call.died || service.SurelyDead() ||
               call.hits().Has(FaultMeaning::kCuts))) {
    return call.DepartsWith(row.dead, "blocked", "the service is gone");
  }
  if (asks && (call.perhaps_stopped || service.PerhapsStopped())) {
    return call.Records(id::undocumented_stopped_service, "waits");
  }
  const bool large = call.step->op == Op::kGet && call.step->buffer_size.value_or(0) >= kMebibyte;
  call.DepartsWith(row.returns, "blocked", "the call never returns",
                   large ? SituationId::kHugeBuffer : SituationId::kUsual);
}

// Blames the last call if a real service ended by itself. No request may end it.
void JudgeServiceEnd(RunState& state, std::string_view detail, const Operation* last_call) {
  if (last_call == nullptr || !detail.starts_with(kServiceEnded.substr(1))) return;
  const std::string_view id = ClauseOf(*last_call->step);
  if (id.empty()) return;
  StepObserver(state.observations, *last_call)
      .DepartsWith(id, detail,
                   fmt::format("the service terminated on its own, during or before {}",
                               NameOfCall(last_call->step->op)));
}

bool JudgeBlocked(RunState& state) {
  const Call* call = state.Running();
  if (call == nullptr) return false;
  const Op op = call->step->op;
  if (op == Op::kPoll) {
    JudgeBlockedPoll(state, *call);
    return call->step->duration_ns < 0;
  }
  if (op == Op::kDispatch) {
    JudgeBlockedDispatch(state, *call);
  } else if (IsLibraryCall(op)) {
    JudgeBlockedRequest(state.service, *call);
  }
  return IsLibraryCall(op);
}

}  // namespace

bool JudgeEnding(RunState& state, const History& history, const Operation* last_call) {
  const EndingKind kind = *history.ending;
  const std::string_view detail = history.ending_detail;
  if (kind == EndingKind::kFinished) {
    JudgeServiceEnd(state, detail, last_call);
    return state.calls.empty();
  }
  const bool may_be_signal = kind == EndingKind::kCrash || kind == EndingKind::kDeadlock;
  if (may_be_signal && EndedBySignal(history)) return true;
  const Operation* const open = state.calls.empty() ? last_call : state.calls.back().operation;
  if (open == nullptr) return false;
  const StepObserver said(state.observations, *open);
  const bool waits = kind == EndingKind::kDeadlock || kind == EndingKind::kStall;
  if ((waits || kind == EndingKind::kLivelock) && open->hits.Repeats()) {
    said.LeavesOpen(ClauseOf(*open->step), EndingName(kind), std::string(kRetriesForEver));
    return true;
  }
  if (waits && state.options.live && state.Running() != nullptr && AsksService(open->step->op) &&
      !state.service.PerhapsDead() && MayWaitForBlockedService(history, *open)) {
    said.LeavesOpen(ClauseOf(*open->step), "blocked", std::string(kServiceAwaitsByte));
    return true;
  }
  if (waits) return JudgeBlocked(state);
  return JudgeBreakdown(state, said, *open->step, kind, detail);
}

}  // namespace judge
}  // namespace cmapsim
