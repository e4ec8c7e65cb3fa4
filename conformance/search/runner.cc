#include "conformance/search/runner.h"

#include <algorithm>
#include <future>
#include <utility>

#include "conformance/search/check/result_builder.h"
#include "conformance/search/judged_case.h"
#include "conformance/search/rehearsals.h"
#include "conformance/targets/interruption.h"

namespace cmapsim {
inline namespace search {
namespace {

using Clock = std::chrono::steady_clock;
using std::chrono::milliseconds;

// After Ctrl-C, a check takes at most this long to shrink its causes, and to explain them.
constexpr milliseconds kShrinkingGrace{1000};
constexpr milliseconds kExplainingGrace{3000};

// Returns a report that only says what is checked.
TargetReport EmptyReportOf(const CheckContext& check) {
  TargetReport report;
  report.target = check.info;
  report.seed = check.options.seed;
  const WaitLimits& waits = check.options.generate.waits;
  if (waits.dispatch_ns != WaitLimits::kNone)
    report.longest_wait_ms = waits.dispatch_ns / kMillisecond;
  if (waits.request_ns != WaitLimits::kNone)
    report.longest_reply_ms = waits.request_ns / kMillisecond;
  report.claims_compatibility = check.options.expectations->compatible;
  return report;
}

using ChooseJobsFn = std::function<ChosenJobs(const CheckContext&)>;

TargetReport RunPhases(RunnerOptions options, std::vector<std::unique_ptr<Target>>& targets,
                       const ChooseJobsFn& choose);

// Checks one failing case again in a new thread, with a target of its own, and shows its cause. The
// plan goes into a separate directory, because the report may choose another case for that clause.
std::future<void> ShowCauseOfCase(RunnerOptions options, const SearchJob& job, int64_t index) {
  constexpr milliseconds kShrinkLimit{3000};
  options.shows_first_cause = false;
  options.keeps_one_plan = true;
  options.findings_directory += "/first";
  options.shrink_limit = std::min(options.shrink_limit, kShrinkLimit);
  options.shard = {};
  options.steered_cases = 0;
  options.written_cases = {};
  options.progress = {};
  options.announce = options.say = [](const std::string&) {};
  ChosenJobs one;
  one.jobs.push_back({.property = job.property,
                      .cases = 1,
                      .spread = job.Spread(),
                      .tally = {},
                      .enumeration = job.enumeration,
                      .chosen = {index}});
  return std::async(std::launch::async, [options = std::move(options), one = std::move(one)] {
    auto opened = options.open();
    if (!opened) return;  // the cause is then shown after the search
    std::vector<std::unique_ptr<Target>> targets;
    targets.push_back(std::move(*opened));
    RunPhases(options, targets, [&one](const CheckContext&) { return one; });
  });
}

TargetReport RunPhases(RunnerOptions options, std::vector<std::unique_ptr<Target>>& targets,
                       const ChooseJobsFn& choose) {
  const CheckContext check(options, targets);
  TargetReport report = EmptyReportOf(check);
  CheckFindings findings(check);
  if (options.fails_fast) options.has_enough = [&findings] { return findings.CanShrink(); };
  std::future<void> first_cause;
  CheckSearch search(check, [&](const SearchJob& job, std::string_view clause) {
    findings.Announce(job, clause);
    if (!options.shows_first_cause || first_cause.valid() || !findings.CanShrink() ||
        check.real_time())
      return;
    first_cause =
        ShowCauseOfCase(options, job, job.tally.clauses().at(clause).first_failing->case_index);
  });
  const Clock::time_point begin = Clock::now();
  search.RunProperties([&] { return choose(check); });
  findings.AnnounceRemainingFindings(search.jobs());
  report.search_time = std::chrono::duration_cast<milliseconds>(Clock::now() - begin);
  search.CountCases(report);
  search.RunWrittenCases(report);

  if (first_cause.valid()) first_cause.get();

  const ResultBuilder results(check, search, findings);
  results.WriteCoverage(report);
  results.WriteResults(report);
  options.interrupted = &WasInterrupted;  // a time limit ends only the search
  const bool is_complete = search.problem().empty();
  const bool was_ended =
      search.problem() == kInterrupted || search.problem() == kEndedAtFirstFailure;
  if ((is_complete || was_ended) && findings.CanShrink()) {
    // The first cause gets a share of this time, and needs the rest of the grace to be written.
    if (WasInterrupted())
      options.shrink_limit = std::min(options.shrink_limit, kShrinkingGrace / 2);
    const InterruptionGrace grace(kShrinkingGrace);
    const Clock::time_point searched = Clock::now();
    findings.Shrink(search.jobs(), report,
                    std::min(searched + options.shrink_limit, options.shrink_deadline));
    report.shrink_time = std::chrono::duration_cast<milliseconds>(Clock::now() - searched);
    results.WriteResults(report);
  }
  const InterruptionGrace grace(kExplainingGrace);
  results.ExplainCauses(report);
  report.problem = is_complete ? findings.unwritten() : search.problem();
  return report;
}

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
  TargetReport report = RunPhases(options, targets_, [&](const CheckContext& check) {
    return ChooseJobs(properties, check.options, check.info);
  });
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
