#include <fmt/format.h>

#include "conformance/judge/sequential/rules.h"

namespace cmapsim {
inline namespace judge {

void JudgeHandleAndConnection(const Call& call) {
  if (call.connection == nullptr) return;
  const FunctionRow& row = FunctionClauses(call.step->op);
  const bool asks = AsksService(call.step->op);
  Connection& c = *call.connection;
  const std::string_view connects =
      c.by_map ? id::cmap_initialize_map_connects : id::cmap_initialize_connects;
  if (call.Ok()) {
    if (!row.handle.empty()) call.ConformsOnce(row.handle, call.result);
    if (asks && !c.answered) call.ConformsOnce(connects, "a request succeeds");
    c.answered = c.answered || asks;
  } else if (call.result == "CS_ERR_BAD_HANDLE" && !row.handle.empty()) {
    call.Departs(row.handle, call.result,
                 fmt::format("expected CS_OK from {}, because the handle is valid", row.function));
  } else if (call.result == "CS_ERR_LIBRARY" && asks && !c.answered) {
    call.DepartsWith(connects, call.result, "the first request on the new connection failed");
  }
}

void JudgeOk(const Call& call) {
  JudgeHandleAndConnection(call);
  call.Expects(FunctionClauses(call.step->op).returns, "CS_OK", call.result);
}

// No entry has the greatest number.
bool IsUncheckedHandle(const std::optional<uint64_t>& raw) {
  return raw && *raw >> 32 == 0xffff'ffff && *raw != UINT64_MAX;
}

SituationId InvalidHandleSituation(const Call& call) {
  if (call.handle_of_finalized) return SituationId::kFinalizedHandle;
  return IsUncheckedHandle(call.step->raw_handle) ? SituationId::kUncheckedHandle
                                                  : SituationId::kNeverIssuedHandle;
}

void JudgeInvalidHandle(RunState& state, const Call& call) {
  const FunctionRow& row = FunctionClauses(call.step->op);
  const SituationId situation = InvalidHandleSituation(call);
  const std::string_view id =
      call.handle_of_finalized ? id::cmap_finalize_handle_not_reused : row.returns;
  const Situation told = call.handle_of_finalized ? InFunction(call.step->op) : situation;
  if (!call.Ok()) {
    call.Conforms(id, "an error", told);
    // Record nothing after a fault: corosync treats this handle as that of a real connection, which
    // the fault may have broken.
    if (situation == SituationId::kUncheckedHandle && state.injected) return;
    return call.Records(id::undocumented_invalid_handle, call.result, {situation, row.function});
  }
  call.Departs(id, "CS_OK",
               call.handle_of_finalized ? "expected an error, because the handle has been finalized"
                                        : "expected an error for this invalid handle",
               told);
  // Stop judging, because it is unknown which connection the call acted on.
  state.derailed = true;
}

bool JudgedWithoutService(RunState& state, const Call& call) {
  const FunctionRow& row = FunctionClauses(call.step->op);
  const bool refused = call.result == "CS_ERR_LIBRARY";
  if (!call.surely_dead && !call.died) {
    if (!refused || !state.service.PerhapsDead()) return false;
    // A step that kills the service is in flight, and the error shows that it has taken effect.
    state.KillService();
  }
  if (refused) {
    call.Conforms(row.dead, call.result);
    call.Conforms(row.returns, "an error", SituationId::kServiceGone);
    return true;
  }
  // A library can refuse a long name without the service, so judge that result as usual.
  const std::optional<std::string>& key = call.step->key;
  if (call.result == "CS_ERR_NAME_TOO_LONG" && key && !KeyLengthFits(*key)) return false;
  // The service may have replied before it died during the call, so judge such a result as usual.
  if (!call.surely_dead && (call.Ok() || IsServiceReply(call.result))) return false;
  call.Departs(
      row.dead, call.result,
      fmt::format("expected CS_ERR_LIBRARY, because the service is gone; got {}", call.result));
  return true;
}

void RecordNullOutput(const Call& call) {
  if (call.surely_dead) return;
  call.Records(id::undocumented_null_output, call.result, InFunction(call.step->op));
}

void RecordOutputsAfterError(const Call& call) {
  if (call.Ok() || call.hits().kinds != 0) return;
  const std::string_view touched = call.Output("touched");
  call.Records(id::undocumented_outputs_after_error,
               touched.empty() ? "untouched" : fmt::format("touched: {}", touched),
               InFunction(call.step->op));
}

}  // namespace judge
}  // namespace cmapsim
