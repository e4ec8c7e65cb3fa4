// cmapsim cluster: takes a cluster of real corosync daemons through trouble, on one virtual clock.

#include <algorithm>
#include <cstdint>
#include <cstdio>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "conformance/cluster/clauses.h"
#include "conformance/cluster/known_defects.h"
#include "conformance/cluster/outages.h"
#include "conformance/cluster/pacemaker/resource_states.h"
#include "conformance/cluster/runner/finding_files.h"
#include "conformance/cluster/shown/failure_table.h"
#include "conformance/cluster/story.h"
#include "conformance/cluster/variations.h"
#include "conformance/report/terminal/wrap.h"
#include "conformance/search/lists.h"
#include "conformance/targets/replay_command.h"
#include "sim/core/text.h"
#include "sim/core/words.h"
#include "tools/commands/cluster/cluster_search.h"
#include "tools/commands/cluster/each_failure.h"
#include "tools/commands/cluster/plan_file.h"
#include "tools/commands/commands.h"
#include "tools/commands/debug/debugger.h"
#include "tools/commands/exit_status.h"
#include "tools/commands/interrupt.h"
#include "tools/commands/output.h"
#include "tools/commands/program/run_bounds.h"

namespace cmapsim {
inline namespace tools {
namespace {

struct ClusterOptions {
  std::vector<std::string> files;
  BuildOptions builds;
  VerdictOptions verdict;
  DebugOptions debug;
  std::optional<uint64_t> seed;
  int64_t runs = 1;
  std::string trace;
  std::string log;
  bool verbose = false;
  int jobs = 2;
  std::string folder;
};

ErrorOr<void> WriteLog(const ClusterOptions& options, const ClusterRun& run) {
  return options.log.empty() ? ErrorOr<void>() : WriteOutput(options.log, run.log);
}

void SayKnown(const std::vector<ev::Finding>& findings, const Builds& builds) {
  const std::string version = findings.empty() ? "" : VersionOf(builds);
  for (const ev::Finding& finding : findings) {
    if (const KnownDefect* const known = FindKnownDefect(CorosyncDefects(), finding.id, version)) {
      Inform("cmapsim: " + finding.id + " is a known defect of corosync: " + known->reason);
    }
  }
}

void SayDebugCommands(const ClusterOptions& options, const ClusterTrace& trace,
                      const std::string& words) {
  if (!options.debug.place.empty() || options.files[0] == "-") return;
  std::vector<std::string> commands;
  for (const ClusterEvent& event : trace.events) {
    if (event.kind == EventKind::kFinding &&
        MatchesId(options.verdict.clause, event.As<ev::Finding>().id))
      AddIfNew(DebugCommandOf(trace, event, words, options.files[0]), commands);
  }
  for (const std::string& command : commands) Inform("cmapsim: debug: " + command);
}

ErrorOr<void> WriteJunitOfRun(const ClusterOptions& options, const ClusterTrace& trace,
                              const std::string& words) {
  if (options.verdict.junit.empty()) return {};
  ClusterResults sum;
  sum.glob = options.verdict.clause;
  const std::string omissions = FormatOmissions(trace, sum.AddRun(trace));
  if (sum.skipped > 0) sum.trouble = omissions;
  for (const ev::Finding& finding : trace.findings(sum.glob)) {
    ClusterCause& cause = sum.causes.emplace_back();
    cause.id = finding.id;
    cause.detail = finding.text;
    cause.replay = OwnCommand() + " cluster" + words + " " + ShellWord(options.files[0]);
    cause.plan = ClusterStory(/*verbose=*/false, &Fitted).Finish(trace);
  }
  return WriteJunit(options.verdict, sum);
}

// With --clause, of each selected clause. Otherwise of those that a judge has left out.
void SayResults(const ClusterOptions& options, const ClusterRun& run,
                std::vector<ClauseResult> results) {
  std::erase_if(results, [&](const ClauseResult& result) {
    return options.verdict.clause == "*" &&
           (run.trouble || result.is_judged() || result.verdict == Verdict::kNotReached);
  });
  for (const std::string& line : FormatClauseResults(results, options.verdict.clause))
    Inform("cmapsim: " + line);
}

// Writes the trace and the last line, and returns the exit status. `seed`: if it is not the plan's.
ErrorOr<int> Conclude(const ClusterOptions& options, const ClusterRun& run, const Builds& builds,
                      std::optional<uint64_t> seed) {
  const ClusterTrace& trace = run.trace;
  if (auto written = WriteLog(options, run); !written) return Error(written.error());
  if (!options.trace.empty()) {
    if (auto written = WriteOutput(options.trace, FormatClusterTrace(trace)); !written) {
      return Error(written.error());
    }
  }
  if (run.trouble && !run.trouble->details.empty()) {
    std::fputs(("cmapsim: " + run.trouble->details).c_str(), stderr);
  }
  const std::string words = builds.words + (seed ? " --seed=" + std::to_string(*seed) : "");
  if (auto written = WriteJunitOfRun(options, trace, words); !written)
    return Error(written.error());
  const std::vector<ClauseResult> results = ResultsOfClauses(trace, options.verdict.clause);
  const Verdict verdict = VerdictOfRun(results);
  const bool found = verdict == Verdict::kFail;
  if (const std::string outages = FormatOutages(trace); !outages.empty())
    Inform("cmapsim: " + outages);
  if (const std::string away = FormatTimesAway(trace); !away.empty()) Inform("cmapsim: " + away);
  if (trace.First(EventKind::kRest) != nullptr && trace.First(EventKind::kStep) != nullptr)
    Inform("cmapsim: what happened: " + RowOfFailure("", trace, "*").course);
  SayDebugCommands(options, trace, words);
  SayKnown(trace.findings(options.verdict.clause), builds);
  SayResults(options, run, results);
  if (run.trouble && !found && !Interrupted()) return Error("not judged: " + run.trouble->line);
  const std::string outcome = found ? "with findings" : "with nothing found";
  std::string left_out = FormatOmissions(trace, results);
  if (!left_out.empty()) left_out.insert(0, "; ");
  if (run.trouble) {
    Inform("cmapsim: stopped, " + outcome + left_out);
  } else {
    const Nanos end = trace.events.empty() ? 0 : trace.events.back().at;
    Inform("cmapsim: finished, " + outcome + ", after " + RoundedDuration(end - trace.formed()) +
           " of virtual time" + left_out);
  }
  if (Interrupted()) return kInterruptedStatus;
  return found ? kFinding : verdict == Verdict::kSkipped ? kTrouble : kConforms;
}

// As `cluster --trace` writes it.
std::optional<ClusterEvent> EventInLine(const ClusterTrace& trace, int64_t number) {
  const std::string text = FormatClusterTrace(trace);
  std::string_view lines = text;
  for (int64_t i = 1; i < number && !lines.empty(); ++i) static_cast<void>(TakeTo(lines, "\n"));
  return ParseEvent(TakeTo(lines, "\n"));
}

// A cluster's faults, findings and lines are known only from the trace of a run without gdb.
ErrorOr<DebugPlace> PlaceInTrace(const ClusterTrace& trace, DebugPlace place) {
  if (!place.node.empty() && std::ranges::count(trace.names, place.node) == 0) {
    return Error("unknown node " + Quoted(place.node) + "; " +
                 Suggestion(place.node,
                            std::vector<std::string_view>(trace.names.begin(), trace.names.end())));
  }
  if (place.kind == DebugPlace::kWrong) {
    const auto is_crash = [](const ClusterEvent& one) {
      return one.kind == EventKind::kFinding && MatchesId("*.crash", one.As<ev::Finding>().id);
    };
    const auto crash = std::ranges::find_if(trace.events, is_crash);
    const ClusterEvent* const finding =
        crash == trace.events.end() ? trace.First(EventKind::kFinding) : &*crash;
    if (finding == nullptr)
      return Error("the run has no finding; expected a place, such as --gdb=fault or --gdb=10s");
    DebugPlace found = ParseDebugPlace(DebugPlaceOf(trace, *finding)).value_or(place);
    if (!place.node.empty()) found.node = place.node;
    if (!place.node.empty() || !place.process.empty()) found.process = place.process;
    return found;
  }
  if (place.kind != DebugPlace::kFault && place.kind != DebugPlace::kLine) return place;
  const bool is_line = place.kind == DebugPlace::kLine;
  const auto in_line = is_line ? EventInLine(trace, place.line) : std::nullopt;
  const ClusterEvent* const event = in_line ? &*in_line : trace.First(EventKind::kStep);
  if (is_line && !in_line) return Error(WhyNotReached(place));
  if (event == nullptr) return Error("the plan has no step");
  place.kind = DebugPlace::kTime;
  place.at = event->at - trace.formed();
  if (place.node.empty() && event->node != kNoNode) place.node = trace.NameOf(event->node);
  return place;
}

DebuggedCluster DebuggedClusterOf(const ClusterTrace& trace, const CrashLog& crashes,
                                  const Builds& builds) {
  return {NameOfDaemon(builds), trace.formed(),
          [trace](const DebugPlace& place) { return PlaceInTrace(trace, place); }, crashes};
}

ErrorOr<int> RunOnce(const ClusterOptions& options, const ClusterPlanFile& file,
                     const Builds& builds) {
  const auto debugger = Debugger::Make(options.debug);
  if (!debugger) return Error(debugger.error());
  const bool has_gdb = !options.debug.place.empty();
  if (has_gdb) {
    CrashLog crashes;
    const auto aimed =
        RunCluster(file.plan, builds, {.source = file.source, .debugger = &crashes})
            .and_then([&](const ClusterRun& first) {
              return (*debugger)->UseCluster(DebuggedClusterOf(first.trace, crashes, builds));
            });
    if (!aimed) return Error(aimed.error());
  }
  ErrorOr<void> written;
  const auto print = [&](const std::string& lines) {
    if (written && !lines.empty()) written = WriteOutput({}, lines);
  };
  ErrorOr<ClusterRun> run;
  const auto debugged = (*debugger)->Repeat([&] {
    ClusterStory story(options.verbose, &Fitted);
    run = RunCluster(file.plan, builds,
                     {.source = file.source,
                      .logs = !options.log.empty(),
                      .is_single = !has_gdb,  // each run must find the same files
                      .follows =
                          [&](const ClusterTrace& trace) {
                            if (!(*debugger)->is_rewinding()) print(story.Continue(trace));
                          },
                      .debugger = options.debug.any() ? debugger->get() : nullptr});
    if (run && run->trace.First(EventKind::kFormed) == nullptr && !(*debugger)->is_rewinding())
      print(story.Finish(run->trace));
  });
  if (!run) return Error(run.error());
  if (!debugged) return Error(debugged.error());
  if (!written) return Error(written.error());
  return Conclude(options, *run, builds, options.seed);
}

// Runs that follow each other form their cluster alike, and so go on from one checkpoint. A plan
// that acts at once has none.
ClusterPlan NthRun(ClusterPlan plan, int64_t run) {
  const int64_t alike = plan.rest_after_forming() >= kClusterTick ? kRunsOfOneStart : 1;
  plan.seed +=
      static_cast<uint64_t>(run / alike) + static_cast<uint64_t>(run % alike) * kFormingSeeds;
  return plan;
}

// Shows only a run with a finding or a trouble.
ErrorOr<int> RunSeveral(const ClusterOptions& options, const ClusterPlanFile& file,
                        const Builds& builds) {
  int64_t partial = 0;
  ClusterResults sum;
  sum.glob = options.verdict.clause;
  std::string left_out;
  CheckpointStore store;
  for (int64_t number = 1; number <= options.runs; ++number) {
    const ClusterPlan plan = NthRun(file.plan, number - 1);
    const std::optional<int> common =
        number < options.runs ? CommonPlace(plan, NthRun(file.plan, number)) : std::nullopt;
    auto run = RunCluster(
        plan, builds,
        {.source = file.source, .logs = !options.log.empty(), .start = {&store, common}});
    // People repeat a run from nothing, so that is how it counts.
    if (run && run->start.place &&
        (run->trouble || !run->trace.findings(options.verdict.clause).empty())) {
      run = RunCluster(plan, builds, {file.source});
    }
    if (!run) return Error(run.error());
    const bool found = !run->trace.findings(options.verdict.clause).empty();
    if (found || run->trouble) {
      Inform(std::string("cmapsim: ") + (found ? "found" : "stopped") + " in run " +
             std::to_string(number) + "; --seed=" + std::to_string(plan.seed) + " repeats it");
      const std::string story = ClusterStory(options.verbose, &Fitted).Finish(run->trace);
      if (auto written = WriteOutput({}, story); !written) return Error(written.error());
      return Conclude(options, *run, builds, plan.seed);
    }
    if (auto written = WriteLog(options, *run); !written) return Error(written.error());
    const std::string omissions = FormatOmissions(run->trace, sum.AddRun(run->trace));
    if (!omissions.empty())
      left_out = "; in " + std::to_string(++partial) + " of them " + omissions;
    if (sum.skipped == options.runs) sum.trouble = omissions;
  }
  if (auto written = WriteJunit(options.verdict, sum); !written) return Error(written.error());
  for (const std::string& line : FormatSelectedClauses(sum)) Inform("cmapsim: " + line);
  Inform("cmapsim: nothing found in " + std::to_string(options.runs) + " runs" + left_out);
  return sum.skipped == options.runs ? kTrouble : kConforms;
}

ErrorOr<int> Cluster(const ClusterOptions& options) {
  if (auto right = CheckVerdictOptions(options.verdict, options.files); !right)
    return Error(right.error());
  const auto builds = FindBuilds(options.builds);
  auto file = ReadClusterPlan(options.files, builds);
  if (!file) return Error(file.error());
  ClusterPlan& plan = file->plan;
  const std::vector<std::string> inputs = {options.files[0], plan.configuration, plan.cib,
                                           file->source.sbd_file};
  for (const auto& [option, path] :
       {std::pair("--trace", options.trace), std::pair("--world-log", options.log),
        std::pair("--junit", options.verdict.junit)}) {
    if (auto ready = CheckOutput(option, path, inputs); !ready) return Error(ready.error());
  }
  if (file->is_of_files && (options.runs != 1 || options.verbose ||
                            !(options.trace + options.log + options.verdict.junit).empty())) {
    return Error(
        "--runs, --trace, --junit, --world-log and -v are for one plan; each row of the table gets "
        "its own");
  }
  if (options.debug.any() && (file->is_of_files || options.runs != 1)) {
    return Error(
        "--gdb and --core are for one run; expected a plan, and --seed in place of --runs");
  }
  if (!builds) return Error(builds.error());
  SayNotes(*file, *builds);
  plan.seed = options.seed.value_or(plan.seed);
  TakeInterrupt();
  if (file->is_of_files)
    return TryEachFailure(*file, *builds, {options.verdict.clause, options.jobs, options.folder});
  return options.runs == 1 ? RunOnce(options, *file, *builds) : RunSeveral(options, *file, *builds);
}

}  // namespace

Command AddCluster(CommandLine& line, const std::string& findings_folder) {
  auto options = std::make_shared<ClusterOptions>();
  options->folder = findings_folder;
  CommandLine& cluster =
      line.AddSubcommand("cluster", "Run a cluster of real corosync daemons and inject failures");
  cluster
      .AddOption("plan", "PLAN|FILE...", options->files,
                 "The cluster and its steps; - reads standard input. Or a corosync.conf, a CIB and "
                 "optionally sbd's settings, to try each single failure")
      .Required();
  AddBuildOptions(cluster, options->builds);
  AddVerdictOptions(cluster, options->verdict);
  cluster.AddOption("--seed", "N", options->seed,
                    "Seed of random delays and losses, instead of the plan's");
  cluster
      .AddOption("--runs", "N", options->runs,
                 "Run this many times, each with a different seed, until something is found")
      .InRange(1, 1'000'000'000);
  cluster.AddOption("--trace", "PATH", options->trace,
                    "Write the events to PATH, for `cmapsim report`");
  cluster.AddOption("--world-log", "PATH", options->log,
                    "Write each system call of all nodes to PATH");
  cluster.AddFlag("-v", options->verbose,
                  "Also show the daemons' logs, and who is in the CPG group");
  AddDebugOptions(cluster, options->debug);
  cluster.AddOption("--jobs", "N", options->jobs, "Without a plan: failures at a time (default: 2)")
      .InRange(1, 256);
  cluster.AddOption("--findings", "DIR", options->folder,
                    "Without a plan: where the plans of the rows go (default: cmapsim-findings)");
  cluster.SetFooter(
      "With --cluster, the commands fuzz, sweep, shrink and check are about clusters.\n"
      "docs/guides/pacemaker.md is about your own cluster, with its corosync.conf and its CIB.\n\n"
      "Examples:\n"
      "  cmapsim cluster fixtures/clusters/partition.yaml\n"
      "  cmapsim fuzz --cluster --help");
  return {&cluster, [options] { return StatusFor(options->verdict, Cluster(*options)); }};
}

}  // namespace tools
}  // namespace cmapsim
