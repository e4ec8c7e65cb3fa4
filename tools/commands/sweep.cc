// cmapsim sweep: injects every fault at every point of plans or of a program, one or two in each
// run.

#include "conformance/sweep/sweep.h"

#include <algorithm>
#include <memory>
#include <mutex>
#include <string>
#include <utility>
#include <vector>

#include "conformance/debug/crash_stack.h"
#include "conformance/generate/scenarios.h"
#include "conformance/programs/report/program_results.h"
#include "conformance/report/progress.h"
#include "conformance/sweep/known.h"
#include "conformance/sweep/report.h"
#include "conformance/targets/replay_command.h"
#include "sim/core/match/glob.h"
#include "sim/plan/plan.h"
#include "sim/plan/yaml/plan_yaml.h"
#include "tools/commands/cluster/cluster_rules.h"
#include "tools/commands/cluster/searches.h"
#include "tools/commands/commands.h"
#include "tools/commands/core/interrupt.h"
#include "tools/commands/core/options/nearest.h"
#include "tools/commands/core/options/option_rules.h"
#include "tools/commands/core/search/plan_directory.h"
#include "tools/commands/core/target/identity.h"
#include "tools/commands/core/target/own_command.h"
#include "tools/commands/core/target/target_options.h"
#include "tools/commands/plan_options.h"
#include "tools/commands/program/plan_notes.h"
#include "tools/commands/program/sweep_program.h"

