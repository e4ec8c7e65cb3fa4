// cmapsim cluster: takes a cluster of real corosync daemons through faults, on one virtual clock.

#include <fmt/format.h>

#include <algorithm>
#include <cstdint>
#include <cstdio>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "conformance/cluster/generate/variations.h"
#include "conformance/cluster/judge/results/cluster_trace.h"
#include "conformance/cluster/judge/spec/clauses.h"
#include "conformance/cluster/judge/spec/finding_ids.h"
#include "conformance/cluster/judge/spec/known_defects.h"
#include "conformance/cluster/pacemaker/resource_states.h"
#include "conformance/cluster/plan/notes.h"
#include "conformance/cluster/plan/plan_text.h"
#include "conformance/cluster/report/compare_ids.h"
#include "conformance/cluster/report/story.h"
#include "conformance/cluster/run/finding_files.h"
#include "conformance/cluster/run/node_configuration.h"
#include "conformance/cluster/run/real_time/refusals.h"
#include "conformance/cluster/run/regressions/reference.h"
#include "conformance/cluster/table/failure_table.h"
#include "conformance/cluster/table/run/remedy_trial.h"
#include "conformance/cluster/table/table_text.h"
#include "conformance/report/terminal/wrap.h"
#include "conformance/spec/releases/known_releases.h"
#include "conformance/targets/replay_command.h"
#include "sim/core/lists.h"
#include "sim/core/sha256.h"
#include "sim/core/text.h"
#include "sim/core/words.h"
#include "tools/commands/cluster/cluster_rules.h"
#include "tools/commands/cluster/cluster_search.h"
#include "tools/commands/cluster/each_failure.h"
#include "tools/commands/cluster/plan_file.h"
#include "tools/commands/commands.h"
#include "tools/commands/core/exit_status.h"
#include "tools/commands/core/interrupt.h"
#include "tools/commands/core/memory_limit_option.h"
#include "tools/commands/core/output.h"
#include "tools/commands/core/search/plan_directory.h"
#include "tools/commands/core/target/library.h"
#include "tools/commands/core/writable_option.h"
#include "tools/commands/debug/debugger.h"
#include "tools/commands/program/run_bounds.h"

