// cmapsim sweep: strikes every fault at every point of plans or of a program, one or two in each
// run.

#include "conformance/sweep/sweep.h"

#include <algorithm>
#include <chrono>
#include <memory>
#include <mutex>
#include <string>
#include <utility>
#include <vector>

#include "conformance/fixed/read_file.h"
#include "conformance/generate/scenarios.h"
#include "conformance/report/progress.h"
#include "conformance/search/lists.h"
#include "conformance/sweep/known.h"
#include "conformance/sweep/report.h"
#include "sim/core/match/glob.h"
#include "sim/core/words.h"
#include "sim/plan/plan.h"
#include "sim/plan/yaml/duration_problem.h"
#include "tools/commands/commands.h"
#include "tools/commands/exit_status.h"
#include "tools/commands/interrupt.h"
#include "tools/commands/output.h"
#include "tools/commands/plan_options.h"
#include "tools/commands/program/sweep_program.h"
#include "tools/commands/target/target_options.h"
#include "tools/commands/writable_option.h"

namespace cmapsim {
inline namespace tools {
namespace {

struct SweepCommandOptions {
  std::vector<std::string> plans;  // none: the conformance scenarios
  TargetOptions target;
  std::string scenario;  // a glob; empty: not given
  std::string transport = "both";
  std::string expectations;
  std::string output;
  std::string findings_folder;  // if --output is not given
  bool documented_only = false;
  bool wrong_service = false;
  int jobs = 2;
  ProgramSweepLine of_program;  // its `pairs` and `every_point` are for plans, too
};

ErrorOr<KnownFindings> ReadKnown(const std::string& path) {
  if (path.empty()) return CorosyncKnownFindings();
  auto text = ReadFile(path);
  if (!text) return Error("--expectations=" + path + ": " + text.error());
  return LoadKnownFindings(*text, path);
}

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
  for (Scenario& scenario : SweepScenarios()) {
    if (glob->Matches(scenario.name)) chosen.push_back(std::move(scenario));
  }
  if (chosen.empty()) {
    return Error("--scenario=" + options.scenario +
                 ": no scenario fits; they are named as ONE/one-pending and "
                 "ALL/late-event are");
  }
  return chosen;
}

// Shows how far the runs are, and ends them after a time or an interrupt.
class SweepWatch {
 public:
  // `units`: scenarios times transports. `for_ns`: 0 for no limit.
  SweepWatch(size_t units, int jobs, Nanos for_ns)
      : units_(static_cast<int64_t>(units)), jobs_(jobs), for_ns_(for_ns) {
    progress_.Begin("sweep");
  }

  bool GoOn(int64_t more_runs) {
    const std::lock_guard lock(mutex_);
    known_ += more_runs;
    ++done_;
    // The units that have not begun are taken to be like the others.
    progress_.Update(done_, known_ * units_ / std::min(units_, units_done_ + jobs_));
    return !Interrupted() && (for_ns_ == 0 || std::chrono::steady_clock::now() - begin_ <
                                                  std::chrono::nanoseconds(for_ns_));
  }

  void NoteUnits(int64_t done) {
    const std::lock_guard lock(mutex_);
    units_done_ = done;
  }

  void End() { progress_.End(); }

 private:
  const int64_t units_;
  const int64_t jobs_;
  const Nanos for_ns_;
  const std::chrono::steady_clock::time_point begin_ = std::chrono::steady_clock::now();
  std::mutex mutex_;
  Progress progress_{stderr};
  int64_t known_ = 0;
  int64_t done_ = 0;
  int64_t units_done_ = 0;
};

// Names an option that was given, and that only sweeps of programs have. Empty: there is none.
std::string_view OptionOfPrograms(const ProgramSweepLine& given) {
  const ProgramLine& line = given.program;
  const ProgramLine usual;
  const ExpectationOptions& expected = line.expectations;
  const std::pair<std::string_view, bool> options[] = {
      {"--plan", !line.plan.empty()},
      {"--env", !line.variables.empty()},
      {"--format", line.format != usual.format},
      {"--json", !line.json.empty()},
      {"--junit", !line.junit.empty()},
      {"--faults", given.faults != "*"},
      {"--shard", !given.shard.empty()},
      {"--again", !given.again.empty()},
      {"--baseline", !line.known.empty()},
      {"--unfair", line.unfair},
      {"--corosync", !line.corosync.build.empty()},
      {"--config", !line.corosync.configuration.empty()},
      {"--check", !expected.check.empty()},
      {"--ignore", !expected.ignored.empty()},
      {"--expect-output", !expected.output.empty()},
      {"--expect-key", !expected.keys.empty()},
      {"--expect-exit", !expected.exits.empty()}};
  for (const auto& [name, is_given] : options) {
    if (is_given) return name;
  }
  return {};
}

// Empty: each fault was injected at each point.
std::string WhyNotComplete(const UnitReport& report) {
  if (!report.trouble.empty()) return report.trouble;
  if (report.stopped()) return "the time was over; give it more with --for";
  if (!report.singles.Complete() || !report.pairs.Complete())
    return "some faults were not injected";
  return {};
}

// Returns the exit status, or an error. After trouble, prints the findings until then.
ErrorOr<int> Sweep(const SweepCommandOptions& options) {
  if (const std::string_view name = OptionOfPrograms(options.of_program); !name.empty()) {
    return Error(std::string(name) +
                 " is only for sweeps of programs; expected -- PROGRAM with it");
  }
  const std::string& duration = options.of_program.program.duration;
  const auto for_ns = duration.empty() ? 0 : ParseDuration(duration);
  if (!for_ns) return Error("--for: " + Quoted(duration) + " " + DurationProblem(duration));
  const auto scenarios = ChooseScenarios(options);
  if (!scenarios) return Error(scenarios.error());
  const auto known = ReadKnown(options.expectations);
  if (!known) return Error(known.error());
  const auto bench = PrepareBench(options.target);
  if (!bench) return Error(bench.error());
  SweepOptions sweep;
  sweep.pairs = options.of_program.pairs;
  sweep.choice.robustness = !options.documented_only;
  sweep.choice.wrong_service = options.wrong_service;
  sweep.every_point = options.of_program.every_point;
  const std::vector<Transport> transports = TransportsOf(options.transport);
  TakeInterrupt();
  SweepWatch watch(scenarios->size() * transports.size(), options.jobs, *for_ns);
  sweep.go_on = [&watch](int64_t more_runs) { return watch.GoOn(more_runs); };
  auto report = SweepAll(
      *scenarios, transports, [&](Transport transport) { return bench->OpenSimulated(transport); },
      sweep, options.jobs, [&](int64_t done, int64_t /*total*/) { watch.NoteUnits(done); });
  watch.End();
  if (!report && Interrupted()) return kInterruptedStatus;
  if (!report) return Error(report.error());
  MarkKnown(*report, *known);
  TargetInfo info;
  info.library = bench->library.path;
  info.library_sha256 = bench->library.sha256;
  info.service = "sim";
  const std::string& folder = options.output.empty() ? options.findings_folder : options.output;
  const auto kept = WriteFindings(*report, folder, info);
  const std::string text = Count(scenarios->size(), "scenario") + ", " +
                           (options.transport == "both" ? "shm and socket" : options.transport) +
                           "\n" + FormatSweep(*report);
  if (auto written = WriteText(text); !written) return Error(written.error());
  if (Interrupted()) return kInterruptedStatus;
  std::string undone = WhyNotComplete(*report);
  if (!undone.empty()) undone = "the sweep is not complete: " + undone;
  if (undone.empty() && !kept) undone = kept.error();
  const int status = undone.empty() ? kConforms : FailWith(undone);
  return report->HasNewFinding() ? kFinding : status;
}

int Run(const SweepCommandOptions& options) {
  const bool has_program = !options.of_program.program.program.empty();
  const bool of_plans = !options.scenario.empty() || !options.target.library.empty() ||
                        options.documented_only || options.wrong_service;
  if (!has_program && !of_plans && options.plans.empty()) {
    return FailWith(
        "a plan or a program is required: expected PLAN, or -- PROGRAM; --scenario='*' sweeps the "
        "conformance scenarios");
  }
  if (has_program) {
    if (!options.plans.empty()) {
      return FailWith("a program is swept with --plan=" + options.plans.front() +
                      ", not with a plan of its own steps before `--`");
    }
    if (of_plans) {
      return FailWith(
          "--library, --scenario, --documented-only and --wrong-service are only for sweeps of "
          "plans; for a program expected --plan, --faults or --unfair");
    }
    const std::string& folder = options.output.empty() ? options.findings_folder : options.output;
    ProgramSweepLine of_program = options.of_program;
    of_program.program.expectations.file = options.expectations;
    if (options.transport != "both") of_program.transport = options.transport;
    return StatusOrFail(SweepProgramCommand(of_program, options.jobs, folder));
  }
  return StatusOrFail(Sweep(options));
}

}  // namespace

Command AddSweep(CommandLine& line, const std::string& findings_folder) {
  auto options = std::make_shared<SweepCommandOptions>();
  options->findings_folder = findings_folder;
  CommandLine& sweep = line.AddSubcommand(
      "sweep", "Inject every fault at every point of a program's run, or of a plan");
  sweep.AddOption("plan", "PLAN", options->plans, "Files of plans; - reads standard input");
  sweep.AddOption("--library", "PATH", options->target.library,
                  "Client library to test (default: the machine's libcmap.so.4)");
  sweep.AddFlag("--pairs", options->of_program.pairs,
                "Also inject two faults in one run, in every ordered pair");
  sweep.AddOption("--scenario", "GLOB", options->scenario,
                  "Sweep the conformance scenarios whose name matches");
  sweep.AddChoice("--transport", {"shm", "socket", "both"}, options->transport,
                  "Transport of libqb (default: both; for programs: the plan's, or shm)");
  sweep.AddFlag("--documented-only", options->documented_only,
                "Inject only the errnos that the manual pages of the calls list");
  sweep.AddFlag("--wrong-service", options->wrong_service,
                "Also inject faults that a correct service never causes");
  sweep.AddFlag("--every-point", options->of_program.every_point,
                "For programs, and plans with more than 100 steps: include the points that repeat "
                "others; for daemons: inject all faults, not a sample");
  sweep.AddOption("--expectations", "FILE", options->expectations,
                  "Known findings of the target (default: those of corosync 3.1); for programs: "
                  "what is expected of every run, and known findings");
  sweep.AddOption("--output", "DIR", options->output,
                  "Directory for the plans of findings (default: cmapsim-findings)");
  sweep.AddOption("--jobs", "N", options->jobs, "Worker processes at a time (default: 2)")
      .InRange(1, 256);
  AddWritableOption(sweep);
  AddProgramSweepOptions(sweep, options->of_program);
  sweep.SetFooter(
      "Give a program and its arguments after -- to find the faults that break it.\n\n"
      "Examples:\n"
      "  cmapsim sweep -- corosync-cmapctl -g totem.version\n"
      "  cmapsim sweep --scenario='ONE/one-pending' --transport=shm --documented-only\n"
      "  cmapsim sweep --pairs PLAN");
  return {&sweep, [options] { return Run(*options); }};
}

}  // namespace tools
}  // namespace cmapsim
