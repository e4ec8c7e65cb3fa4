// cmapsim replay: runs one plan and prints its trace and the trace's digest.

#include <unistd.h>

#include <cstdio>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "conformance/fixed_cases/written_plans.h"
#include "conformance/programs/runner/prepared_world.h"
#include "conformance/report/terminal/wrap.h"
#include "sim/core/lists.h"
#include "sim/core/words.h"
#include "sim/plan/trace/ending.h"
#include "sim/plan/trace/line.h"
#include "sim/plan/trace/trace.h"
#include "sim/world/sandboxed/sandbox_host.h"
#include "tools/commands/commands.h"
#include "tools/commands/core/exit_status.h"
#include "tools/commands/core/options/nearest.h"
#include "tools/commands/core/options/option_rules.h"
#include "tools/commands/core/output.h"
#include "tools/commands/core/search/expectations_file.h"
#include "tools/commands/debug/debugger.h"
#include "tools/commands/debug/plan_debugger.h"
#include "tools/commands/plan_options.h"
#include "tools/commands/program/corosync_options.h"
#include "tools/commands/program/find_program.h"
#include "tools/commands/program/run_bounds.h"
#include "tools/commands/program/run_verdict.h"
#include "tools/commands/replay_judge.h"

namespace cmapsim {
inline namespace tools {
namespace {

struct ReplayOptions {
  PlanOptions run;
  std::string level = "host";
  std::string expect;  // an ending or a digest; empty: any
  std::string expectations;
  std::string configuration;
  DebugOptions debug;
  std::vector<std::string> program;  // the client, in place of the plan's steps
};

struct Replayed {
  std::string trace;
  int status = kConforms;    // without --expect
  std::string message = {};  // follows the trace, on standard error
};

constexpr size_t kDigestSize = 64;

bool IsDigest(std::string_view text) {
  return text.size() == kDigestSize && text.find_first_not_of("0123456789abcdef") == text.npos;
}

ErrorOr<void> CheckExpectation(const std::string& text) {
  if (text.empty() || IsDigest(text) || ParseEnding(text)) return {};
  return Error("--expect=" + text +
               ": the value is neither an ending nor a digest of 64 hexadecimal digits; " +
               Suggestion(text.substr(0, text.find(' ')), EndingNames()));
}

// An ending without a detail stands for all of its kind: "crash" for "crash SIGSEGV". But
// "finished" means that the service lived, too.
bool EndingMatches(std::string_view words, std::string_view expected) {
  return words == expected || (expected != EndingName(EndingKind::kFinished) &&
                               words.starts_with(std::string(expected) + " "));
}

// Describes a result that differs from the expected one. Empty if it is as expected.
std::string DescribeUnexpectedResult(const ReplayOptions& options, const std::string& trace,
                                     const std::string& digest) {
  if (IsDigest(options.expect)) {
    return digest == options.expect ? ""
                                    : "expected the digest " + options.expect + ", got " + digest;
  }
  const auto ending = EndingOf(trace);
  const std::string words = ending ? std::string(ending->words) : "no ending";
  return EndingMatches(words, options.expect)
             ? ""
             : "expected the ending " + Quoted(options.expect) + ", got " + Quoted(words);
}

std::string_view ExplainReachedLimit(std::string_view limit) {
  if (limit == "trace")
    return "the trace reached its limit of 64 MiB; try --level=api, or a shorter plan";
  if (limit == "calls") return "the run made more than 100,000,000 calls; try a shorter plan";
  return "the virtual host ran out of memory; raise ulimit -v, or use fewer connections and "
         "pending events in the plan";
}

// What the program prints goes to standard error.
ErrorOr<Replayed> ReplayProgram(const ReplayOptions& options) {
  const auto debugger = Debugger::Make(options.debug);
  if (!debugger) return Error(debugger.error());
  if (auto file = FindProgram(options.program.front()); !file) return Error(file.error());
  auto plan = ReadProgramPlan(options.run.plan);
  if (!plan) return Error(plan.error());
  const RealCorosyncOptions service = {options.run.target.corosync, options.configuration};
  if (auto added = AddSimulatedCluster(service, *plan); !added) return Error(added.error());
  const auto bounds = BoundsOf(BoundOptions(), *plan, false);
  if (!bounds) return Error(bounds.error());
  const auto corosync = SetupOf(service);
  if (!corosync) return Error(corosync.error());
  auto world = PrepareWorld({options.run.plan, {}, options.program, *corosync}, *plan);
  if (!world) return Error(world.error());
  UseOverlayIfGenerated(*plan, world->spec);
  world->spec.bounds = *bounds;
  world->spec.recording.traces = true;
  world->spec.output = STDERR_FILENO;
  CrashStackKeeper crash;
  world->spec.watcher = &crash;
  if (auto used = (*debugger)->UseProgram(world->spec, *plan); !used) return Error(used.error());
  ErrorOr<RunResult> ended;
  const auto debugged =
      (*debugger)->Repeat([&] { ended = RunWorld(world->spec, std::cref(*plan)); });
  if (!ended) return Error(ended.error());
  if (!debugged) return Error(debugged.error());
  const PlanUse use = PlanUseForProgram(*corosync);
  PrintPlanNotes(options.run.plan, *plan, ended->trace, use);
  for (const std::string& note : ended->told) Inform("cmapsim: note: " + note);
  const RunVerdict verdict =
      VerdictOnRun(*ended, OutcomeInNotes(*ended), *bounds, crash.StackOfCrash(*ended));
  Replayed run = {.trace = {}, .status = verdict.status};
  for (std::string_view rest = ended->trace; !rest.empty();) {
    const TraceLine line = TakeLine(rest);
    if (line.mark != '|' || options.level != "api") run.trace.append(line.text) += '\n';
  }
  if (ended->corosync_failed) {
    run.status = kProblem;
    run.message = "corosync itself failed during the run; see the messages above";
  } else if (!verdict.unjudged.empty()) {
    run.status = kProblem;
    run.message = verdict.unjudged;
  } else if (!verdict.report.empty()) {
    run.message = options.run.plan + ": " + verdict.report;
  } else if (run.status != kConforms && options.expect.empty()) {
    run.message = options.run.plan + ": the run ended with " + ended->ending.text +
                  "; `cmapsim run --plan` shows the details";
  } else if (run.status == kConforms && !plan->generated &&
             !ReviewPlan(*plan, ended->trace, use).missed.empty()) {
    run.status = kProblem;
    run.message = options.run.plan + ": " + kPartNotTested;
  }
  return run;
}

// Gives the run the status and the message of the verdict on it.
void AddVerdict(const ErrorOr<ReplayVerdict>& verdict, Replayed& run) {
  run.status = !verdict ? kProblem : verdict->is_finding ? kFinding : kConforms;
  if (!verdict) {
    run.message = verdict.error();
  } else if (!verdict->description.empty()) {
    run.message = (verdict->is_finding ? "finding: " : "known departure: ") + verdict->description;
  }
}

ErrorOr<Replayed> ReplayLibrary(const ReplayOptions& options) {
  // With --expect the verdict is only a note, which is not worth the time for a longer trace.
  constexpr size_t kLongestTraceOfNote = size_t{8} << 20;
  const std::string& path = options.run.plan;
  const auto text = ReadPlanFile(path);
  if (!text) return Error("plan " + path + ": " + text.error());
  const auto plan = PlanOfText(*text, path);
  if (!plan) return Error(plan.error());
  const auto judge = ReplayJudge::For(*text, *plan, options.run, options.expectations);
  if (!judge) return Error(judge.error());
  auto setup = PrepareTestSetup(options.run);
  if (!setup) return Error(setup.error());
  ApplyStatedVersions(judge->expectations(), setup->library);
  const auto target = OpenTargetOf(*setup, options.run, *plan);
  if (!target) return Error(target.error());
  if (plan->generated && (*target)->info().real_time)
    Inform(
        "cmapsim: note: runs in real time have no file overlay, so this run can change real files");
  const TraceLevel level = options.level == "api" ? TraceLevel::kApi : TraceLevel::kHost;
  const auto trace = (*target)->Run(*plan, level);
  if (!trace) return Error(trace.error());
  Replayed run = {std::string(*trace)};
  PrintPlanNotes(path, *plan, run.trace, PlanUseForLibrary(*setup, **target, level));
  if (const auto ending = EndingOf(run.trace); ending && ending->kind == EndingKind::kLimit) {
    Inform("cmapsim: note: " + path + ": " + std::string(ExplainReachedLimit(ending->detail)));
    run.status = kProblem;
    run.message = path + ": the run is not complete: it ended with " + std::string(ending->words);
  } else if (options.expect.empty() || run.trace.size() <= kLongestTraceOfNote) {
    AddVerdict(judge->VerdictOn(**target, run.trace), run);
  }
  if (!options.debug.any()) return run;
  // The status stays that of the run above, because the user may end or change the run in gdb.
  auto debugged = RunPlanInGdb(**target, *plan, level, options.debug.place);
  if (!debugged) return Error(debugged.error());
  run.trace = std::move(*debugged);
  return run;
}

int Run(ReplayOptions options) {
  if (auto known = CheckExpectation(options.expect); !known) return FailWith(known.error());
  options.run.target.versioned = options.expect.empty();  // only a verdict depends on the version
  const auto run = options.program.empty() ? ReplayLibrary(options) : ReplayProgram(options);
  if (!run) return FailWith(run.error());
  const std::string digest = TraceDigest(run->trace);
  if (auto written = WriteOutput({}, run->trace + "digest " + digest + "\n"); !written) {
    return FailWith(written.error());
  }
  if (!run->message.empty())
    Inform((options.expect.empty() ? "cmapsim: " : "cmapsim: note: ") + run->message);
  if (options.expect.empty()) return run->status;
  const std::string unexpected = DescribeUnexpectedResult(options, run->trace, digest);
  if (unexpected.empty()) return kConforms;
  static_cast<void>(FailWith(options.run.plan + ": " + unexpected));
  return kFinding;
}

}  // namespace

Command AddReplay(CommandLine& line) {
  auto options = std::make_shared<ReplayOptions>();
  CommandLine& replay = line.AddSubcommand("replay", "Run a plan and print its trace and digest");
  AddPlanOptions(replay, options->run);
  replay.AddChoice("--level", {"host", "api"}, options->level,
                   "Level of detail in the trace: \"api\" shows libcmap calls, and \"host\" adds "
                   "interposed C library calls and thread switches (default: host)");
  replay.AddOption("--expect", "ENDING|DIGEST", options->expect,
                   "Exit with 1 unless the run has this ending, such as finished or \"crash "
                   "SIGSEGV\", or its trace has this digest");
  replay.AddOption(
      "--expectations", takes::kInputFile, options->expectations,
      "File of known departures, as for the search that saved the plan (default: those "
      "of corosync)");
  replay.AddOption("--config", takes::kInputFile, options->configuration,
                   "Configuration file for --corosync; can be used only with a program");
  AddDebugOptions(replay, options->debug);
  replay.TakeProgram(options->program);
  DeclareReplayRules(replay);
  replay.SetFooter(
      "To use a program as the client instead of the plan's steps, append -- PROGRAM ARG...\n\n"
      "Exit status:\n"
      "  0  the run has no finding; with --expect, the run matches\n"
      "  1  a violated clause, crash or hang that is no known departure, or a program that fails\n"
      "     as in `cmapsim run`; with --expect, the run does not match\n"
      "  2  a usage error or a bad plan; without --expect, also a run that reached a limit,\n"
      "     or a program's run in which a fault or step never happened\n\n"
      "Examples:\n"
      "  cmapsim replay fixtures/plans/scenarios/event-after-a-day.yaml\n"
      "  cmapsim replay --library=BUILD/lib/libcmap.so.4 cmapsim-findings/FINDING.yaml\n"
      "  cmapsim replay --expect=finished fixtures/plans/scenarios/event-after-a-day.yaml");
  return {&replay, [options] { return Run(*options); }};
}

}  // namespace tools
}  // namespace cmapsim
