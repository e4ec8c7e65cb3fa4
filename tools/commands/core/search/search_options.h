// The options that searches share. Each is one row of search_options.cc, which names the searches
// that take it.
//
//   line.SetForms({.usual = kFuzzProgram, .with_cluster = kFuzzClusters});
//   AddSearchOptions(line, options);
//   ...
//   RerunCommand(options)      // "cmapsim fuzz --cluster --runs=48 --seed=1"
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "conformance/search/limits.h"
#include "sim/core/error_or.h"
#include "sim/world/corosync/build.h"
#include "tools/commands/core/command_line.h"

namespace cmapsim {
inline namespace tools {

// The forms of the subcommands, a bit for each way to call one (CommandForms in command_line.h).
inline constexpr unsigned kCheckLibrary = 1U << 0;
inline constexpr unsigned kCheckInTest = 1U << 1;  // cmap_conformance_test
inline constexpr unsigned kCheckClusters = 1U << 2;
inline constexpr unsigned kSweepPlans = 1U << 3;
inline constexpr unsigned kSweepProgram = 1U << 4;
inline constexpr unsigned kSweepCluster = 1U << 5;
inline constexpr unsigned kFuzzProgram = 1U << 6;
inline constexpr unsigned kFuzzClusters = 1U << 7;
inline constexpr unsigned kRunCluster = 1U << 8;  // also the failure table
inline constexpr unsigned kShrinkPlan = 1U << 9;
inline constexpr unsigned kShrinkCluster = 1U << 10;

inline constexpr int64_t kMostRuns = 1'000'000'000;

struct SearchOptions {
  const CommandLine* line = nullptr;  // that has these options
  SearchLimits limits = {};
  std::optional<uint64_t> seed = {};
  int64_t runs = 0;  // 0: not given
  std::string clause = "*";
  std::string bisect = {};       // empty, "broken" or "mended"
  std::string old_results = {};  // the file of --baseline
  BuildOptions builds = {};
  std::string reference = {};
  bool verbose = false;
  int shrink_runs = 40;

  std::string format = "text";
  std::string output = {};  // for the results in that format; empty: standard output
  std::string json = {};
  std::string junit = {};
  std::string findings = "cmapsim-findings";

  [[nodiscard]] bool prints_text() const { return format == "text"; }
  // Some facts take time, and only JSON and JUnit have them.
  [[nodiscard]] bool wants_records() const {
    return !prints_text() || !json.empty() || !junit.empty();
  }
  // For searches whose shards would otherwise write different findings into one file.
  [[nodiscard]] std::string ShardSuffix() const;
};

// Adds those of the shared options that the subcommand takes in any of its forms.
void AddSearchOptions(CommandLine& line, SearchOptions& options);

// Validates the options before long work, above all that the outputs can be written and overwrite
// no input. `inputs`: files that the search reads, beside those that options name.
[[nodiscard]] ErrorOr<void> CheckSearchOptions(const SearchOptions& options,
                                               std::vector<std::string> inputs = {});

// The command that repeats the search from any directory, without the program after `--`.
[[nodiscard]] std::string RerunCommand(const SearchOptions& options, bool of_all_shards = false);

}  // namespace tools
}  // namespace cmapsim
