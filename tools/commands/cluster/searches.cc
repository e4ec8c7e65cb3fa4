// cmapsim fuzz, sweep, shrink and check, each with --cluster.

#include <algorithm>
#include <cstdint>
#include <cstdio>
#include <filesystem>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "conformance/cluster/plan_text.h"
#include "conformance/cluster/variations.h"
#include "conformance/search/findings/finding.h"
#include "conformance/targets/replay_command.h"
#include "sim/core/random.h"
#include "sim/core/sha256.h"
#include "tools/commands/cluster/cluster_search.h"
#include "tools/commands/cluster/plan_file.h"
#include "tools/commands/commands.h"
#include "tools/commands/exit_status.h"
#include "tools/commands/interrupt.h"
#include "tools/commands/output.h"

namespace cmapsim {
inline namespace tools {
namespace {

constexpr int64_t kMostRuns = 1'000'000'000;
constexpr int64_t kCheckedRuns = 500;
// A run with knet costs three times as much.
constexpr int64_t kCheckedRunsWithoutUdpu = 220;

struct SearchLine {
  ClusterSearchOptions common;
  std::string plan;
  std::vector<std::string> files;  // of `fuzz`, behind a corosync.conf
  std::optional<uint64_t> seed;
  int64_t runs = 0;  // 0: not given
  bool cluster = false;
};

DrawOptions DrawOptionsFor(const Builds& builds) {
  return {.has_udpu = builds.has_udpu,
          .has_other = builds.has_other,
          .needs_cipher = !builds.first.encryption.empty() || !builds.other.encryption.empty()};
}

// Neighbouring seeds share no plan.
ClusterPlan NthDrawn(uint64_t seed, int64_t run, DrawOptions options) {
  const auto seed_of = [seed](int64_t nth) {
    return Random(Random(seed).Next() + static_cast<uint64_t>(nth)).Next();
  };
  options.base_seed = seed_of(-1 - run / kRunsOfOneStart);
  return DrawClusterPlan(seed_of(run), options);
}

ErrorOr<ClusterPlanFile> ReadWithNotes(const SearchLine& line, const Builds& builds) {
  std::vector<std::string> paths = {line.plan};
  paths.insert(paths.end(), line.files.begin(), line.files.end());
  auto file = ReadClusterPlan(paths, builds);
  if (file) SayNotes(*file, builds);
  return file;
}

// The plan as a word of the command that repeats the search. That of a pipe, or of several files,
// is kept beside the findings.
ErrorOr<std::string> WordForPlan(const SearchLine& line, const ClusterPlan& plan) {
  std::error_code error;
  const auto status = std::filesystem::status(line.plan, error);
  const bool is_stream = line.plan == "-" || line.plan.starts_with("/dev/fd/") ||
                         line.plan == "/dev/stdin" || std::filesystem::is_other(status);
  if (!is_stream && line.files.empty()) return AbsoluteWord(line.plan);
  const std::string text = FormatClusterPlan(plan);
  const std::string path = line.common.folder + "/plan-" + Sha256Hex(text).substr(0, 8) + ".yaml";
  return WriteFindingFile(path, text).map([&] { return AbsoluteWord(path); });
}

// The run of the plan as it is. It fails if it has nothing to tell but a trouble.
ErrorOr<ClusterTrace> FirstRun(const SearchLine& line, const ClusterPlanFile& file,
                               const Builds& builds) {
  auto run = RunCluster(file.plan, builds, {file.source});
  if (!run) return Error(run.error());
  if (!run->trouble || !run->trace.findings(line.common.verdict.clause).empty()) return run->trace;
  if (!run->trouble->details.empty())
    std::fputs(("cmapsim: " + run->trouble->details).c_str(), stderr);
  return Error("not judged: " + run->trouble->line);
}

ErrorOr<int> FuzzClusters(SearchLine& line, const Builds& builds) {
  const uint64_t seed = line.seed.value_or(1);
  DrawOptions draw = DrawOptionsFor(builds);
  std::string words = "fuzz --cluster --seed=" + std::to_string(seed);
  PlanSource source;
  if (!line.plan.empty()) {
    const auto file = ReadWithNotes(line, builds);
    if (!file) return Error(file.error());
    const auto configuration = ConfigurationFor(file->plan, builds);
    if (!configuration) return Error(configuration.error());
    const auto word = WordForPlan(line, file->plan);
    if (!word) return Error(word.error());
    draw.base = file->plan;
    draw.timing = RulesOf(file->plan, *configuration).timing;
    draw.rings = file->rings;
    source = file->source;
    words += " " + *word;
  }
  if (line.runs == 0 && line.common.duration.empty()) line.common.duration = "1m";
  return SearchClusters(line.common, builds,
                        {.words = words,
                         .runs_option = "--runs",
                         .seed = seed,
                         .runs = line.runs == 0 ? kMostRuns : line.runs,
                         .source = source,
                         .plan_of = [&](int64_t run) { return NthDrawn(seed, run, draw); }});
}

ErrorOr<int> SweepCluster(SearchLine& line, const Builds& builds) {
  const auto file = ReadWithNotes(line, builds);
  if (!file) return Error(file.error());
  const ClusterPlan& plan = file->plan;
  const auto baseline = FirstRun(line, *file, builds);
  if (!baseline) return Error(baseline.error());
  std::vector<ClusterPlan> plans = SweptPlans(plan, *baseline);
  if (plans.empty()) {
    return Error(line.plan + ": the membership never changes; expected a step such as cut or kill");
  }
  plans.insert(plans.begin(), plan);
  const auto word = WordForPlan(line, plan);
  if (!word) return Error(word.error());
  return SearchClusters(line.common, builds,
                        {.words = "sweep --cluster " + *word,
                         .seed = plan.seed,
                         .runs = std::ssize(plans),
                         .source = file->source,
                         .plan_of = [&](int64_t run) { return plans[static_cast<size_t>(run)]; }});
}

ErrorOr<int> CheckClusters(SearchLine& line, const Builds& builds) {
  const uint64_t seed = line.seed.value_or(1);
  const DrawOptions draw = DrawOptionsFor(builds);
  std::vector<ClusterPlan> fixed;
  std::vector<std::string> names;
  for (const EmbeddedText& text : kCheckedClusters) {
    fixed.push_back(Embedded(ParseClusterPlan(text.text, std::string(text.name), {})));
    names.emplace_back(text.name);
    if (!builds.has_udpu) fixed.back().corosync += "totem {\n  transport: knet\n}\n";
  }
  const auto plan_of = [&](int64_t run) {
    return run < std::ssize(fixed) ? fixed[static_cast<size_t>(run)]
                                   : NthDrawn(seed, run - std::ssize(fixed), draw);
  };
  int64_t usual = builds.has_udpu ? kCheckedRuns : kCheckedRunsWithoutUdpu;
  if (!line.common.duration.empty()) usual = kMostRuns;
  return SearchClusters(line.common, builds,
                        {.words = "check --cluster --seed=" + std::to_string(seed),
                         .runs_option = "--cases",
                         .seed = seed,
                         .runs = line.runs == 0 ? usual : line.runs,
                         .plan_of = plan_of,
                         .fixed_plans = names,
                         .expects_known = true});
}

ErrorOr<int> ShrinkCluster(SearchLine& line, const Builds& builds) {
  const auto file = ReadWithNotes(line, builds);
  if (!file) return Error(file.error());
  if (auto ready = CheckOutput("--output", line.common.output, {line.plan}); !ready) {
    return Error(ready.error());
  }
  const auto trace = FirstRun(line, *file, builds);
  if (!trace) return Error(trace.error());
  const std::vector<ev::Finding> findings = trace->findings(line.common.verdict.clause);
  if (findings.empty()) return Error(line.plan + ": shows no finding; there is nothing to shrink");
  const std::string& id = findings.front().id;
  TakeInterrupt();
  const ClusterPlan small = ShrinkFor(id, file->plan, builds, static_cast<int>(line.runs));
  const auto written = WriteOutput(line.common.output, "# " + id + "\n" + FormatClusterPlan(small));
  if (!written) return Error(written.error());
  return Interrupted() ? kInterruptedStatus : kConforms;
}

void AddRuns(CommandLine& command, const std::string& name, SearchLine& line,
             const std::string& help) {
  command.AddOption(name, "N", line.runs, help).InRange(1, kMostRuns);
}

void AddSeed(CommandLine& command, SearchLine& line) {
  command.AddOption("--seed", "N", line.seed, "Seed of the generated plans (default: 1)");
}

void AddFolder(CommandLine& command, const std::string& name, SearchLine& line) {
  command.AddOption(name, "DIR", line.common.folder,
                    "Directory for the findings (default: cmapsim-findings)");
}

void AddClusterFuzz(CommandLine& command, SearchLine& line) {
  command.AddOption("plan", "PLAN", line.plan,
                    "Your cluster (default: clusters are generated, too)");
  command.AddOption("files", "FILE...", line.files,
                    "If the first is a corosync.conf: its CIB, and the settings of sbd");
  AddRuns(command, "--runs", line, "How many runs (default: as many as --for allows, which is 1m)");
  AddSeed(command, line);
  AddFolder(command, "--output", line);
  AddClusterSearchOptions(command, line.common);
}

void AddClusterSweep(CommandLine& command, SearchLine& line) {
  command.AddOption("plan", "PLAN", line.plan, "The cluster and its steps").Required();
  AddFolder(command, "--output", line);
  AddClusterSearchOptions(command, line.common);
}

void AddClusterCheck(CommandLine& command, SearchLine& line) {
  AddRuns(command, "--cases", line,
          "How many runs, the fixed plans included (default: 500, or 220 without udpu)");
  AddSeed(command, line);
  AddFolder(command, "--findings", line);
  command.AddOption("--output", "PATH", line.common.output, "Write the results to PATH");
  command.AddOption("--baseline", "OLD.json", line.common.baseline,
                    "Earlier results (--format=json); only what is newly failing gives status 1");
  AddClusterSearchOptions(command, line.common);
}

void AddClusterShrink(CommandLine& command, SearchLine& line) {
  line.runs = 200;
  command.AddOption("plan", "PLAN", line.plan, "A plan that shows a finding").Required();
  AddRuns(command, "--runs", line, "Maximum number of runs (default: 200)");
  command.AddOption("--clause", "GLOB", line.common.verdict.clause,
                    "The finding to keep (default: the first)");
  command.AddOption("--output", "PATH", line.common.output, "Write the plan to PATH");
  AddBuildOptions(command, line.common.builds);
}

struct ClusterCommand {
  std::string_view name;
  const char* description;
  void (*add)(CommandLine&, SearchLine&);
  ErrorOr<int> (*run)(SearchLine&, const Builds&);
};
constexpr ClusterCommand kClusterCommands[] = {
    {"fuzz", "Search for failures that break a cluster", &AddClusterFuzz, &FuzzClusters},
    {"sweep", "Inject each failure of a cluster's plan at each phase of each change of membership",
     &AddClusterSweep, &SweepCluster},
    {"check", "Check a build of corosync with fixed and generated clusters", &AddClusterCheck,
     &CheckClusters},
    {"shrink", "Make a cluster's plan that shows a finding smaller, and print it",
     &AddClusterShrink, &ShrinkCluster}};

}  // namespace

void MentionClusters(CommandLine& command) {
  const auto* const found =
      std::ranges::find(kClusterCommands, command.name(), &ClusterCommand::name);
  if (found == std::end(kClusterCommands)) return;
  // AddForClusters takes each line that has the flag.
  static bool unused = false;
  command.AddFlag("--cluster", unused,
                  std::string(found->description) + "; `cmapsim help " + command.name() +
                      " --cluster` has the options for that");
}

std::optional<Command> AddForClusters(CommandLine& line, std::span<char* const> words,
                                      const std::string& findings_folder) {
  const auto end = std::ranges::find(words, std::string_view("--"));
  if (std::find(words.begin(), end, std::string_view("--cluster")) == end) return std::nullopt;
  const auto* const found =
      std::ranges::find(kClusterCommands, std::string_view(words[0]), &ClusterCommand::name);
  if (found == std::end(kClusterCommands)) return std::nullopt;
  auto options = std::make_shared<SearchLine>();
  options->common.folder = findings_folder;
  CommandLine& command = line.AddSubcommand(words[0], found->description);
  command.AddFlag("--cluster", options->cluster,
                  "The command is about clusters (docs/guides/cluster.md)");
  found->add(command, *options);
  const auto run = [options, found]() -> ErrorOr<int> {
    std::vector<std::string> inputs = options->files;
    inputs.insert(inputs.end(), {options->plan, options->common.baseline});
    if (auto right = CheckVerdictOptions(options->common.verdict, inputs); !right)
      return Error(right.error());
    const auto builds = FindBuilds(options->common.builds);
    if (!builds) return Error(builds.error());
    return found->run(*options, *builds);
  };
  return Command{&command, [options, run] { return StatusFor(options->common.verdict, run()); }};
}

}  // namespace tools
}  // namespace cmapsim
