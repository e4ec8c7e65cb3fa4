// cmapsim compare: shows what changed between two searches.

#include "conformance/compare/compare.h"

#include <algorithm>
#include <array>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "conformance/report/shards/shard_sets.h"
#include "sim/core/lists.h"
#include "tools/commands/commands.h"
#include "tools/commands/core/exit_status.h"
#include "tools/commands/core/output.h"
#include "tools/commands/search/merged_results.h"

namespace cmapsim {
inline namespace tools {
namespace {

using Side = std::vector<ResultFile>;
using Files = std::vector<const ResultFile*>;

// The identity of the one shard that the file is of. Null if it has none, or several different
// ones.
const Identity* OnlyShardIn(const ResultFile& file) {
  const std::vector<const Identity*> all = IdentitiesIn(file);
  if (all.empty()) return nullptr;
  const ShardIdentity& shard = all.front()->shard;
  return shard.count > 1 && HasOnlyShard(file, shard.index, shard.count) ? all.front() : nullptr;
}

bool AreShardsOfOneSearch(const ResultFile& file, const ResultFile& other) {
  const Identity* const shard = OnlyShardIn(file);
  const Identity* const its = OnlyShardIn(other);
  return shard != nullptr && its != nullptr && DescribeIdentityDifference(*shard, *its).empty();
}

// Of the files that have one target or program, returns those of the new search. The first file is
// of the old one. If all are of that search, repeated shards are the new one.
ErrorOr<Files> FilesOfNewSearch(const Files& files) {
  const auto is_like_first = [&](const auto* file) {
    return AreShardsOfOneSearch(*file, *files[0]);
  };
  const bool has_other = !std::ranges::all_of(files, is_like_first);
  Files later;
  std::set<int64_t> taken;
  for (const ResultFile* const file : files) {
    const Identity* const shard = OnlyShardIn(*file);
    const bool is_old =
        is_like_first(file) && (taken.insert(shard->shard.index).second || has_other);
    if (is_old || file == files[0]) continue;
    if (!later.empty() && shard == nullptr) {
      return Error(
          file->path + ": too many results: " + later[0]->path +
          " is not a shard of the same search as " + files[0]->path +
          "; pass the results of exactly two searches, each as one file or as a set of shards");
    }
    later.push_back(file);
  }
  return later;
}

// Returns the old and the new results. One without a partner is old if the first file has it.
ErrorOr<std::array<Side, 2>> SplitIntoOldAndNew(const Side& files) {
  if (files.size() == 1) return Error("NEW.json is required");
  std::map<std::string, Files> by_name;
  for (const ResultFile& file : files) {
    for (const auto& one : file.targets) AddIfNew(&file, by_name[ComparedName(one)]);
    for (const auto& one : file.searches) AddIfNew(&file, by_name[ComparedName(one)]);
  }
  std::map<std::string, Files> new_by_name;
  for (const auto& [name, all] : by_name) {
    const auto later = FilesOfNewSearch(all);
    if (!later) return Error(later.error());
    new_by_name[name] = later->empty() && all[0] != files.data() ? all : *later;
  }
  std::array<Side, 2> sides;
  for (const bool is_new : {false, true}) {
    for (const ResultFile& file : files) {
      const auto belongs_to_other_side = [&](const auto& one) {
        return (std::ranges::count(new_by_name[ComparedName(one)], &file) != 0) != is_new;
      };
      ResultFile part = file;
      std::erase_if(part.targets, belongs_to_other_side);
      std::erase_if(part.searches, belongs_to_other_side);
      if (!IdentitiesIn(part).empty()) sides.at(is_new ? 1 : 0).push_back(std::move(part));
    }
  }
  if (sides[1].empty() && sides[0].size() == files.size())
    return Error(
        "all files are shards of the same search; also pass the results of a second search");
  return sides;
}

// Null unless they are two files with the same shard of two builds.
const ShardIdentity* CommonShardOf(const Side& files) {
  const Identity* const old = OnlyShardIn(files.front());
  const Identity* const now = OnlyShardIn(files.back());
  const bool is_same = files.size() == 2 && old != nullptr && now != nullptr &&
                       old->shard.search == now->shard.search &&
                       HasOnlyShard(files.front(), now->shard.index, now->shard.count);
  return is_same ? &now->shard : nullptr;
}

Comparison CompareMerged(const Side& before, const Side& after, const std::string& findings) {
  Relocation relocation(findings);
  Comparison comparison = CompareFiles(JoinResultFiles(MergeShards(before)),
                                       JoinResultFiles(MergeShards(after, &relocation)));
  if (comparison.status() == kFinding) {
    relocation.WritePlans();
  } else {
    for (Change& change : comparison.changes) change.plan = relocation.PathOnWorker(change.plan);
  }
  for (const Side* const side : {&before, &after}) {
    std::vector<GivenResult> given;
    for (const ResultFile& file : *side) {
      if (const Identity* shard = OnlyShardIn(file)) given.push_back({file.path, "", shard});
    }
    for (const ShardSet& set : GroupIntoShardSets(given)) {
      if (!set.repeated.empty()) comparison.notes.push_back(set.repeated);
    }
  }
  return comparison;
}

ErrorOr<int> Run(const std::vector<std::string>& paths, const std::string& findings) {
  Side files;
  for (const std::string& path : paths) {
    auto file = ReadResultFile(path);
    if (!file) return Error(file.error());
    files.push_back(std::move(*file));
  }
  const auto sides = SplitIntoOldAndNew(files);
  if (!sides) return Error(sides.error());
  const auto& [before, after] = *sides;
  Comparison comparison;
  if (const ShardIdentity* const shard = CommonShardOf(files)) {
    comparison = CompareFiles(JoinResultFiles(before), JoinResultFiles(after));
    comparison.notes.push_back("only shard " + std::to_string(shard->index) +
                               " is compared; the others are missing");
  } else {
    comparison = CompareMerged(before, after, findings);
  }
  if (auto written = WriteText(FormatComparison(comparison)); !written)
    return Error(written.error());
  return comparison.status();
}

}  // namespace

Command AddCompare(CommandLine& line, const std::string& findings_directory) {
  auto paths = std::make_shared<std::vector<std::string>>();
  CommandLine& compare =
      line.AddSubcommand("compare", "Compare two result files and report what changed");
  compare
      .AddOption("results", takes::kResults, *paths,
                 "OLD.json and NEW.json; for a sharded search, pass the files of all shards")
      .Required();
  compare.SetFooter(
      "Write the result files with the --json option of check, sweep, fuzz or cluster.\n"
      "Pass the old results first.\n\n"
      "Exit status:\n"
      "  0  there is no new failure\n"
      "  1  there is a new failure\n"
      "  2  the files cannot be compared, or a search is too incomplete to decide\n\n"
      "Examples:\n"
      "  cmapsim compare release.json build.json");
  return {&compare,
          [paths, findings_directory] { return StatusOrFail(Run(*paths, findings_directory)); }};
}

}  // namespace tools
}  // namespace cmapsim
