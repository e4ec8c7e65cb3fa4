#include "tools/commands/core/check_run.h"

#include <algorithm>
#include <future>
#include <iterator>
#include <mutex>
#include <utility>

#include "conformance/fixed_cases/written_cases.h"
#include "conformance/fixed_cases/written_plans.h"
#include "conformance/properties/properties.h"
#include "conformance/report/junit.h"
#include "conformance/report/summary.h"
#include "conformance/report/table.h"
#include "conformance/search/findings/finding_directory.h"
#include "conformance/search/runner.h"
#include "tools/commands/core/exit_status.h"
#include "tools/commands/core/interrupt.h"
#include "tools/commands/core/options/nearest.h"
#include "tools/commands/core/options/option_rules.h"
#include "tools/commands/core/search/plan_directory.h"
#include "tools/commands/core/target/identity.h"

namespace cmapsim {
inline namespace tools {
namespace {

class Check {
 public:
  Check(CheckOptions& options, Progress& progress)
      : options_(options), search_(options.search), progress_(progress) {}

  ErrorOr<CheckOutcome> Run() {
    search_.seed = search_.seed.value_or(1);
    if (auto fits = search_.line->CheckRules({{kInBazelTest, true}}); !fits)
      return Error(fits.error());
    if (auto fits = CheckSearchOptions(search_); !fits) return Error(fits.error());
    if (auto fits = CheckLibraryClauses(search_.clause); !fits) return Error(fits.error());
    if (auto found = targets_.Find(options_, search_.runs, search_.limits.jobs); !found)
      return Error(found.error());
    std::vector<PlannedTarget> planned = targets_.all();
    std::erase_if(planned, [](const PlannedTarget& one) { return !one.why_not.empty(); });
    const bool live = std::ranges::any_of(
        planned, [](const PlannedTarget& one) { return one.runner.generate.live; });
    // Compute the identity in the background, because the package manager needs most of a second.
    std::future<Identity> identity =
        std::async(std::launch::async, [&] { return IdentityOf(targets_.setup(), live); });
    PutFoundPathsIntoOptions();
    // Include the time limit in the directory's owner. A check removes the owner's earlier
    // findings, and with --for it may find fewer than before.
    const PlanDirectory directory(
        FindingDirectoryOf(search_.findings, targets_.setup().library.sha256, *search_.seed) +
            search_.ShardSuffix(),
        OwnerOfSearch(search_, FormatDuration(search_.limits.duration)));
    findings_ = directory.path();
    if (auto cleared = ClearFindings(findings_); !cleared) return Error(cleared.error());
    CheckOutcome outcome = CheckEachTarget(planned);
    outcome.identity = identity.get();
    if (!outcome.reports.empty()) ReportRegainedFunctions(outcome.reports.front().target);
    FillSearchIdentity(search_, outcome.identity);
    WriteIndex(outcome);
    // End the progress line first, or an error message would be appended to it.
    progress_.End();
    if (outcome.reports.empty() && !outcome.problem.empty()) return Error(outcome.problem);
    std::ranges::copy(targets_.skipped(), std::back_inserter(outcome.skipped));
    outcome.scope = {.clause_glob = search_.clause,
                     .few_cases = targets_.few_cases(),
                     .shard = search_.limits.shard,
                     .undone = outcome.problem.empty() ? targets_.unchecked() : outcome.problem};
    return outcome;
  }

 private:
  // A stale entry in `lacks` would hide it if the library lost that function again.
  void ReportRegainedFunctions(const TargetInfo& target) {
    for (const std::string& function : targets_.expectations().lacks) {
      if (!IsListed(function, target.lacking_functions))
        progress_.Say("fixed: " + function +
                      " is now available; remove it from `lacks` in the expectations file");
    }
  }

  // The command that repeats this check names what was found, and not where it was looked for.
  void PutFoundPathsIntoOptions() {
    if (targets_.setup().driver.empty()) options_.target.library = targets_.setup().library.path;
    // A libqb may come from LD_LIBRARY_PATH.
    if (options_.target.corosync_library_dir.empty() && !targets_.setup().served &&
        options_.target.corosync.empty())
      options_.target.corosync_library_dir = targets_.setup().library.libqb_directory;
    if (!options_.target.service_command.empty() || options_.service == "sim" ||
        targets_.setup().served)
      return;
    options_.target.corosync = targets_.setup().corosync;
    options_.target.corosync_library_dir = targets_.setup().corosync_library_dir;
  }

  // Only the first finding and its cause are printed during a search; the others are counted.
  void ConnectProgress(RunnerOptions& runner) {
    // A shorter search, and one that ends at its first finding, is soon followed by its report.
    constexpr int64_t kCasesOfLongSearch = 500;
    const bool is_long = runner.cases >= kCasesOfLongSearch && !options_.fail_fast;
    runner.shows_first_cause = is_long && !has_shown_cause_ && runner.shrink_limit.count() > 0;
    runner.announce = [this](const std::string& line) {
      const std::lock_guard lock(mutex_);
      progress_.SayFinding(std::exchange(has_announced_, true) && !search_.verbose ? "" : line);
    };
    runner.say = [this](const std::string& line) {
      const std::lock_guard lock(mutex_);
      progress_.Say(line);
    };
    runner.show = [this, is_long](const std::string& text) {
      const std::lock_guard lock(mutex_);
      const bool is_first = !std::exchange(has_shown_cause_, true);
      if (!options_.is_brief || (is_first && is_long)) progress_.Say(text);
    };
    runner.progress = [this](int64_t done, int64_t total) {
      const std::lock_guard lock(mutex_);
      progress_.Update(done, total);
    };
  }

  CheckOutcome CheckEachTarget(const std::vector<PlannedTarget>& planned) {
    CheckOutcome outcome;
    const auto shrink_ms = static_cast<int64_t>(options_.shrink_seconds * 1000);
    for (const PlannedTarget& target : planned) {
      // Once one target could not be checked, skip the others, because they would fail alike.
      if (!outcome.problem.empty()) {
        outcome.skipped.push_back(
            target.name +
            (Interrupted() ? ": skipped: the check was interrupted"
             : outcome.problem == kEndedAtFirstFailure
                 ? ": skipped: the check ended at the first failure"
             : search_.limits.IsLate()
                 ? ": skipped: the time limit was reached"
                 : ": skipped: the check stopped after an error in an earlier target"));
        continue;
      }
      RunnerOptions runner = target.runner;
      runner.seed = *search_.seed;
      runner.clause_glob = search_.clause;
      runner.shrink_limit =
          std::chrono::milliseconds(shrink_ms / static_cast<int64_t>(planned.size()));
      runner.findings_directory = findings_;
      runner.shard = search_.limits.shard;
      runner.shrink_deadline = options_.shrink_deadline;
      runner.fails_fast = options_.fail_fast;
      ConnectProgress(runner);
      runner.interrupted = [this] { return search_.limits.Stops(); };
      progress_.BeginPhase(target.name);
      auto report = CheckTarget(AllProperties(), runner);
      const std::string& problem = report ? report->problem : report.error();
      if (!problem.empty() && search_.limits.Stops()) {
        outcome.problem = SearchLimits::WhyStopped();
        if (report) report->problem = outcome.problem;
      } else if (problem == kEndedAtFirstFailure ||
                 (problem.empty() && options_.fail_fast && IsBad(*report) &&
                  &target != &planned.back())) {
        outcome.problem = kEndedAtFirstFailure;
      } else if (!problem.empty()) {
        outcome.problem = target.name + ": " + problem;
      }
      if (report) report->evidence_owed = runner.steered_cases > 0;
      if (report) outcome.reports.push_back(std::move(*report));
    }
    return outcome;
  }

  // Writes an index of the directory of findings. If this fails, the check is not complete.
  void WriteIndex(CheckOutcome& outcome) const {
    std::vector<std::string> lines;
    for (const TargetReport& report : outcome.reports) {
      for (const Result& result : report.results) {
        if (!IsBad(report, result) || !result.plan.starts_with(findings_ + "/")) continue;
        lines.push_back(report.target.name + ": " + result.clause + ": " +
                        result.plan.substr(findings_.size() + 1));
      }
    }
    const auto written = WriteFindingIndex(findings_, FormatIdentity(outcome.identity), lines);
    if (!written && outcome.problem.empty()) outcome.problem = written.error();
  }

  CheckOptions& options_;
  SearchOptions& search_;
  Progress& progress_;
  std::string findings_;  // the directory of this check
  CheckTargets targets_;
  std::mutex mutex_;  // guards progress_ and all below, while a target is checked
  bool has_announced_ = false;
  bool has_shown_cause_ = false;
};

}  // namespace

void AddCheckOptions(CommandLine& command, CheckOptions& options) {
  command.OnlyFor(command.forms().usual);
  AddCheckTargetOptions(command, options);
  command.AlsoFor(kCheckClusters,
                  {"--corosync", "--corosync-library-dir", "--writable", "--memory-limit"});
  command
      .AddOption("--shrink-seconds", "N", options.shrink_seconds,
                 "Time limit for shrinking failing cases, in seconds (default: 10)")
      .InRealRange(0, 86400)
      .OmitFromRerunCommand();
  command
      .AddFlag("--fail-fast", options.fail_fast,
               "End the check at the first failure, after shrinking it")
      .OmitFromRerunCommand();
  AddSearchOptions(command, options.search);
  DeclareCheckRules(command);
}

int CheckOutcome::status() const {
  if (problem == kInterrupted) return kInterruptedStatus;
  return OutcomeOf(reports, scope).status;
}

ErrorOr<CheckOutcome> RunCheck(CheckOptions& options, Progress& progress) {
  return Check(options, progress).Run();
}

std::vector<RecordedCheck> RecordsWithPlans(const CheckOutcome& outcome) {
  return RecordChecks(outcome,
                      [](const std::string& path) { return ReadPlanFile(path).value_or(""); });
}

SearchReport ReportOfCheck(const CheckOutcome& outcome, TextOptions text) {
  const bool is_summary = HasSummary(outcome.scope.clause_glob) && !text.verbose;
  text.error_details = !is_summary && AsksForErrorCodes(outcome.scope.clause_glob);
  SearchReport report = {
      is_summary ? FormatSummary(outcome, text) : FormatTable(outcome, text),
      outcome.reports.empty() ? "" : OutcomeOf(outcome.reports, outcome.scope).line};
  report.json = [&outcome] { return JsonOfChecks(RecordsWithPlans(outcome)); };
  report.junit = [&outcome] { return JunitOfChecks(RecordsWithPlans(outcome), outcome.skipped); };
  return report;
}

}  // namespace tools
}  // namespace cmapsim
