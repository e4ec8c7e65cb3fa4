#include "conformance/sweep/plan_findings.h"

#include <iterator>
#include <utility>

#include "conformance/judge/judge.h"
#include "conformance/search/judged_case.h"
#include "conformance/sweep/judge_plan.h"
#include "conformance/sweep/known.h"
#include "conformance/sweep/points.h"
#include "sim/plan/trace/line.h"
#include "sim/plan/trace/trace.h"

namespace cmapsim {
inline namespace sweep {
namespace {

// Returns "crash SIGSEGV" for "12 = crash SIGSEGV". Empty: the ending can be correct.
std::string DescribeEndingIfBad(std::string_view trace) {
  const auto ending = EndingOf(trace);
  if (!ending) return "no ending";
  const EndingKind kind = ending->kind;
  const bool bad = kind == EndingKind::kCrash || kind == EndingKind::kExit ||
                   kind == EndingKind::kHang || kind == EndingKind::kLivelock ||
                   !ending->service_ended.empty();
  return bad ? std::string(ending->words) : std::string();
}

// Whether the run reached a bound because the plan is long. The call that was running then is to
// blame only if its calls of the C library are most of the trace.
bool IsTooLong(std::string_view trace) {
  const auto ending = EndingOf(trace);
  if (!ending || ending->kind != EndingKind::kLimit) return false;
  size_t of_last_call = 0;
  for (std::string_view rest = trace; !rest.empty();) {
    const char mark = TakeLine(rest).mark;
    if (mark != '|' && mark != '=') of_last_call = rest.size();
  }
  return of_last_call < trace.size() / 2;
}

std::string NameOf(const Observation& seen) {
  std::string name(seen.clause);
  if (!seen.situation.IsUsual()) name += " [" + seen.situation.Sentence() + "]";
  return name + ": " + seen.outcome;
}

}  // namespace

PlanJudge::PlanJudge(Target& target, const Expectations& expectations)
    : target_(target),
      observation_judge_(expectations, {target.info().version, target.info().libqb}),
      live_(target.info().live()) {}

void PlanJudge::JudgeClauses(const Plan& plan, std::vector<PlanFinding>& unknown,
                             std::vector<PlanFinding>& known) const {
  const bool too_long = IsTooLong(trace_);
  JudgeOptions judging = JudgeOptionsOf(target_.info(), observation_judge_.expectations());
  judging.blocks_without_faults = BlocksWithoutFaults(target_, plan);
  for (const Observation& seen : cmapsim::Judge(plan, trace_, judging)) {
    if (too_long && seen.outcome == EndingName(EndingKind::kLimit)) continue;
    PlanFinding finding = {{NameOf(seen), seen.detail}, std::string(seen.clause)};
    const bool fails = observation_judge_.Fails(observation_judge_.Of(seen));
    if (!fails && seen.conformity != Conformity::kDeparts) continue;
    if (const Expectation* expected = observation_judge_.ExpectationFor(seen)) {
      finding.known = expected->reason;
    }
    (fails ? unknown : known).push_back(std::move(finding));
  }
}

ErrorOr<void> PlanJudge::JudgeFaults(const Plan& plan, std::vector<PlanFinding>& unknown,
                                     std::vector<PlanFinding>& known) {
  const auto run = ReadRun(trace_);
  // Skip plans with several tasks, whose two runs would also differ in their scheduling, and live
  // runs, which do not count fault points.
  if (plan.faults.empty() || live_ || !plan.tasks.empty() || !run) return {};
  PlanBaseline baseline;
  if (auto taken = baseline.RunWithoutFaults(plan, target_); !taken || !baseline.judge)
    return taken;
  for (RunFinding& found : baseline.judge->Judge(plan.faults, *run)) {
    const KnownFinding* entry = CorosyncKnownFindings().Find(
        baseline.SignatureOf(found, FaultsText(plan.faults)), CallerOfFaults(*run));
    PlanFinding finding = {{found.kind + ": " + found.function, std::move(found.detail)}};
    if (entry != nullptr) finding.known = entry->reason;
    (entry != nullptr ? known : unknown).push_back(std::move(finding));
  }
  return {};
}

ErrorOr<std::vector<PlanFinding>> PlanJudge::Judge(const Plan& plan) {
  const auto trace = target_.Run(plan, TraceLevel::kHost);
  if (!trace) return Error(trace.error());
  trace_ = std::string(*trace);
  std::vector<PlanFinding> findings;
  std::vector<PlanFinding> known;
  if (const std::string ending = DescribeEndingIfBad(trace_); !ending.empty())
    findings.push_back({{"ends as " + ending}});
  JudgeClauses(plan, findings, known);
  if (auto judged = JudgeFaults(plan, findings, known); !judged) {
    return Error(judged.error());
  }
  std::move(known.begin(), known.end(), std::back_inserter(findings));
  return findings;
}

}  // namespace sweep
}  // namespace cmapsim
