#include <fmt/format.h>

#include "conformance/judge/sequential/rules.h"

namespace cmapsim {
inline namespace judge {
namespace {

// Judges a call that must return CS_OK. If it fails beside another connection, the clause about
// several connections is broken.
void JudgeConnected(const RunState& state, const Call& call) {
  const bool another = !state.open_by_name.empty();
  const bool by_map = call.step->op == Op::kInitializeMap;
  if (call.Ok() && another && by_map)
    call.ConformsOnce(id::cmap_initialize_map_several, "beside another");
  if (call.Ok() || !another) return JudgeOk(call);
  call.Departs(by_map ? id::cmap_initialize_map_several : id::cmap_initialize_several, call.result,
               fmt::format("expected CS_OK while another connection is open, got {}", call.result));
}

// Judges a request for a map other than the two that the page lists. It must fail.
void JudgeUnknownMap(const Call& call) {
  if (call.Ok()) {
    return call.Departs(id::cmap_initialize_map_map, "CS_OK",
                        "expected an error for a map that the manual page does not list");
  }
  call.Conforms(id::cmap_initialize_map_map, "an error");
  call.Records(id::undocumented_unknown_map, call.result);
}

void JudgeNewHandle(RunState& state, const Call& call, std::string_view name) {
  const std::string_view id = call.step->op == Op::kInitializeMap
                                  ? id::cmap_initialize_map_handle_identifies
                                  : id::cmap_initialize_handle_identifies;
  if (!state.open_by_name.contains(name)) return call.Conforms(id, "a new handle");
  call.DepartsWith(id, "the handle of another connection",
                   fmt::format("the new handle {} already belongs to an open connection", name));
  state.derailed = true;
}

// cmap_finalize(3) names the error for every handle that is not valid.
void JudgeFinalizeInvalid(RunState& state, const Call& call) {
  const SituationId situation = InvalidHandleSituation(call);
  call.Expects(id::cmap_finalize_bad_handle, "CS_ERR_BAD_HANDLE", call.result, situation);
  const bool closed_another =
      call.Ok() || (call.result != "CS_ERR_BAD_HANDLE" && IsUncheckedHandle(call.step->raw_handle));
  if (closed_another && !call.handle_of_finalized) state.derailed = true;
}

bool IsReady(std::string_view ready) {
  return ready.find("in") != std::string_view::npos ||
         ready.find("hup") != std::string_view::npos || ready.find("err") != std::string_view::npos;
}

// The situation depends on the transport, because the two poll different descriptors.
SituationId ServiceGoneSituation(const RunState& state) {
  return state.plan.transport == Transport::kSocket ? SituationId::kServiceGoneOverSockets
                                                    : SituationId::kServiceGone;
}

void ReportPollMissedDeath(const RunState& state, const Call& call) {
  call.DepartsWith(
      id::cmap_fd_get_poll, "not ready though the service is gone",
      "poll does not report the descriptor as ready, although cmap_dispatch would not block",
      ServiceGoneSituation(state));
}

}  // namespace

void MarkHandleUnknown(RunState& state, int32_t slot) {
  state.unknown_handles.insert(slot);
  for (Connection& c : state.connections) {
    if (c.slot == slot) c.modelled = c.modelled && c.finalized;
  }
}

void JudgeInitialize(RunState& state, const Call& call) {
  const Step& step = *call.step;
  if (step.null_output) return RecordNullOutput(call);
  if (JudgedWithoutService(state, call)) return;
  const bool by_map = step.op == Op::kInitializeMap;
  const int32_t map = by_map ? step.mode : 0;
  if (map < 0 || map > kStatsMap) {
    JudgeUnknownMap(call);
  } else if (step.user != 0 || step.group != 0) {
    if (const auto is_admitted = IsAdmitted(step, state.map))
      call.Expects(id::cmap_keys_uidgid, *is_admitted ? "CS_OK" : "CS_ERR_ACCESS", call.result);
  } else {
    JudgeConnected(state, call);
  }
  if (!call.Ok()) return MarkHandleUnknown(state, step.connection);
  state.unknown_handles.erase(step.connection);
  JudgeNewHandle(state, call, call.Output("handle"));
  Connection& c = state.connections.emplace_back();
  c.slot = step.connection;
  c.name = call.Output("handle");
  state.last_of_slot[c.slot] = &c;
  state.open_by_name.insert(c.name);
  c.map = map;
  c.by_map = by_map;
  c.modelled = map == 0;
  c.epoch = state.service.epoch();
  c.had_failed_call = call.hits().HasErrno();
  state.statistic_watches.OnConnectionOpened(call.outputs->at_ns);
}

void JudgeFinalize(RunState& state, const Call& call) {
  if (call.connection == nullptr) return JudgeFinalizeInvalid(state, call);
  JudgeOk(call);
  // The connection counts as finalized even if the call failed, because its state is then unknown.
  state.Finalize(*call.connection);
  if (call.Ok()) state.statistic_watches.OnConnectionClosed(call.outputs->at_ns);
}

// Contexts need no service, so a dead service excuses no error.
void JudgeContext(RunState& state, const Call& call) {
  const Step& step = *call.step;
  if (call.connection == nullptr) return JudgeInvalidHandle(state, call);
  const bool sets = step.op == Op::kContextSet;
  if (!sets && step.null_output) return RecordNullOutput(call);
  JudgeOk(call);
  // Plans pass a number as the context, not a valid pointer, so the library must not follow it.
  if (sets && call.Ok()) {
    call.ConformsOnce(id::cmap_context_set_untouched, "taken");
  } else if (sets) {
    call.Departs(id::cmap_context_set_untouched, call.result,
                 "expected CS_OK, because the library must accept any pointer as the context");
  }
  if (!call.Ok()) return;
  std::optional<uint64_t>& context = call.connection->context;
  if (sets) {
    context = step.context;
    return;
  }
  const std::string_view got = call.Output("context");
  if (!context) {
    return call.Records(id::undocumented_context_unset, got == "0" ? "NULL" : "something");
  }
  const std::string expected = std::to_string(static_cast<int64_t>(*context));
  if (got == expected) return call.Conforms(id::cmap_context_get_returns_context, "as set");
  call.Departs(id::cmap_context_get_returns_context, "another",
               fmt::format("expected {}, got {}", expected, got));
}

void JudgeFdGet(RunState& state, const Call& call) {
  if (call.step->null_output) return RecordNullOutput(call);
  if (call.connection == nullptr) return JudgeInvalidHandle(state, call);
  JudgeOk(call);
  if (call.Ok() && !call.Output("fd").starts_with("fd")) {
    call.DepartsWith(id::cmap_fd_get_poll, "no descriptor",
                     fmt::format("cmap_fd_get returned fd={}", call.Output("fd")));
  }
}

void JudgePoll(RunState& state, const Call& call) {
  if (call.connection == nullptr || !call.Ok()) return;
  Connection& c = *call.connection;
  if (!c.modelled) return;
  if (call.Output("ready").find("nval") != std::string_view::npos) {
    return call.DepartsWith(id::cmap_fd_get_poll, "no descriptor", "poll returned POLLNVAL");
  }
  const bool ready = IsReady(call.Output("ready"));
  c.was_ready = ready;
  // Judge nothing if a signal has ended the poll. The descriptor also promises nothing once a
  // system call of its connection has failed.
  if (call.Output("ready") == "failed" || (c.had_failed_call && (ready || c.epoch == kNone)))
    return;
  if (call.surely_dead && !ready) return ReportPollMissedDeath(state, call);
  if (call.surely_dead || call.died) {
    return call.Conforms(id::cmap_fd_get_poll, ready ? "ready" : "not ready",
                         ServiceGoneSituation(state));
  }
  if (state.service.PerhapsDead(c.epoch)) return;
  const Nanos now_ns = call.outputs->at_ns;
  const Pending pending = state.delivery.PendingAt(c, now_ns);
  if (pending.due > 0) {
    if (ready) return call.Conforms(id::cmap_fd_get_poll, "ready");
    // An event that arrived just as the poll timed out may have been too late for it. A live trace
    // does not show that instant, so there only events that were due before the poll count.
    const Nanos due_by_ns = state.options.live ? call.begun_ns : now_ns - 1;
    if (call.at_begin.due > 0 || state.delivery.CountDue(c, due_by_ns) > 0) {
      state.lost.NoteSkippedEvents(call, id::cmap_fd_get_poll, "not ready with a callback pending",
                                   due_by_ns);
    }
    return;
  }
  if (!ready) return call.Conforms(id::cmap_fd_get_poll, "not ready");
  if (pending.waiting > 0 || !state.under_way.empty()) return;
  if (state.delivery.IsHeldUpAfter(call.begun_ns)) return;
  if (pending.stale_events > 0)
    return call.Records(id::undocumented_fd_get_deleted_tracker, "ready");
  call.DepartsWith(id::cmap_fd_get_poll, "ready without a callback pending",
                   "poll reports the descriptor as readable, but cmap_dispatch would block");
}

void JudgeBlockedPoll(RunState& state, const Call& call) {
  if (call.connection == nullptr) return;
  const Connection& c = *call.connection;
  if (!c.modelled || (c.had_failed_call && c.epoch == kNone)) return;
  if (state.service.SurelyDead(c.epoch)) return ReportPollMissedDeath(state, call);
  if (const Nanos end_ns = state.delivery.EndOfWait(); state.delivery.CountDue(c, end_ns) > 0) {
    return state.lost.NoteSkippedEvents(call, id::cmap_fd_get_poll,
                                        "not ready with a callback pending", end_ns);
  }
  call.Conforms(id::cmap_fd_get_poll, "not ready");
}

}  // namespace judge
}  // namespace cmapsim
