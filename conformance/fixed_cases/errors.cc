#include "conformance/fixed_cases/errors.h"

#include <algorithm>
#include <tuple>

#include "conformance/fixed_cases/breakdowns.h"
#include "conformance/fixed_cases/written_plans.h"
#include "conformance/judge/function_clauses.h"
#include "conformance/judge/history.h"
#include "conformance/spec/clause_filter.h"
#include "conformance/targets/daemon/service_offer.h"
#include "conformance/targets/jobs.h"
#include "conformance/targets/live/live_faults.h"
#include "sim/plan/fault.h"
#include "sim/plan/plan.h"
#include "sim/plan/trace/trace.h"

namespace cmapsim {
inline namespace fixed_cases {
namespace {

constexpr char kNoPlan[] = "cmapsim does not yet have a plan that causes this error code";

WrittenCase ErrorCase(const FunctionErrorCode& pair, const ErrorWitness& witness = {}) {
  return {.clause = pair.clause->id, .property = pair.property(witness.way), .plan = witness.path};
}

// Returns why the judged call shows nothing about the code. Empty: it shows something.
std::string WhyCallShowsNothing(const FunctionErrorCode& pair, const Plan& plan,
                                const History& history, const Operation& call) {
  if (call.step->raw_handle && call.result == "CS_ERR_BAD_HANDLE" && call.result != pair.code) {
    return "the library never returned the handle value that the plan uses";
  }
  bool injected = false;
  for (int32_t line = 0; line < std::ssize(history.moments); ++line) {
    const Fault* const fault = history.moments[static_cast<size_t>(line)].fault;
    if (fault == nullptr) continue;
    injected = true;
    // A signal, or a fault of the service, need not be injected in the judged call.
    if (!RowOf(fault->kind).OfHost() || fault->kind == FaultKind::kHostSignal) continue;
    if (line < call.called || line > call.returned) {
      return "the fault was injected outside the intended call";
    }
  }
  if (injected || plan.faults.empty()) return {};
  return pair.function + " made no call that matches the fault";
}

// Judges a call that did not return the plan's code. If a fault has hit it, the library may have
// recovered, or have chosen another code that the fault allows.
Conformity JudgeOtherOutcome(const Plan& plan, std::string_view trace, const Operation& call) {
  const bool lied = !std::ranges::all_of(plan.faults, &IsInContract);
  if (call.returned == kNotReturned || (call.hits.kinds == 0 && !lied)) return Conformity::kDeparts;
  Conformity conformity = lied ? Conformity::kUnknown : Conformity::kConforms;
  // The judge predicts no result for the service's own keys. They exist and may be read-only, so
  // CS_OK, and CS_ERR_ACCESS for a change, need no observation that explains them.
  bool is_explained =
      lied || call.Ok() || (ChangesKey(call.step->op) && call.result == "CS_ERR_ACCESS");
  for (const Observation& seen : Judge(plan, trace, {})) {
    if (seen.step != call.step->id || seen.aspect != ObservationTopic::kResult) continue;
    is_explained = is_explained || !call.step->key || seen.outcome == call.result ||
                   seen.clause == FunctionClauses(call.step->op).returns;
    if (seen.conformity == Conformity::kDeparts) return seen.conformity;
    if (seen.conformity == Conformity::kUnknown) conformity = seen.conformity;
  }
  return is_explained ? conformity : Conformity::kDeparts;
}

// Returns why the plan's faults cannot be injected on this target. Empty: they can.
std::string WhyFaultsCannotBeInjected(const Plan& plan, const TargetInfo& info) {
  if (!info.live()) return {};
  if (HasServiceFaults(plan) && !info.no_service_faults.empty()) return info.no_service_faults;
  if (info.is_driver && !plan.faults.empty()) {
    return "faults can be injected into a driver's C library calls only with the simulated service";
  }
  if (std::string beyond = WhyServiceCannotRun(plan, info.not_offered()); !beyond.empty())
    return beyond;
  const auto possible = CheckLiveFaults(plan, info.real_time);
  return possible ? std::string() : possible.error();
}

struct WitnessRun {
  const FunctionErrorCode* pair;
  const ErrorWitness* witness;
  size_t place;  // the index in the cases
};

// Judges the traces in the order of the witnesses, so that the number of targets does not change
// which ones are left out.
ErrorOr<void> RunWitnesses(const std::vector<WitnessRun>& runs, Target& target,
                           const WrittenCaseOptions& options, std::vector<WrittenCase>& cases) {
  const std::vector<Target*>& others = options.others;
  const auto run = [&](size_t job,
                       size_t i) -> ErrorOr<std::tuple<std::string, std::string, LostDaemons>> {
    const ErrorWitness& witness = *runs[i].witness;
    Target& own = job == 0 ? target : *others[job - 1];
    const auto trace = own.Run(witness.plan, TraceLevel::kApi);
    if (!trace && own.unprepared().empty()) return Error(witness.path + ": " + trace.error());
    return std::tuple{std::string(trace.value_or("")), own.unprepared(), own.AwaitCleanUp()};
  };
  BreakdownCounter breakdowns;
  return RunInOrder(runs.size(), 1 + others.size(), run, [&](size_t i, const auto& result) {
    const auto& [trace, unprepared, lost] = result;
    WrittenCase& shown = cases[runs[i].place];
    if (!unprepared.empty()) {
      shown = shown.Unprepared(unprepared);
      breakdowns.CountDaemon();
      return !breakdowns.HasReachedLimit();
    }
    shown = JudgeErrorWitness(*runs[i].pair, *runs[i].witness, trace);
    breakdowns.CountService(trace);
    if (lost.daemons_ended + lost.daemons_stuck > 0) breakdowns.CountDaemon();
    if (shown.seen) breakdowns.Count(shown.seen->outcome);
    // The judge adds its other findings in this run, unless the run already departs from the code's
    // own clause.
    if (!shown.seen || shown.seen->conformity != Conformity::kDeparts) {
      const ErrorWitness& witness = *runs[i].witness;
      options.AddFindings(witness.path, witness.plan, target.info().transport, trace, cases, lost);
    }
    return !breakdowns.HasReachedLimit();
  });
}

}  // namespace

WrittenCase JudgeErrorWitness(const FunctionErrorCode& pair, const ErrorWitness& witness,
                              std::string_view trace) {
  const WrittenCase one = ErrorCase(pair, witness);
  const auto events = ParseTrace(trace);
  if (!events) return one.SawNothing("the trace has a malformed line");
  const History history = ReadHistory(PlanSteps(witness.plan), witness.plan.faults, *events);
  const Table<Operation>& operations = history.operations;
  const auto function = [](const Operation& of) -> const std::string& {
    return FunctionClauses(of.step->op).function;
  };
  if (const auto lacked =
          operations.Last([](const Operation& o) { return o.result == kNotOfferedResult; })) {
    return one.SawNothing("not offered: " + function(operations[lacked]));
  }
  const auto last = operations.Last(
      [&](const Operation& o) { return !o.ByOther() && function(o) == pair.function; });
  if (!last) return one.SawNothing("the run ended before " + pair.function + " was called");
  const Operation& call = operations[last];
  std::string why = WhyCallShowsNothing(pair, witness.plan, history, call);
  if (!why.empty()) return one.SawNothing(why);

  const std::string outcome(
      call.returned != kNotReturned ? call.result : EndingOf(trace).value_or(TraceEnding()).words);
  const Situation situation(SituationId::kPlan, WrittenPlan{witness.path, {}}.stem());
  why = witness.means +
        (witness.possible
             ? ""
             : " (This is a robustness test: the situation cannot occur on a correct system.)");
  if (outcome == pair.code) return one.Saw(outcome, why, situation);
  const Conformity conformity = JudgeOtherOutcome(witness.plan, trace, call);
  if (conformity == Conformity::kConforms) {
    return one.SawNothing(why + " The library returns " + outcome + ", which is also correct.");
  }
  WrittenCase other = one.Saw(outcome,
                              "expected " + pair.code + " from " + pair.function + ", got " +
                                  outcome + "; test case: " + why,
                              situation, conformity);
  other.unlike_corosync = conformity == Conformity::kUnknown;
  other.seen->step = call.step->id;
  for (Observation& seen : Judge(witness.plan, trace, {})) {
    if (seen.step == call.step->id && !seen.suspects.empty() && seen.suspects[0].is_in_call)
      other.seen->suspects = std::move(seen.suspects);
  }
  return other;
}

ErrorOr<std::vector<WrittenCase>> RunErrorCodes(Target& target, const WrittenCaseOptions& options) {
  std::vector<WrittenCase> cases;
  std::vector<WitnessRun> runs;
  const ClauseFilter asked(options.clause_glob);
  for (const FunctionErrorCode& pair : ErrorPairs()) {
    const bool is_asked = asked.Needs(pair.clause->id);
    const size_t before = cases.size();
    for (const ErrorWitness& witness : pair.witnesses) {
      if (!witness.AppliesTo(target.info().transport)) continue;
      const bool is_own = is_asked && options.SelectsProperty(ErrorCase(pair, witness).property);
      if (!is_own && !(options.JudgesPlan(witness.path) && asked.CanFailIn(witness.plan))) continue;
      std::string why = WhyFaultsCannotBeInjected(witness.plan, target.info());
      if (why.empty() && !options.AdmitIfInShare(witness.path)) why = kNotAsked;
      if (why.empty()) runs.push_back({&pair, &witness, cases.size()});
      cases.push_back(ErrorCase(pair, witness).Skipped(why.empty() ? kLeftOut : why));
    }
    if (cases.size() > before || !is_asked) continue;
    cases.push_back(ErrorCase(pair).SawNothing(pair.reason.empty() ? kNoPlan : pair.reason));
  }
  if (auto ran = RunWitnesses(runs, target, options, cases); !ran) return Error(ran.error());
  for (const WrittenCase& one : cases) {
    if (options.counts != nullptr && one.detail == kLeftOut) options.counts->run.erase(one.plan);
  }
  return cases;
}

}  // namespace fixed_cases
}  // namespace cmapsim
