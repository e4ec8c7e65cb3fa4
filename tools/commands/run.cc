// cmapsim run: runs an unmodified program in a world, with a plan's faults.

#include <algorithm>
#include <filesystem>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "conformance/debug/unwind.h"
#include "conformance/programs/runner/prepared_world.h"
#include "conformance/programs/runner/program_file.h"
#include "conformance/programs/runner/program_kind.h"
#include "conformance/programs/runs/outcome.h"
#include "conformance/report/terminal/wrap.h"
#include "sim/core/lists.h"
#include "sim/core/text.h"
#include "sim/plan/corosync/read_only_keys.h"
#include "sim/plan/plan.h"
#include "sim/plan/plan_codec.h"
#include "sim/plan/yaml/plan_yaml.h"
#include "sim/runtime/calls/handle_notes.h"
#include "sim/world/corosync/configuration.h"
#include "sim/world/environment.h"
#include "sim/world/nesting/nesting.h"
#include "sim/world/sandbox/isolation/isolation.h"
#include "sim/world/sandboxed/sandbox_host.h"
#include "sim/world/stuck/stuck_watch.h"
#include "tools/commands/commands.h"
#include "tools/commands/core/exit_status.h"
#include "tools/commands/core/memory_limit_option.h"
#include "tools/commands/core/options/nearest.h"
#include "tools/commands/core/options/option_rules.h"
#include "tools/commands/core/output.h"
#include "tools/commands/core/writable_option.h"
#include "tools/commands/debug/debugger.h"
#include "tools/commands/plan_options.h"
#include "tools/commands/program/corosync_options.h"
#include "tools/commands/program/find_program.h"
#include "tools/commands/program/handle_remarks.h"
#include "tools/commands/program/plan_notes.h"
#include "tools/commands/program/run_bounds.h"
#include "tools/commands/program/run_verdict.h"
#include "tools/commands/program/test_program.h"
#include "tools/commands/program/world_log.h"
#include "tools/commands/service_companion.h"

