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

#include "conformance/report/record/recorded_check.h"
#include "sim/core/lists.h"

namespace cmapsim {
inline namespace report {

// Adds up the counts and findings of a check's shards. Of equal examples, the earlier shard's
// stays. Each other kind of record has an overload in its own header.
[[nodiscard]] RecordedCheck SumOfShards(std::vector<RecordedCheck> shards);

// Returns the record of the whole search, with its outcome, and with the first shard's identity.
// `incomplete` says which shards are missing, and becomes the record's problem.
template <typename Record>
[[nodiscard]] Record Merge(std::vector<Record> shards, const std::string& incomplete) {
  std::ranges::sort(shards, {}, [](const Record& one) { return one.identity.shard.index; });
  Record sum = SumOfShards(std::move(shards));
  sum.problem = incomplete;
  return Concluded(std::move(sum));
}

// Adds each count of `more` to the count with the same name in `sum`, or appends it.
inline void AddCounts(const NamedCounts& more, NamedCounts& sum) {
  InOrder<std::string, int64_t> all(sum.begin(), sum.end());
  for (const auto& [name, count] : more) all[name] += count;
  sum.assign(all.begin(), all.end());
}

}  // namespace report
}  // namespace cmapsim
