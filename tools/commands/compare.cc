// cmapsim compare: shows what changed between two searches.

#include "conformance/report/results/compare.h"

#include <algorithm>
#include <array>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "conformance/report/shards/shard_sets.h"
#include "tools/commands/commands.h"
#include "tools/commands/exit_status.h"
#include "tools/commands/output.h"
#include "tools/commands/search/merged_results.h"

namespace cmapsim {
inline namespace tools {
namespace {

using Side = std::vector<ResultFile>;

// Null: it has none, or several different ones.
const Identity* OnlyShardIn(const ResultFile& file) {
  const std::vector<const Identity*> all = IdentitiesIn(file);
  const auto is_same = [&](const Identity* one) {
    return one->shard.count > 1 && one->shard.index == all.front()->shard.index;
  };
  return !all.empty() && std::ranges::all_of(all, is_same) ? all.front() : nullptr;
}

bool IsOfOneSearch(const ResultFile& file, const ResultFile& other) {
  const Identity* const shard = OnlyShardIn(file);
  const Identity* const its = OnlyShardIn(other);
  return shard != nullptr && its != nullptr && DifferenceOf(*shard, *its).empty();
}

// The first file is of the old search. If all are of that search, repeated shards are the new one.
ErrorOr<std::array<Side, 2>> SidesOf(const std::vector<std::string>& paths) {
  Side files;
  for (const std::string& path : paths) {
    auto file = ReadResultFile(path);
    if (!file) return Error(file.error());
    files.push_back(std::move(*file));
  }
  const auto is_like_first = [&](const ResultFile& file) { return IsOfOneSearch(file, files[0]); };
  const bool has_other = !std::ranges::all_of(files, is_like_first);
  std::array<Side, 2> sides;
  std::set<int64_t> taken;
  for (const ResultFile& file : files) {
    const bool is_old = (is_like_first(file) &&
                         (taken.insert(OnlyShardIn(file)->shard.index).second || has_other)) ||
                        sides[0].empty();
    if (!is_old && !sides[1].empty() && OnlyShardIn(file) == nullptr)
      return Error(file.path + ": is a third result; expected two, each in one file or as shards");
    sides.at(is_old ? 0 : 1).push_back(file);
  }
  if (sides[1].empty()) {
    return Error(paths.size() == 1
                     ? "NEW.json is required"
                     : "all files are shards of one search; expected a second search");
  }
  return sides;
}

ErrorOr<int> Run(const std::vector<std::string>& paths, const std::string& findings) {
  const auto sides = SidesOf(paths);
  if (!sides) return Error(sides.error());
  const Identity* const old_shard = OnlyShardIn(sides->at(0).front());
  const Identity* const new_shard = OnlyShardIn(sides->at(1).front());
  // The same shard of two builds has the same runs.
  const bool is_of_one_shard = paths.size() == 2 && old_shard != nullptr && new_shard != nullptr &&
                               old_shard->shard.index == new_shard->shard.index &&
                               old_shard->shard.count == new_shard->shard.count;
  const auto whole = [&](const Side& side) {
    return Joined(is_of_one_shard ? side : MergeShards(side));
  };
  const ResultFile before = whole(sides->at(0));
  const ResultFile after = whole(sides->at(1));
  Comparison comparison = CompareFiles(before, after);
  // New findings name their plans.
  if (!is_of_one_shard && comparison.Count(Change::Kind::kNewlyFailing) > 0) {
    Relocation relocation(findings);
    comparison = CompareFiles(before, Joined(MergeShards(sides->at(1), &relocation)));
  }
  if (is_of_one_shard) {
    comparison.notes.push_back("only shard " + std::to_string(old_shard->shard.index) +
                               " is compared; the others are missing");
  } else {
    for (const Side& side : *sides) {
      std::vector<GivenResult> given;
      for (const ResultFile& file : side) {
        if (const Identity* shard = OnlyShardIn(file)) given.push_back({file.path, "", shard});
      }
      for (const ShardSet& set : SetsOf(given)) {
        if (!set.repeated.empty()) comparison.notes.push_back(set.repeated);
      }
    }
  }
  if (auto written = WriteText(FormatComparison(comparison)); !written)
    return Error(written.error());
  if (comparison.Count(Change::Kind::kNewlyFailing) > 0) return kFinding;
  return comparison.problem.empty() ? kConforms : kProblem;
}

}  // namespace

Command AddCompare(CommandLine& line, const std::string& findings_directory) {
  auto paths = std::make_shared<std::vector<std::string>>();
  CommandLine& compare =
      line.AddSubcommand("compare", "Report what changed between the results of two searches");
  compare
      .AddOption("results", "RESULT.json...", *paths,
                 "OLD.json and NEW.json; in place of either, the files of its shards")
      .Required();
  compare.SetFooter(
      "Each search writes its results with --json=PATH. The first file is of the old one.\n"
      "The exit status is 1 if something is newly failing, and 2 if the files cannot be compared "
      "or\n"
      "the new search is not complete.\n"
      "Example:\n"
      "  cmapsim compare release.json build.json");
  return {&compare,
          [paths, findings_directory] { return StatusOrFail(Run(*paths, findings_directory)); }};
}

}  // namespace tools
}  // namespace cmapsim