namespace cmapsim {
inline namespace tools {
namespace {

struct ClusterOptions {
  std::vector<std::string> files;
  SearchOptions search;
  TableOptions table;
  DebugOptions debug;
  std::string trace;
  std::string log;
};

ErrorOr<void> WriteLog(const ClusterOptions& options, const ClusterRun& run) {
  return options.log.empty() ? ErrorOr<void>() : WriteOutput(options.log, run.log);
}

void PrintKnownDefects(const std::vector<ev::Finding>& findings, const Builds& builds) {
  for (const ev::Finding& finding : findings) {
    if (const KnownDefect* const known =
            FindKnownDefect(CorosyncDefects(), finding.id, builds.version())) {
      Inform("cmapsim: " + finding.id +
             " is a known corosync defect (docs/corosync/findings.md): " + known->reason);
    }
    if (const std::string known = DefectOfPacemaker(finding.id); !known.empty())
      Inform("cmapsim: " + finding.id + " is " + known +
             "; see docs/corosync/findings-pacemaker.md");
  }
}

// How a command repeats a run.
struct Replay {
  std::string words;  // its options
  std::string plan;   // a path
};

void PrintDebugCommands(const ClusterOptions& options, const ClusterTrace& trace,
                        const Replay& replay) {
  if (!options.debug.place.empty() || replay.plan == "-") return;
  std::vector<std::string> commands;
  for (const ClusterEvent& event : trace.events) {
    if (event.kind == EventKind::kFinding &&
        MatchesId(options.search.clause, event.As<ev::Finding>().id))
      AddIfNew(DebugCommandOf(trace, event, replay.words, replay.plan), commands);
  }
  std::erase(commands, "");
  for (const std::string& command : commands) Inform("cmapsim: debug: " + command);
}

// Prints the remedies for the run's findings. Each remedy is tried with this run's plan only.
void TryAndPrintRemedies(const ClusterOptions& options, const ClusterPlan& plan,
                         const ClusterTrace& trace, const Builds& builds) {
  if ((plan.cib.empty() && plan.sbd.empty() && plan.watchdog == 0) || options.debug.any() ||
      builds.real_time || Interrupted())
    return;
  const auto files = UserFilesOf(plan, builds);
  if (!files || options.search.clause != "*") return;
  const std::vector<Changes> found = Diagnose(*files, plan, trace);
  // Allow the plan's commands that already fail, so that they do not count against a remedy.
  ClusterPlan tried = plan;
  for (const ev::Finding& finding : trace.findings("command.expected"))
    tried.allow.push_back(ReadClusterGlob(finding.id));
  for (const Changes& changes : found) {
    const Remedy remedy = TryRemedy(changes, {{tried}}, builds, {});
    std::fputs(FormatRemedy(remedy, "", &Fitted).c_str(), stderr);
  }
  if (found.empty() && !trace.findings().empty()) Inform("cmapsim: no remedy is known");
}

// Returns the record of one run, for JSON and JUnit.
RecordedTarget ResultsOfRun(const ClusterOptions& options, const ClusterPlan& plan,
                            const ClusterRun& run, const Builds& builds, const Replay& replay) {
  RecordedTarget results = NewClusterRecord(plan.seed, options.search.clause);
  results.identity = IdentityOfClusters(options.search, builds, plan);
  AddClusterRun(run.trace, results);
  if (run.problem) results.problem = run.problem->line;
  results.clusters.findings =
      FindingsOfRun(run.trace, results.scope.clause_glob, FormatClusterPlan(plan),
                    OwnCommand() + " cluster" + replay.words + " " + ShellWord(replay.plan));
  const std::string story = ClusterStory(/*verbose=*/false, &Fitted).Finish(run.trace);
  for (ClusterFinding& finding : results.clusters.findings) {
    finding.path = replay.plan;
    finding.example = 1;
    finding.report = SplitLines(story);
  }
  return results;
}

// Prints the result of each clause that --clause selects. Without that option, it prints only the
// clauses that a judge has left out.
void PrintClauseResults(const ClusterOptions& options, const ClusterRun& run,
                        std::vector<ClauseResult> results) {
  std::erase_if(results, [&](const ClauseResult& result) {
    return options.search.clause == "*" &&
           (run.problem || result.is_judged() || result.verdict == Verdict::kNotReached);
  });
  for (const std::string& line : FormatClauseResults(results, options.search.clause))
    Inform("cmapsim: " + line);
}

// Writes the trace and the last line, and returns the exit status.
ErrorOr<int> WriteTraceAndVerdict(const ClusterOptions& options, const ClusterPlan& plan,
                                  const ClusterRun& run, const Builds& builds,
                                  const Replay& replay) {
  const ClusterTrace& trace = run.trace;
  if (auto written = WriteLog(options, run); !written) return Error(written.error());
  if (!options.trace.empty()) {
    if (auto written = WriteOutput(options.trace, FormatClusterTrace(trace)); !written) {
      return Error(written.error());
    }
  }
  if (run.problem && !run.problem->details.empty()) {
    std::fputs(("cmapsim: " + run.problem->details).c_str(), stderr);
  }
  const std::vector<ClauseResult> results = ResultsOfClauses(trace, options.search.clause);
  const Verdict verdict = VerdictOfRun(results);
  const bool found = verdict == Verdict::kFail;
  if (const std::string outages = FormatOutages(trace); !outages.empty())
    Inform("cmapsim: " + outages);
  if (const std::string away = FormatDowntimes(trace); !away.empty()) Inform("cmapsim: " + away);
  if (trace.First(EventKind::kRest) != nullptr && trace.First(EventKind::kStep) != nullptr)
    Inform("cmapsim: what happened: " + RowOfFailure("", trace, "*").course);
  PrintDebugCommands(options, trace, replay);
  if (const std::string command = RealTimeCommandOf(plan, builds, replay.plan);
      found && !command.empty() && replay.plan != "-" && !options.debug.any())
    Inform("cmapsim: in real time: " + command);
  PrintKnownDefects(trace.findings(options.search.clause), builds);
  PrintClauseResults(options, run, results);
  TryAndPrintRemedies(options, plan, trace, builds);
  if (run.problem && !found && !Interrupted()) return Error("not judged: " + run.problem->line);
  const std::string outcome = found ? "with findings" : "with nothing found";
  std::string left_out = FormatOmissions(trace, results);
  if (!left_out.empty()) left_out.insert(0, "; ");
  if (run.problem) {
    Inform("cmapsim: stopped, " + outcome + left_out + (Interrupted() ? "; not complete" : ""));
  } else {
    const Nanos end = trace.events.empty() ? 0 : trace.events.back().at;
    Inform("cmapsim: finished, " + outcome + ", after " + RoundedDuration(end - trace.formed()) +
           (trace.is_real() ? " of real time" : " of virtual time") + left_out);
  }
  if (Interrupted()) return kInterruptedStatus;
  return found ? kFinding : verdict == Verdict::kSkipped ? kProblem : kConforms;
}

// Returns the event in line `number` of the trace, as `cluster --trace` writes it.
std::optional<ClusterEvent> EventAtTraceLine(const ClusterTrace& trace, int64_t number) {
  const std::string text = FormatClusterTrace(trace);
  std::string_view lines = text;
  for (int64_t i = 1; i < number && !lines.empty(); ++i) static_cast<void>(TakeTo(lines, "\n"));
  return ParseEvent(TakeTo(lines, "\n"));
}

// A cluster's faults, findings and lines are known only from the trace of a run without gdb.
ErrorOr<DebugStop> PlaceInTrace(const ClusterTrace& trace, DebugStop place) {
  if (!place.node.empty() && std::ranges::count(trace.names, place.node) == 0) {
    return Error("unknown node " + Quoted(place.node) + "; " +
                 Suggestion(place.node,
                            std::vector<std::string_view>(trace.names.begin(), trace.names.end())));
  }
  if (place.kind == DebugStop::kWrong) {
    const auto is_crash = [](const ClusterEvent& one) {
      return one.kind == EventKind::kFinding && MatchesId("*.crash", one.As<ev::Finding>().id);
    };
    const auto crash = std::ranges::find_if(trace.events, is_crash);
    const ClusterEvent* const finding =
        crash == trace.events.end() ? trace.First(EventKind::kFinding) : &*crash;
    if (finding == nullptr)
      return Error(
          "the run has no finding to stop at; specify where to stop, such as --gdb=fault or "
          "--gdb=10s");
    DebugStop found = ParseDebugPlace(DebugPlaceOf(trace, *finding)).value_or(place);
    if (!place.node.empty()) found.node = place.node;
    if (!place.node.empty() || !place.process.empty()) found.process = place.process;
    if (place.program > 0 || !place.process.empty()) found.program = place.program;
    return found;
  }
  if (place.kind != DebugStop::kFault && place.kind != DebugStop::kLine) return place;
  const bool is_line = place.kind == DebugStop::kLine;
  const auto in_line = is_line ? EventAtTraceLine(trace, place.line) : std::nullopt;
  const ClusterEvent* const event = in_line ? &*in_line : trace.First(EventKind::kStep);
  if (is_line && !in_line) return Error(WhyNotReached(place));
  if (event == nullptr) return Error("the plan has no steps");
  place.kind = DebugStop::kTime;
  place.at = event->at - trace.formed();
  if (place.node.empty() && event->node != kNoNode) place.node = trace.NameOf(event->node);
  return place;
}

DebuggedCluster DebuggedClusterOf(const ClusterTrace& trace, const CrashLog& crashes,
                                  const Builds& builds) {
  return {NameOfDaemon(builds), trace.formed(),
          [trace](const DebugStop& place) { return PlaceInTrace(trace, place); }, crashes};
}

// `has_unused`: a note has said that a part of the plan has no effect.
ErrorOr<int> ReportRun(const ClusterOptions& options, const ClusterPlanFile& file,
                       const ClusterRun& run, const Builds& builds, bool has_unused) {
  const SearchOptions& search = options.search;
  has_unused |= PrintNotes(NotesOnRun(file.plan, file.source, run.trace));
  std::set<std::string> ids;
  AddIdsOfRun(run.trace, ids);
  PrintNotes(NotesOnUnmatched(search.clause, file.plan, ids));
  std::string untested =
      ErrorOfMissedSteps(LinesOfMissedSteps(file.plan, file.source, run.trace), file.source);
  if (untested.empty() && options.table.strict && has_unused) untested = kNotesAreStrict;
  const Replay replay = {
      builds.words + (search.seed ? " --seed=" + std::to_string(*search.seed) : ""),
      options.files[0]};
  ErrorOr<int> told = kConforms;
  if (search.wants_records()) {
    RecordedTarget results = ResultsOfRun(options, file.plan, run, builds, replay);
    if (results.problem.empty()) results.problem = untested;
    told = ReportClusters(search, results, "");
  }
  const auto status = WriteTraceAndVerdict(options, file.plan, run, builds, replay);
  if (told && !untested.empty() && status == kConforms) return Error(untested);
  return told ? status : told;
}

ErrorOr<int> RunOnce(const ClusterOptions& options, const ClusterPlanFile& file,
                     const Builds& builds, bool has_unused) {
  const auto debugger = Debugger::Make(options.debug);
  if (!debugger) return Error(debugger.error());
  const bool has_gdb = !options.debug.place.empty();
  if (file.plan.generated && !builds.real_time) Inform(kNoteOnOverlay);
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
    if (written && !lines.empty() && options.search.prints_text()) written = WriteOutput({}, lines);
  };
  ErrorOr<ClusterRun> run;
  const auto debugged = (*debugger)->Repeat([&] {
    ClusterStory story(options.search.verbose, &Fitted);
    run = RunCluster(file.plan, builds,
                     {.source = file.source,
                      .logs = !options.log.empty(),
                      // gdb's reruns must find the same files.
                      .is_single = !has_gdb && !file.plan.generated,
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
  return ReportRun(options, file, *run, builds, has_unused);
}

// Saves the plan of the run with this number, which has its variation.
ErrorOr<int> SaveAndReportFailedRun(const ClusterOptions& options, const ClusterPlan& plan,
                                    const ClusterRun& run, const Builds& builds,
                                    const std::string& directory, int64_t number) {
  const std::string path = directory + "/run-" + std::to_string(number) + ".yaml";
  const auto saved = WriteFindingFile(path, FormatGeneratedPlan(plan));
  if (options.search.prints_text()) {
    const std::string story = ClusterStory(options.search.verbose, &Fitted).Finish(run.trace);
    const auto written = WriteOutput({}, story + (saved ? "" : FormatGeneratedPlan(plan)));
    if (!written) return Error(written.error());
  }
  const bool is_found = !run.trace.findings(options.search.clause).empty();
  Inform(std::string("cmapsim: ") + (is_found ? "found" : "stopped") + " in run " +
         std::to_string(number) + (saved ? "; to reproduce it:" : ""));
  if (saved)
    Inform("replay: " + OwnCommand() + " cluster" + builds.words + " " + AbsoluteWord(path));
  auto status =
      WriteTraceAndVerdict(options, plan, run, builds, {builds.words, saved ? path : "-"});
  if (!saved) Inform("cmapsim: the results are not complete: " + saved.error());
  // The search had a finding in this run, so it is an error if the rerun has no finding.
  if (status == kConforms)
    return Error("run " + std::to_string(number) + " had a different result when it was rerun");
  return status;
}

// Reports how often each finding came in all runs. This is for runs in real time, which cannot be
// repeated, and for a comparison with a reference, in which one run says nothing.
ErrorOr<int> ReportCounts(const SearchOptions& search, const Builds& builds, RecordedTarget results,
                          const Builds* reference = nullptr,
                          const RecordedTarget& on_reference = {}) {
  const std::string& version = builds.version();
  for (ClusterFinding& finding : results.clusters.findings) {
    if (const KnownDefect* const known = FindKnownDefect(CorosyncDefects(), finding.id, version))
      finding.known = known->reason;
  }
  std::string text =
      fmt::format("corosync {}: {}\n{}{}\n", version, builds.first.daemon,
                  NoteOnNewerVersion("corosync", version), FormatClusterFindings(results));
  for (const std::string& line : FormatSelectedClauses(results)) text += line + "\n";
  if (reference != nullptr) {
    text += LineOfReference(*reference) + FormatBothCounts(results, on_reference);
    results.clusters.reference = reference->first.daemon;
    AddReferenceCounts(on_reference, results);
  }
  return ReportClusters(search, results, text);
}

// A simulation stops at the first run with a finding or a problem, and shows only that one.
ErrorOr<int> RunPlanRepeatedly(ClusterOptions& options, const ClusterPlanFile& file,
                               const Builds& builds, bool has_unused) {
  const SearchOptions& search = options.search;
  const auto configuration = ConfigurationFor(file.plan, builds);
  if (!configuration) return Error(configuration.error());
  const Timing timing = RulesOf(file.plan, *configuration).timing;
  const auto plan_of = [&](int64_t run) {
    return VariedPlan(file.plan, timing, builds.real_time ? 0 : run);
  };
  const int64_t usual = search.limits.duration > 0 ? kMostRuns : 1;
  const PlanDirectory own(search.findings + "/runs-" +
                              Sha256Hex(FormatClusterPlan(file.plan)).substr(0, 8) +
                              search.ShardSuffix(),
                          OwnerOfSearch(search));
  const std::string& directory = own.path();
  const auto reference =
      search.reference.empty() ? builds : FindReference(search.reference, builds);
  if (!reference) return Error(reference.error());
  const bool makes_all = builds.real_time || !search.reference.empty();
  ClusterSearchSettings settings = {.clause = search.clause,
                                    .stops_at_finding = !makes_all,
                                    .stops_at_problem = !makes_all,
                                    .limits = search.limits,
                                    .directory = directory};
  std::optional<std::set<int>> missed;  // the lines of the steps that have happened in no run
  const auto notes_on = [&](const ClusterTrace& trace) {
    const std::set<int> lines = LinesOfMissedSteps(file.plan, file.source, trace);
    if (!missed) missed = lines;
    std::erase_if(*missed, [&lines](int line) { return !lines.contains(line); });
    return NotesOnRun(file.plan, file.source, trace);
  };
  ClusterSearch runs = {.seed = file.plan.seed,
                        .runs = search.runs == 0 ? usual : search.runs,
                        .is_open_ended = true,
                        .source = file.source,
                        .plan_of = plan_of,
                        .notes_on = notes_on};
  ClusterSearchResult end = RunClusterSearch(settings, builds, runs);
  RecordedTarget& results = end.results;
  PrintNotes(NotesOnUnmatched(search.clause, file.plan, end.ids));
  if (!options.trace.empty() && !end.last_trace.empty()) {
    if (auto written = WriteOutput(options.trace, end.last_trace); !written)
      return Error(written.error());
  }
  const bool has_problem = !results.problem.empty();
  if (missed && !has_problem && results.clusters.findings.empty())
    results.problem = ErrorOfMissedSteps(*missed, file.source);
  if (options.table.strict && (has_unused || end.has_notes) && results.problem.empty())
    results.problem = kNotesAreStrict;
  if (search.wants_records()) {
    if (auto kept = SavePlanIfReadFromStream(file.plan, search.findings, options.files); !kept)
      results.problem = kept.error();
  }
  results.identity = IdentityOfClusters(search, builds, file.plan);
  if (!search.reference.empty()) {
    Inform("cmapsim: repeating the same runs on the reference build");
    const PlanDirectory of_reference(directory + "-reference", OwnerOfSearch(search));
    settings.directory = of_reference.path();
    settings.limits.duration = 0;
    runs.runs = end.begun;
    runs.notes_on = {};
    return ReportCounts(search, builds, results, &*reference,
                        RunClusterSearch(settings, *reference, runs).results);
  }
  if (builds.real_time) return ReportCounts(search, builds, results);
  auto status = ReportClusters(search, results, "");
  const bool is_found = !results.clusters.findings.empty();
  const bool has_stopped = !Interrupted() && (is_found || has_problem);
  if (end.begun > 0 && (has_stopped || !options.log.empty())) {
    // The last run is repeated, because the search does not keep the daemons' logs or the system
    // calls.
    const ClusterPlan plan = plan_of(end.begun - 1);
    const auto run =
        RunCluster(plan, builds, {.source = file.source, .logs = !options.log.empty()});
    if (!run) return Error(run.error());
    if (has_stopped) {
      const auto shown = SaveAndReportFailedRun(options, plan, *run, builds, directory, end.begun);
      return status ? shown : status;
    }
    if (auto written = WriteLog(options, *run); !written) return Error(written.error());
  }
  for (const std::string& line : FormatSelectedClauses(results)) Inform("cmapsim: " + line);
  if (!results.clusters.omitted.empty() && WhyNotComplete(results).empty())
    Inform("cmapsim: in the last run, " + results.clusters.omitted);
  Inform("cmapsim: " + OutcomeOfClusters(results).line);
  return status;
}

ErrorOr<int> RunClusterCommand(ClusterOptions& options) {
  const SearchOptions& search = options.search;
  if (auto right = CheckClusterOptions(search); !right) return Error(right.error());
  BuildOptions& asked = options.search.builds;
  AddLibraryPathOfDaemon(asked.libraries, LookIntoTree(asked.corosync).directories);
  const auto builds = FindBuilds(search.builds);
  auto file = ReadClusterPlan(options.files, builds);
  if (!file) return Error(file.error());
  ClusterPlan& plan = file->plan;
  const std::vector<std::string> inputs = {options.files[0], plan.configuration, plan.cib,
                                           file->source.sbd_file};
  for (const auto& [option, path] :
       {std::pair("--trace", options.trace), std::pair("--world-log", options.log)}) {
    if (auto ready = CheckOutput(option, path, inputs); !ready) return Error(ready.error());
  }
  if (auto ready = CheckSearchOptions(search, inputs); !ready) return Error(ready.error());
  const bool is_one_run = search.runs <= 1 && search.limits.shard.total == 1 &&
                          (search.runs == 1 || search.limits.duration == 0);
  const bool is_table = file->lacks_plan || options.table.each_failure;
  const auto kept =
      search.line->CheckRules({{kTableOfFailures, is_table},
                               {kSeveralRuns, !is_one_run},
                               {kSeveralRealRuns, !is_one_run && search.builds.real_time},
                               {kOtherBuildInPlan, NeedsOtherBuild(plan)}});
  if (!kept) return Error(kept.error());
  if (search.builds.real_time) {
    if (auto able = CheckRealTime(plan, file->source); !able) return Error(able.error());
  }
  if (!builds) return Error(builds.error());
  PrintNotesOnBuilds(*builds);
  if (auto named = CheckSelectedIds(search.clause, plan); !named) return Error(named.error());
  const ClusterPlanUse of_table =
      IsTableBrief(search) ? ClusterPlanUse::kBriefTable : ClusterPlanUse::kTable;
  const bool has_unused =
      PrintNotes(*file, *builds, is_table ? of_table : ClusterPlanUse::kAsWritten);
  plan.seed = search.seed.value_or(plan.seed);
  InstallInterruptHandlers();
  if (is_table) return TryEachFailure(*file, *builds, search, options.table, has_unused);
  return is_one_run ? RunOnce(options, *file, *builds, has_unused)
                    : RunPlanRepeatedly(options, *file, *builds, has_unused);
}

}  // namespace

Command AddCluster(CommandLine& line, const std::string& findings_directory) {
  auto options = std::make_shared<ClusterOptions>();
  options->search.findings = findings_directory;
  CommandLine& cluster =
      line.AddSubcommand("cluster", "Run a cluster of real corosync daemons and inject failures");
  cluster
      .AddOption("plan", takes::kPlanOrFiles, options->files,
                 "The plan to run, or - for standard input. To generate the failure table instead, "
                 "give a corosync.conf, a CIB and optionally sbd's settings, or a backup or report "
                 "that contains them")
      .Required();
  cluster.SetForms({.usual = kRunCluster});
  AddSearchOptions(cluster, options->search);
  AddClusterRules(cluster);
  cluster.AddFlag("--each-failure", options->table.each_failure,
                  "Generate the failure table for the plan's cluster instead of running its steps");
  cluster.AddFlag("--strict", options->table.strict,
                  "Exit with 1 if a row of the failure table is down, degraded or unstable, unless "
                  "the plan allows it. Exit with 2 if a setting or a part of a step has no effect");
  cluster.AddFlag("--margins", options->table.margins,
                  "With the failure table, also measure how long a node pause, a network outage or "
                  "an sbd disk delay can be before it leads to fencing");
  AddWritableOption(cluster);
  AddMemoryLimitOption(cluster);
  cluster
      .AddOption("--trace", takes::kPath, options->trace,
                 "Write the trace to PATH, for `cmapsim report`. With several runs, write only the "
                 "last run's trace")
      .OmitFromRerunCommand();
  cluster
      .AddOption("--world-log", takes::kPath, options->log,
                 "Log the system calls of all nodes to PATH")
      .OmitFromRerunCommand();
  cluster
      .AddFlag("-v", options->search.verbose,
               "Also show the daemons' logs and the members of the CPG group. With the failure "
               "table, show all rows in full, and the commands that replay them")
      .OmitFromRerunCommand();
  AddDebugOptions(cluster, options->debug);
  cluster.SetFooter(
      "With --cluster, the commands fuzz, sweep, shrink and check also test clusters.\n"
      "To test your own corosync.conf and CIB, see docs/clusters/guides/failures.md.\n\n"
      "Examples:\n"
      "  cmapsim cluster fixtures/clusters/partition.yaml\n"
      "  cmapsim fuzz --cluster --help");
  return {&cluster,
          [options] { return StatusOfSearch(options->search, RunClusterCommand(*options)); }};
}

}  // namespace tools
}  // namespace cmapsim
