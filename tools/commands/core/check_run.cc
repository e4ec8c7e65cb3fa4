#include "tools/commands/core/check_run.h"

#include <algorithm>
#include <future>
#include <iterator>
#include <string_view>
#include <utility>

#include "conformance/debug/crash_stack.h"
#include "conformance/fixed/fixed_cases.h"
#include "conformance/fixed/read_file.h"
#include "conformance/report/junit.h"
#include "conformance/report/summary.h"
#include "conformance/report/table.h"
#include "conformance/search/findings/finding_directory.h"
#include "conformance/search/runner.h"
#include "conformance/spec/expectations.h"
#include "conformance/targets/daemon/service_offer.h"
#include "tools/commands/core/exit_status.h"
#include "tools/commands/core/interrupt.h"
#include "tools/commands/core/options/nearest.h"
#include "tools/commands/core/options/option_rules.h"
#include "tools/commands/core/search/expectations_file.h"
#include "tools/commands/core/search/plan_directory.h"
#include "tools/commands/core/target/identity.h"

namespace cmapsim {
inline namespace tools {
namespace {

// Cases for each transport. They take some seconds simulated, and about 15 seconds live.
constexpr int64_t kSimulatedCases = 10'000;
constexpr int64_t kLiveCases = 1'000;
// Fewer simulated cases, or fewer live ones than usual, get a share of the enumerated ones.
constexpr int64_t kCasesWithAllEnumerated = 2'000;
// If clauses lack evidence after these cases, up to a fifth more are run.
constexpr int64_t kSteeredShare = 5;
// In real time a case mostly waits: for the daemon, or to see that something does not happen. So
// threads help. Each has its own daemon.
constexpr int kLiveThreadsOfJob = 3;

// A target to check.
struct Planned {
  std::string name;
  RunnerOptions runner;
};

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
    auto expectations =
        ReadExpectations(options_.expectations, !options_.target.service_command.empty());
    if (!expectations) return Error(expectations.error());
    expectations_ = std::move(*expectations);
    TargetOptions target = options_.target;
    target.served = options_.service == "served";
    auto setup = PrepareTestSetup(target);
    if (!setup) return Error(setup.error());
    setup_ = std::move(*setup);
    if (auto fits = CheckService(); !fits) return Error(fits.error());
    // Another service may differ from corosync where the manual pages say nothing.
    if (IsOther() && options_.expectations.empty()) expectations_.compatible = false;
    TakeVersions(expectations_, setup_.library);
    if (IsLiveAlone() && !setup_.no_live.empty()) {
      return Error("--service=" + options_.service + ": " + setup_.no_live);
    }
    const std::vector<Planned> planned = PlanTargets();
    const bool live =
        std::ranges::any_of(planned, [](const Planned& one) { return one.runner.generate.live; });
    // Runs in the background, because the package manager takes most of a second.
    std::future<Identity> identity =
        std::async(std::launch::async, [&] { return IdentityOf(setup_, live); });
    NameWhatWasFound();
    // A check removes its earlier findings, so one that --for cuts short is another search.
    const PlanDirectory directory(
        FindingDirectoryOf(search_.findings, setup_.library.sha256, *search_.seed) +
            search_.ShardSuffix(),
        OwnerOfSearch(search_, FormatDuration(search_.limits.duration)));
    findings_ = directory.path();
    if (auto cleared = ClearFindings(findings_); !cleared) return Error(cleared.error());
    CheckOutcome outcome = CheckAll(planned);
    outcome.identity = identity.get();
    if (!outcome.reports.empty()) NameRegained(outcome.reports.front().target);
    NameSearch(search_, outcome.identity);
    WriteIndex(outcome);
    // Otherwise the progress line would be in front of the message.
    progress_.End();
    if (outcome.reports.empty() && !outcome.problem.empty()) return Error(outcome.problem);
    std::move(skipped_.begin(), skipped_.end(), std::back_inserter(outcome.skipped));
    outcome.scope = {.clause_glob = search_.clause,
                     .few_cases = few_cases_,
                     .shard = search_.limits.shard,
                     .undone = outcome.problem.empty() ? unchecked_ : outcome.problem};
    return outcome;
  }

 private:
  // The entry would hide that the function is lost again.
  void NameRegained(const TargetInfo& target) {
    for (const std::string& function : expectations_.lacks) {
      if (!IsListed(function, target.lacking_functions))
        progress_.Say("fixed: " + function + " is there; take it out of `lacks`");
    }
  }

  [[nodiscard]] bool IsLiveAlone() const {
    return options_.service == "corosync" || options_.service == "served" || IsOther();
  }

  // Whether the user gave another service than corosync.
  [[nodiscard]] bool IsOther() const { return !setup_.service_command.empty(); }

  // Checks that the other service supports the options.
  [[nodiscard]] ErrorOr<void> CheckService() const {
    if (!IsOther()) return {};
    const std::string option = "--service-command=" + setup_.service_command + ": ";
    const auto speaks = [this](Transport one) { return setup_.Speaks(one); };
    if (std::ranges::any_of(TransportsOf(options_.transport), speaks)) return {};
    return Error(option + "speaks no " + options_.transport +
                 "; expected no --transport beside it");
  }

  // The command that repeats this check names what was found, and not where it was looked for.
  void NameWhatWasFound() {
    if (setup_.driver.empty()) options_.target.library = setup_.library.path;
    if (IsOther() || options_.service == "sim" || setup_.served) return;
    options_.target.corosync = setup_.corosync;
    options_.target.corosync_library_dir = setup_.corosync_library_dir;
  }

  // Empty if the user has asked for no particular daemon.
  [[nodiscard]] std::string NamedDaemon() const {
    if (!options_.target.corosync.empty()) return "the daemon of --corosync";
    return options_.target.corosync_library_dir.empty() ? ""
                                                        : "the daemon with --corosync-library-dir";
  }

  std::vector<Planned> PlanTargets() {
    const std::string daemon = NamedDaemon();
    std::vector<Planned> planned;
    for (const bool live : {false, true}) {
      if (!live && IsLiveAlone()) continue;
      if (live && options_.service == "sim") {
        if (!daemon.empty())
          skipped_.push_back("live: skipped: " + daemon + " was not run: --service=sim");
        continue;
      }
      if (live && !setup_.no_live.empty()) {
        skipped_.push_back("live: skipped: " + setup_.no_live);
        if (!daemon.empty()) unchecked_ = daemon + " did not run: " + setup_.no_live;
        continue;
      }
      for (const Transport transport : TransportsOf(options_.transport)) {
        if (!setup_.Speaks(transport)) {
          skipped_.push_back("service, " + std::string(TransportName(transport)) +
                             ": skipped: the service does not speak it");
          continue;
        }
        planned.push_back({NameOf(transport, live), OptionsFor(transport, live)});
      }
    }
    return planned;
  }

  [[nodiscard]] std::string NameOf(Transport transport, bool live) const {
    return std::string(setup_.driver.empty() ? "libcmap, " : "driver, ") +
           (IsOther()       ? "service, "
            : setup_.served ? "served, "
            : live          ? "live, "
                            : "simulated, ") +
           std::string(TransportName(transport));
  }

  RunnerOptions OptionsFor(Transport transport, bool live) {
    RunnerOptions runner;
    const int64_t usual = live ? kLiveCases : kSimulatedCases;
    runner.cases = search_.runs > 0 ? search_.runs : usual;
    // If the user asks for fewer cases, none are added.
    if (runner.cases >= usual) {
      runner.steered_cases = usual / kSteeredShare;
    } else {
      few_cases_ = runner.cases;
    }
    runner.enumerated = EnumeratedProperties();
    runner.enumerated_share =
        std::min(1.0, static_cast<double>(runner.cases) /
                          static_cast<double>(live ? kLiveCases : kCasesWithAllEnumerated));
    runner.generate = {.transport = transport, .live = live, .in_world = live && !setup_.real_time};
    runner.expectations = &expectations_;
    runner.open = [this, transport, live] {
      return live ? setup_.OpenLive(transport) : setup_.OpenSimulated(transport);
    };
    if (!live || !setup_.real_time) {
      runner.open_simulated = [this, transport] { return setup_.OpenSimulated(transport); };
    }
    runner.threads = search_.limits.jobs;
    if (live && setup_.real_time) {
      runner.threads *= kLiveThreadsOfJob;
      runner.open_patient = [this, transport] {
        return setup_.OpenLive(transport, /*patient=*/true);
      };
    }
    return runner;
  }

  CheckOutcome CheckAll(const std::vector<Planned>& planned) {
    CheckOutcome outcome;
    const auto shrink_ms = static_cast<int64_t>(options_.shrink_seconds * 1000);
    for (const Planned& target : planned) {
      // After a problem with one target, the others are skipped, because it would stop them too.
      if (!outcome.problem.empty()) {
        outcome.skipped.push_back(
            target.name + (Interrupted() ? ": skipped: the check was interrupted"
                           : search_.limits.IsLate()
                               ? ": skipped: the time was over"
                               : ": skipped: an error with an earlier target ended the check"));
        continue;
      }
      RunnerOptions runner = target.runner;
      runner.seed = *search_.seed;
      runner.clause_glob = search_.clause;
      // Ignores cases that need a feature that the service does not offer.
      runner.judge = [this](const Plan& plan, std::string_view trace, const JudgeOptions& options) {
        const bool beyond = !WhyServiceCannotRun(plan, setup_.service.not_offered).empty();
        return beyond ? std::vector<Observation>() : Judge(plan, trace, options);
      };
      runner.shrink_limit =
          std::chrono::milliseconds(shrink_ms / static_cast<int64_t>(planned.size()));
      runner.findings_directory = findings_;
      runner.shard = search_.limits.shard;
      runner.shrink_deadline = options_.shrink_deadline;
      runner.announce = [this](const std::string& line) {
        progress_.SayFinding(std::exchange(has_announced_, true) && options_.is_brief ? "" : line);
      };
      runner.say = [this](const std::string& line) { progress_.Say(line); };
      if (!options_.is_brief) runner.show = runner.say;
      runner.progress = [this](int64_t done, int64_t total) { progress_.Update(done, total); };
      runner.fixed_cases = &RunFixedCases;
      runner.crash_stack = &CrashStackOf;
      runner.interrupted = [this] { return search_.limits.Stops(); };
      progress_.Begin(target.name);
      auto report = CheckTarget(AllProperties(), runner);
      const std::string& problem = report ? report->problem : report.error();
      if (!problem.empty() && search_.limits.Stops()) {
        outcome.problem = SearchLimits::WhyStopped();
        if (report) report->problem = outcome.problem;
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
  Expectations expectations_;
  TestSetup setup_;
  std::vector<std::string> skipped_;
  std::string unchecked_;  // why a daemon that the user named is skipped
  int64_t few_cases_ = 0;
  bool has_announced_ = false;
};

}  // namespace

void AddCheckOptions(CommandLine& command, CheckOptions& options) {
  command.OnlyFor(command.forms().usual);
  AddTargetOptions(command, options.target);
  command.AlsoFor(kCheckClusters, {"--corosync", "--corosync-library-dir", "--writable"});
  command.AddChoice("--service", {"sim", "corosync", "served", "both"}, options.service,
                    "Service to run against (default: both)");
  command.AddChoice("--transport", {"shm", "socket", "both"}, options.transport,
                    "Transport of libqb (default: both)");
  command.AddOption("--expectations", takes::kInputFile, options.expectations,
                    "Known departures of the target (default: those of corosync 3.1)");
  command
      .AddOption("--shrink-seconds", "N", options.shrink_seconds,
                 "Time for shrinking the plans of findings, in seconds (default: 10)")
      .InRealRange(0, 86400)
      .NotRepeated();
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
  return RecordChecks(outcome, [](const std::string& path) { return ReadFile(path).value_or(""); });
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
