#include "conformance/targets/daemon/service_offer.h"

#include <algorithm>

#include "sim/plan/operations.h"

namespace cmapsim {
inline namespace targets {
namespace {

constexpr int32_t kStatisticsMap = 1;

bool NeedsStatistics(const Step& step) {
  return step.op == Op::kInitializeMap && step.mode == kStatisticsMap;
}

bool ChangesReadOnlyKey(const Step& step) {
  return ChangesKey(step.op) && step.key == kReadOnlyKey;
}

bool HasReadOnlyKeys(const Plan& plan) {
  return plan.keys && std::any_of(plan.keys->begin(), plan.keys->end(),
                                  [](const FirstKey& first) { return first.read_only; });
}

}  // namespace

std::string WhyBeyond(const Plan& plan, const std::vector<std::string>& not_offered) {
  if (not_offered.empty()) return {};
  const auto lacks = [&not_offered](std::string_view what) {
    return std::find(not_offered.begin(), not_offered.end(), what) != not_offered.end();
  };
  const std::vector<const Step*> steps = StepsById(plan);
  const auto any = [&steps](bool (*needs)(const Step&)) {
    return std::any_of(steps.begin(), steps.end(), [needs](const Step* s) { return needs(*s); });
  };
  std::string_view missing;
  if (lacks(kStatistics) && any(&NeedsStatistics)) missing = kStatistics;
  if (lacks(kReadOnlyKeys) && (HasReadOnlyKeys(plan) || any(&ChangesReadOnlyKey))) {
    missing = kReadOnlyKeys;
  }
  return missing.empty() ? "" : "not offered: " + std::string(missing);
}

}  // namespace targets
}  // namespace cmapsim
