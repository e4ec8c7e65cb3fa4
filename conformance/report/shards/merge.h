// Adds up the shards of one search (shard_sets.h), of any kind.
//
//   Merge(std::vector{second, first}, /*incomplete=*/"").outcome.line   // "1 finding in 48 runs"
//
// The order of the shards does not matter, and a merge of neighbours can stand for them.
#pragma once

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "conformance/report/results/recorded_check.h"
#include "conformance/search/lists.h"

namespace cmapsim {
inline namespace report {

// The sum of the counts and findings. Of equal examples, the earlier shard's stays. Each other kind
// of record has such a function, too.
[[nodiscard]] RecordedCheck SumOfShards(std::vector<RecordedCheck> shards);

// `incomplete` becomes the problem of the result. Its identity is still that of the first shard.
template <typename Record>
[[nodiscard]] Record Merge(std::vector<Record> shards, const std::string& incomplete) {
  std::ranges::sort(shards, {}, [](const Record& one) { return one.identity.shard.index; });
  Record sum = SumOfShards(std::move(shards));
  sum.problem = incomplete;
  return Concluded(std::move(sum));
}

inline void AddCounts(const NamedCounts& more, NamedCounts& sum) {
  InOrder<std::string, int64_t> all(sum.begin(), sum.end());
  for (const auto& [name, count] : more) all[name] += count;
  sum.assign(all.begin(), all.end());
}

}  // namespace report
}  // namespace cmapsim
