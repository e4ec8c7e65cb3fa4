#include "conformance/report/shards/shard_sets.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdint>
#include <map>
#include <set>
#include <tuple>
#include <utility>

#include "sim/core/lists.h"

namespace cmapsim {
inline namespace report {
namespace {

constexpr size_t kShardsNamed = 20;

std::multiset<std::pair<std::string, std::string>> HashesOf(const Identity& identity) {
  std::multiset<std::pair<std::string, std::string>> hashes;
  for (const auto* const files : {&identity.files, &identity.shard.inputs}) {
    for (const FileIdentity& file : *files) hashes.emplace(file.role, file.sha256);
  }
  return hashes;
}

// Ranks the results of a repeated shard: by being finished, then by having a finding, then by runs.
auto RankOfRepeatedShard(const GivenResult& result) {
  return std::tuple(result.identity->shard.unfinished.empty(), result.status == 1, result.runs);
}

struct Gathered {
  const GivenResult* first;
  std::map<int64_t, size_t> by_index = {};
  std::vector<std::string> repeated = {};

  [[nodiscard]] int64_t count() const { return first->identity->shard.count; }
  [[nodiscard]] bool has_all() const { return std::ssize(by_index) == count(); }
};

std::string ListMissingShards(const Gathered& set) {
  const auto missing = static_cast<size_t>(set.count()) - set.by_index.size();
  std::string numbers;
  for (int64_t index = 1, named = 0; std::cmp_less(named, std::min(missing, kShardsNamed));
       ++index) {
    if (set.by_index.contains(index)) continue;
    AddListed(numbers, std::to_string(index));
    ++named;
  }
  if (missing > kShardsNamed) numbers += fmt::format(" and {} more", missing - kShardsNamed);
  return fmt::format("{} {} of {} {} missing", missing == 1 ? "shard" : "shards", numbers,
                     set.count(), missing == 1 ? "is" : "are");
}

std::string WhyIncomplete(const Gathered& set, const std::vector<Gathered>& all,
                          const std::vector<GivenResult>& results) {
  std::string why = set.has_all() ? "" : ListMissingShards(set);
  for (const auto& [index, member] : set.by_index) {
    const std::string& unfinished = results[member].identity->shard.unfinished;
    if (unfinished.empty()) continue;
    AddListed(why,
              fmt::format("shard {} of {} ({}) is unfinished: {}", index, set.count(),
                          results[member].path, unfinished),
              "; ");
  }
  // Name the stray shards of other searches, which were probably meant to complete this set.
  for (const Gathered& other : all) {
    if (set.has_all() || &other == &set || other.has_all() ||
        other.first->target != set.first->target || other.by_index.size() > set.by_index.size()) {
      continue;
    }
    AddListed(why,
              fmt::format("{} is a shard of a different search: {}", other.first->path,
                          DescribeIdentityDifference(*other.first->identity, *set.first->identity)),
              "; ");
  }
  return why;
}

}  // namespace

std::string DescribeIdentityDifference(const Identity& shard, const Identity& other) {
  if (shard.shard.search != other.shard.search)
    return fmt::format("it was run as `{}` instead of `{}`", shard.shard.search,
                       other.shard.search);
  if (shard.shard.count != other.shard.count)
    return fmt::format("its shard count is {} instead of {}", shard.shard.count, other.shard.count);
  if (shard.version != other.version || shard.commit != other.commit)
    return "it was written by a different version of cmapsim";
  const auto own = HashesOf(shard);
  const auto others = HashesOf(other);
  std::vector<std::pair<std::string, std::string>> different;
  std::ranges::set_symmetric_difference(own, others, std::back_inserter(different));
  return different.empty() ? "" : "its " + different.front().first + " differs";
}

std::vector<ShardSet> GroupIntoShardSets(const std::vector<GivenResult>& results) {
  std::vector<Gathered> all;
  for (size_t i = 0; i < results.size(); ++i) {
    const GivenResult& result = results[i];
    const ShardIdentity& shard = result.identity->shard;
    auto set = std::ranges::find_if(all, [&](const Gathered& one) {
      return shard.count > 1 && one.first->target == result.target &&
             DescribeIdentityDifference(*one.first->identity, *result.identity).empty();
    });
    if (set == all.end()) set = all.insert(set, {&result});
    const auto [at, is_new] = set->by_index.try_emplace(shard.index, i);
    if (is_new) continue;
    AddIfNew(fmt::format("shard {} of {} is duplicated in {}, and is counted only once",
                         shard.index, shard.count, result.path),
             set->repeated);
    if (RankOfRepeatedShard(result) > RankOfRepeatedShard(results[at->second])) at->second = i;
  }
  std::vector<ShardSet> sets;
  for (const Gathered& gathered : all) {
    ShardSet& set = sets.emplace_back();
    for (const auto& [index, member] : gathered.by_index) set.members.push_back(member);
    if (gathered.count() > 1) set.incomplete = WhyIncomplete(gathered, all, results);
    set.repeated = fmt::to_string(fmt::join(gathered.repeated, "; "));
  }
  return sets;
}

}  // namespace report
}  // namespace cmapsim
