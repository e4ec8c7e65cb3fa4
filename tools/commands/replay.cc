// cmapsim replay: runs one plan and prints its trace and the trace's digest.

#include <fmt/format.h>
#include <unistd.h>

#include <cstdio>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "conformance/debug/crash_stack.h"
#include "conformance/programs/runner/prepared_world.h"
#include "conformance/report/terminal/wrap.h"
#include "conformance/search/findings/failure.h"
#include "conformance/search/tally/tally.h"
#include "conformance/written/written_plans.h"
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
#include "tools/commands/debug/debugger.h"
#include "tools/commands/debug/plan_debugger.h"
#include "tools/commands/plan_options.h"
#include "tools/commands/program/corosync_options.h"
#include "tools/commands/program/find_program.h"
#include "tools/commands/program/run_bounds.h"

namespace cmapsim {
inline namespace tools {
namespace {

struct ReplayOptions {
  PlanOptions run;
  std::string level = "host";
  std::string expect;  // an ending or a digest; empty: any
  std::string configuration;
  DebugOptions debug;
  std::vector<std::string> program;  // the client, in place of the plan's steps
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
  if (options.expect.empty()) return {};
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

// `of_program`: to exit is its usual end.
bool IsAbnormalEnding(const TraceEnding& ending, bool of_program) {
  using enum EndingKind;
  return ending.kind == kCrash || ending.kind == kHang || ending.kind == kLivelock ||
         (ending.kind == kExit && !of_program) || !ending.service_ended.empty();
}

std::string_view ExplainReachedLimit(std::string_view limit) {
  if (limit == "trace")
    return "the trace reached its limit of 64 MiB; try --level=api, or a shorter plan";
  if (limit == "calls") return "the run made more than 100,000,000 calls; try a shorter plan";
  return "the virtual host ran out of memory; raise ulimit -v, or use fewer connections and "
         "pending events in the plan";
}

// What the program prints goes to standard error.
ErrorOr<std::string> ReplayProgram(const ReplayOptions& options) {
  const auto debugger = Debugger::Make(options.debug);
  if (!debugger) return Error(debugger.error());
  if (auto file = FindProgram(options.program.front()); !file) return Error(file.error());
  const auto plan = ReadProgramPlan(options.run.plan);
  if (!plan) return Error(plan.error());
  const auto bounds = BoundsOf(BoundOptions(), *plan, false);
  if (!bounds) return Error(bounds.error());
  const auto corosync = SetupOf({options.run.target.corosync, options.configuration});
  if (!corosync) return Error(corosync.error());
  auto world = PrepareWorld({options.run.plan, {}, options.program, *corosync}, *plan);
  if (!world) return Error(world.error());
  UseOverlayIfGenerated(*plan, world->spec);
  world->spec.bounds = *bounds;
  world->spec.recording.traces = true;
  world->spec.output = STDERR_FILENO;
  if (auto used = (*debugger)->UseProgram(world->spec, *plan); !used) return Error(used.error());
  ErrorOr<RunResult> ended;
  const auto debugged =
      (*debugger)->Repeat([&] { ended = RunWorld(world->spec, std::cref(*plan)); });
  if (!ended) return Error(ended.error());
  if (!debugged) return Error(debugged.error());
  PrintPlanNotes(options.run.plan, *plan, ended->trace, PlanUseForProgram(*corosync));
  for (const std::string& note : ended->told) Inform("cmapsim: note: " + note);
  std::string trace;
  for (std::string_view rest = ended->trace; !rest.empty();) {
    const TraceLine line = TakeLine(rest);
    if (line.mark != '|' || options.level != "api") trace.append(line.text) += '\n';
  }
  return trace;
}

// Returns the clause that the head of a finding's plan names, or nothing.
std::string ClauseInPlanHeader(const std::string& path) {
  constexpr std::string_view kLabel = "# clause: ";
  const std::string text = path == "-" ? "" : TextOfPlan(path);
  return text.starts_with(kLabel) ? SplitLines(text)[0].substr(kLabel.size()) : "";
}

// Describes the failure for which the plan was saved, or else the first that corosync's library
// does not have. Only --expect decides the exit status.
std::string NoteOnFailure(const ReplayOptions& options, Target& target, const Plan& plan,
                          const std::string& trace) {
  constexpr size_t kLongestTrace = size_t{8} << 20;
  const TargetInfo& info = target.info();
  const std::string clause = ClauseInPlanHeader(options.run.plan);
  const ObservationJudge judge(CorosyncExpectations(), {info.version, info.libqb});
  // Prepare empty expectations too: the check that saved the plan may have lacked corosync's
  // entries for failed calls.
  Expectations none;
  none.compatible = false;
  const JudgeOptions judging = {.live = info.live(),
                                .in_world = info.in_world(),
                                .is_driver = info.is_driver,
                                .is_other_service = info.is_other_service(),
                                .known = clause.empty() ? nullptr : &none};
  const std::string output = target.Output();
  const auto ending = EndingOf(trace);
  const bool breaks_down = ending && IsAbnormalEnding(*ending, /*of_program=*/false);
  std::optional<Observation> shown;
  bool has_failure = false;
  for (Observation& seen :
       trace.size() > kLongestTrace ? std::vector<Observation>() : Judge(plan, trace, judging)) {
    const bool fails = judge.Fails(judge.Of(seen));
    const bool is_named =
        seen.clause == clause && (fails || seen.conformity == Conformity::kDeparts);
    // After a crash or hang that corosync's library has too, show the last departure.
    const bool is_end = breaks_down && seen.conformity == Conformity::kDeparts;
    if (is_named || (!has_failure && (fails || is_end))) shown = std::move(seen);
    has_failure = has_failure || fails;
    if (is_named) break;
  }
  if (!shown) return {};
  Failure failure = FailureOf(plan, trace, *shown, output);
  if (breaks_down) failure.stack = CrashStackOf(target, plan);
  return fmt::format("cmapsim: note: {}: {}\n{}", shown->clause, failure.headline,
                     Trimmed(failure.Text("  "), "\n"));
}

// `after_trace` gets what is to be said once the trace is printed.
ErrorOr<std::string> Replay(const ReplayOptions& options, std::string& after_trace) {
  if (!options.program.empty()) return ReplayProgram(options);
  const auto plan = ReadPlan(options.run.plan);
  if (!plan) return Error(plan.error());
  const auto setup = PrepareTestSetup(options.run);
  if (!setup) return Error(setup.error());
  const auto target = OpenTargetOf(*setup, options.run, *plan);
  if (!target) return Error(target.error());
  if (plan->generated && (*target)->info().real_time)
    Inform(
        "cmapsim: note: runs in real time have no file overlay, so this run can change real files");
  const TraceLevel level = options.level == "api" ? TraceLevel::kApi : TraceLevel::kHost;
  const auto trace = options.debug.any() ? RunPlanInGdb(**target, *plan, level, options.debug.place)
                                         : ErrorOr<std::string>((*target)->Run(*plan, level));
  if (!trace) return Error(trace.error());
  PrintPlanNotes(options.run.plan, *plan, *trace, PlanUseForLibrary(*setup, **target, level));
  if (const auto ending = EndingOf(*trace); ending && ending->kind == EndingKind::kLimit) {
    Inform("cmapsim: note: " + options.run.plan + ": " +
           std::string(ExplainReachedLimit(ending->detail)));
  }
  if (!options.debug.any()) after_trace = NoteOnFailure(options, **target, *plan, *trace);
  return *trace;
}

int Run(const ReplayOptions& options) {
  if (auto known = CheckExpectation(options.expect); !known) return FailWith(known.error());
  std::string failure;
  const auto trace = Replay(options, failure);
  if (!trace) return FailWith(trace.error());
  const std::string digest = TraceDigest(*trace);
  if (auto written = WriteOutput({}, *trace + "digest " + digest + "\n"); !written) {
    return FailWith(written.error());
  }
  if (!failure.empty()) Inform(failure);
  const auto ending = EndingOf(*trace);
  if (options.expect.empty() && ending && ending->kind == EndingKind::kLimit) {
    return FailWith(options.run.plan + ": the run is not complete: it ended with " +
                    std::string(ending->words));
  }
  if (options.expect.empty() && ending && IsAbnormalEnding(*ending, !options.program.empty())) {
    Inform("cmapsim: note: " + options.run.plan + ": the run ended with " +
           std::string(ending->words) +
           "; this does not affect the exit status unless you use --expect");
  }
  const std::string unexpected = DescribeUnexpectedResult(options, *trace, digest);
  if (unexpected.empty()) return kConforms;
  static_cast<void>(FailWith(options.run.plan + ": " + unexpected));
  return kFinding;
}

}  // namespace

Command AddReplay(CommandLine& line) {
  auto options = std::make_shared<ReplayOptions>();
  options->run.target.versioned = false;
  CommandLine& replay = line.AddSubcommand("replay", "Run a plan and print its trace and digest");
  AddPlanOptions(replay, options->run);
  replay.AddChoice("--level", {"host", "api"}, options->level,
                   "Level of detail in the trace: \"api\" shows libcmap calls, and \"host\" adds "
                   "interposed C library calls and thread switches (default: host)");
  replay.AddOption("--expect", "ENDING|DIGEST", options->expect,
                   "Exit with 1 unless the run has this ending, such as finished or \"crash "
                   "SIGSEGV\", or its trace has this digest");
  replay.AddOption("--config", takes::kInputFile, options->configuration,
                   "Configuration file for --corosync; can be used only with a program");
  AddDebugOptions(replay, options->debug);
  replay.TakeProgram(options->program);
  DeclareReplayRules(replay);
  replay.SetFooter(
      "To use a program as the client instead of the plan's steps, append -- PROGRAM ARG...\n\n"
      "Exit status:\n"
      "  0  the run matches --expect; without --expect, the plan ran (a crash also gives 0)\n"
      "  1  the run does not match --expect\n"
      "  2  a usage error or a bad plan; without --expect, also a run that reached a limit\n\n"
      "Examples:\n"
      "  cmapsim replay fixtures/plans/scenarios/event-after-a-day.yaml\n"
      "  cmapsim replay --library=BUILD/lib/libcmap.so.4 cmapsim-findings/FINDING.yaml\n"
      "  cmapsim replay --expect=finished fixtures/plans/scenarios/event-after-a-day.yaml");
  return {&replay, [options] { return Run(*options); }};
}

}  // namespace tools
}  // namespace cmapsim
