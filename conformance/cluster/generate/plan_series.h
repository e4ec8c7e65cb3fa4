// The generated plans of one search, in their order.
//
//   const PlanSeries series(seed, options);
//   RunCluster(series.Nth(run), builds);
#pragma once

#include <cstdint>
#include <optional>

#include "conformance/cluster/generate/configuration_table.h"
#include "conformance/cluster/generate/variations.h"

namespace cmapsim {
inline namespace cluster {

// Generates the plan for each run of a search. Without a plan of the user, every second plan varies
// the configuration, and the others vary the faults. Neighbouring seeds share no plan.
class PlanSeries {
 public:
  PlanSeries(uint64_t seed, GeneratorOptions options);

  [[nodiscard]] ClusterPlan Nth(int64_t run) const;

 private:
  [[nodiscard]] uint64_t SeedOf(int64_t nth) const;

  uint64_t seed_;
  GeneratorOptions options_;
  std::optional<ConfigurationTable> table_;
};

}  // namespace cluster
}  // namespace cmapsim
