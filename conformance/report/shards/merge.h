// Adds up the shards of one check or one search of a program (shard_sets.h). Those of clusters:
// conformance/cluster/runner/records.h.
//
// `incomplete` becomes the problem of the result. Its identity is still that of the first shard.
#pragma once

#include <string>
#include <vector>

#include "conformance/report/results/result_file.h"
#include "conformance/search/lists.h"

namespace cmapsim {
inline namespace report {

[[nodiscard]] RecordedTarget MergeChecks(std::vector<RecordedTarget> shards,
                                         const std::string& incomplete);
[[nodiscard]] RecordedSearch MergeSearches(const std::vector<RecordedSearch>& shards,
                                           const std::string& incomplete);

inline void AddCounts(const NamedCounts& more, NamedCounts& sum) {
  InOrder<std::string, int64_t> all(sum.begin(), sum.end());
  for (const auto& [name, count] : more) all[name] += count;
  sum.assign(all.begin(), all.end());
}

}  // namespace report
}  // namespace cmapsim
