#include "conformance/judge/function_clauses.h"

#include <algorithm>
#include <array>
#include <limits>
#include <vector>

#include "conformance/spec/clause.h"
#include "conformance/spec/clause_ids.h"
#include "sim/plan/operations.h"

namespace cmapsim {
inline namespace judge {
namespace {

struct OperationClauses {
  FunctionRow row;
  std::string_view shortcut;
  std::array<std::string_view, static_cast<size_t>(ValueType::kBinary) + 1> types;
};

OperationClauses FindClauses(Op op) {
  OperationClauses found;
  if (!IsLibraryCall(op)) return found;
  // The first operation with this page gives the function's name; its typed shortcuts come later.
  size_t first = 0;
  while (kOperations[first].page != PageOf(op)) ++first;
  const std::string function = "cmap_" + std::string(kOperations[first].name);
  const auto id = [&](const char* topic, std::string_view type = {}) -> std::string_view {
    const Clause* clause = ClauseRegister::Get().Find(function + topic + std::string(type));
    return clause != nullptr && clause->judged_as.empty() ? clause->id : std::string_view();
  };
  found.row = {.function = function,
               .returns = id(".returns"),
               .handle = SendsRequest(op) && UsesConnection(op) ? id(".handle") : "",
               .dead = NeedsService(op) ? id(".errors.CS_ERR_LIBRARY") : "",
               .unspecified = id(".unspecified"),
               .not_exist = id(".not_exist"),
               .read_only = id(".read_only")};
  found.shortcut = id(".shortcuts.", ValueTypeName(RowOf(op).type));
  for (size_t type = 1; type < found.types.size(); ++type) {
    found.types[type] = id(".types.", ValueTypeName(static_cast<ValueType>(type)));
  }
  return found;
}

const OperationClauses& ClausesOf(Op op) {
  static const std::vector<OperationClauses> all = [] {
    std::vector<OperationClauses> found(kOperations.size());
    for (size_t i = 0; i < found.size(); ++i) found[i] = FindClauses(static_cast<Op>(i));
    return found;
  }();
  return all[static_cast<size_t>(op)];
}

}  // namespace

const FunctionRow& FunctionClauses(Op op) { return ClausesOf(op).row; }

Situation InFunction(Op op) { return {SituationId::kFunction, FunctionClauses(op).function}; }

std::string_view ShortcutClause(Op op) { return ClausesOf(op).shortcut; }

std::string_view TypeClause(Op op, ValueType type) {
  return ClausesOf(op).types[static_cast<size_t>(type)];
}

std::string_view EventClause(int32_t event) {
  if (event == kTrackAdd) return id::cmap_track_add_track_type_add;
  if (event == kTrackDelete) return id::cmap_track_add_track_type_delete;
  return id::cmap_track_add_track_type_modify;
}

std::string_view ClauseOf(const Step& step) {
  if (step.op == Op::kPoll) return id::cmap_fd_get_poll;
  if (step.op != Op::kDispatch) return FunctionClauses(step.op).returns;
  if (step.mode == kDispatchOne) return id::cmap_dispatch_one;
  if (step.mode == kDispatchAll) return id::cmap_dispatch_all;
  if (step.mode == kDispatchBlocking) return id::cmap_dispatch_blocking;
  if (step.mode == kDispatchOneNonblocking) return id::cmap_dispatch_one_nonblocking;
  return id::cmap_dispatch_possible_types;
}

void JudgeExcused(const StepObserver& said, const Operation& call, Excuse excuse) {
  const std::string_view returns = FunctionClauses(call.step->op).returns;
  const bool dispatches = call.step->op == Op::kDispatch;
  if (excuse == Excuse::kOpenCode) {
    return said.LeavesOpen(
        returns, call.result,
        call.interrupts
            ? "the manual pages do not say that a signal handler may call the library"
            : "the injected errno cannot occur in practice, so no error code is specified for it");
  }
  if (dispatches) {
    const Clause* const listed =
        ClauseRegister::Get().Find(std::string(kDispatchErrorClauses).append(call.result));
    return said.Conforms(listed != nullptr ? listed->id : returns,
                         DispatchOutcome(call.result, call.callbacks), SituationId::kFaultInCall);
  }
  said.Conforms(returns, "an error",
                call.hits.Has(FaultMeaning::kAnswers) ? SituationId::kAnsweredWithError
                                                      : SituationId::kFaultInCall);
}

Nanos MostEventDelay(const Plan& plan, int64_t events_before, bool live, Nanos rest_ns) {
  // A real daemon sends a delayed event at the next tick of a timer.
  constexpr Nanos kTick = 10 * kMillisecond;
  constexpr Nanos kMost = std::numeric_limits<Nanos>::max() / 4;
  Nanos delay_ns = 0;
  Nanos away_ns = 0;  // how long the service may be unable to send due events
  for (const Fault& fault : plan.faults) {
    if (MeaningOf(fault.kind) == FaultMeaning::kPauses ||
        (live && RowOf(fault.kind).Delays(FaultCounts::kConnections))) {
      away_ns = std::min(away_ns + std::min(fault.delay_ns, kMost), kMost);
    }
    if (MeaningOf(fault.kind) != FaultMeaning::kDelaysEvents) continue;
    // If the fault repeats, sum the delays, because each event also waits for the earlier ones.
    const bool each = fault.nth == 0 || fault.from > 0 || fault.one_in > 0;
    for (int64_t i = 0; i <= (each ? events_before : 0); ++i) {
      delay_ns = std::min(delay_ns + std::min(fault.delay_ns, kMost), kMost);
    }
  }
  if (delay_ns + rest_ns == 0) return 0;
  return delay_ns + rest_ns + away_ns + (live && delay_ns > 0 ? kTick : 0);
}

bool IsDispatchType(int32_t mode) {
  return mode >= kDispatchOne && mode <= kDispatchOneNonblocking;
}

bool MayReturn(int32_t mode, std::string_view result, int32_t callbacks) {
  if (mode == kDispatchOne) return result == "CS_OK" && callbacks > 0;
  if (mode == kDispatchAll) return result == "CS_OK";
  if (mode != kDispatchOneNonblocking || callbacks > 1) return false;
  return result == (callbacks == 1 ? "CS_OK" : "CS_ERR_TRY_AGAIN");
}

bool MayWait(int32_t mode, int32_t callbacks) {
  return mode == kDispatchBlocking || (mode == kDispatchOne && callbacks == 0);
}

std::string NameOfCall(Op op) {
  return IsLibraryCall(op) ? FunctionOf(op) : std::string(OpName(op));
}

std::string DispatchOutcome(std::string_view result, int32_t callbacks) {
  return std::string(result) + (callbacks == 0   ? ", 0 callbacks"
                                : callbacks == 1 ? ", 1 callback"
                                                 : ", several callbacks");
}

std::string BreakdownOutcome(EndingKind kind, std::string_view detail) {
  std::string outcome(EndingName(kind));
  const bool told = kind == EndingKind::kCrash || kind == EndingKind::kExit;
  if (told && !detail.empty()) outcome.append(" ").append(detail.substr(0, detail.find(' ')));
  return outcome;
}

}  // namespace judge
}  // namespace cmapsim
