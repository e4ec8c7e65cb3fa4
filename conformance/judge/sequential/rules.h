// The rules of the manual pages, by which the walk (walk.h) judges each call, callback and ending.
//
//   JudgeGet(state, call);               // the call has returned, and has left state.calls
//   JudgeBlockedDispatch(state, call);   // the run ended in it, as a deadlock or a stall
//
// Each Judge function compares what happened with the judge's model in `state`, adds observations
// that conform or depart, and updates the model.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "conformance/judge/function_clauses.h"
#include "conformance/judge/sequential/callback_match.h"
#include "conformance/judge/sequential/run_state.h"
#include "conformance/spec/clause_ids.h"

namespace cmapsim {
inline namespace judge {

// judge_connection.cc: connections, their contexts and descriptors.
void JudgeInitialize(RunState& state, const Call& call);
// Marks the handle in a connection's slot as unknown, after a failed initialize or finalize.
void MarkHandleUnknown(RunState& state, int32_t slot);
void JudgeFinalize(RunState& state, const Call& call);
void JudgeFdGet(RunState& state, const Call& call);
// Judges a cmap_context_set or cmap_context_get.
void JudgeContext(RunState& state, const Call& call);
// Judges whether a poll found the connection's descriptor ready when it had to be.
void JudgePoll(RunState& state, const Call& call);
// Judges a poll of the connection's descriptor that never returned.
void JudgeBlockedPoll(RunState& state, const Call& call);

// judge_dispatch.cc: how many callbacks each type runs, its result, and whether it may block.
void JudgeDispatch(RunState& state, const Call& call);
// Judges a dispatch that never returned.
void JudgeBlockedDispatch(RunState& state, const Call& call);

// judge_callback.cc: whether a callback may run at all, and each of its arguments.
void JudgeCallback(RunState& state, Call& call, const TraceEvent& event);
// Returns the situation under which it is recorded whether a tracker of the key NULL gets events.
// The manual pages leave that open.
[[nodiscard]] SituationId NullKeySituation(const Tracker& t);

// judge_tracking.cc: cmap_track_add, cmap_track_delete.
void JudgeTrackAdd(RunState& state, const Call& call);
void JudgeTrackDelete(RunState& state, const Call& call);
// Marks the tracker as uncertain: the call failed, but the service may have added or deleted it.
void MarkTrackerUncertain(RunState& state, const Call& call);

// judge_map.cc: cmap_set, cmap_delete, cmap_inc, cmap_dec, cmap_get.
void JudgeChange(RunState& state, const Call& call);
void JudgeGet(RunState& state, const Call& call);
// Judges a change or a look-up of a key that surely does not exist.
void JudgeAbsentKey(const Call& call);

// judge_iteration.cc: cmap_iter_init, cmap_iter_next, cmap_iter_finalize.
void JudgeIterInit(RunState& state, const Call& call);
void JudgeIterNext(RunState& state, const Call& call);
void JudgeIterFinalize(RunState& state, const Call& call);
// Marks the iterator as uncertain: the call failed, but the service may have moved or finalized it.
void MarkIteratorUncertain(RunState& state, const Call& call);

// judge_value_form.cc: the type, length and final zero of a value that the model does not know.
void JudgeFormOfGet(const RunState& state, const Call& call);
// Judges what a successful cmap_iter_next has returned, and the cmap_get of its step.
void JudgeFormOfListedKey(const RunState& state, const Call& call);
void JudgeFormOfCallback(const RunState& state, const Call& call, const Callback& cb);

// judge_other_map.cc: calls on the map of statistics.
void JudgeOtherMap(RunState& state, const Call& call);
// Judges a callback of a tracker of statistics.
void JudgeStatisticCallback(StatisticWatches& watches, const Call& call, const TraceEvent& event);
// Reports the callbacks for statistics that a successful dispatch ALL should have run and did not.
void JudgeStatisticsDispatch(StatisticWatches& watches, const Call& call);

// judge_ending.cc. Judges how the run ended, such as by a crash or in a call that never returned.
// Returns false if the ending does not fit the trace before it.
[[nodiscard]] bool JudgeEnding(RunState& state, const History& history, const Operation* last_call);

// judge_leftovers.cc. Judges the descriptors, files and memory left after all was finalized.
void JudgeLeftovers(RunState& state, const History& history, std::string_view trace);
// Notes the library's memory if the sleep shows it. JudgeGrowth compares such readings.
void RecordMemoryUse(RunState& state, const History& history, const Call& sleep);
void JudgeGrowth(RunState& state);

// judge_process.cc. Records what a library does to the program's process: what its calls have
// changed (sim/plan/client/process_state.h), and whether it holds back a signal that comes in a
// wait.
void JudgeProcess(const History& history, const JudgeOptions& options,
                  std::vector<Observation>& observations);

// judge_faults.cc. Judges an error that a fault explains, and applies what the call may have done.
// Returns false if the usual rules must judge the call.
[[nodiscard]] bool JudgedByFault(RunState& state, Call& call);

// --- asynchronous.cc: steps of the peer and the service that are in flight, in live runs

// Notes that a step with `after` is in flight, because the client has reached it.
void BeginPendingStep(RunState& state, const Step& step);
// Completes a step in flight at its "@" line, and applies its change of a key to the model. Returns
// false if the caller must apply the step: it was not in flight, or it is one of the service.
bool EndPendingStep(RunState& state, const Step& step, bool succeeded, Nanos now_ns);
// If the callback reports the change of a step in flight, applies it to the model and returns true.
bool ApplyPendingChangeShownBy(RunState& state, const Callback& cb, Nanos now_ns);
// Marks the key that `step` changes as doubtful if a step in flight changes it too.
void DoubtKeyIfRaced(RunState& state, const Step& step);

// --- judge_calls.cc: what several pages have in common

// Returns the situation for the kind of invalid handle that the call got.
[[nodiscard]] SituationId InvalidHandleSituation(const Call& call);
// Tells whether this is an invalid handle that libqb 2.0.6 does not check: one whose upper 32 bits
// are all ones. libqb then uses the entry that the lower 32 bits name.
[[nodiscard]] bool IsUncheckedHandle(const std::optional<uint64_t>& raw);

// Judges the result of a call whose handle belongs to no live connection.
void JudgeInvalidHandle(RunState& state, const Call& call);

// Judges the result if the service is gone, or may be. Returns true if nothing else is to be
// judged.
[[nodiscard]] bool JudgedWithoutService(RunState& state, const Call& call);

// Notes what the result shows about the handle and the connection, which are both valid.
void JudgeHandleAndConnection(const Call& call);

// Judges a call that must return CS_OK.
void JudgeOk(const Call& call);

// Records the result of a call that got NULL in place of an output.
void RecordNullOutput(const Call& call);
// Records whether a failed call touched its outputs.
void RecordOutputsAfterError(const Call& call);

}  // namespace judge
}  // namespace cmapsim
