// Judges how a run ended. A call may block for ever only if its page allows it.
#include <fmt/format.h>

#include <string>

#include "conformance/judge/sequential/rules.h"

namespace cmapsim {
inline namespace judge {
namespace {

constexpr uint32_t kMebibyte = 1 << 20;

bool JudgeBreakdown(const StepObserver& said, const Step& step, std::string_view outcome,
                    std::string_view detail) {
  const std::string_view id = ClauseOf(step);
  if (id.empty()) return false;
  if (step.null_output) {
    said.Records("undocumented.null_output", outcome,
                 TypeGotBy(step.op) ? SituationId::kTypedGetters : InFunction(step.op));
    return true;
  }
  if (step.op == Op::kContextSet) {
    said.DepartsWith("cmap_context_set.untouched", outcome,
                     "the context points nowhere, and the library must not use it");
  }
  said.Departs(id, outcome,
               fmt::format("the run ended in {}: {}{}", OpName(step.op), outcome,
                           outcome.ends_with(detail) ? "" : " " + std::string(detail)),
               step.op == Op::kGet && step.buffer_size == 0 ? SituationId::kEmptyBuffer
                                                            : SituationId::kUsual);
  return true;
}

// Judges a request that never returned.
void JudgeBlockedRequest(const ServiceModel& service, const Call& call) {
  const FunctionRow& row = FunctionClauses(call.step->op);
  const bool asks = AsksService(call.step->op);
  if (asks && (call.surely_dead || call.died || service.SurelyDead())) {
    return call.DepartsWith(row.dead, "blocked", "the service is gone");
  }
  if (asks && (call.perhaps_stopped || service.PerhapsStopped())) {
    return call.Records("undocumented.stopped_service", "waits");
  }
  const bool large = call.step->op == Op::kGet && call.step->buffer_size.value_or(0) >= kMebibyte;
  call.DepartsWith(row.returns, "blocked", "the call never returns",
                   large ? SituationId::kHugeBuffer : SituationId::kUsual);
}

// Blames the last call if a real service ended by itself. No request may end it.
void JudgeServiceEnd(RunState& state, std::string_view detail, const Step* last_call) {
  if (last_call == nullptr || !detail.starts_with(kServiceEnded.substr(1))) return;
  const std::string_view id = ClauseOf(*last_call);
  if (id.empty()) return;
  StepObserver(state.observations, last_call->id)
      .DepartsWith(
          id, detail,
          fmt::format("the service ended by itself, in {} or before", OpName(last_call->op)));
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
  } else if (IsOfLibrary(op)) {
    JudgeBlockedRequest(state.service, *call);
  }
  return IsOfLibrary(op);
}

}  // namespace

bool JudgeEnding(RunState& state, EndingKind kind, std::string_view detail, const Step* last_call) {
  if (kind == EndingKind::kFinished) {
    JudgeServiceEnd(state, detail, last_call);
    return state.calls.empty();
  }
  if (kind == EndingKind::kDeadlock || kind == EndingKind::kStall) return JudgeBlocked(state);
  const Step* open = state.calls.empty() ? last_call : state.calls.back().step;
  return open != nullptr && JudgeBreakdown({state.observations, open->id}, *open,
                                           BreakdownOutcome(kind, detail), detail);
}

}  // namespace judge
}  // namespace cmapsim
