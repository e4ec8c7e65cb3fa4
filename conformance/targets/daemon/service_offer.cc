#include "conformance/targets/daemon/service_offer.h"

#include <algorithm>

#include "sim/plan/operations.h"

namespace cmapsim {
inline namespace targets {

std::string WhyServiceCannotRun(const Plan& plan, const std::vector<std::string>& not_offered) {
  if (not_offered.empty()) return {};
  bool statistics = false;
  bool read_only = plan.keys && std::ranges::any_of(*plan.keys, &FirstKey::read_only);
  for (const Step* step : StepsById(plan)) {
    if (step->op == Op::kInitializeMap && step->mode == kStatsMap) statistics = true;
    if (ChangesKey(step->op) && step->key == kReadOnlyKey) read_only = true;
  }
  const auto lacks = [&](std::string_view what) {
    return std::ranges::count(not_offered, what) > 0;
  };
  if (read_only && lacks(kReadOnlyKeys)) return "not offered: " + std::string(kReadOnlyKeys);
  return statistics && lacks(kStatistics) ? "not offered: " + std::string(kStatistics) : "";
}

}  // namespace targets
}  // namespace cmapsim