namespace cmapsim {
inline namespace tools {
namespace {

struct RunOptions {
  std::string plan;
  std::vector<std::string> notes_on_file;  // from reading the plan
  std::optional<uint64_t> seed;
  std::string trace;
  std::vector<std::string> variables;
  bool dump_keys = false;
  bool list_calls = false;
  bool real_time = false;
  bool pass_status = false;
  bool strict = false;
  std::string world_log;
  std::string same_as;
  RealCorosyncOptions corosync;
  BoundOptions bounds;
  DebugOptions debug;
  std::vector<std::string> program;
};

// Keeps the stack of a crash, and those of all threads if the world ends the run.
class RunWatch final : public CrashStackKeeper {
 public:
  explicit RunWatch(const RunBounds& bounds)
      : may_idle_(bounds.until_by == TimeBoundSource::kUser) {}

  StopRequest Request() override {
    StopRequest request = CrashKeeper::Request();
    request.Add(StopReason::kEnd);
    return request;
  }

  void OnStop(WorldStop& stop) override {
    CrashKeeper::OnStop(stop);
    if (stop.reason() == StopReason::kEnd && !(may_idle_ && IsIdleAt(stop)))
      threads_ = LinesOf(StuckThreadsAt(stop));
  }

  [[nodiscard]] const std::vector<std::string>& threads() const { return threads_; }

 private:
  const bool may_idle_;  // such an end is no finding, so its stacks are not read
  std::vector<std::string> threads_;
};

ErrorOr<std::vector<std::string>> VariablesOf(const RunOptions& options) {
  std::vector<std::string> variables;
  for (const std::string& text : options.variables) {
    auto variable = ReadVariable(text);
    if (!variable) return Error(variable.error());
    variables.push_back(std::move(*variable));
  }
  return variables;
}

// Notes that a test must not ignore. With --strict they decide the exit status.
std::vector<std::string> NotesOf(const RunOptions& options, const PlanReview& review,
                                 const RunResult& run, const ProgramOutcome& noted,
                                 const NotedHandles& handles) {
  std::vector<std::string> notes = review.notes;
  for (std::string& note : notes) note.insert(0, options.plan + ": ");
  notes.insert(notes.end(), options.notes_on_file.begin(), options.notes_on_file.end());
  notes.insert(notes.end(), run.told.begin(), run.told.end());
  for (const HandleMisuse& misuse : noted.misuses) AddIfNew(misuse.sentence, notes);
  if (options.dump_keys && !DecodeKeys(run.encoded_keys))
    notes.emplace_back(
        "--dump-keys: the keys are unknown, because the program was terminated from outside");
  if (run.missed_events) {
    notes.emplace_back(
        "the program added a tracker but never read an event; call cmap_dispatch when the "
        "descriptor from cmap_fd_get is readable");
  }
  if (run.lacks_votequorum) notes.emplace_back(kWhyNoVotequorum);
  if (run.connections_left > 0) {
    notes.push_back(std::to_string(run.connections_left) +
                    (run.connections_left == 1 ? " connection was" : " connections were") +
                    " open when the program ended, because it did not call a finalize function" +
                    OpenersOfConnections(handles, run.connections_left));
  }
  return notes;
}

ErrorOr<void> PrintKeys(const RunResult& run) {
  Plan plan;
  plan.keys = DecodeKeys(run.encoded_keys);
  ProtectKeysOfCorosync(plan);
  return plan.keys ? WriteOutput({}, FormatPlan(plan)) : ErrorOr<void>();
}

// Writes what the run has left, tells how it ended, and returns the command's exit status.
int ReportEndOfRun(const RunOptions& options, const Plan& plan, const RunResult& run,
                   const PreparedWorld& world, const RunWatch& watch) {
  const RunBounds& bounds = world.spec.bounds;
  const CallStack crash = watch.StackOfCrash(run);
  const ProgramOutcome noted = OutcomeInNotes(run);
  const NotedHandles handles = ReadHandleNotes(run.notes);
  if (!options.trace.empty()) {
    if (auto written = WriteOutput(options.trace, run.trace); !written) {
      return FailWith(written.error());
    }
  }
  const auto printed = options.dump_keys ? PrintKeys(run) : ErrorOr<void>();
  const std::string why = ExplainEnding(run, bounds, !options.plan.empty());
  Inform("cmapsim: " + run.ending.text + " after " + RoundedDuration(run.end_ns) +
         " of virtual time, " +
         Count(run.calls, run.counts_system_calls ? "system call" : "interposed call") +
         (why.empty() ? "" : "; " + why));
  if (StatusOfEnding(run, bounds) != kConforms) {
    for (const std::string& line : watch.threads()) Inform("cmapsim:   " + line);
  }
  if (!crash.frames.empty() && run.ending.kind != EndingKind::kCrash)
    Inform("cmapsim: " + (crash.program.empty() ? "a process" : crash.program) + " crashed:");
  for (const std::string& line : LinesOf(crash)) Inform("cmapsim:   " + line);
  const std::string closed =
      StatusOfEnding(run, bounds) == kConforms ? "" : SentenceOnClosedHandleIn(handles);
  if (!closed.empty()) Inform("cmapsim: " + closed);
  for (const std::string& sentence : world.told) {
    Inform("cmapsim: " + sentence);
  }
  const RunVerdict verdict = VerdictOnRun(run, noted, bounds, crash);
  if (!verdict.report.empty()) Inform("cmapsim: " + verdict.report);
  const int status = options.pass_status ? ExitStatusOfProgram(run, bounds) : verdict.status;
  PlanReview review = ReviewPlan(
      plan, run.trace, PlanUseForProgram(world.spec.corosync),
      bounds.until_by == TimeBoundSource::kUser ? std::optional(bounds.until_ns) : std::nullopt);
  if (status != kConforms || plan.generated || options.pass_status) {
    review.notes.insert(review.notes.end(), review.missed.begin(), review.missed.end());
    review.missed.clear();
  }
  const std::vector<std::string> notes = NotesOf(options, review, run, noted, handles);
  for (const std::string& note : notes) {
    Inform("cmapsim: note: " + note);
  }
  for (const std::string& missed : review.missed)
    Inform("cmapsim: " + options.plan + ": " + missed);
  if (!printed) return FailWith(printed.error());
  if (!review.missed.empty()) return FailWith(options.plan + ": " + kPartNotTested);
  const bool has_finding = status == kFinding && !options.pass_status;
  if (has_finding && !verdict.unjudged.empty()) return FailWith(verdict.unjudged);
  if (options.strict && !notes.empty() && !has_finding) {
    return FailWith("--strict: exiting with status 2 because of the notes above");
  }
  return status;
}

// Runs a test program that uses cmapsim/test.h, or its wrapper.
int RunOwnTests(const RunOptions& options, const std::string& program,
                std::vector<std::string> variables, bool is_wrapper) {
  const auto takes = TakesPreload(program);
  if (!takes) return FailWith(program + " " + takes.error());
  if (!*takes && !is_wrapper)
    return FailWith(program +
                    " is statically linked, but cmapsim must preload a library to run its tests; "
                    "link it dynamically");
  const auto preload = FindTestHost();
  if (!preload) return FailWith(preload.error());
  if (auto checked = CheckWritable(); !checked) return FailWith(checked.error());
  if (!WritableDirectories().empty()) variables.push_back(WritableVariable());
  if (!MemoryLimitWords().empty())
    variables.push_back(std::string(kMemoryLimitVariable) + "=" + MemoryLimitText());
  if (const auto bounds = BoundsOf(options.bounds, Plan(), /*real_time=*/false); !bounds)
    return FailWith(bounds.error());
  if (const std::string& limit = options.bounds.cpu_limit; !limit.empty())
    variables.push_back(std::string(kCpuLimitVariable) + "=" + limit);
  TestProgram tests = {.preload = *preload,
                       .program = program,
                       .arguments = options.program,
                       .variables = std::move(variables),
                       .is_wrapper = is_wrapper};
  const auto corosync = SetupOf(options.corosync);
  if (!corosync) return FailWith(corosync.error());
  if (auto used = *corosync ? UseCorosync(**corosync, tests) : ErrorOr<void>(); !used)
    return FailWith(used.error());
  if (const auto become = ExecWithoutSandboxIfRequested(tests); !become)
    return FailWith(become.error());
  const ServiceCompanion service(server::PlannedServiceOptions{});
  const auto isolation = Isolation::Enter({.companion = std::cref(service)});
  if (!isolation) return FailWith(isolation.error());
  const auto status = RunTests(tests, **isolation);
  if (const auto intact = service.Check(); !intact) return FailWith(intact.error());
  return StatusOrFail(status);
}

bool HasTests(const std::string& program, const std::vector<std::string>& variables) {
  const auto says_so = [](const std::string& v) { return v == "CMAPSIM_TESTS=1"; };
  return KindOf(program).has_tests || std::any_of(variables.begin(), variables.end(), says_so);
}

// Returns the exit status, or nothing if the program has started a test program.
std::optional<int> RunProgram(const RunOptions& options, const Plan& plan, const RunBounds& bounds,
                              std::vector<std::string> variables) {
  if (auto ready = CheckOutput("--world-log", options.world_log, {options.plan, options.same_as});
      !ready) {
    return FailWith(ready.error());
  }
  if (std::error_code error; !options.trace.empty() && options.trace == options.world_log &&
                             !std::filesystem::is_other(options.trace, error)) {
    return FailWith("--trace and --world-log name the same file; use different files");
  }
  const auto earlier = options.same_as.empty() ? std::string() : ReadWorldLog(options.same_as);
  if (!earlier) return FailWith("--same-as=" + options.same_as + ": " + earlier.error());
  const auto corosync = SetupOf(options.corosync);
  if (!corosync) return FailWith(corosync.error());
  auto world = PrepareWorld({options.plan, std::move(variables), options.program, *corosync}, plan);
  if (!world) return FailWith(world.error());
  WorldSpec& spec = world->spec;
  UseOverlayIfGenerated(plan, spec);
  spec.bounds = bounds;
  spec.recording = {.logs = !options.world_log.empty() || !options.same_as.empty(),
                    .traces = !options.trace.empty(),
                    .lists_calls = options.list_calls,
                    .keys = options.dump_keys};
  spec.real_time = options.real_time;
  const auto debugger = Debugger::Make(options.debug);
  if (!debugger) return FailWith(debugger.error());
  RunWatch watch(bounds);
  spec.watcher = &watch;
  if (auto used = (*debugger)->UseProgram(spec, plan); !used) return FailWith(used.error());
  ErrorOr<RunResult> ended;
  const auto debugged = (*debugger)->Repeat([&] { ended = RunWorld(spec, std::cref(plan)); });
  if (!ended && ended.error() == CMAPSIM_TESTS_IN_WORLD) return std::nullopt;
  if (!ended) return FailWith(ended.error());
  if (!debugged) return FailWith(debugged.error());
  if (!options.world_log.empty()) {
    if (auto written = WriteOutput(options.world_log, ended->log); !written) {
      return FailWith(written.error());
    }
  }
  const int status = ReportEndOfRun(options, plan, *ended, *world, watch);
  if (ended->corosync_failed) {
    return FailWith("corosync itself failed during the run; see the messages above");
  }
  const std::string differs = options.same_as.empty() ? "" : FirstDifference(*earlier, ended->log);
  return differs.empty() ? status : FailWith("--same-as=" + options.same_as + ": " + differs);
}

int Run(const CommandLine& line, RunOptions options) {
  auto plan = options.plan.empty() ? Plan() : ReadProgramPlan(options.plan, &options.notes_on_file);
  if (!plan) return FailWith(plan.error());
  if (options.seed) plan->seed = *options.seed;
  if (auto added = AddSimulatedCluster(options.corosync, *plan); !added)
    return FailWith(added.error());
  auto bounds = BoundsOf(options.bounds, *plan, options.real_time);
  if (!bounds) return FailWith(bounds.error());
  auto variables = VariablesOf(options);
  if (!variables) return FailWith(variables.error());
  if (auto ready = CheckOutput("--trace", options.trace, {options.plan}); !ready) {
    return FailWith(ready.error());
  }
  const auto file = FindProgram(options.program.front());
  if (!file) return FailWith(file.error());
  const bool has_tests = HasTests(*file, *variables);
  if (!has_tests && !IsLibtoolScriptOfTests(*file)) {
    if (auto kept = line.CheckRules({{kWithTestProgram, false}}); !kept)
      return FailWith(kept.error());
    if (const auto status = RunProgram(options, *plan, *bounds, *variables)) return *status;
    Inform("cmapsim: note: " + options.program.front() +
           " started a test program, so it is restarted outside the simulation; use "
           "--env=CMAPSIM_TESTS=1 to avoid the restart");
  }
  if (auto kept = line.CheckRules({{kWithTestProgram, true}}); !kept) return FailWith(kept.error());
  if (!plan->cluster.config.empty())
    variables->push_back(std::string(kConfigurationVariable) + "=" + plan->cluster.config);
  return RunOwnTests(options, *file, std::move(*variables), /*is_wrapper=*/!has_tests);
}

}  // namespace

Command AddRun(CommandLine& line) {
  auto options = std::make_shared<RunOptions>();
  CommandLine& run = line.AddSubcommand("run", "Run an unmodified program on a virtual clock");
  run.AddOption(
      "--plan", takes::kInputFile, options->plan,
      "Plan with faults, initial keys, and the steps of other clients; - reads standard input");
  run.AddOption("--seed", "N", options->seed, "Random seed (default: the plan's seed)");
  run.AddOption("--trace", takes::kPath, options->trace,
                "Write the trace to PATH, including interposed calls");
  run.AddFlag("--nth", options->list_calls,
              "Number the interposed calls in the trace, for use as a fault's `nth`");
  run.AddRepeatable("--env", "NAME=VALUE", options->variables,
                    "Set an environment variable; NAME without a value keeps the variable's "
                    "current value; repeatable");
  run.AddFlag("--real-time", options->real_time,
              "Keep the virtual clock from running faster than real time");
  AddBoundOptions(run, options->bounds);
  run.AddFlag("--pass-status", options->pass_status,
              "Exit with the program's status, or 128 plus the signal number after a crash");
  run.AddFlag("--strict", options->strict,
              "Exit with status 2 if there is a note but no finding, for example if a setting had "
              "no effect or a connection stayed open");
  AddWritableOption(run);
  AddMemoryLimitOption(run);
  run.AddFlag("--dump-keys", options->dump_keys,
              "Print the final keys, in the format of a plan's initial keys");
  run.AddOption("--world-log", takes::kPath, options->world_log, "Log every system call to PATH");
  run.AddOption("--same-as", takes::kInputFile, options->same_as,
                "Compare the run with an earlier --world-log file, and report the first system "
                "call that differs");
  AddDebugOptions(run, options->debug);
  AddCorosyncOptions(run, options->corosync);
  run.AddOption("program", "PROGRAM ARG...", options->program,
                "Program to run and its arguments, given after --")
      .Required();
  DeclareRunRules(run);
  run.SetFooter(
      "cmapsim reports on standard error how the run ended.\n\n"
      "Examples:\n"
      "  cmapsim run -- corosync-cmapctl\n"
      "  cmapsim run --plan=PLAN --trace=trace.txt --until=36h -- corosync-cmapctl -t test.a");
  return {&run, [&run, options] { return Run(run, *options); }};
}

}  // namespace tools
}  // namespace cmapsim
