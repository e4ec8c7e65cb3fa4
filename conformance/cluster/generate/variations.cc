#include "conformance/cluster/generate/variations.h"

#include <algorithm>
#include <map>
#include <utility>
#include <vector>

#include "conformance/cluster/generate/configuration_table.h"
#include "sim/cluster/plan/client_calls.h"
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

// The plan's distinct fault steps, without their timing.
std::vector<ClusterStep> FaultStepsOf(const ClusterPlan& plan) {
  std::vector<ClusterStep> faults;
  for (ClusterStep step : plan.steps) {
    if (step.has(StepRow::kIsCommand) || step.verb == Verb::kMeasure) continue;
    step.after = step.wait = 0;
    step.when = Phase::kNone;
    step.at = 0;
    step.nth = 1;
    step.settled = false;
    if (std::ranges::find(faults, step) == faults.end()) faults.push_back(step);
  }
  return faults;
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
  // Skip fence devices: their monitors are rare and change no outcome, and waiting costs real time.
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

std::vector<ClusterPlan> SweptPlans(const ClusterPlan& plan, const ClusterTrace& first_run) {
  // The expected results of commands hold only without further faults, so they are removed.
  ClusterPlan calm = plan;
  for (ClusterStep& step : calm.steps) {
    step.prints.clear();
    step.status = -1;
    step.calls = WithoutExpectations(step.calls);
  }
  const std::vector<ClusterStep> faults = FaultStepsOf(plan);
  std::vector<ClusterPlan> plans;
  int64_t last_step = -1;
  std::map<std::pair<int, Phase>, int> seen;  // counts by node and phase, since `last_step`
  for (const ClusterEvent& event : first_run.events) {
    if (event.kind == EventKind::kStep) {
      last_step = static_cast<int64_t>(event.As<ev::Step>().index);
      seen.clear();
    }
    if (event.kind != EventKind::kPhase || last_step < 0) continue;
    const auto phase = event.As<ev::Phase>().phase;
    const int nth = ++seen[{event.node, phase}];
    for (ClusterStep fault : faults) {
      fault.when = phase;
      fault.at = Only(event.node);
      fault.nth = nth;
      std::vector<ClusterStep>& steps = plans.emplace_back(calm).steps;
      steps.insert(steps.begin() + last_step + 1, std::move(fault));
    }
  }
  return plans;
}

std::function<ClusterPlan(int64_t)> PlanSeries(uint64_t seed, const GeneratorOptions& options) {
  const auto seed_of = [seed](int64_t nth) {
    return NthRandom(seed, static_cast<uint64_t>(nth)).Next();
  };
  if (options.base) {
    return [seed_of, options](int64_t run) {
      GeneratorOptions own = options;
      own.base_seed = seed_of(-1 - run / kRunsOfOneStart);
      return GenerateClusterPlan(seed_of(run), own);
    };
  }
  return [seed_of, options, table = ConfigurationTable(seed, options)](int64_t run) {
    if (run % 2 == 0) return GenerateClusterPlan(seed_of(run / 2), options);
    return ProbeOf(table.Nth(static_cast<size_t>(run / 2)), seed_of(-run), options);
  };
}

}  // namespace cluster
}  // namespace cmapsim
