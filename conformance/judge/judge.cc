#include "conformance/judge/judge.h"

#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <span>
#include <string>
#include <utility>

#include "conformance/judge/aftermath.h"
#include "conformance/judge/concurrent/judge_history.h"
#include "conformance/judge/history.h"
#include "conformance/judge/sequential/rules.h"
#include "conformance/judge/sequential/terminations.h"
#include "conformance/judge/sequential/walk.h"
#include "conformance/judge/timing.h"

namespace cmapsim {
inline namespace judge {
namespace {

std::vector<Observation> BlameHarnessForTrace(int32_t step, std::string detail) {
  return {{id::harness_trace,
           {},
           "does not fit the plan",
           Conformity::kDeparts,
           step,
           std::move(detail),
           /*adds_to_outcome=*/true}};
}

// Tells whether the search for an order can judge the run. A trace in real time does not show when
// changes of other clients took effect. The search does not know the keys that a real daemon has
// and changes by itself, nor its reactions.
bool OrderCanBeSearched(const RunState& state) {
  const bool live = state.options.live;
  if ((live && !state.options.in_world) || IsOnlySimulated(state.plan)) return false;
  const auto may_see = [](const Step* step) {
    return step->op == Op::kTrackAdd || (step->key && step->key->starts_with("runtime."));
  };
  const auto causes = [](const Step* step) { return CausesReaction(*step); };
  if (std::ranges::any_of(state.steps, causes) && std::ranges::any_of(state.steps, may_see))
    return false;
  return std::all_of(state.steps.begin(), state.steps.end(), [live](const Step* step) {
    const bool own_key =
        step->key ? step->key->starts_with("test.") : EffectOf(step->op) != OpEffect::kTracks;
    return IsModelled(*step) && (own_key || !live);
  });
}

// Judges the lines that no model can follow. The call that had the fault gets
// one observation; without such a call, the next one does. No fault excuses a crash, an exit or a
// hang.
void JudgeOnlyBreakdown(RunState& state, const History& history, size_t from) {
  const Step* injected = state.calls.empty() ? nullptr : state.calls.back().step;
  const Step* last = injected;
  bool told = false;
  for (const Moment& moment : std::span(history.moments).subspan(from)) {
    const TraceEvent& event = *moment.event;
    if (event.mark == '>') last = moment.step;
    if (injected == nullptr) injected = last;
    const bool over = event.mark == '=' || (event.mark == '<' && moment.step == injected);
    if (injected == nullptr || !over || std::exchange(told, true) || !IsLibraryCall(injected->op))
      continue;
    state.observations.Add(
        {ClauseOf(*injected), SituationId::kFaultInCall, std::string(event.word),
         Conformity::kUnknown, injected->id,
         "the plan contains a fault or a step whose effect the manual pages do not specify"});
  }
  const EndingKind kind = history.ending.value_or(EndingKind::kFinished);
  if (kind != EndingKind::kCrash && kind != EndingKind::kExit && kind != EndingKind::kHang) return;
  if (last == nullptr || !IsLibraryCall(last->op)) return;
  StepObserver(state.observations, last->id)
      .Departs(ClauseOf(*last), BreakdownOutcome(kind, history.ending_detail),
               fmt::format("the run ended in {}: {} {}", NameOfCall(last->op), EndingName(kind),
                           history.ending_detail),
               SituationId::kAfterFault);
}

// Judges the lines from `from` on, which the walk cannot follow.
std::vector<Observation> JudgeRemainingLines(RunState& state, History& history, size_t from) {
  const auto misfits = [](const Moment& moment) { return moment.kind == Moment::Kind::kMisfit; };
  if (!OrderCanBeSearched(state)) {
    JudgeOnlyBreakdown(state, history, from);
  } else if (!history.ending || std::ranges::any_of(history.moments, misfits)) {
    return BlameHarnessForTrace(-1, "the calls and returns in the trace do not match");
  } else {
    JudgeHistory(state.observations, history, static_cast<int32_t>(from), state.options.live);
  }
  return state.observations.Take();
}

// Judges the arguments that the client has read again at the end of a callback. They must be valid
// until then, whatever the callback or another task has called meanwhile.
void JudgeChangedArguments(const History& history, std::vector<Observation>& observations) {
  constexpr std::pair<std::string_view, std::string_view> kClauses[] = {
      {"key", id::cmap_track_add_callback_key_name},
      {"new", id::cmap_track_add_callback_new_value},
      {"old", id::cmap_track_add_callback_old_value}};
  for (const Moment& moment : history.moments) {
    // After a fault outside the contract nothing is judged, because a forged length may reach into
    // memory that the library uses for other things.
    if (moment.fault != nullptr && !IsInContract(*moment.fault)) return;
    if (moment.kind != Moment::Kind::kBack || !moment.operation) continue;
    const std::string_view changed = moment.event->Field("changed");
    for (const auto& [name, clause] : kClauses) {
      if (changed.find(name) == changed.npos) continue;
      observations.push_back(
          {.clause = clause,
           .situation = {},
           .outcome = "changed during the callback",
           .conformity = Conformity::kDeparts,
           .step = history.operations[moment.operation].step->id,
           .detail = "the data passed to the callback was overwritten before the callback returned",
           .adds_to_outcome = true,
           .aspect = ObservationTopic::kCallback,
           .operation = static_cast<int32_t>(moment.operation.number())});
    }
  }
}

// No model follows a callback in a thread of the library, so nothing else of the run is judged.
std::optional<Observation> JudgeStrayCallback(const History& history) {
  const auto stray = std::ranges::find(history.moments, Moment::Kind::kMisfit, &Moment::kind);
  if (stray == history.moments.end() || !stray->is_stray_callback) return std::nullopt;
  return Observation{.clause = id::cmap_dispatch_dispatches,
                     .situation = {},
                     .outcome = "a callback on another thread",
                     .conformity = Conformity::kDeparts,
                     .step = stray->event->step,
                     .detail =
                         "a callback ran on another thread; expected it to run on the thread that "
                         "called cmap_dispatch",
                     .aspect = ObservationTopic::kCallback};
}

// Judges the run once, with the assumptions of the state.
std::vector<Observation> JudgeOnce(RunState& state, History& history, std::string_view trace) {
  state.observations.Reserve(2 * history.moments.size());
  if (!WalkFollows(state.plan)) return JudgeRemainingLines(state, history, 0);
  SequentialJudge walk(state, history);
  size_t lines = 0;
  for (const Moment& moment : history.moments) {
    ++lines;
    if (moment.fault != nullptr && !IsInContract(*moment.fault)) {
      return JudgeRemainingLines(state, history, lines);
    }
    if (const TraceEvent& event = *moment.event; !walk.Next(moment)) {
      return BlameHarnessForTrace(
          event.step,
          fmt::format(
              "line {} of the API-level trace ({} {} {}) is inconsistent with the lines before it",
              lines, event.mark, event.step, event.word));
    }
    // Stop here: the judge has lost track of the run, so it cannot judge later lines.
    if (state.derailed) return state.observations.Take();
  }
  if (!history.ending) return BlameHarnessForTrace(-1, "the trace does not say how the run ended");
  state.observations.Of(ObservationTopic::kMissingEvent, [&] { state.lost.Judge(); });
  state.observations.Of(ObservationTopic::kLeftovers,
                        [&] { JudgeLeftovers(state, history, trace); });
  JudgeGrowth(state);
  return state.observations.Take();
}

// How badly assumptions explain a run: by its new departures, and then by known harm of failed
// calls and by differences from corosync.
std::pair<int64_t, int64_t> CostOfAssumptions(const std::vector<Observation>& observations,
                                              const Expectations& known) {
  std::pair<int64_t, int64_t> misfit;
  for (const Observation& seen : observations) {
    if (seen.conformity == Conformity::kUndocumented) {
      misfit.second +=
          CorosyncExpectations().Accepts(seen.clause, seen.situation, seen.outcome) ? 0 : 1;
    }
    if (seen.conformity != Conformity::kDeparts) continue;
    if (seen.situation.row().parameter == SituationParameter::kFailedCall) {
      ++misfit.second;
    } else if (!known.Accepts(seen.clause, seen.situation, seen.outcome)) {
      ++misfit.first;
    }
  }
  return misfit;
}

// Drops what does not depart, and marks the departures as unknown. They prove nothing if the run
// has more possible assumptions than were tried.
void MarkDeparturesUnknown(std::vector<Observation>& observations) {
  std::erase_if(observations,
                [](const Observation& seen) { return seen.conformity != Conformity::kDeparts; });
  for (Observation& seen : observations) {
    seen.conformity = Conformity::kUnknown;
    seen.situation = SituationId::kTooManyOrders;
  }
}

}  // namespace

std::vector<Observation> Judge(const Plan& plan, std::string_view trace,
                               const JudgeOptions& options) {
  constexpr int kMostWalks = 128;
  const auto events = ParseTrace(trace);
  if (!events) return BlameHarnessForTrace(-1, "the trace has a malformed line");
  const Expectations& known = options.known != nullptr ? *options.known : CorosyncExpectations();
  const PlanSteps steps(plan);
  Assumptions assumed;
  std::vector<Observation> best;
  std::optional<std::pair<int64_t, int64_t>> least;
  for (int walks = 1;; ++walks) {
    History history = ReadHistory(steps, plan.faults, *events);
    history.plan = &plan;
    if (auto seen = JudgeTermination(history, trace, options)) return *std::move(seen);
    if (auto stray = JudgeStrayCallback(history)) return {*std::move(stray)};
    RunState state(plan, steps, options, assumed);
    std::vector<Observation> seen = JudgeOnce(state, history, trace);
    JudgeChangedArguments(history, seen);
    JudgeTimes(history, options, seen);
    AttributeToFailedCalls(history, known, seen);
    MarkUnknownAfterHandlerCall(history, known, seen);
    JudgeProcess(history, options, seen);
    MarkDispatchRows(history, seen);
    const bool has_more = assumed.Next();
    if (!has_more && !least) return seen;
    if (const auto misfit = CostOfAssumptions(seen, known); !least || misfit < *least) {
      least = misfit;
      best = std::move(seen);
    }
    if (!has_more || *least == std::pair<int64_t, int64_t>()) return best;
    if (walks < kMostWalks) continue;
    if (least->first > 0) MarkDeparturesUnknown(best);
    return best;
  }
}

Observation JudgeLostService(const Plan& plan, std::string_view how) {
  const auto last = std::find_if(plan.steps.rbegin(), plan.steps.rend(), [](const Step& step) {
    return !IsOtherStep(step) && !ClauseOf(step).empty();
  });
  const bool found = last != plan.steps.rend();
  return {found ? ClauseOf(*last) : FunctionClauses(Op::kInitialize).returns,
          {},
          fmt::format("{}{}", kServiceEnded.substr(1), how),
          Conformity::kDeparts,
          found ? last->id : -1,
          "the service failed while cmapsim was setting up the keys before the run, or restoring "
          "them afterwards",
          /*adds_to_outcome=*/true};
}

}  // namespace judge
}  // namespace cmapsim