namespace cmapsim {
inline namespace tools {
namespace {

struct SweepCommandOptions {
  std::vector<std::string> plans;  // none: the conformance scenarios
  TargetOptions target;
  std::string scenario;  // a glob; empty: not given
  bool documented_only = false;
  bool wrong_service = false;
  SearchOptions search;
  // Its `pairs`, `every_point`, `transport` and file of expectations are for plans, too.
  ProgramSweepLine of_program;
};

ErrorOr<std::vector<Scenario>> ChooseScenarios(const SweepCommandOptions& options) {
  const auto glob = Glob::Parse(options.scenario.empty() ? "*" : options.scenario);
  if (!glob) return Error("--scenario=" + options.scenario + ": " + glob.error());
  std::vector<Scenario> chosen;
  for (const std::string& path : options.plans) {
    auto plan = ReadPlan(path);
    if (!plan) return Error(plan.error());
    chosen.push_back({path, std::move(*plan)});
  }
  if (!options.plans.empty()) return chosen;
  const std::vector<Scenario> all = SweepScenarios();
  std::vector<std::string_view> names;
  for (const Scenario& scenario : all) {
    names.push_back(scenario.name);
    if (glob->Matches(scenario.name)) chosen.push_back(scenario);
  }
  if (!chosen.empty()) return chosen;
  const std::string hint = NearestIdHint(options.scenario, names);
  return Error(
      "--scenario=" + options.scenario + ": no scenario matches" +
      (hint.empty() ? "; expected a name such as ONE/one-pending or ALL/late-event" : hint));
}

// Runs each plan once more without a fault, as `replay` does.
ErrorOr<void> PrintNotesOnPlans(const std::vector<Scenario>& plans, const TestSetup& setup,
                                Transport transport) {
  const auto target = setup.OpenSimulated(transport);
  if (!target) return Error(target.error());
  for (auto [file, plan] : plans) {
    plan.transport = transport;
    const auto trace = (*target)->Run(plan, TraceLevel::kHost);
    if (!trace) return Error(trace.error());
    PrintPlanNotes(file, plan, *trace, PlanUseForLibrary(setup, **target, TraceLevel::kHost));
  }
  return {};
}

// Shows how far the runs are, and ends them after a time or an interrupt.
class SweepWatch {
 public:
  // `units`: scenarios times transports.
  SweepWatch(size_t units, const SearchLimits& limits)
      : units_(limits.shard.Count(0, static_cast<int64_t>(units))), limits_(limits) {
    progress_.BeginPhase("sweep");
  }

  bool CountRunAndCheckLimits(int64_t more_runs) {
    const std::lock_guard lock(mutex_);
    known_ += more_runs;
    ++done_;
    // Estimate the total by assuming that the remaining units have as many runs as the others.
    progress_.Update(done_, known_ * units_ / std::min(units_, units_done_ + limits_.jobs));
    return !limits_.Stops();
  }

  void SetUnitsDone(int64_t done) {
    const std::lock_guard lock(mutex_);
    units_done_ = done;
  }

  void End() { progress_.End(); }

 private:
  const int64_t units_;
  const SearchLimits& limits_;
  std::mutex mutex_;
  Progress progress_{stderr};
  int64_t known_ = 0;
  int64_t done_ = 0;
  int64_t units_done_ = 0;
};

// Empty: each fault was injected at each point.
std::string WhyNotComplete(const LibrarySweepReport& report) {
  if (report.stopped() || Interrupted()) return SearchLimits::WhyStopped();
  if (!report.problem.empty()) return report.problem;
  if (!report.singles.Complete() || !report.pairs.Complete())
    return "some faults were not injected";
  return {};
}

// Returns the exit status, or an error. After a problem, prints the findings until then.
ErrorOr<int> Sweep(const SweepCommandOptions& options) {
  const SearchOptions& search = options.search;
  if (options.plans.empty() && options.scenario.empty() && options.target.library.empty() &&
      !options.documented_only && !options.wrong_service) {
    return Error(
        "a plan or a program is required; pass PLAN or -- PROGRAM, or use --scenario='*' to sweep "
        "the conformance scenarios");
  }
  if (auto ready = CheckSearchOptions(search); !ready) return Error(ready.error());
  const auto scenarios = ChooseScenarios(options);
  if (!scenarios) return Error(scenarios.error());
  const std::string& file = options.of_program.program.expectations.file;
  const auto known = ReadSweepExpectations(file);
  if (!known) return Error(known.error());
  OptionOfExpectations() = PathOptionWord("--expectations", file);
  const auto setup = PrepareTestSetup(options.target);
  if (!setup) return Error(setup.error());
  SweepOptions sweep;
  sweep.pairs = options.of_program.pairs;
  sweep.is_corosync = known->is_corosync;
  sweep.crash_stack = &CrashStackOf;
  sweep.choice.robustness = !options.documented_only;
  sweep.choice.wrong_service = options.wrong_service;
  sweep.every_point = options.of_program.every_point;
  sweep.shard = search.limits.shard;
  const std::string& transport_word = options.of_program.transport;
  const std::vector<Transport> transports = TransportsOf(transport_word);
  InstallInterruptHandlers();
  SweepWatch watch(scenarios->size() * transports.size(), search.limits);
  sweep.go_on = [&watch](int64_t more_runs) { return watch.CountRunAndCheckLimits(more_runs); };
  auto report = SweepAll(
      *scenarios, transports, [&](Transport transport) { return setup->OpenSimulated(transport); },
      sweep, search.limits.jobs,
      [&](int64_t done, int64_t /*total*/) { watch.SetUnitsDone(done); });
  watch.End();
  if (!report) return Error(report.error());
  if (!options.plans.empty() && report->problem.empty() && !Interrupted()) {
    const auto said = PrintNotesOnPlans(*scenarios, *setup, transports.front());
    if (!said) report->problem = said.error();
  }
  MarkKnown(*report, known->findings);
  TargetInfo info;
  info.library = setup->library.path;
  info.library_sha256 = setup->library.sha256;
  info.service = "sim";
  std::string given;
  for (const auto& scenario : *scenarios) given += FormatPlan(scenario.plan);
  const PlanDirectory directory(search.findings + "/sweep", OwnerOfSearch(search, given));
  const auto is_new = [](const auto& one) { return one.second.known.empty(); };
  if (std::ranges::any_of(report->found, is_new)) directory.Claim();
  const auto kept = WriteFindings(*report, directory.path(), info);
  RecordedSearch record = {.identity = {},
                           .outcome = {},
                           .search = "sweep",
                           .program = {info.library},
                           .counts = CountsOfSweep(*report, /*not_in_sample=*/0),
                           .notes = {},
                           .problem = kept ? WhyNotComplete(*report) : kept.error(),
                           .search_ms = (RealNow() - search.limits.begin) / kMillisecond,
                           .concerns_library = true};
  if (search.wants_records()) {
    record.identity = IdentityOf(*setup, /*live=*/false);
    FillSearchIdentity(search, record.identity);
  }
  RecordSweep(*report, info, record);
  return ConcludeAndReportSearch(
      search, std::move(record),
      Count(scenarios->size(), "scenario") + ", " +
          (transport_word == "both" ? "shm and socket" : transport_word) + "\n" +
          FormatSweep(*report));
}

ErrorOr<int> Run(SweepCommandOptions& options) {
  const bool only_repeats = !options.of_program.again.empty() && !options.of_program.pairs;
  if (auto kept = options.search.line->CheckRules({{kOnlyEarlierFaults, only_repeats}}); !kept)
    return Error(kept.error());
  switch (options.search.line->form()) {
    case kSweepCluster:
      return SweepCluster(options.search, options.of_program.program.corosync.build, options.plans);
    case kSweepProgram:
      return SweepProgramCommand(options.search, options.of_program);
    default:
      return Sweep(options);
  }
}

}  // namespace

Command AddSweep(CommandLine& line, const std::string& findings_directory) {
  auto options = std::make_shared<SweepCommandOptions>();
  options->search.findings = findings_directory;
  CommandLine& sweep =
      line.AddSubcommand("sweep", "Inject every fault at every fault point of a program or plan");
  sweep.SetForms(
      {kSweepPlans, kSweepProgram, kSweepCluster,
       "Inject each failure of a cluster plan at every phase of every membership change"});
  sweep.OnlyFor(kSweepPlans | kSweepCluster);
  sweep.AddOption("file", takes::kPlan, options->plans, "Plan files; - reads standard input");
  sweep.OnlyFor(kSweepPlans);
  sweep.AddOption("--library", takes::kInputPath, options->target.library,
                  "Client library to test (default: the installed libcmap.so.4)");
  sweep.AddOption("--scenario", "GLOB", options->scenario,
                  "Sweep the conformance scenarios whose names match GLOB");
  sweep.AddFlag("--documented-only", options->documented_only,
                "Inject only the errno values that each call's manual page lists");
  sweep.AddFlag("--wrong-service", options->wrong_service,
                "Also inject faults that a correct service never causes");
  sweep.OnlyFor(kSweepPlans | kSweepProgram);
  sweep.AddFlag("--pairs", options->of_program.pairs,
                "Also inject every ordered pair of faults, one pair per run");
  sweep.AddChoice("--transport", {"shm", "socket", "both"}, options->of_program.transport,
                  "IPC transport of libqb (default for plans: both; default for a program: the "
                  "transport in --plan, or shm)");
  sweep.AddFlag("--every-point", options->of_program.every_point,
                "Also test repeated fault points; by default they are skipped for programs and for "
                "plans with more than 100 steps. For a daemon, this option injects all faults "
                "instead of a sample, but repeated points are still skipped");
  sweep.AddOption("--expectations", takes::kInputFile,
                  options->of_program.program.expectations.file,
                  "File with the target's known findings (default: those of corosync 3.1); for a "
                  "program, the file can also list conditions that every run must meet");
  AddSearchOptions(sweep, options->search);
  AddClusterRules(sweep);
  AddProgramSweepOptions(sweep, options->of_program);
  sweep.AlsoFor(kSweepPlans, {"--writable", "--memory-limit"});
  DeclareSweepRules(sweep);
  sweep.SetFooter(
      "To find the faults that break a program, pass the program and its arguments after --.\n\n"
      "Examples:\n"
      "  cmapsim sweep -- corosync-cmapctl -g totem.version\n"
      "  cmapsim sweep --scenario='ONE/one-pending' --transport=shm --documented-only\n"
      "  cmapsim sweep --pairs PLAN");
  return {&sweep, [options] { return StatusOfSearch(options->search, Run(*options)); }};
}

}  // namespace tools
}  // namespace cmapsim
