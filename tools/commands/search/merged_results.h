// Reads result files, and takes the shards of a search as that one search.
//
//   const std::vector<ResultFile> merged = MergeShards({*ReadResultFile("2.json"), ...});
#pragma once

#include <string>
#include <vector>

#include "conformance/results/result_file.h"
#include "conformance/search/limits.h"
#include "sim/core/error_or.h"
#include "tools/commands/search/relocation.h"

namespace cmapsim {
inline namespace tools {

// The error names the file.
[[nodiscard]] ErrorOr<ResultFile> ReadResultFile(const std::string& path,
                                                 ResultKinds kinds = ResultKinds::kAll);
// The targets of --baseline, merged unless they are of this very shard. None for an empty path.
[[nodiscard]] ErrorOr<std::vector<RecordedTarget>> ReadOldResults(const std::string& path,
                                                                  const Shard& shard);

// A merged search stands in the place of its first shard. Its problem names each shard that is
// missing, unfinished or foreign, and its last line also those that are repeated.
[[nodiscard]] std::vector<ResultFile> MergeShards(const std::vector<ResultFile>& files,
                                                  Relocation* relocation = nullptr);

// Those of all results in the file.
[[nodiscard]] std::vector<const Identity*> IdentitiesIn(const ResultFile& file);
// Whether all of them are of this shard, from 1. Such a file is compared as it is, because the
// same shard of two builds has the same runs.
[[nodiscard]] bool HasOnlyShard(const ResultFile& file, int64_t index, int64_t count);
[[nodiscard]] bool HasShards(const std::vector<ResultFile>& files);

// All results, as if they were of one file.
[[nodiscard]] ResultFile Joined(const std::vector<ResultFile>& files);

}  // namespace tools
}  // namespace cmapsim
