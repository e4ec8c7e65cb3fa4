#include "tools/commands/cluster/searches.h"

#include <algorithm>
#include <cstdint>
#include <cstdio>
#include <span>

#include "conformance/cluster/generate/variations.h"
#include "conformance/cluster/judge/spec/known_defects.h"
#include "conformance/cluster/plan/notes.h"
#include "conformance/cluster/plan/plan_text.h"
#include "conformance/cluster/run/build_tools.h"
#include "conformance/cluster/run/node_configuration.h"
#include "conformance/report/terminal/wrap.h"
#include "sim/cluster/plan/services.h"
#include "sim/core/lists.h"
#include "sim/core/match/glob.h"
#include "sim/core/process/process.h"
#include "sim/core/text.h"
#include "sim/core/words.h"
#include "sim/world/corosync/build_environment.h"
#include "tools/commands/cluster/cluster_rules.h"
#include "tools/commands/cluster/cluster_search.h"
#include "tools/commands/cluster/plan_file.h"
#include "tools/commands/core/exit_status.h"
#include "tools/commands/core/interrupt.h"
#include "tools/commands/core/options/nearest.h"
#include "tools/commands/core/output.h"
#include "tools/commands/core/target/library.h"

namespace cmapsim {
inline namespace tools {
namespace {

constexpr int64_t kShrinkingRuns = 200;
constexpr int64_t kCheckedRuns = 500;
// A run with knet costs three times as much.
constexpr int64_t kCheckedRunsWithoutUdpu = 220;

GeneratorOptions GeneratorOptionsFor(const Builds& builds) {
  return {.has_udpu = builds.has_udpu,
          .has_other = builds.has_other,
          .needs_cipher = !builds.first.encryption.empty() || !builds.other.encryption.empty()};
}

// The options for clusters that are generated as a whole. Says if they lack a tool of the build.
GeneratorOptions OptionsOfGeneratedClusters(const SearchOptions& options, const Builds& builds) {
  GeneratorOptions generation = GeneratorOptionsFor(builds);
  std::string missing;
  for (const Service tool : {Service::kCfgtool, Service::kQuorumtool}) {
    const std::string name(CommandOf(tool).program);
    if (std::ranges::any_of(builds.first.tools, [&](auto& own) { return own.ends_with(name); }))
      continue;
    AddListed(missing, name, " and no ");
    generation.has_tools &= FindInDirectories(name, std::string(kPathOfSystemd)).has_value();
  }
  if (!missing.empty() && (!generation.has_tools || options.builds.corosync != kMachinesCorosync))
    PrintNotes({"the build has no " + missing + ", so generated runs " +
                (generation.has_tools ? "use the tools installed on this machine"
                                      : "do not test these tools") +
                "; to test the build's own tools, give --corosync a directory that contains them"});
  return generation;
}

// Returns the version of the daemon's libknet. Empty: it is unknown, as for a script that starts
// the daemon, which does not show its libraries.
std::string VersionOfKnet(const CorosyncBuild& build) {
  constexpr std::string_view kKnet[] = {"libknet"};
  const auto loaded = LinkedLibraries(build.daemon, build.libraries, kKnet);
  return loaded.empty() ? "" : PackageVersions({loaded[0].path})[0];
}

// `as_run`: the file's plan, with the transport that the build gives it.
WrittenClusterPlan DescriptionOf(const EmbeddedText& file, const ClusterPlan& as_run,
                                 const std::string& version, const std::string& knet) {
  const bool has_knet = !HasUdpu(ConfigurationFile(as_run.corosync).Keys());
  WrittenClusterPlan plan = {std::string(file.name)};
  for (std::string_view lines = file.text; lines.starts_with("# ");)
    AddListed(plan.promise, std::string(TakeTo(lines, "\n").substr(2)), " ");
  for (const KnownDefect& defect : CorosyncDefects()) {
    if (!defect.HasEvidence(plan.name)) continue;
    if (defect.in_evidence.empty()) {
      plan.is_evidence = true;
    } else if (defect.IsIn(version, knet) && (has_knet || defect.since_knet.empty())) {
      plan.broken_by = &defect;
    }
  }
  return plan;
}

// `globs`: with commas between them.
ErrorOr<void> SelectFaults(std::string_view globs, GeneratorOptions& generation) {
  const auto name_of = [](Verb verb) { return ClusterStep{verb}.row().name(); };
  generation.left_out.assign(std::begin(kGeneratedFaults), std::end(kGeneratedFaults));
  std::vector<std::string_view> names;
  for (const Verb verb : kGeneratedFaults) names.push_back(name_of(verb));
  do {
    const std::string_view text = TakeTo(globs, ",");
    const auto glob = Glob::Parse(text);
    if (!glob) return Error(glob.error());
    if (std::ranges::none_of(names, [&](std::string_view name) { return glob->Matches(name); })) {
      const std::string hint = NearestIdHint(text, names);
      return Error("no kind of fault matches " + Quoted(text) +
                   (hint.empty() ? "; expected one of " + JoinWords(names) : hint));
    }
    std::erase_if(generation.left_out, [&](Verb verb) { return glob->Matches(name_of(verb)); });
  } while (!globs.empty());
  const std::vector<ClusterStep> steps = GenerateClusterPlan(1, generation).steps;
  const auto is_fault = [](const ClusterStep& step) {
    return IsListed(step.verb, kGeneratedFaults);
  };
  if (generation.left_out.empty() ||
      std::ranges::any_of(std::span(steps).subspan(generation.base->steps.size()), is_fault))
    return {};
  return Error(
      "none of the selected faults can be injected into this plan; select other kinds of fault");
}

ErrorOr<void> CheckIdsOfGenerated(const std::string& glob, const GeneratorOptions& generation) {
  ClusterPlan plan;
  plan.tools = generation.has_tools;
  return CheckSelectedIds(glob, plan);
}

ErrorOr<Builds> PrepareBuilds(SearchOptions& options, const std::string& corosync) {
  if (!corosync.empty()) options.builds.corosync = corosync;
  for (const GivenOption& option : options.line->Given()) {
    if (option.name == "--corosync-library-dir") options.builds.libraries = option.value;
  }
  BuildOptions& named = options.builds;
  AddLibraryPathOfDaemon(named.libraries, LookIntoTree(named.corosync).directories);
  auto builds = CheckClusterOptions(options).and_then([&] { return FindBuilds(options.builds); });
  if (!builds) return builds;
  PrintNotesOnBuilds(*builds);
  auto fits = CheckMemoryFootprint(builds->first);
  if (fits && builds->has_other) fits = CheckMemoryFootprint(builds->other);
  return fits.map([&] { return *builds; });
}

ErrorOr<ClusterPlanFile> ReadPlanAndPrintNotes(const SearchOptions& options,
                                               const std::vector<std::string>& paths,
                                               const Builds& builds, ClusterPlanUse use) {
  auto file = ReadClusterPlan(paths, builds);
  if (!file) return file;
  if (auto named = CheckSelectedIds(options.clause, file->plan); !named)
    return Error(named.error());
  // Without a CIB, generated steps start nodes with either build.
  const bool uses_other =
      NeedsOtherBuild(file->plan) || (use == ClusterPlanUse::kExtended && file->plan.cib.empty());
  if (auto kept = options.line->CheckRules({{kOtherBuildInPlan, uses_other}}); !kept)
    return Error(kept.error());
  PrintNotes(*file, builds, use);
  return file;
}

// Runs the plan as it is. That is an error if the run has a problem and no finding.
ErrorOr<ClusterTrace> RunUnchangedPlan(const SearchOptions& options, const ClusterPlanFile& file,
                                       const Builds& builds) {
  auto run = RunCluster(file.plan, builds, {file.source});
  if (!run) return Error(run.error());
  PrintNotes(NotesOnRun(file.plan, file.source, run->trace));
  if (!run->problem || !run->trace.findings(options.clause).empty()) return run->trace;
  if (!run->problem->details.empty())
    std::fputs(("cmapsim: " + run->problem->details).c_str(), stderr);
  return Error("not judged: " + run->problem->line);
}

}  // namespace

ErrorOr<int> FuzzClusters(SearchOptions& options, const std::string& corosync,
                          const std::string& faults, std::vector<std::string>& files) {
  const auto builds = PrepareBuilds(options, corosync);
  if (!builds) return Error(builds.error());
  GeneratorOptions generation =
      files.empty() ? OptionsOfGeneratedClusters(options, *builds) : GeneratorOptionsFor(*builds);
  if (files.empty()) {
    if (auto named = CheckIdsOfGenerated(options.clause, generation); !named)
      return Error(named.error());
  }
  const uint64_t seed = options.seed.emplace(options.seed.value_or(1));
  const int64_t runs = options.runs == 0 ? kMostRuns : options.runs;
  PlanSource source;
  if (!files.empty()) {
    const auto file = ReadPlanAndPrintNotes(options, files, *builds, ClusterPlanUse::kExtended);
    if (!file) return Error(file.error());
    const auto configuration = ConfigurationFor(file->plan, *builds);
    if (!configuration) return Error(configuration.error());
    if (auto kept = SavePlanIfReadFromStream(file->plan, options.findings, files); !kept)
      return Error(kept.error());
    generation.base = file->plan;
    generation.timing = RulesOf(file->plan, *configuration).timing;
    source = file->source;
    if (auto selected = SelectFaults(faults, generation); !selected)
      return Error("--faults=" + faults + ": " + selected.error());
    // Put the runs that share a checkpoint into one shard, unless a shard would then get no runs.
    Shard& shard = options.limits.shard;
    if (shard.total > 1 && runs >= kRunsOfOneStart * shard.total) shard.block = kRunsOfOneStart;
  }
  const ClusterPlan given = generation.base.value_or(ClusterPlan());
  return SearchClusters(
      options, *builds, given,
      {.seed = seed,
       .runs = runs,
       .is_open_ended = true,
       .source = source,
       .plan_of = PlanSeries(seed, generation),
       .given = generation.base,
       .notes_on = [&](const ClusterTrace& trace) { return NotesOnRun(given, source, trace); }});
}

ErrorOr<int> SweepCluster(SearchOptions& options, const std::string& corosync,
                          std::vector<std::string>& files) {
  if (files.size() != 1) return Error("expected exactly one cluster plan");
  const auto builds = PrepareBuilds(options, corosync);
  if (!builds) return Error(builds.error());
  const auto file = ReadPlanAndPrintNotes(options, files, *builds, ClusterPlanUse::kAsWritten);
  if (!file) return Error(file.error());
  const ClusterPlan& plan = file->plan;
  InstallInterruptHandlers();
  const auto first_run = RunUnchangedPlan(options, *file, *builds);
  if (!first_run) return Error(first_run.error());
  std::vector<ClusterPlan> plans = SweptPlans(plan, *first_run);
  if (plans.empty()) {
    return Error(files[0] +
                 ": the membership never changes, so there is nothing to sweep; add a step such as "
                 "`cut` or `kill`");
  }
  plans.insert(plans.begin(), plan);
  if (auto kept = SavePlanIfReadFromStream(plan, options.findings, files); !kept)
    return Error(kept.error());
  return SearchClusters(options, *builds, plan,
                        {.seed = plan.seed,
                         .runs = std::ssize(plans),
                         .source = file->source,
                         .plan_of = [&](int64_t run) { return plans[static_cast<size_t>(run)]; }});
}

ErrorOr<int> CheckClusters(SearchOptions& options, const std::string& corosync) {
  const auto builds = PrepareBuilds(options, corosync);
  if (!builds) return Error(builds.error());
  const uint64_t seed = options.seed.emplace(options.seed.value_or(1));
  const GeneratorOptions generation = OptionsOfGeneratedClusters(options, *builds);
  const auto generated_plan = PlanSeries(seed, generation);
  std::vector<ClusterPlan> written;
  std::vector<WrittenClusterPlan> described;
  const std::string& version = builds->version();
  const std::string knet = VersionOfKnet(builds->first);
  for (const EmbeddedText& text : kCheckedClusters) {
    written.push_back(Embedded(ParseClusterPlan(text.text, std::string(text.name), {})));
    if (!builds->has_udpu) written.back().corosync += "totem {\n  transport: knet\n}\n";
    described.push_back(DescriptionOf(text, written.back(), version, knet));
    described.back().unmet_need = UnmetNeed(written.back(), *builds);
  }
  const auto has_id = [&](const ClusterPlan& plan) {
    return CheckSelectedIds(options.clause, plan).has_value();
  };
  if (auto named = CheckIdsOfGenerated(options.clause, generation);
      !named && std::ranges::none_of(written, has_id))
    return Error(named.error());
  const auto plan_of = [&](int64_t run) {
    return run < std::ssize(written) ? written[static_cast<size_t>(run)]
                                     : generated_plan(run - std::ssize(written));
  };
  if (options.runs == 0 && options.limits.duration == 0)
    options.runs = builds->has_udpu ? kCheckedRuns : kCheckedRunsWithoutUdpu;
  return SearchClusters(options, *builds, {},
                        {.seed = seed,
                         .runs = options.runs == 0 ? kMostRuns : options.runs,
                         .is_open_ended = true,
                         .plan_of = plan_of,
                         .written_plans = described,
                         .expects_known = true});
}

ErrorOr<int> ShrinkCluster(SearchOptions& options, const std::string& corosync,
                           const std::string& plan) {
  const auto builds = PrepareBuilds(options, corosync);
  if (!builds) return Error(builds.error());
  const auto file = ReadPlanAndPrintNotes(options, {plan}, *builds, ClusterPlanUse::kAsWritten);
  if (!file) return Error(file.error());
  const auto trace = RunUnchangedPlan(options, *file, *builds);
  if (!trace) return Error(trace.error());
  const std::vector<ev::Finding> findings = trace->findings(options.clause);
  if (findings.empty())
    return Error(plan + ": the plan produces no finding, so there is nothing to shrink");
  const std::string& id = findings.front().id;
  InstallInterruptHandlers();
  const auto runs = static_cast<int>(options.runs == 0 ? kShrinkingRuns : options.runs);
  const ClusterPlan small = ShrinkFor(id, file->plan, *builds, runs);
  const auto written = WriteOutput(options.output, "# " + id + "\n" + FormatClusterPlan(small));
  if (!written) return Error(written.error());
  return Interrupted() ? kInterruptedStatus : kConforms;
}

}  // namespace tools
}  // namespace cmapsim
