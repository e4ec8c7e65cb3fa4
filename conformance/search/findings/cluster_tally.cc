#include "conformance/search/findings/cluster_tally.h"

#include <algorithm>
#include <utility>

namespace cmapsim {
inline namespace search {

void ClusterTally::Add(const std::string& clause, const ClauseRuns& more) {
  ClauseRuns& sum = clauses[clause];
  sum.judged += more.judged;
  sum.failing += more.failing;
  if (!more.why.empty()) sum.why = more.why;
}

ClusterFinding& ClusterTally::Add(const ClusterFinding& more) {
  constexpr size_t kMostNumbers = 100;
  const auto at = std::ranges::lower_bound(findings, more.id, {}, &Finding::id);
  if (at == findings.end() || at->id != more.id) return *findings.insert(at, more);
  ClusterFinding& sum = *at;
  ClusterFinding other = more;
  if (std::pair(other.rank, other.example) < std::pair(sum.rank, sum.example)) {
    std::swap(other, sum);
    std::swap(other.fixed_plans, sum.fixed_plans);  // they stay in the order in which they came
  }
  sum.runs += other.runs;
  sum.numbers.insert(sum.numbers.end(), other.numbers.begin(), other.numbers.end());
  std::ranges::sort(sum.numbers);
  sum.numbers.resize(std::min(sum.numbers.size(), kMostNumbers));
  sum.fixed_plans.insert(sum.fixed_plans.end(), other.fixed_plans.begin(), other.fixed_plans.end());
  if (other.known.empty()) sum.known.clear();
  sum.is_expected = sum.is_expected && other.is_expected;
  sum.is_by_chance = sum.is_by_chance && sum.is_rare();
  return sum;
}

}  // namespace search
}  // namespace cmapsim
