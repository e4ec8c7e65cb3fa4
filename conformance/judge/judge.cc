#include "conformance/judge/judge.h"

#include <span>
#include <string>
#include <utility>

#include "conformance/judge/concurrent/history.h"
#include "conformance/judge/concurrent/judge_history.h"
#include "conformance/judge/sequential/after_fault.h"
#include "conformance/judge/sequential/judge_leftovers.h"
#include "conformance/judge/sequential/run_state.h"
#include "conformance/judge/sequential/walk.h"
#include "sim/trace/trace.h"

namespace cmapsim::inline judge {
namespace {

std::vector<Observation> NotATrace(int32_t step, std::string detail) {
  Observation seen;
  seen.clause = "harness.trace";
  seen.outcome = "does not fit the plan";
  seen.conformity = Conformity::kDeparts;
  seen.step = step;
  seen.detail = std::move(detail);
  return {std::move(seen)};
}

std::string Describe(size_t line, const TraceEvent& event) {
  return "line " + std::to_string(line) + " of the API level: " + event.mark + " " +
         std::to_string(event.step) + " " + std::string(event.word) +
         " does not follow from the lines before it";
}

// Tells whether the library lacks the function. Then the call was never made.
bool IsNotOffered(const TraceEvent& call, const TraceEvent& next) {
  return call.mark == '>' && next.mark == '<' && next.step == call.step &&
         next.word == "NOT_OFFERED";
}

bool IsBeyondTheModel(const Plan& plan, const TraceEvent& event) {
  const Fault* fault = FaultOf(plan.faults, event);
  return fault != nullptr && !ModelFollows(*fault);
}

// The model of histories does not know the keys that a real daemon has and changes by itself.
bool KeepsToOwnKeys(const Plan& plan) {
  return std::ranges::all_of(StepsById(plan), [](const Step* step) {
    return step->key ? step->key->starts_with("test.") : EffectOf(step->op) != OpEffect::kTracks;
  });
}

// Judges the lines from `from` on, which the walk cannot follow. A trace in real time does not show
// when changes of other clients took effect, so it is not judged as a history.
std::vector<Observation> JudgeRest(RunState& state, const std::vector<TraceEvent>& events,
                                   size_t from) {
  const bool exact = !state.options.live || (state.options.in_world && KeepsToOwnKeys(state.plan));
  if (!exact || !HistoryKnows(state.plan)) {
    JudgeAfterFault(state, std::span(events).subspan(from));
  } else if (!JudgeHistory(state.observations, state.plan, events, static_cast<int32_t>(from))) {
    return NotATrace(-1, "its calls and returns do not fit together");
  }
  return state.observations.Take();
}

}  // namespace

std::vector<Observation> Judge(const Plan& plan, std::string_view trace,
                               const JudgeOptions& options) {
  const auto events = ParseTrace(trace);
  if (!events) return NotATrace(-1, "a line is not a trace line");
  RunState state(plan, options);
  state.observations.Reserve(2 * events->size());
  if (!ModelFollows(plan)) return JudgeRest(state, *events, 0);
  Walk walk(state);
  for (size_t i = 0; i < events->size(); ++i) {
    const TraceEvent& event = (*events)[i];
    if (IsBeyondTheModel(plan, event)) return JudgeRest(state, *events, i + 1);
    if (i + 1 < events->size() && IsNotOffered(event, (*events)[i + 1])) {
      if (!walk.SkipCall(event)) return NotATrace(event.step, Describe(i + 1, event));
      ++i;
      continue;
    }
    if (!walk.Next(event)) return NotATrace(event.step, Describe(i + 1, event));
    // The judge lost track of the run, so later lines mean nothing.
    if (state.derailed) return state.observations.Take();
  }
  if (!walk.Complete()) return NotATrace(-1, "the trace has no ending");
  state.lost.Judge();
  JudgeLeftovers(state, trace);
  return state.observations.Take();
}

}  // namespace cmapsim::judge
