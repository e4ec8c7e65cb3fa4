#include <algorithm>
#include <vector>

#include "conformance/cluster/generate/variations.h"
#include "sim/core/random.h"

namespace cmapsim {
inline namespace cluster {
namespace {

// Programs seed their random numbers with the second, so each range has many of those.
constexpr Nanos kLeastShift = 10 * kSecond;
// A resource may be monitored once an hour, and no step waits for that.
constexpr Nanos kMostShift = 60 * kSecond;
// Small enough to stay within a rule of the CIB about the hour.
constexpr Nanos kMostClockOffset = 600 * kSecond;

void ShiftSteps(ClusterPlan& plan, Nanos shift) {
  for (ClusterStep& step : plan.steps) {
    if (step.after != 0 || &step == plan.steps.data()) step.after += shift;
  }
  if (plan.until != 0 && !plan.steps.empty()) plan.until += shift;
}

}  // namespace

ClusterPlan VariedPlan(ClusterPlan plan, const Timing& timing, int64_t run) {
  if (run == 0) return plan;
  Random random(NthRandom(plan.seed, static_cast<uint64_t>(run)).Next());
  const auto time_below = [&random](Nanos most) {
    return static_cast<Nanos>(random.Below(static_cast<uint64_t>(most / kMillisecond))) *
           kMillisecond;
  };
  Nanos period = timing.token;
  // Monitors of fence devices are rare and change no outcome, and the wait costs real time.
  for (const PlannedResource& resource : plan.resources) {
    if (!resource.is_fence_device()) period = std::max(period, resource.monitor);
  }
  ShiftSteps(plan, time_below(std::clamp(period, kLeastShift, kMostShift)));
  plan.clock_offset += time_below(kMostClockOffset);
  plan.seed = random.Below(kFormingSeeds);
  const std::vector<int> starting = NodesIn(plan.starting());
  // The nodes take turns at starting first, so that a few runs cover all of them.
  if (plan.first == 0 && starting.size() > 1)
    plan.first = Only(starting[static_cast<size_t>(run) % starting.size()]);
  return plan;
}

}  // namespace cluster
}  // namespace cmapsim
