#include "conformance/search/check/check_findings.h"

#include <algorithm>
#include <filesystem>
#include <span>
#include <tuple>

#include "conformance/fixed_cases/written_plans.h"
#include "conformance/generate/cases.h"
#include "conformance/search/findings/c_program.h"
#include "conformance/search/judged_case.h"
#include "conformance/search/tally/causes.h"
#include "conformance/search/tally/fault_blame.h"
#include "conformance/spec/clause.h"
#include "sim/core/lists.h"
#include "sim/core/text.h"
#include "sim/plan/trace/ending.h"
#include "sim/plan/yaml/plan_yaml.h"

namespace cmapsim {
inline namespace search {
namespace {

constexpr std::string_view kNotAgain = "the plan did not reproduce the failure when it was rerun";
constexpr int kPropertiesAnnounced = 3;  // properties of one clause

const char* ClockNote(const CheckContext& check) {
  return check.real_time() ? ", in real time" : "";
}

// Tells whether the finding had to be seen again, and was.
bool WasRepeated(const ClauseTally& tally) {
  return std::ranges::count(tally.to_repeat.first, tally.first_failing->case_index,
                            &FailingCase::case_index) > 0;
}

// Returns the plan of a written case if it must be written to a file: a cell of the errno matrix
// has no file, and a shipped file may name another transport than the target's.
std::optional<Plan> PlanWithoutFileOf(const WrittenCase& written, Transport transport) {
  auto plan =
      written.cell ? written.cell->MakePlan() : ParsePlan(TextOfPlan(written.plan), written.plan);
  if (!plan || (!written.cell && plan->transport == transport)) return std::nullopt;
  plan->transport = transport;
  return std::move(*plan);
}

// Returns the finding of the cause's fault that fails as its clause mostly does, and at the
// earliest step.
FindingToShrink MostTypicalFinding(FindingToShrink best, const CheckCause& cause,
                                   const std::vector<SearchJob>& jobs, const TargetReport& report) {
  const FaultBlame blame(report.situations);
  const auto rank = [&](const Observation& seen) {
    const std::string situation = seen.situation.Id();
    return std::tuple(
        blame.GroupFor(seen.clause, situation, seen.outcome, seen.suspects) == cause.fault,
        cause.fault.empty() == seen.suspects.empty(),
        CasesWith(report.situations, seen.clause, situation, seen.outcome), -seen.step);
  };
  for (const SearchJob& job : jobs) {
    const auto at = job.tally.clauses().find(best.failing->seen.clause);
    if (at == job.tally.clauses().end() || !at->second.first_failing) continue;
    const FailingCase& failing = *at->second.first_failing;
    if (rank(failing.seen) > rank(best.failing->seen)) best = {&job, &failing};
  }
  return best;
}

}  // namespace

void CheckFindings::Announce(const SearchJob& job, std::string_view clause) {
  if (!check_.asked.Needs(clause)) return;
  const FailingCase& failing = *job.tally.clauses().at(clause).first_failing;
  CaseFinding found(job.property->name, failing);
  std::string line = "finding: " + check_.info.name + ": " + found.id + ", found by " +
                     found.property + ", seed " + std::to_string(check_.options.seed) +
                     ClockNote(check_);
  if (++announced_[clause] > kPropertiesAnnounced) {
    ++unannounced_;
    return;
  }
  if (announced_[clause] == 1) first_findings_.push_back({&job, &failing});
  if (announced_[clause] == 1 && !check_.options.keeps_one_plan) {
    const auto written = directory_.WriteGenerated(found, check_.CaseOf(job, failing.case_index));
    if (!written && unwritten_.empty()) unwritten_ = written.error();
    line += ": " + (written ? found.path : written.error());
    examples_.insert_or_assign({job.property, clause}, std::move(found));
  }
  check_.options.announce(line);
}

void CheckFindings::AnnounceRemainingFindings(const std::vector<SearchJob>& jobs) {
  for (const SearchJob& job : jobs) {
    for (const auto& [clause, tally] : job.tally.clauses()) {
      if (!tally.to_repeat.settled || !check_.asked.Needs(clause)) continue;
      if (!tally.first_failing) {
        AnnounceFlaky(job, clause, tally.to_repeat.first.front());
      } else if (WasRepeated(tally)) {
        Announce(job, clause);
      }
    }
  }
  if (unannounced_ == 0) return;
  check_.options.announce(
      "and " + Count(unannounced_, "more finding") +
      " for the same clauses, found by other properties; the report lists them all");
}

void CheckFindings::AnnounceFlaky(const SearchJob& job, std::string_view clause,
                                  const FailingCase& failing) {
  CaseFinding flaky(job.property->name, failing);
  if (!ReportIfUnwritten(directory_.WriteGenerated(flaky, check_.CaseOf(job, failing.case_index))))
    return;
  ReportIfUnwritten(WriteBeside(flaky, ".trace", failing.trace));
  check_.options.say("flaky: " + check_.info.name + ": " + flaky.id + ", found by " +
                     flaky.property + "; " + std::string(kNotTheTargets) + "; plan: " + flaky.path);
  examples_.insert_or_assign({job.property, clause}, std::move(flaky));
}

std::string CheckFindings::Announce(const WrittenCase& written) {
  std::string path = written.plan;
  const auto plan = PlanWithoutFileOf(written, check_.info.transport);
  if (plan && announced_[written.seen->clause]++ == 0) {
    CaseFinding found(written.property, {0, *written.seen});
    if (ReportIfUnwritten(directory_.WriteGenerated(found, *plan)) && written.cell)
      WriteTrace(found, *plan);
    path = found.path;
  }
  check_.options.announce("finding: " + check_.info.name + ": " + written.clause + ", found by " +
                          written.property + ClockNote(check_) + (path.empty() ? "" : ": " + path));
  return path;
}

void CheckFindings::Shrink(const std::vector<SearchJob>& jobs, const TargetReport& report,
                           std::chrono::steady_clock::time_point deadline) {
  const ShrinkCallbacks shrinking = {
      .generate = [this](const FindingToShrink& one) -> rc::Shrinkable<Plan> {
        if (one.job->enumeration)
          return rc::shrinkable::just(check_.CaseOf(*one.job, one.failing->case_index));
        return GenerateShrinkableCase(*one.job->property, check_.options.generate,
                                      check_.options.seed, one.failing->case_index,
                                      one.job->Spread());
      },
      .fails = [this](const Plan& plan,
                      const Observation& seen) { return FailsAgain(plan, seen).has_value(); },
      .interrupted = check_.options.interrupted};
  ShrinkFindings(ChooseFindings(jobs, report), shrinking, deadline,
                 [this](const ShrunkFinding& shrunk) { Reproduce(shrunk); });
}

const CaseFinding* CheckFindings::ExampleOf(const SearchJob& job, std::string_view clause) const {
  const auto at = examples_.find({job.property, clause});
  return at == examples_.end() ? nullptr : &at->second;
}

const CaseFinding* CheckFindings::ExampleAt(const std::string& path) const {
  for (const auto& [key, example] : examples_) {
    if (example.path == path) return &example;
  }
  return nullptr;
}

bool CheckFindings::ReportIfUnwritten(const ErrorOr<void>& written) {
  if (written) return true;
  check_.options.say(written.error());
  if (unwritten_.empty()) unwritten_ = written.error();
  return false;
}

std::vector<FindingToShrink> CheckFindings::ChooseFindings(const std::vector<SearchJob>& jobs,
                                                           const TargetReport& report) const {
  const std::span causes(report.causes);
  std::vector<FindingToShrink> findings;
  for (const CheckCause& cause : causes.first(std::min(causes.size(), kCausesShown))) {
    // The cause's clause may be a derived one, if the user has not selected the clauses in its
    // `judged_as`. So also accept a finding of one of those clauses.
    const Clause* const clause = ClauseRegister::Get().Find(cause.clause);
    const auto its = std::ranges::find_if(first_findings_, [&](const FindingToShrink& one) {
      const std::string_view broken = one.failing->seen.clause;
      return broken == cause.clause || (clause != nullptr && IsListed(broken, clause->judged_as));
    });
    if (its == first_findings_.end()) continue;
    const FindingToShrink typical = MostTypicalFinding(*its, cause, jobs, report);
    if (std::ranges::count(findings, typical.failing, &FindingToShrink::failing) == 0)
      findings.push_back({typical.job, typical.failing, /*is_cause=*/true});
  }
  const auto clause_of = [](const FindingToShrink& one) { return one.failing->seen.clause; };
  for (const FindingToShrink& first : first_findings_) {
    if (std::ranges::count(findings, clause_of(first), clause_of) == 0) findings.push_back(first);
  }
  if (check_.options.keeps_one_plan) findings.resize(1);
  return findings;
}

void CheckFindings::Reproduce(const ShrunkFinding& shrunk) {
  const SearchJob& job = *shrunk.finding.job;
  FailingCase failing = *shrunk.finding.failing;
  ShrunkPlan shown = shrunk.plan;
  // A live run of a plan that hangs its daemon takes seconds. So once the time is up, only the
  // first few findings run again.
  const bool late = check_.live() && ++reproduced_ > kFindingsRunAlone &&
                    std::chrono::steady_clock::now() > shrunk.deadline;
  auto seen = late ? failing.seen : FailsInNewProcess(shown.plan, failing.seen);
  // If the shrunk plan passes in a new process, try the whole plan. Shrinking may have removed
  // steps whose effect the old process still had from an earlier plan.
  if (!seen && shown.accepted > 0) {
    ShrunkPlan whole = {check_.CaseOf(job, failing.case_index), shown.tried, 0, shown.complete};
    seen = FailsInNewProcess(whole.plan, failing.seen);
    if (seen) shown = std::move(whole);
  }
  if (!seen && check_.options.interrupted()) return;  // the plan may not have run at all
  // The report shows this plan, so the description must come from a run of it.
  if (seen) failing.seen = *seen;
  CaseFinding small(job.property->name, failing);
  if (!seen) small.note = check_.real_time() ? kNotAgain : kNeedsEarlierCases;
  small.rank = CountSteps(shown.plan);
  if (ReportIfUnwritten(directory_.WriteShrunk(small, shown)) && !late && shrunk.finding.is_cause)
    WriteTraceAndProgram(small, shown.plan);
  examples_.insert_or_assign({job.property, failing.seen.clause}, std::move(small));
}

std::optional<Observation> CheckFindings::FailsInNewProcess(const Plan& plan,
                                                            const Observation& seen) {
  check_.target().Renew();
  return FailsAgain(plan, seen);
}

std::optional<Observation> CheckFindings::FailsAgain(const Plan& plan, const Observation& seen) {
  // A livelock would write millions of lines at the host level, which takes most of the run.
  const bool spins = seen.outcome == EndingName(EndingKind::kLivelock);
  const TraceLevel level = spins ? TraceLevel::kApi : TraceLevel::kHost;
  const auto ran = RunCase(check_.target(), plan, level, check_.options, check_.judge);
  if (!ran) return std::nullopt;
  if (!ran->trace.empty() && !spins) last_run_.emplace(plan, ran->trace);
  for (const Observation& other : ran->observations) {
    if (FailsInTheSameWay(seen, other) && check_.judge.Fails(check_.judge.Of(other))) return other;
  }
  return std::nullopt;
}

bool CheckFindings::WriteTrace(const Finding& finding, const Plan& plan) {
  if (!last_run_ || last_run_->first != plan) {
    last_run_.reset();
    auto trace = check_.target().Run(plan, TraceLevel::kHost);
    if (!trace) {
      check_.options.say(trace.error());
      return false;
    }
    last_run_.emplace(plan, *trace);
  }
  ReportIfUnwritten(WriteBeside(finding, ".trace", last_run_->second));
  return true;
}

void CheckFindings::WriteTraceAndProgram(const CaseFinding& small, const Plan& plan) {
  if (!WriteTrace(small, plan)) return;
  const std::string& path = small.path;
  // If the finding needs no faults or tasks, a C program can show it without cmapsim.
  const auto program =
      FormatCProgram(plan, small.id + ": " + small.detail,
                     std::filesystem::absolute(path).replace_extension(".c").lexically_normal(),
                     check_.info.is_driver ? "" : check_.info.library);
  if (program) ReportIfUnwritten(WriteBeside(small, ".c", *program));
}

}  // namespace search
}  // namespace cmapsim
