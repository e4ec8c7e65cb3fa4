// Finds out which results are shards of one search, and what is wrong with each such set.
//
//   for (const ShardSet& set : GroupIntoShardSets(shards)) {
//     set.members;      // {1, 0}: the second result is the first shard
//     set.incomplete;   // "shard 3 of 3 is missing"
//   }
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "conformance/report/identity.h"

namespace cmapsim {
inline namespace report {

// A record from a result file that the user has named, reduced to what GroupIntoShardSets needs.
struct GivenResult {
  std::string path;
  std::string target;  // a check has several, and each is merged alone
  const Identity* identity;
  int64_t runs = 0;
  int status = 0;
};

// The results that are shards of one search, and which shards are missing or repeated.
struct ShardSet {
  std::vector<size_t> members;  // by their index, each shard once
  std::string incomplete = {};  // names each shard that is missing, unfinished or foreign
  std::string repeated = {};    // names each shard that was given more than once
};

// Groups results by search, in the order of their first ones. An unsharded search is a set alone.
[[nodiscard]] std::vector<ShardSet> GroupIntoShardSets(const std::vector<GivenResult>& results);

// How two identities differ: "its libknet differs". Empty: they are shards of one search.
[[nodiscard]] std::string DescribeIdentityDifference(const Identity& shard, const Identity& other);

}  // namespace report
}  // namespace cmapsim
