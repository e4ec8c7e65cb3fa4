#include "conformance/cluster/report/cluster_tally.h"

#include <algorithm>
#include <cmath>
#include <tuple>
#include <utility>

namespace cmapsim {
inline namespace report {

double RepeatedRuns::ChanceBeside(const RepeatedRuns& other) const {
  if (showing < 0 || other.showing < 0 || showing > runs || other.showing > other.runs) return 1;
  const auto log_of_choices = [](int64_t among, int64_t chosen) {
    const auto log_factorial = [](int64_t n) { return std::lgamma(static_cast<double>(n) + 1); };
    return log_factorial(among) - log_factorial(chosen) - log_factorial(among - chosen);
  };
  const int64_t both = showing + other.showing;
  double chance = 0;
  for (int64_t i = showing; i <= std::min(both, runs); ++i) {
    chance += std::exp(log_of_choices(runs, i) + log_of_choices(other.runs, both - i) -
                       log_of_choices(runs + other.runs, both));
  }
  return std::min(chance, 1.0);
}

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
  const auto order = [](const ClusterFinding& one) {
    const bool is_confirmed = !one.is_by_chance && one.repeats.on_build.showing > 0;
    return std::tuple(one.is_excused_by_reference() || one.counts_only_if_strict(), !is_confirmed,
                      one.rank, one.example);
  };
  if (order(other) < order(sum)) {
    std::swap(other, sum);
    std::swap(other.written_plans, sum.written_plans);  // keep these in their original order
  }
  sum.runs += other.runs;
  sum.numbers.insert(sum.numbers.end(), other.numbers.begin(), other.numbers.end());
  std::ranges::sort(sum.numbers);
  sum.numbers.resize(std::min(sum.numbers.size(), kMostNumbers));
  sum.written_plans.insert(sum.written_plans.end(), other.written_plans.begin(),
                           other.written_plans.end());
  if (other.known.empty()) sum.known.clear();
  sum.is_expected = sum.is_expected && other.is_expected;
  sum.is_by_chance = sum.is_by_chance && (sum.repeats.are_compared() || sum.is_rare());
  return sum;
}

}  // namespace report
}  // namespace cmapsim
