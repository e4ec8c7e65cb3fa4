#include "conformance/search/runner.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <filesystem>
#include <map>
#include <set>
#include <tuple>
#include <utility>

#include "conformance/generate/cases.h"
#include "conformance/search/case_budget.h"
#include "conformance/search/derived_results.h"
#include "conformance/search/evidence.h"
#include "conformance/search/findings/c_program.h"
#include "conformance/search/findings/finding_directory.h"
#include "conformance/search/findings/shrink_findings.h"
#include "conformance/search/judged_case.h"
#include "conformance/search/real_time/repeat.h"
#include "conformance/search/rehearsals.h"
#include "conformance/search/search_jobs.h"
#include "conformance/search/tally/causes.h"
#include "conformance/search/tally/dispatch_modes.h"
#include "conformance/search/tally/fault_blame.h"
#include "conformance/search/tally/situations_met.h"
#include "conformance/spec/clause.h"
#include "conformance/spec/clause_filter.h"
#include "conformance/targets/replay_command.h"
#include "conformance/written/written_plans.h"
#include "sim/core/lists.h"
#include "sim/core/process/files.h"
#include "sim/core/text.h"
#include "sim/plan/trace/ending.h"
#include "sim/plan/trace/trace.h"
#include "sim/plan/yaml/plan_yaml.h"

