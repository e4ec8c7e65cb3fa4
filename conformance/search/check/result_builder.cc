#include "conformance/search/check/result_builder.h"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>

#include "conformance/fixed_cases/written_plans.h"
#include "conformance/search/derived_results.h"
#include "conformance/search/evidence.h"
#include "conformance/search/tally/causes.h"
#include "conformance/search/tally/dispatch_modes.h"
#include "conformance/search/tally/fault_blame.h"
#include "conformance/search/tally/situations_met.h"
#include "conformance/targets/replay_command.h"
#include "sim/core/process/files.h"
#include "sim/core/text.h"
#include "sim/plan/trace/ending.h"
#include "sim/plan/trace/trace.h"
#include "sim/plan/yaml/plan_yaml.h"

namespace cmapsim {
inline namespace search {

ResultBuilder::ResultBuilder(const CheckContext& check, const CheckSearch& search,
                             CheckFindings& findings)
    : check_(check), search_(search), findings_(findings) {
  for (const WrittenCase& one : search.written().cases) written_results_.push_back(ResultOf(one));
}

void ResultBuilder::WriteCoverage(TargetReport& report) const {
  const std::vector<SearchJob>& jobs = search_.jobs();
  const WrittenCases& written = search_.written();
  if (check_.IsFirstShard() && search_.problem().empty()) {
    report.lacking =
        FindClausesLackingEvidence(jobs, check_.asked, check_.info, check_.live(), written.cases);
  }
  report.situations = SituationsMet(jobs, written.cases, check_.judge, check_.info);
  std::erase_if(report.situations,
                [this](const SituationSummary& met) { return !check_.asked.Fits(met.clause); });
  report.dispatch_modes = DispatchModesMet(jobs, written, check_.options.clause_glob, check_.judge);
  report.dispatch_departures = DispatchDepartures(report.situations, *check_.options.expectations);
}

void ResultBuilder::WriteResults(TargetReport& report) const {
  std::vector<Result>& out = report.results;
  out.clear();
  for (const SearchJob& job : search_.jobs()) {
    for (const auto& [clause, tally] : job.tally.clauses()) {
      out.push_back(ResultOf(job, clause, tally));
    }
    for (const std::string& clause : job.property->clauses) {
      if (!check_.IsFirstShard() || !job.is_asked) break;
      if (job.tally.clauses().contains(clause)) continue;
      out.push_back({.clause = clause, .property = job.property->name, .detail = WhyNotSeen(job)});
    }
  }
  // Reports show the detail and the plan of a clause's first failing result. So results with a
  // shrunk plan come first, and then other failures with a plan. A failure without a plan gets
  // that of its clause's first result.
  const auto others = std::stable_partition(out.begin(), out.end(),
                                            [](const Result& one) { return one.steps > 0; });
  std::stable_partition(others, out.end(),
                        [&](const Result& one) { return IsBad(report, one) && !one.plan.empty(); });
  for (Result& result : out) {
    if (!IsBad(report, result) || !result.plan.empty()) continue;
    result.plan = std::ranges::find(out, result.clause, &Result::clause)->plan;
  }
  out.insert(out.end(), written_results_.begin(), written_results_.end());
  for (const auto& [property, why] : search_.skipped()) {
    if (!check_.IsFirstShard()) break;
    for (const std::string& clause : property->clauses) {
      out.push_back({.clause = clause,
                     .property = property->name,
                     .verdict = Verdict::kSkipped,
                     .compatible = Verdict::kSkipped,
                     .detail = why});
    }
  }
  CompleteResults(check_.info, check_.asked, check_.IsFirstShard(), out);
  std::vector<const Result*> failing;
  for (Result& result : out) {
    if (!IsBad(report, result)) continue;
    if (check_.real_time()) result.detail += "; found in real time";
    failing.push_back(&result);
  }
  report.causes = CausesOf(search_.jobs(), failing, report.situations);
}

void ResultBuilder::ExplainCauses(TargetReport& report) const {
  std::vector<CheckCause>& causes = report.causes;
  const ptrdiff_t most = check_.options.keeps_one_plan ? 1 : kCausesShown;
  for (auto cause = causes.begin(); cause != causes.end() && cause - causes.begin() < most;) {
    Explain(*cause);
    const auto same = std::find_if(causes.begin(), cause, [&](const CheckCause& earlier) {
      return earlier.fault == cause->fault && earlier.failure.CrashesAtSamePlaceAs(cause->failure);
    });
    if (same == cause) {
      PrintCause(*cause++);
    } else {
      MergeCause(*cause, *same);
      cause = causes.erase(cause);
    }
  }
  // Cap the total, because a case may have been counted for each clause and situation of its cause.
  const int64_t all = report.cases + report.cases_enumerated + report.cases_written;
  for (CheckCause& cause : causes) cause.of = std::max(cause.cases, std::min(cause.of, all));
}

Result ResultBuilder::ResultOf(const SearchJob& job, std::string_view clause,
                               const ClauseTally& tally) const {
  Result result = tally.result;
  result.clause = clause;
  result.property = job.property->name;
  const CaseFinding* const example = findings_.ExampleOf(job, clause);
  result.plan = example != nullptr ? example->path : tally.first_failing ? "" : tally.evidence;
  if (!tally.first_failing || example == nullptr || example->rank == 0) return result;
  if (result.detail != Describe(tally.first_failing->seen) + result.note) return result;
  result.detail = example->detail + result.note;
  if (!example->note.empty()) result.detail.append("; ").append(example->note);
  result.outcome = example->failing.seen.outcome;
  result.suspects = example->failing.seen.suspects;
  result.steps = example->rank;
  return result;
}

Result ResultBuilder::ResultOf(const WrittenCase& written) {
  Result result = {.clause = written.clause,
                   .property = written.property,
                   .detail = written.detail,
                   .plan = written.plan};
  if (written.skipped) result.verdict = result.compatible = Verdict::kSkipped;
  if (!written.seen) return result;
  Judgement judgement = JudgementOf(written, check_.judge);
  if (search_.IsFlaky(written)) judgement = {Verdict::kFlaky, Verdict::kFlaky};
  result.verdict = judgement.documented;
  result.compatible = judgement.compatible;
  result.cases = written.cases;
  result.situation = written.seen->situation.Id();
  if (!written.plan.empty() || written.cell) result.outcome = written.seen->outcome;
  result.suspects = written.seen->suspects;
  if (const Expectation* known = check_.judge.ExpectationFor(*written.seen)) {
    result.reason = known->reason;
  }
  if (!written.tolerated.empty()) result.reason = written.tolerated;
  if (check_.judge.Fails(judgement)) {
    result.detail += check_.judge.NoteOn(*written.seen);
    result.plan = findings_.Announce(written);
  }
  return result;
}

std::string ResultBuilder::WhyNotSeen(const SearchJob& job) const {
  if (!search_.problem().empty()) return "the check did not complete";
  if (job.cases_run == 0 && !job.unprepared.empty())
    return "a case could not be prepared: " + job.unprepared;
  if (job.cases_run == 0 && check_.CasesOfShard(job) > 0) return kLeftOut;
  return "the situation did not arise in " + Count(job.cases_run, "case") +
         (job.not_offered.empty() ? "" : "; not offered: " + job.not_offered);
}

const Observation* ResultBuilder::WrittenObservationOf(const CheckCause& cause) const {
  const Observation* seen = nullptr;
  for (size_t i = 0; i < written_results_.size(); ++i) {
    const Result& result = written_results_[i];
    if (result.plan != cause.plan || !IsFinding(WorstOf(result))) continue;
    if (seen == nullptr || result.clause == cause.clause) seen = &*search_.written().cases[i].seen;
  }
  return seen;
}

void ResultBuilder::Explain(CheckCause& cause) const {
  const auto plan = ParsePlan(TextOfPlan(cause.plan), cause.plan);
  const CaseFinding* const example = findings_.ExampleAt(cause.plan);
  const Observation* const found =
      example != nullptr ? &example->failing.seen : WrittenObservationOf(cause);
  if (!plan || found == nullptr || check_.options.interrupted()) return;
  const auto trace = check_.target().Run(*plan, TraceLevel::kApi);
  if (!trace) return;
  const auto ending = EndingOf(*trace);
  const bool hangs = ending && ending->kind == EndingKind::kHang && ending->service_ended.empty();
  Observation seen = *found;
  if (cause.fault.empty()) seen.suspects.clear();
  std::stable_partition(seen.suspects.begin(), seen.suspects.end(),
                        [&cause](const FaultEffect& one) { return GroupOf(one) == cause.fault; });
  cause.failure = FailureOf(*plan, *trace, seen, check_.target().Output());
  if (example != nullptr && !example->note.empty())
    cause.failure.headline.append("; ").append(example->note);
  // Get no stack for a hang: it has none, and each run of it takes seconds.
  if (check_.options.crash_stack && !hangs)
    cause.failure.stack = check_.options.crash_stack(check_.target(), *plan);
}

void ResultBuilder::PrintCause(const CheckCause& cause) const {
  if (cause.failure.headline.empty()) return;
  const std::string program = std::filesystem::path(cause.plan).replace_extension(".c");
  const std::string debug = DebugCommand(check_.info, cause.plan, "clause=" + cause.clause);
  check_.options.show(fmt::format(
      "finding: {}: {}\nplan: {}\n{}{}replay: {}{}", cause.clause, cause.failure.headline,
      cause.plan, cause.failure.Text(""), IsFile(program) ? "C program: " + program + "\n" : "",
      ReplayCommand(check_.info, cause.plan), debug.empty() ? "" : "\ndebug: " + debug));
}

}  // namespace search
}  // namespace cmapsim
