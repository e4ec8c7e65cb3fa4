#include "conformance/search/runner.h"

#include <algorithm>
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

TargetReport RunPhases(RunnerOptions options, std::vector<std::unique_ptr<Target>>& targets,
                       const std::vector<Property>& properties) {
  const CheckContext check(options, targets);
  TargetReport report = EmptyReportOf(check);
  CheckFindings findings(check);
  CheckSearch search(check, [&findings](const SearchJob& job, std::string_view clause) {
    findings.Announce(job, clause);
  });
  const Clock::time_point begin = Clock::now();
  search.RunProperties(properties);
  findings.AnnounceRemainingFindings(search.jobs());
  report.search_time = std::chrono::duration_cast<milliseconds>(Clock::now() - begin);
  search.CountCases(report);
  search.RunWrittenCases(report);

  const ResultBuilder results(check, search, findings);
  results.WriteCoverage(report);
  results.WriteResults(report);
  options.interrupted = &WasInterrupted;  // a time limit ends only the search
  const bool is_complete = search.problem().empty();
  if ((is_complete || search.problem() == kInterrupted) && findings.CanShrink()) {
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
  TargetReport report = RunPhases(options, targets_, properties);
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
