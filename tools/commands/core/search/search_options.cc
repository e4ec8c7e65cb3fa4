#include "tools/commands/core/search/search_options.h"

#include <fmt/format.h>

#include <filesystem>
#include <string_view>
#include <utility>

#include "conformance/targets/replay_command.h"
#include "sim/core/process/files.h"
#include "sim/core/text.h"
#include "sim/core/words.h"
#include "sim/plan/yaml/duration_problem.h"
#include "tools/commands/core/output.h"
#include "tools/commands/core/search/search_report.h"

namespace cmapsim {
inline namespace tools {
namespace {

constexpr unsigned kChecks = kCheckLibrary | kCheckInTest | kCheckClusters;
constexpr unsigned kSweeps = kSweepPlans | kSweepProgram | kSweepCluster;
constexpr unsigned kFuzzers = kFuzzProgram | kFuzzClusters;
constexpr unsigned kClusterSearches = kCheckClusters | kSweepCluster | kFuzzClusters;
constexpr unsigned kSearches = kChecks | kSweeps | kFuzzers | kRunCluster;

// CLI11 would accept -1 and numbers that are too large.
ErrorOr<void> ParseSeed(const std::string& text, std::optional<uint64_t>& seed) {
  seed = ParseNumber<uint64_t>(text);
  if (seed) return {};
  return Error(Quoted(text) + " is not a valid seed; expected a number from 0 to 2^64 - 1");
}

ErrorOr<void> ParseShard(const std::string& text, Shard& shard) {
  constexpr int64_t kMostShards = 1'000'000;
  std::string_view rest = text;
  shard.index = ParseNumber<int32_t>(TakeTo(rest, "/")).value_or(0) - int64_t{1};
  shard.total = ParseNumber<int32_t>(rest).value_or(0);
  if (shard.index >= 0 && shard.index < shard.total && shard.total <= kMostShards) return {};
  return Error(Quoted(text) + " is not a valid shard; expected INDEX/COUNT, such as 2/4");
}

ErrorOr<void> ParseTime(const std::string& text, Nanos& duration) {
  const auto parsed = ParseDuration(text);
  if (!parsed) return Error(Quoted(text) + " " + DurationProblem(text));
  duration = *parsed;
  return {};
}

struct OptionRow {
  unsigned searches;
  void (*add)(CommandLine& line, SearchOptions& o);
};

// Each option prints itself for RerunCommand, unless its row calls OmitFromRerunCommand.
constexpr OptionRow kOptionRows[] = {
    {kRunCluster,
     [](CommandLine& line, SearchOptions& o) {
       line.AddOption(
           "--corosync", takes::kBuild, o.builds.corosync,
           "Path of a corosync daemon or build directory (default: the installed corosync)");
     }},
    {kClusterSearches | kRunCluster | kShrinkCluster,
     [](CommandLine& line, SearchOptions& o) {
       line.AddOption("--other", takes::kBuild, o.builds.other,
                      "Second corosync build, for nodes with `build: other`");
       line.AddOption(
           "--other-library-dir", takes::kLibraryDirectory, o.builds.other_libraries,
           "Library directory for nodes with `build: other` (default: the system libraries)");
     }},
    {kCheckClusters | kRunCluster,
     [](CommandLine& line, SearchOptions& o) {
       line.AddOption("--reference", takes::kBuild, o.reference,
                      line.forms().all() == kRunCluster
                          ? "Repeat every run on this reference build, and report whether the two "
                            "builds differ"
                          : "Reference build; a finding in a generated plan is reported only if it "
                            "occurs less often with this build (default: the daemon recorded in "
                            "--baseline, or the installed corosync)");
     }},
    // `check` and `shrink` are missing here, because they already have this option for libraries.
    {kSweepCluster | kFuzzClusters | kRunCluster,
     [](CommandLine& line, SearchOptions& o) {
       line.AddOption("--corosync-library-dir", takes::kLibraryDirectory, o.builds.libraries,
                      "Directory with the libknet or libqb that the nodes use (default: the system "
                      "libraries)");
     }},
    {kRunCluster,
     [](CommandLine& line, SearchOptions& o) {
       line.AddFlag(
           "--real-time", o.builds.real_time,
           "Run the plan without the simulator, in namespaces with the real network stack and "
           "clock; with --runs, count the findings instead of stopping at the first one");
     }},
    {kChecks | kClusterSearches | kRunCluster,
     [](CommandLine& line, SearchOptions& o) {
       line.AddOption("--clause", "GLOB", o.clause,
                      "Report only clauses and findings whose id matches GLOB; when checking a "
                      "library, A:B selects both A and B, and A-B selects A except B (default: *)");
     }},
    {kChecks | kFuzzers | kRunCluster,
     [](CommandLine& line, SearchOptions& o) {
       line.AddParsed(
           "--seed", "N", [&o](const std::string& text) { return ParseSeed(text, o.seed); },
           [&o] { return o.seed ? std::to_string(*o.seed) : ""; },
           line.forms().all() == kRunCluster ? "Random seed (default: the seed in the plan)"
                                             : "Random seed (default: 1)");
     }},
    {kChecks,
     [](CommandLine& line, SearchOptions& o) {
       line.AddOption(
               "--cases", "N", o.runs,
               "Number of test cases per target (default: 10000 for a simulated target and 750 for "
               "a live one, plus up to 20% if there is too little evidence); with --cluster, "
               "number of plans (default: 500, or 220 if the build has no udpu transport)")
           .InRange(1, kMostRuns);
     }},
    {kFuzzers,
     [](CommandLine& line, SearchOptions& o) {
       line.AddOption("--runs", "N", o.runs,
                      "Total number of runs across all shards (default: run for the duration given "
                      "by --for, or for 1 minute)")
           .InRange(0, kMostRuns);
     }},
    {kRunCluster,
     [](CommandLine& line, SearchOptions& o) {
       line.AddOption("--runs", "N", o.runs,
                      "Run the plan up to N times, stopping at the first finding; later runs vary "
                      "the step timing, the choice of DC and the random numbers. For a failure "
                      "table, N is the number of runs for each row whose outcome may depend on a "
                      "race (default: 100 extra runs in total)")
           .InRange(1, kMostRuns);
     }},
    {kSearches,
     [](CommandLine& line, SearchOptions& o) {
       line.AddOption("--jobs", "N", o.limits.jobs, "Number of parallel runs (default: 2)")
           .InRange(1, 256)
           .OmitFromRerunCommand();
     }},
    {kSearches,
     [](CommandLine& line, SearchOptions& o) {
       Nanos& duration = o.limits.duration;
       line.AddParsed(
           "--for", "DURATION", [&](const std::string& text) { return ParseTime(text, duration); },
           [&] { return duration == 0 ? "" : FormatDuration(duration); },
           "Stop searching after this much real time; time spent on shrinking is not counted");
     }},
    {kSearches,
     [](CommandLine& line, SearchOptions& o) {
       Shard& shard = o.limits.shard;
       line.AddParsed(
           "--shard", "N/M", [&](const std::string& text) { return ParseShard(text, shard); },
           [&] { return fmt::format("{}/{}", shard.index + 1, shard.total); },
           "Run only shard N of M, such as 2/4; `cmapsim report` merges the JSON results");
     }},
    {kClusterSearches,
     [](CommandLine& line, SearchOptions& o) {
       line.AddOption("--shrink-runs", "N", o.shrink_runs,
                      "Maximum number of runs for shrinking each finding (default: 40)")
           .InRange(0, 100'000)
           .OmitFromRerunCommand();
     }},
    {kShrinkCluster,
     [](CommandLine& line, SearchOptions& o) {
       line.AddOption("--runs", "N", o.runs, "Maximum number of runs (default: 200)")
           .InRange(1, kMostRuns);
     }},
    {kSearches,
     [](CommandLine& line, SearchOptions& o) {
       line.AddChoice("--format", {"text", "json", "junit"}, o.format,
                      "Format of the results (default: text)")
           .OmitFromRerunCommand();
       line.AddOption("--json", takes::kFile, o.json, "Also write the results to FILE as JSON")
           .OmitFromRerunCommand();
       line.AddOption("--junit", takes::kFile, o.junit,
                      "Also write the results to FILE as JUnit XML")
           .OmitFromRerunCommand();
     }},
    {kChecks,
     [](CommandLine& line, SearchOptions& o) {
       line.AddOption("--output", takes::kPath, o.output,
                      "Write the results to PATH (default: standard output)")
           .OmitFromRerunCommand();
     }},
    {kSearches,
     [](CommandLine& line, SearchOptions& o) {
       line.AddOption("--findings", takes::kDirectory, o.findings,
                      "Directory in which findings are saved (default: cmapsim-findings)")
           .OmitFromRerunCommand();
     }},
    {kSweeps | kFuzzers | kRunCluster,
     [](CommandLine& line, SearchOptions& o) {
       line.AddOption("--output", takes::kDirectory, o.findings, "Alias for --findings")
           .OmitFromRerunCommand();
     }},
    {kCheckLibrary | kCheckClusters,
     [](CommandLine& line, SearchOptions& o) {
       line.AddOption("--baseline", {"OLD.json", OptionType::kPath, OptionType::kOnePath},
                      o.old_results,
                      "Compare with the JSON results of an earlier check, and exit with 1 only for "
                      "new failures")
           .OmitFromRerunCommand();
     }},
    {kCheckLibrary | kClusterSearches | kRunCluster,
     [](CommandLine& line, SearchOptions& o) {
       line.AddFlag("--bisect", "mended", o.bisect, "broken",
                    "For `git bisect run`: exit with 125 instead of 2, and stop a cluster search "
                    "at its first finding; --bisect=mended swaps 0 and 1, to find the commit that "
                    "fixed a defect")
           .OmitFromRerunCommand();
     }},
};

}  // namespace

std::string SearchOptions::ShardSuffix() const {
  const Shard& shard = limits.shard;
  return shard.total == 1 ? "" : fmt::format("-shard-{}-of-{}", shard.index + 1, shard.total);
}

void AddSearchOptions(CommandLine& line, SearchOptions& options) {
  options.line = &line;
  line.SetFailure(
      [&options](const std::string& problem) { return StatusOfSearch(options, Error(problem)); });
  for (const OptionRow& row : kOptionRows) {
    if ((row.searches & line.forms().all()) == 0) continue;
    line.OnlyFor(row.searches);
    row.add(line, options);
  }
  line.OnlyFor(line.forms().all());
}

ErrorOr<void> CheckSearchOptions(const SearchOptions& options, std::vector<std::string> inputs) {
  if (!options.bisect.empty() && options.bisect != "broken" && options.bisect != "mended")
    return Error("--bisect=" + options.bisect + ": expected --bisect, or --bisect=mended");
  inputs.push_back(options.old_results);
  for (const GivenOption& option : options.line->Given()) {
    if (option.kind == OptionType::kPath) inputs.push_back(option.value);
  }
  for (const auto& [option, path] : {std::pair("--output", options.output),
                                     {"--json", options.json},
                                     {"--junit", options.junit}}) {
    if (auto ready = CheckOutput(option, path, inputs); !ready) return ready;
  }
  const auto overwrites = [](const std::string& path, const std::string& other) {
    std::error_code error;
    return !path.empty() && path == other && !std::filesystem::is_other(path, error);
  };
  if (overwrites(options.json, options.junit) ||
      (options.format != "json" && overwrites(options.json, options.output)) ||
      (options.format != "junit" && overwrites(options.junit, options.output))) {
    return Error(
        "two of --output, --json and --junit name the same file; use a separate file for each "
        "format");
  }
  // A sweep does not need the directory, because it prints the plans that it cannot write.
  const bool needs_directory = (options.line->form() & (kChecks | kClusterSearches)) != 0;
  if (needs_directory && IsFile(options.findings)) {
    return Error("--findings=" + options.findings + ": is a file; expected a directory");
  }
  return {};
}

std::string RerunCommand(const SearchOptions& options, bool of_all_shards) {
  std::string command = OwnCommand() + " " + options.line->name();
  for (const GivenOption& option : options.line->Given()) {
    if (of_all_shards && option.name == "--shard") continue;
    const std::string value =
        option.kind == OptionType::kPath
            ? std::filesystem::absolute(option.value).lexically_normal().string()
            : option.value;
    command += " " + option.name;
    if (!option.is_flag) command += (option.name.empty() ? "" : "=") + ShellWord(value);
  }
  return command;
}

}  // namespace tools
}  // namespace cmapsim
