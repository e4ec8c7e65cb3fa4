// Reads result files, and merges the results of a search's shards into one.
//
//   const std::vector<ResultFile> merged = MergeShards({*ReadResultFile("2.json"), ...});
#pragma once

#include <string>
#include <vector>

#include "conformance/compare/result_file.h"
#include "conformance/search/limits.h"
#include "sim/core/error_or.h"
#include "tools/commands/search/relocation.h"

namespace cmapsim {
inline namespace tools {

// Reads and parses a JSON file of results. The error names the file.
[[nodiscard]] ErrorOr<ResultFile> ReadResultFile(const std::string& path,
                                                 ResultKinds kinds = ResultKinds::kAll);
// Reads the records in the file of --baseline, and merges their shards unless all are of `shard`.
// None for an empty path.
[[nodiscard]] ErrorOr<std::vector<RecordedTarget>> ReadOldResults(const std::string& path,
                                                                  const Shard& shard);

// Returns the files with the shards of each search merged into one record, in the place of its
// first shard. Its `problem` names each shard that is missing, unfinished or foreign, and its last
// line also those that are repeated.
[[nodiscard]] std::vector<ResultFile> MergeShards(const std::vector<ResultFile>& files,
                                                  Relocation* relocation = nullptr);

// The Identity (software, command and shard) of each result in the file.
[[nodiscard]] std::vector<const Identity*> IdentitiesIn(const ResultFile& file);
// Whether all results in the file are of shard `index` (from 1) of `count`. Such a file is compared
// as it is, because the same shard of two builds has the same runs.
[[nodiscard]] bool HasOnlyShard(const ResultFile& file, int64_t index, int64_t count);
// Whether any result in the files is of one shard among several.
[[nodiscard]] bool HasShards(const std::vector<ResultFile>& files);

// All results, as if they were of one file.
[[nodiscard]] ResultFile JoinResultFiles(const std::vector<ResultFile>& files);

}  // namespace tools
}  // namespace cmapsim
