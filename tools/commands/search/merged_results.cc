#include "tools/commands/search/merged_results.h"

#include <algorithm>
#include <utility>

#include "conformance/programs/report/program_results.h"
#include "conformance/report/shards/merge.h"
#include "conformance/report/shards/shard_sets.h"
#include "sim/core/files/read_file.h"

namespace cmapsim {
inline namespace tools {
namespace {

GivenResult AsGivenResult(const std::string& path, const RecordedTarget& target) {
  return {path, target.target.name, &target.identity, target.cases, target.outcome.status};
}
GivenResult AsGivenResult(const std::string& path, const RecordedSearch& search) {
  return {path, search.search, &search.identity, CountIn(search.counts, "runs"),
          search.outcome.status};
}

template <typename Record>
void MergeRecordsOfKind(const std::vector<ResultFile>& files, std::vector<Record> ResultFile::*kind,
                        Relocation* relocation, std::vector<ResultFile>& merged) {
  std::vector<GivenResult> given;
  std::vector<std::pair<size_t, const Record*>> records;  // each record with the index of its file
  for (size_t i = 0; i < files.size(); ++i) {
    for (const Record& record : files[i].*kind) {
      given.push_back(AsGivenResult(files[i].path, record));
      records.emplace_back(i, &record);
    }
  }
  for (const ShardSet& set : GroupIntoShardSets(given)) {
    const auto& [file, first] = records[std::ranges::min(set.members)];
    if (first->identity.shard.count == 1) {
      (merged[file].*kind).push_back(*first);
      continue;
    }
    std::vector<Record> shards;
    for (const size_t member : set.members) {
      shards.push_back(*records[member].second);
      if (relocation != nullptr) relocation->RewritePaths(given[member].path, shards.back());
    }
    Record& sum = (merged[file].*kind).emplace_back(Merge(std::move(shards), set.incomplete));
    if (!set.repeated.empty()) sum.outcome.line += "; " + set.repeated;
    ShardIdentity& shard = sum.identity.shard;
    sum.identity.command = shard.command;
    shard = {.search = shard.search, .inputs = shard.inputs, .unfinished = set.incomplete};
    if (relocation != nullptr) relocation->CollectPlansToWrite(sum);
    if (set.members.size() > 1 && merged[file].path == files[file].path)
      merged[file].path += " and " + Count(set.members.size() - 1, "more shard");
  }
}

}  // namespace

ErrorOr<ResultFile> ReadResultFile(const std::string& path, ResultKinds kinds) {
  const auto text = ReadFile(path);
  if (!text) return Error("results " + path + ": " + text.error());
  return ReadResults(*text, path, kinds);
}

ErrorOr<std::vector<RecordedTarget>> ReadOldResults(const std::string& path, const Shard& shard) {
  if (path.empty()) return std::vector<RecordedTarget>();
  const auto file = ReadResultFile(path, ResultKinds::kOnlyTargets);
  if (!file) return Error("--baseline: " + file.error());
  return HasOnlyShard(*file, shard.index + 1, shard.total)
             ? file->targets
             : JoinResultFiles(MergeShards({*file})).targets;
}

std::vector<ResultFile> MergeShards(const std::vector<ResultFile>& files, Relocation* relocation) {
  std::vector<ResultFile> merged;
  merged.reserve(files.size());
  for (const ResultFile& file : files) merged.push_back({file.path});
  MergeRecordsOfKind(files, &ResultFile::targets, relocation, merged);
  MergeRecordsOfKind(files, &ResultFile::searches, relocation, merged);
  const auto is_empty = [](const ResultFile& one) {
    return one.targets.empty() && one.searches.empty();
  };
  // Drop the files that merging has emptied, but not those that were empty from the start.
  for (size_t i = files.size(); i-- > 0;) {
    if (is_empty(merged[i]) && !is_empty(files[i]))
      merged.erase(merged.begin() + static_cast<ptrdiff_t>(i));
  }
  return merged;
}

std::vector<const Identity*> IdentitiesIn(const ResultFile& file) {
  std::vector<const Identity*> all;
  all.reserve(file.targets.size() + file.searches.size());
  for (const RecordedTarget& target : file.targets) all.push_back(&target.identity);
  for (const RecordedSearch& search : file.searches) all.push_back(&search.identity);
  return all;
}

bool HasOnlyShard(const ResultFile& file, int64_t index, int64_t count) {
  return std::ranges::all_of(IdentitiesIn(file), [&](const Identity* one) {
    return one->shard.index == index && one->shard.count == count;
  });
}

bool HasShards(const std::vector<ResultFile>& files) {
  return !std::ranges::all_of(files,
                              [](const ResultFile& file) { return HasOnlyShard(file, 1, 1); });
}

ResultFile JoinResultFiles(const std::vector<ResultFile>& files) {
  ResultFile all;
  for (const ResultFile& file : files) {
    all.targets.insert(all.targets.end(), file.targets.begin(), file.targets.end());
    all.searches.insert(all.searches.end(), file.searches.begin(), file.searches.end());
  }
  return all;
}

}  // namespace tools
}  // namespace cmapsim
