#include "conformance/search/check/check_search.h"

#include <algorithm>

#include "conformance/search/case_budget.h"
#include "conformance/search/evidence.h"
#include "conformance/search/judged_case.h"
#include "conformance/search/tally/situations_met.h"
#include "sim/core/text.h"

namespace cmapsim {
inline namespace search {

void CheckSearch::RunProperties(const std::function<ChosenJobs()>& choose) {
  AttemptPhase([&] { return RunJobs(choose()); });
  AttemptPhase([&] { return GenerateCasesForMissingEvidence(); });
  AttemptPhase([&] { return RepeatFailures(); });
  if (!problem_.empty()) MarkUnrepeatedAsFlaky(chosen_.jobs);
}

void CheckSearch::CountCases(TargetReport& report) const {
  for (const SearchJob& job : jobs()) {
    (job.enumeration ? report.cases_enumerated : report.cases) += job.cases_run;
    report.cases_injected += job.tally.injected();
    if (job.property->is_optional && !job.unprepared.empty()) {
      check_.options.say("note: " + check_.info.name +
                         ": skipped a case that could not be prepared: " +
                         std::string(Trimmed(job.unprepared, "\n")));
      continue;
    }
    if (report.unprepared.empty()) report.unprepared = job.unprepared;
    if (problem_.empty()) report.cases_left_out += check_.CasesOfShard(job) - job.cases_run;
  }
  report.cases_steered = cases_steered_;
  if (check_.IsFirstShard()) report.cases_not_asked += chosen_.plans_not_asked;
}

void CheckSearch::RunWrittenCases(TargetReport& report) {
  AttemptPhase([&] { return RunAndRepeatWrittenCases(report); });
  for (const WrittenCase& one : written_.cases) {
    if (!report.unprepared.empty() || one.unprepared.empty()) continue;
    report.unprepared = one.property + ": " + one.unprepared;
  }
  report.tables = std::move(written_.tables);
  report.traces = std::move(written_.traces);
}

void CheckSearch::AttemptPhase(const std::function<ErrorOr<void>()>& phase) {
  if (problem_.empty() && check_.options.interrupted()) problem_ = kInterrupted;
  if (!problem_.empty()) return;
  auto done = phase();
  if (!done) problem_ = check_.options.interrupted() ? kInterrupted : done.error();
  if (done && check_.options.has_enough()) problem_ = kEndedAtFirstFailure;
}

ErrorOr<void> CheckSearch::RunJobs(ChosenJobs chosen) {
  if (check_.options.interrupted()) return Error(std::string(kInterrupted));
  chosen_ = std::move(chosen);
  if (jobs().empty()) return {};
  return RunSearch(chosen_.jobs, check_.targets, check_.options, check_.judge, on_finding_);
}

ErrorOr<void> CheckSearch::GenerateCasesForMissingEvidence() {
  if (check_.options.steered_cases == 0 || !check_.IsFirstShard() || MoreCasesAreUseless())
    return {};
  // Add no cases after a daemon has failed: it may never give the missing evidence, and more cases
  // would not change the result.
  if (check_.options.generate.in_world && AnythingFails()) return {};
  // Live cases mostly wait, and each thread has its own daemon. Small batches give each thread
  // some work.
  const int64_t batch = check_.live() ? 2 : 8;
  CaseOptions search = check_.options;
  search.shard = {};
  search.progress = {};
  search.has_enough = [] { return false; };  // Steer reports its findings after each round
  const auto lacking = [this] {
    auto owed = FindClausesLackingEvidence(jobs(), check_.asked, check_.info, check_.live());
    // When no other evidence is missing, also generate cases for clauses that seem to need a
    // function which the target lacks, because those clauses may only have been rare.
    return owed.empty()
               ? FindClausesLackingEvidence(jobs(), check_.asked, check_.info, check_.live(), {},
                                            /*includes_not_offered=*/true)
               : owed;
  };
  const auto run = [&](std::vector<SearchJob>& round) {
    return RunSearch(round, check_.targets, search, check_.judge, [](const auto&, auto) {});
  };
  // The first shard does not see the evidence of the other shards. To make up for that, it may
  // add as many cases as they run.
  const int64_t of_others =
      check_.options.cases - check_.options.shard.Count(0, check_.options.cases);
  const auto cases = Steer(chosen_.jobs, check_.options.steered_cases + of_others, batch, lacking,
                           run, on_finding_);
  if (!cases) return Error(cases.error());
  cases_steered_ = *cases;
  return {};
}

bool CheckSearch::MoreCasesAreUseless() const {
  const auto has_lost = [](const SearchJob& job) { return job.lost_daemons > 0; };
  const auto is_cut = [this](const SearchJob& job) {
    return job.cases_run < check_.CasesOfShard(job);
  };
  return check_.live() && (std::ranges::any_of(jobs(), has_lost) || AnythingFails()) &&
         std::ranges::any_of(jobs(), is_cut);
}

bool CheckSearch::AnythingFails() const {
  for (const SearchJob& job : jobs()) {
    for (const auto& [clause, tally] : job.tally.clauses()) {
      if (tally.first_failing || tally.to_repeat.cases.count > 0) return true;
    }
  }
  return false;
}

ErrorOr<void> CheckSearch::RepeatFailures() {
  if (!check_.real_time() || !AnythingFails()) return {};
  // No other target may load the machine while cases are repeated. So close all targets, and open
  // one with longer time limits.
  check_.targets.resize(1);
  check_.target().Renew();
  auto opened = check_.options.open_patient ? check_.options.open_patient() : check_.options.open();
  if (!opened) return Error(opened.error());
  check_.targets[0] = std::move(*opened);
  return RepeatFindings(
      chosen_.jobs, [this](const SearchJob& job, int64_t index) { return RunAgain(job, index); },
      check_.asked);
}

ErrorOr<Rerun> CheckSearch::RunAgain(const SearchJob& job, int64_t index) const {
  const Plan plan = check_.CaseOf(job, index);
  auto ran = RunCase(check_.target(), plan, TraceLevel::kApi, check_.options, check_.judge);
  if (!ran) return Error(ran.error());
  Rerun rerun;
  for (Observation& seen : ran->observations) {
    if (check_.judge.Fails(check_.judge.Of(seen))) rerun.failing.push_back(std::move(seen));
  }
  Cost cost;
  cost.Add(ran->trace, ran->lost_daemons, check_.options.generate);
  rerun.costly = cost.ms > 0 || cost.EndsRun();
  return rerun;
}

WrittenCaseOptions CheckSearch::OptionsOfWritten() const {
  WrittenCaseOptions written = {.clause_glob = check_.options.clause_glob,
                                .live = check_.live(),
                                .lacks = check_.options.expectations->lacks};
  written.waits = check_.options.generate.waits;
  // A driver runs only a share of the plans, because each plan needs a new world.
  if (check_.info.is_driver) written.share = check_.options.enumerated_share;
  written.findings = [this](const Plan& plan, std::string_view trace, const LostDaemons& lost) {
    std::vector<Observation> seen =
        check_.options.judge(plan, trace, JudgeOptionsOf(check_.info, check_.judge.expectations()));
    AddLostService(plan, lost, check_.options.generate.in_world, check_.judge, seen);
    std::erase_if(seen, [this](const Observation& one) {
      return one.conformity != Conformity::kDeparts ||
             check_.judge.MustRepeat(one, check_.judge.Of(one));
    });
    return seen;
  };
  return written;
}

ErrorOr<void> CheckSearch::RunAndRepeatWrittenCases(TargetReport& report) {
  if (!check_.options.written_cases || !check_.IsFirstShard() || MoreCasesAreUseless()) return {};
  WrittenCaseOptions written = OptionsOfWritten();
  for (size_t i = 1; i < check_.targets.size(); ++i)
    written.others.push_back(check_.targets[i].get());
  WrittenPlanCounts plans;
  written.counts = &plans;
  auto cases = check_.options.written_cases(check_.target(), written);
  report.cases_written = std::ssize(plans.run);
  report.cases_not_asked += std::ssize(plans.not_asked);
  if (!cases) return Error(cases.error());
  written_ = std::move(*cases);
  auto flaky = RepeatWrittenCases(written_.cases, check_.target(), check_.options.written_cases,
                                  OptionsOfWritten(), check_.judge);
  if (!flaky) return Error(flaky.error());
  flaky_written_ = std::move(*flaky);
  return ReproduceWrittenCases();
}

ErrorOr<void> CheckSearch::ReproduceWrittenCases() {
  std::set<std::string_view> clauses;
  for (WrittenCase& one : written_.cases) {
    if (check_.real_time() || (check_.live() && std::ssize(clauses) == kFindingsRunAlone)) break;
    if (!one.seen || !check_.judge.Fails(JudgementOf(one, check_.judge))) continue;
    if (!clauses.insert(one.clause).second) continue;
    check_.target().Renew();
    const auto fails = FailsOnceMore(one, check_.target(), check_.options.written_cases,
                                     OptionsOfWritten(), check_.judge);
    if (!fails) return Error(fails.error());
    if (!*fails) one.detail.append("; ").append(kNeedsEarlierCases);
  }
  return {};
}

}  // namespace search
}  // namespace cmapsim