namespace cmapsim {
inline namespace search {
namespace {

using Clock = std::chrono::steady_clock;
using std::chrono::milliseconds;

// A finding of a live target is run again with a new daemon. This many are, even if time is up.
constexpr int kFindingsRunAlone = 3;
// Why the plan of a finding does not show it.
constexpr std::string_view kNeedsEarlierCases =
    "it needs earlier cases: its plan does not fail in this way in a new process";
constexpr std::string_view kNotAgain = "it did not fail in this way when it was run once more";
constexpr int kPropertiesAnnounced = 3;  // properties of one clause

// One check of one target.
class CheckRun {
 public:
  CheckRun(const RunnerOptions& options, std::vector<std::unique_ptr<Target>>& targets)
      : options_(options),
        asked_(options.clause_glob),
        targets_(targets),
        info_(targets_[0]->info()),
        observation_judge_(*options.expectations, {info_.version, info_.libqb}, real_time()),
        directory_(options.findings_directory, info_, options.seed) {}

  TargetReport Run(const std::vector<Property>& properties) {
    TargetReport report;
    report.target = info_;
    report.seed = options_.seed;
    const WaitLimits& waits = options_.generate.waits;
    if (waits.dispatch_ns != WaitLimits::kNone)
      report.longest_wait_ms = waits.dispatch_ns / kMillisecond;
    if (waits.request_ns != WaitLimits::kNone)
      report.longest_reply_ms = waits.request_ns / kMillisecond;
    report.claims_compatibility = options_.expectations->compatible;
    const Clock::time_point begin = Clock::now();
    Attempt([&] { return Search(properties, report); });
    Attempt([&] { return GenerateMore(); });
    Attempt([&] { return Repeat(); });
    if (!problem_.empty()) CallUnrepeatedFlaky(jobs_);
    AnnounceRepeated();
    if (unannounced_ > 0) {
      options_.show("and " + Count(unannounced_, "more finding") +
                    " of these clauses, by other properties; the report has all");
    }
    report.search_time = std::chrono::duration_cast<milliseconds>(Clock::now() - begin);
    for (const SearchJob& job : jobs_) {
      (job.enumeration ? report.cases_enumerated : report.cases) += job.cases_run;
      report.cases_injected += job.tally.injected();
      if (job.property->is_optional && !job.unprepared.empty()) {
        options_.say("note: " + info_.name +
                     ": left out: " + std::string(Trimmed(job.unprepared, "\n")));
        continue;
      }
      if (report.unprepared.empty()) report.unprepared = job.unprepared;
      if (problem_.empty()) report.cases_left_out += CasesOfShard(job) - job.cases_run;
    }
    report.cases_steered = cases_steered_;
    WrittenCases written;
    Attempt([&]() -> ErrorOr<void> {
      auto run = RunWrittenCases(report);
      if (!run) return Error(run.error());
      written = std::move(*run);
      auto flaky = RepeatWrittenCases(written.cases, *targets_[0], options_.written_cases,
                                      OptionsOfWritten(), observation_judge_);
      if (!flaky) return Error(flaky.error());
      flaky_written_ = std::move(*flaky);
      return ReproduceWrittenCases(written.cases);
    });
    for (const WrittenCase& one : written.cases) {
      if (!report.unprepared.empty() || one.unprepared.empty()) continue;
      report.unprepared = one.property + ": " + one.unprepared;
    }
    if (IsFirstShard() && problem_.empty()) {
      report.lacking = FindLacking(jobs_, asked_, info_, live(), written.cases);
    }
    report.situations = SituationsMet(jobs_, written.cases, observation_judge_, info_);
    std::erase_if(report.situations,
                  [this](const SituationSummary& met) { return !asked_.Fits(met.clause); });
    for (const WrittenCase& one : written.cases) written_results_.push_back(ResultOf(one));
    WriteResults(report);
    if (problem_.empty() && !first_findings_.empty()) {
      const Clock::time_point searched = Clock::now();
      MakeSmaller(report, std::min(searched + options_.shrink_limit, options_.shrink_deadline));
      report.shrink_time = std::chrono::duration_cast<milliseconds>(Clock::now() - searched);
      WriteResults(report);
    }
    if (problem_.empty()) ExplainCauses(report, written);
    report.dispatch_modes =
        DispatchModesMet(jobs_, written, options_.clause_glob, observation_judge_);
    report.dispatch_departures = DispatchDepartures(report.situations, *options_.expectations);
    report.tables = std::move(written.tables);
    report.traces = std::move(written.traces);
    report.problem = problem_.empty() ? unwritten_ : problem_;
    return report;
  }

 private:
  // Runs the phase, unless the check is interrupted or an earlier phase could not be completed.
  template <typename Phase>
  void Attempt(Phase phase) {
    if (problem_.empty() && options_.interrupted()) problem_ = kInterrupted;
    if (!problem_.empty()) return;
    auto done = phase();
    if (!done) problem_ = options_.interrupted() ? kInterrupted : done.error();
  }

  // Prints the error if a file could not be written. The check then counts as not complete.
  bool Note(const ErrorOr<void>& written) const {
    if (written) return true;
    options_.say(written.error());
    if (unwritten_.empty()) unwritten_ = written.error();
    return false;
  }

  ErrorOr<void> Search(const std::vector<Property>& properties, TargetReport& report) {
    ChosenJobs chosen = ChooseJobs(properties, options_, info_);
    if (options_.interrupted()) return Error(std::string(kInterrupted));
    jobs_ = std::move(chosen.jobs);
    if (IsFirstShard()) report.cases_not_asked = chosen.plans_not_asked;
    for (const auto& [property, why] : chosen.skipped) Skip(*property, why);
    if (jobs_.empty()) return {};
    return RunSearch(jobs_, targets_, options_, observation_judge_, announce_);
  }

  void Skip(const Property& property, const std::string& why) {
    for (const std::string& clause : property.clauses) {
      skipped_.push_back({.clause = clause,
                          .property = property.name,
                          .verdict = Verdict::kSkipped,
                          .compatible = Verdict::kSkipped,
                          .detail = why});
    }
  }

  // Runs more cases in rounds, until each clause has its evidence or the bound is reached.
  ErrorOr<void> GenerateMore() {
    if (options_.steered_cases == 0 || !IsFirstShard() || MoreCasesAreUseless()) return {};
    // A daemon that has failed may never give the lacking evidence, and more cases would not change
    // the result.
    if (options_.generate.in_world && AnythingFails()) return {};
    // Live cases mostly wait, and each thread has its own daemon. Small batches give each thread
    // some work.
    const int64_t batch = live() ? 2 : 8;
    CaseOptions search = options_;
    search.shard = {};
    search.progress = {};
    const auto lacking = [this] {
      auto owed = FindLacking(jobs_, asked_, info_, live());
      // When no other evidence is owed, clauses that seem to need a function which the target lacks
      // get cases too, because they may only have been rare.
      return owed.empty()
                 ? FindLacking(jobs_, asked_, info_, live(), {}, /*includes_not_offered=*/true)
                 : owed;
    };
    const auto run = [&](std::vector<SearchJob>& round) {
      return RunSearch(round, targets_, search, observation_judge_, [](const auto&, auto) {});
    };
    // The first shard does not see the evidence of the other shards. To make up for that, it may
    // add as many cases as they run.
    const int64_t of_others = options_.cases - options_.shard.Count(0, options_.cases);
    const auto cases =
        Steer(jobs_, options_.steered_cases + of_others, batch, lacking, run, announce_);
    if (!cases) return Error(cases.error());
    cases_steered_ = *cases;
    return {};
  }

  // Returns how many of the job's cases belong to this shard.
  [[nodiscard]] int64_t CasesOfShard(const SearchJob& job) const {
    return options_.shard.Count(job.first, job.cases);
  }

  [[nodiscard]] bool IsFirstShard() const { return options_.shard.index == 0; }

  [[nodiscard]] bool live() const { return options_.generate.live; }
  [[nodiscard]] bool real_time() const { return live() && !options_.generate.in_world; }

  // Tells whether to stop generating live cases: some were left out because they cost too much, and
  // there is a failure already. More cases would show nothing new.
  [[nodiscard]] bool MoreCasesAreUseless() const {
    const auto has_lost = [](const SearchJob& job) { return job.lost_daemons > 0; };
    const auto is_cut = [this](const SearchJob& job) { return job.cases_run < CasesOfShard(job); };
    return live() && (std::ranges::any_of(jobs_, has_lost) || AnythingFails()) &&
           std::ranges::any_of(jobs_, is_cut);
  }

  [[nodiscard]] bool AnythingFails() const {
    for (const SearchJob& job : jobs_) {
      for (const auto& [clause, tally] : job.tally.clauses()) {
        if (tally.first_failing || tally.to_repeat.cases.count > 0) return true;
      }
    }
    return false;
  }

  ErrorOr<void> Repeat() {
    if (!real_time() || !AnythingFails()) return {};
    // No other target may load the machine while cases are repeated. So all are closed, and one
    // that waits longer replaces them.
    targets_.resize(1);
    targets_[0]->Renew();
    auto opened = options_.open_patient ? options_.open_patient() : options_.open();
    if (!opened) return Error(opened.error());
    targets_[0] = std::move(*opened);
    return RepeatFindings(
        jobs_, [this](const SearchJob& job, int64_t index) { return RunAgain(job, index); },
        asked_);
  }

  [[nodiscard]] ErrorOr<Rerun> RunAgain(const SearchJob& job, int64_t index) {
    const Plan plan = CaseOf(job, index);
    auto ran = RunCase(*targets_[0], plan, TraceLevel::kApi, options_, observation_judge_);
    if (!ran) return Error(ran.error());
    Rerun rerun;
    for (Observation& seen : ran->observations) {
      if (observation_judge_.Fails(observation_judge_.Of(seen)))
        rerun.failing.push_back(std::move(seen));
    }
    Cost cost;
    cost.Add(ran->trace, ran->lost_daemons, options_.generate);
    rerun.costly = cost.ms > 0 || cost.EndsRun();
    return rerun;
  }

  // Tells whether the finding had to be seen again, and was.
  static bool WasRepeated(const ClauseTally& tally) {
    return std::ranges::count(tally.to_repeat.first, tally.first_failing->case_index,
                              &FailingCase::case_index) > 0;
  }

  // Announces findings that had to be seen again first.
  void AnnounceRepeated() {
    for (const SearchJob& job : jobs_) {
      for (const auto& [clause, tally] : job.tally.clauses()) {
        if (!tally.to_repeat.settled || !asked_.Needs(clause)) continue;
        if (!tally.first_failing) {
          AnnounceFlaky(job, clause, tally.to_repeat.first.front());
        } else if (WasRepeated(tally)) {
          Announce(job, clause);
        }
      }
    }
  }

  void AnnounceFlaky(const SearchJob& job, std::string_view clause, const FailingCase& failing) {
    CaseFinding flaky(job.property->name, failing);
    if (!Note(directory_.WriteGenerated(flaky, CaseOf(job, failing.case_index)))) return;
    Note(WriteBeside(flaky, ".trace", failing.trace));
    options_.say("flaky: " + info_.name + ": " + flaky.id + " by " + flaky.property + ", " +
                 std::string(kNotTheTargets) + ": " + flaky.path);
    examples_.insert_or_assign({job.property, clause}, std::move(flaky));
  }

  [[nodiscard]] WrittenCaseOptions OptionsOfWritten() const {
    WrittenCaseOptions written = {
        .clause_glob = options_.clause_glob, .live = live(), .lacks = options_.expectations->lacks};
    written.waits = options_.generate.waits;
    // Each plan costs a driver a new world.
    if (info_.is_driver) written.share = options_.enumerated_share;
    written.findings = [this](const Plan& plan, std::string_view trace, const LostDaemons& lost) {
      std::vector<Observation> seen =
          options_.judge(plan, trace, JudgeOptionsOf(info_, options_, observation_judge_));
      AddLostService(plan, lost, options_.generate.in_world, observation_judge_, seen);
      std::erase_if(seen, [this](const Observation& one) {
        return one.conformity != Conformity::kDeparts ||
               observation_judge_.MustRepeat(one, observation_judge_.Of(one));
      });
      return seen;
    };
    return written;
  }

  ErrorOr<WrittenCases> RunWrittenCases(TargetReport& report) {
    if (!options_.written_cases || !IsFirstShard() || MoreCasesAreUseless()) return {};
    WrittenCaseOptions written = OptionsOfWritten();
    for (size_t i = 1; i < targets_.size(); ++i) written.others.push_back(targets_[i].get());
    WrittenPlanCounts plans;
    written.counts = &plans;
    auto cases = options_.written_cases(*targets_[0], written);
    report.cases_written = std::ssize(plans.run);
    report.cases_not_asked += std::ssize(plans.not_asked);
    return cases;
  }

  // Runs the first failing case of each clause again in a new process, as `replay` would, and notes
  // if it passes there. In a world each needs a new daemon, so only a few run; in real time none.
  ErrorOr<void> ReproduceWrittenCases(std::vector<WrittenCase>& cases) {
    std::set<std::string_view> clauses;
    for (WrittenCase& one : cases) {
      if (real_time() || (live() && std::ssize(clauses) == kFindingsRunAlone)) break;
      if (!one.seen || !observation_judge_.Fails(JudgementOf(one, observation_judge_))) continue;
      if (!clauses.insert(one.clause).second) continue;
      targets_[0]->Renew();
      const auto fails = FailsOnceMore(one, *targets_[0], options_.written_cases,
                                       OptionsOfWritten(), observation_judge_);
      if (!fails) return Error(fails.error());
      if (!*fails) one.detail.append("; ").append(kNeedsEarlierCases);
    }
    return {};
  }

  [[nodiscard]] Plan CaseOf(const SearchJob& job, int64_t index) const {
    return CaseOfJob(job, options_, index);
  }

  [[nodiscard]] const char* ClockNote() const { return real_time() ? ", in real time" : ""; }

  // Announces a finding at once, before anything else can fail. A defect breaks a clause in many
  // properties, so only the first one's plan is written, a few more are named, and the others are
  // counted.
  void Announce(const SearchJob& job, std::string_view clause) {
    const FailingCase& failing = *job.tally.clauses().at(clause).first_failing;
    CaseFinding found(job.property->name, failing);
    std::string line = "finding: " + info_.name + ": " + found.id + " by " + found.property +
                       ", seed " + std::to_string(options_.seed) + ClockNote();
    if (++announced_[clause] > kPropertiesAnnounced) {
      ++unannounced_;
      return;
    }
    if (announced_[clause] == 1) first_findings_.push_back({&job, &failing});
    if (announced_[clause] == 1 && !options_.keeps_one_plan) {
      const auto written = directory_.WriteGenerated(found, CaseOf(job, failing.case_index));
      if (!written && unwritten_.empty()) unwritten_ = written.error();
      line += ": " + (written ? found.path : written.error());
      examples_.insert_or_assign({job.property, clause}, std::move(found));
    }
    options_.announce(line);
  }

  // Returns the plan of a written case if it must be written to a file: a cell of the errno matrix
  // has no file, and a shipped file may name another transport than the target's.
  [[nodiscard]] std::optional<Plan> PlanWithoutFileOf(const WrittenCase& written) const {
    auto plan =
        written.cell ? written.cell->MakePlan() : ParsePlan(TextOfPlan(written.plan), written.plan);
    if (!plan || (!written.cell && plan->transport == info_.transport)) return std::nullopt;
    plan->transport = info_.transport;
    return std::move(*plan);
  }

  void Announce(const WrittenCase& written, Result& result) {
    const auto plan = PlanWithoutFileOf(written);
    if (plan && announced_[written.seen->clause]++ == 0) {
      CaseFinding found(written.property, {0, *written.seen});
      if (Note(directory_.WriteGenerated(found, *plan)) && written.cell) KeepTrace(found, *plan);
      result.plan = found.path;
    }
    options_.announce("finding: " + info_.name + ": " + written.clause + " by " + written.property +
                      ClockNote() + (result.plan.empty() ? "" : ": " + result.plan));
  }

  // Writes the trace beside the finding's plan. Null: the plan could not be run.
  const std::string* KeepTrace(const Finding& finding, const Plan& plan) const {
    const std::string* const trace = TraceOf(plan);
    if (trace != nullptr) Note(WriteBeside(finding, ".trace", *trace));
    return trace;
  }

  // Runs the plan, or returns its trace if it was the last one: a case that breaks many clauses is
  // a finding for each of them.
  [[nodiscard]] const std::string* TraceOf(const Plan& plan) const {
    if (!last_run_ || last_run_->first != plan) {
      last_run_.reset();
      auto trace = targets_[0]->Run(plan, TraceLevel::kHost);
      if (!trace) {
        options_.say(trace.error());
        return nullptr;
      }
      last_run_.emplace(plan, *trace);
    }
    return &last_run_->second;
  }

  // Returns the finding of the cause's fault that fails as its clause mostly does, and at the
  // earliest step.
  [[nodiscard]] FindingToShrink MostTypical(FindingToShrink best, const CheckCause& cause,
                                            const TargetReport& report) const {
    const FaultBlame blame(report.situations);
    const auto rank = [&](const Observation& seen) {
      const std::string situation = seen.situation.Id();
      return std::tuple(
          blame.GroupFor(seen.clause, situation, seen.outcome, seen.suspects) == cause.fault,
          cause.fault.empty() == seen.suspects.empty(),
          CasesWith(report.situations, seen.clause, situation, seen.outcome), -seen.step);
    };
    for (const SearchJob& job : jobs_) {
      const auto at = job.tally.clauses().find(best.failing->seen.clause);
      if (at == job.tally.clauses().end() || !at->second.first_failing) continue;
      const FailingCase& failing = *at->second.first_failing;
      if (rank(failing.seen) > rank(best.failing->seen)) best = {&job, &failing};
    }
    return best;
  }

  // Returns a typical finding for each shown cause, and then the first of each other clause.
  [[nodiscard]] std::vector<FindingToShrink> ChooseFindings(const TargetReport& report) const {
    const std::span causes(report.causes);
    std::vector<FindingToShrink> findings;
    for (const CheckCause& cause : causes.first(std::min(causes.size(), kCausesShown))) {
      // The cause's clause may be a derived one, if the user has not selected the clauses that it
      // is judged as. Its finding then belongs to one of those.
      const Clause* const clause = ClauseRegister::Get().Find(cause.clause);
      const auto its = std::ranges::find_if(first_findings_, [&](const FindingToShrink& one) {
        const std::string_view broken = one.failing->seen.clause;
        return broken == cause.clause || (clause != nullptr && IsListed(broken, clause->judged_as));
      });
      if (its == first_findings_.end()) continue;
      const FindingToShrink typical = MostTypical(*its, cause, report);
      if (std::ranges::count(findings, typical.failing, &FindingToShrink::failing) == 0)
        findings.push_back({typical.job, typical.failing, /*is_cause=*/true});
    }
    const auto clause_of = [](const FindingToShrink& one) { return one.failing->seen.clause; };
    for (const FindingToShrink& first : first_findings_) {
      if (std::ranges::count(findings, clause_of(first), clause_of) == 0) findings.push_back(first);
    }
    if (options_.keeps_one_plan) findings.resize(1);
    return findings;
  }

  void MakeSmaller(const TargetReport& report, Clock::time_point deadline) {
    const ShrinkCallbacks shrinking = {
        .generate = [this](const FindingToShrink& one) -> rc::Shrinkable<Plan> {
          if (one.job->enumeration)
            return rc::shrinkable::just(CaseOf(*one.job, one.failing->case_index));
          return GenerateShrinkableCase(*one.job->property, options_.generate, options_.seed,
                                        one.failing->case_index, one.job->Spread());
        },
        .fails = [this](const Plan& plan,
                        const Observation& seen) { return FailsAgain(plan, seen).has_value(); },
        .interrupted = options_.interrupted};
    ShrinkFindings(ChooseFindings(report), shrinking, deadline,
                   [this](const ShrunkFinding& shrunk) { Reproduce(shrunk); });
  }

  // Runs a shrunk plan as `replay` would, and writes it.
  void Reproduce(const ShrunkFinding& shrunk) {
    const SearchJob& job = *shrunk.finding.job;
    FailingCase failing = *shrunk.finding.failing;
    ShrunkPlan shown = shrunk.plan;
    // A live run of a plan that hangs its daemon takes seconds. So once the time is up, only the
    // first few findings run again.
    const bool late = live() && ++reproduced_ > kFindingsRunAlone && Clock::now() > shrunk.deadline;
    auto seen = late ? failing.seen : FailsAlone(shown.plan, failing.seen);
    // Shrinking may have left out steps whose effect the process still had from an earlier plan.
    if (!seen && shown.accepted > 0) {
      ShrunkPlan whole = {CaseOf(job, failing.case_index), shown.tried, 0, shown.complete};
      seen = FailsAlone(whole.plan, failing.seen);
      if (seen) shown = std::move(whole);
    }
    // The report shows this plan, so the description must come from a run of it.
    if (seen) failing.seen = *seen;
    CaseFinding small(job.property->name, failing);
    if (!seen) small.note = real_time() ? kNotAgain : kNeedsEarlierCases;
    small.rank = CountSteps(shown.plan);
    if (Note(directory_.WriteShrunk(small, shown)) && !late && shrunk.finding.is_cause)
      Keep(small, shown.plan);
    examples_.insert_or_assign({job.property, failing.seen.clause}, std::move(small));
  }

  // Returns what the cause's plan shows, or null, and the remarks on it.
  [[nodiscard]] std::pair<const Observation*, std::string_view> SeenIn(
      const CheckCause& cause, const WrittenCases& written) const {
    for (const auto& [key, example] : examples_) {
      if (example.path == cause.plan) return {&example.failing.seen, example.note};
    }
    const Observation* seen = nullptr;
    for (size_t i = 0; i < written.cases.size(); ++i) {
      const Result& result = written_results_[i];
      if (result.plan != cause.plan || !IsFinding(WorstOf(result))) continue;
      if (seen == nullptr || result.clause == cause.clause) seen = &*written.cases[i].seen;
    }
    return {seen, {}};
  }

  // Runs the cause's plan once more, to show what happens in it.
  void Explain(CheckCause& cause, const WrittenCases& written) const {
    const auto plan = ParsePlan(TextOfPlan(cause.plan), cause.plan);
    const auto [found, note] = SeenIn(cause, written);
    if (!plan || found == nullptr || options_.interrupted()) return;
    const auto trace = targets_[0]->Run(*plan, TraceLevel::kApi);
    if (!trace) return;
    const auto ending = EndingOf(*trace);
    const bool hangs = ending && ending->kind == EndingKind::kHang && ending->service_ended.empty();
    Observation seen = *found;
    if (cause.fault.empty()) seen.suspects.clear();
    std::stable_partition(seen.suspects.begin(), seen.suspects.end(),
                          [&cause](const FaultEffect& one) { return GroupOf(one) == cause.fault; });
    cause.failure = FailureOf(*plan, *trace, seen, targets_[0]->Output());
    if (!note.empty()) cause.failure.headline.append("; ").append(note);
    // A hang has no stack, and each run of it takes seconds.
    if (options_.crash_stack && !hangs)
      cause.failure.stack = options_.crash_stack(*targets_[0], *plan);
  }

  // Explains and prints the first causes. Crashes at the same place become one cause.
  void ExplainCauses(TargetReport& report, const WrittenCases& written) const {
    std::vector<CheckCause>& causes = report.causes;
    const ptrdiff_t most = options_.keeps_one_plan ? 1 : kCausesShown;
    for (auto cause = causes.begin(); cause != causes.end() && cause - causes.begin() < most;) {
      Explain(*cause, written);
      const auto same = std::find_if(causes.begin(), cause, [&](const CheckCause& earlier) {
        return earlier.fault == cause->fault && earlier.failure.CrashesWhere(cause->failure);
      });
      if (same == cause) {
        Show(*cause++);
      } else {
        MergeCause(*cause, *same);
        cause = causes.erase(cause);
      }
    }
    // A case may have been counted for each clause and situation of its cause.
    const int64_t all = report.cases + report.cases_enumerated + report.cases_written;
    for (CheckCause& cause : causes) cause.of = std::max(cause.cases, std::min(cause.of, all));
  }

  void Show(const CheckCause& cause) const {
    if (cause.failure.headline.empty()) return;
    const std::string program = std::filesystem::path(cause.plan).replace_extension(".c");
    const std::string debug = DebugCommand(info_, cause.plan, "clause=" + cause.clause);
    options_.show(fmt::format(
        "finding: {}: {}\nplan: {}\n{}{}replay: {}{}", cause.clause, cause.failure.headline,
        cause.plan, cause.failure.Text(""), IsFile(program) ? "C program: " + program + "\n" : "",
        ReplayCommand(info_, cause.plan), debug.empty() ? "" : "\ndebug: " + debug));
  }

  [[nodiscard]] std::optional<Observation> FailsAlone(const Plan& plan, const Observation& seen) {
    targets_[0]->Renew();
    return FailsAgain(plan, seen);
  }

  [[nodiscard]] std::optional<Observation> FailsAgain(const Plan& plan, const Observation& seen) {
    const auto ran = RunCase(*targets_[0], plan, TraceLevel::kHost, options_, observation_judge_);
    if (!ran) return std::nullopt;
    if (!ran->trace.empty()) last_run_.emplace(plan, ran->trace);
    return SeenAgain(ran->observations, seen);
  }

  [[nodiscard]] std::optional<Observation> SeenAgain(const std::vector<Observation>& observations,
                                                     const Observation& seen) const {
    for (const Observation& other : observations) {
      if (FailsInTheSameWay(seen, other) && observation_judge_.Fails(observation_judge_.Of(other)))
        return other;
    }
    return std::nullopt;
  }

  // Writes the trace of a shrunk finding beside its plan.
  void Keep(const CaseFinding& small, const Plan& plan) {
    if (KeepTrace(small, plan) == nullptr) return;
    const std::string& path = small.path;
    // If the finding needs no faults or tasks, a C program can show it without cmapsim.
    const auto program =
        FormatCProgram(plan, small.id + ": " + small.detail,
                       std::filesystem::absolute(path).replace_extension(".c").lexically_normal(),
                       info_.is_driver ? "" : info_.library);
    if (program) Note(WriteBeside(small, ".c", *program));
  }

  [[nodiscard]] Result ResultOf(const SearchJob& job, std::string_view clause,
                                const ClauseTally& tally) const {
    Result result = tally.result;
    result.clause = clause;
    result.property = job.property->name;
    const auto at = examples_.find({job.property, clause});
    result.plan = at != examples_.end() ? at->second.path
                  : tally.first_failing ? ""
                                        : tally.evidence;
    if (!tally.first_failing) return result;
    if (at == examples_.end() || at->second.rank == 0) return result;
    const CaseFinding& small = at->second;
    if (result.detail != Describe(tally.first_failing->seen) + result.note) return result;
    result.detail = small.detail + result.note;
    if (!small.note.empty()) result.detail.append("; ").append(small.note);
    result.outcome = small.failing.seen.outcome;
    result.suspects = small.failing.seen.suspects;
    result.steps = small.rank;
    return result;
  }

  [[nodiscard]] Result ResultOf(const WrittenCase& written) {
    Result result = {.clause = written.clause,
                     .property = written.property,
                     .detail = written.detail,
                     .plan = written.plan};
    if (written.skipped) result.verdict = result.compatible = Verdict::kSkipped;
    if (!written.seen) return result;
    Judgement judgement = JudgementOf(written, observation_judge_);
    if (flaky_written_.contains(&written)) judgement = {Verdict::kFlaky, Verdict::kFlaky};
    result.verdict = judgement.documented;
    result.compatible = judgement.compatible;
    result.cases = written.cases;
    result.situation = written.seen->situation.Id();
    if (!written.plan.empty() || written.cell) result.outcome = written.seen->outcome;
    result.suspects = written.seen->suspects;
    if (const Expectation* known = observation_judge_.ExpectationFor(*written.seen)) {
      result.reason = known->reason;
    }
    if (!written.tolerated.empty()) result.reason = written.tolerated;
    if (observation_judge_.Fails(judgement)) {
      result.detail += observation_judge_.NoteOn(*written.seen);
      Announce(written, result);
    }
    return result;
  }

  [[nodiscard]] std::string WhyNotSeen(const SearchJob& job) const {
    if (!problem_.empty()) return "the check did not complete";
    if (job.cases_run == 0 && !job.unprepared.empty()) return "not prepared: " + job.unprepared;
    if (job.cases_run == 0 && CasesOfShard(job) > 0) return kLeftOut;
    return "the situation did not arise in " + Count(job.cases_run, "case") +
           (job.not_offered.empty() ? "" : "; not offered: " + job.not_offered);
  }

  // Replaces the results and the causes of the report, which has its situations.
  void WriteResults(TargetReport& report) const {
    std::vector<Result>& out = report.results;
    out.clear();
    for (const SearchJob& job : jobs_) {
      for (const auto& [clause, tally] : job.tally.clauses()) {
        out.push_back(ResultOf(job, clause, tally));
      }
      for (const std::string& clause : job.property->clauses) {
        if (!IsFirstShard() || !job.is_asked) break;
        if (job.tally.clauses().contains(clause)) continue;
        out.push_back(
            {.clause = clause, .property = job.property->name, .detail = WhyNotSeen(job)});
      }
    }
    // Reports show the detail and the plan of a clause's first failing result. So results with a
    // shrunk plan come first, and then other failures with a plan. A failure without a plan gets
    // that of its clause's first result.
    const auto others = std::stable_partition(out.begin(), out.end(),
                                              [](const Result& one) { return one.steps > 0; });
    std::stable_partition(others, out.end(), [&](const Result& one) {
      return IsBad(report, one) && !one.plan.empty();
    });
    for (Result& result : out) {
      if (!IsBad(report, result) || !result.plan.empty()) continue;
      result.plan = std::ranges::find(out, result.clause, &Result::clause)->plan;
    }
    out.insert(out.end(), written_results_.begin(), written_results_.end());
    if (IsFirstShard()) out.insert(out.end(), skipped_.begin(), skipped_.end());
    CompleteResults(info_, asked_, IsFirstShard(), out);
    std::vector<const Result*> failing;
    for (Result& result : out) {
      if (!IsBad(report, result)) continue;
      if (real_time()) result.detail += "; found in real time";
      failing.push_back(&result);
    }
    report.causes = CausesOf(jobs_, failing, report.situations);
  }

  const RunnerOptions& options_;
  const ClauseFilter asked_;
  std::vector<std::unique_ptr<Target>>& targets_;  // one for each thread, until Repeat
  const TargetInfo info_;
  ObservationJudge observation_judge_;
  FindingDirectory directory_;
  const FindingFn announce_ = [this](const SearchJob& job, std::string_view clause) {
    if (asked_.Needs(clause)) Announce(job, clause);
  };
  std::vector<SearchJob> jobs_;
  std::vector<Result> skipped_;  // of properties that cannot run on this target
  std::vector<Result> written_results_;
  std::vector<FindingToShrink> first_findings_;  // of each clause
  // The plans that results name. Only a shrunk one has a rank, which is its number of steps.
  std::map<std::pair<const Property*, std::string_view>, CaseFinding> examples_;
  mutable std::optional<std::pair<Plan, std::string>> last_run_;  // of TraceOf
  int reproduced_ = 0;
  std::map<std::string_view, int> announced_;  // by clause, of the register or of the judge
  int unannounced_ = 0;
  std::set<const WrittenCase*> flaky_written_;
  std::string problem_;            // why the check ended early
  mutable std::string unwritten_;  // the first file that could not be written
  int64_t cases_steered_ = 0;
};

}  // namespace

ErrorOr<TargetChecker> TargetChecker::Open(const RunnerOptions& options) {
  TargetChecker checker;
  for (int i = 0; i < options.threads; ++i) {
    auto opened = options.open();
    if (!opened) return Error(opened.error());
    checker.targets_.push_back(std::move(*opened));
  }
  checker.options_ = options;
  checker.rehearsals_ = std::make_shared<Rehearsals>(options.open_simulated);
  GenerateOptions& aimed = checker.options_.generate;
  aimed.tasks = checker.info().schedules_client();
  aimed.is_corosync = checker.info().service == "corosync";
  if (options.open_simulated) {
    aimed.rehearse = std::bind_front(&Rehearsals::Run, checker.rehearsals_.get());
    aimed.service_faults = checker.info().no_service_faults.empty();
    aimed.waits = MeasureWaits(aimed.rehearse);
  }
  return checker;
}

ErrorOr<TargetReport> TargetChecker::Check(const std::vector<Property>& properties,
                                           const RunnerOptions& options) {
  TargetReport report = CheckRun(options, targets_).Run(properties);
  if (report.target.starts_threads && IsBad(report)) return Error(std::string(kCannotJudgeThreads));
  if (const auto ran = rehearsals_->Check(); !ran && report.problem.empty())
    report.problem = ran.error();
  return report;
}

ErrorOr<TargetReport> CheckTarget(const std::vector<Property>& properties,
                                  const RunnerOptions& options) {
  return TargetChecker::Open(options).and_then(
      [&](TargetChecker checker) { return checker.Check(properties, checker.options()); });
}

}  // namespace search
}  // namespace cmapsim
