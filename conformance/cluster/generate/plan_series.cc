#include "conformance/cluster/generate/plan_series.h"

#include <utility>

#include "sim/core/random.h"

namespace cmapsim {
inline namespace cluster {

PlanSeries::PlanSeries(uint64_t seed, GeneratorOptions options)
    : seed_(seed), options_(std::move(options)) {
  if (!options_.base) table_.emplace(seed, options_);
}

uint64_t PlanSeries::SeedOf(int64_t nth) const {
  return NthRandom(seed_, static_cast<uint64_t>(nth)).Next();
}

ClusterPlan PlanSeries::Nth(int64_t run) const {
  if (table_ && run % 2 == 1)
    return ProbeOf(table_->Nth(static_cast<size_t>(run / 2)), SeedOf(-run), options_);
  if (table_) return GenerateClusterPlan(SeedOf(run / 2), options_);
  GeneratorOptions options = options_;
  options.base_seed = SeedOf(-1 - run / kRunsOfOneStart);
  return GenerateClusterPlan(SeedOf(run), options);
}

}  // namespace cluster
}  // namespace cmapsim
