#include <algorithm>
#include <map>
#include <utility>

#include "conformance/cluster/generate/variations.h"
#include "sim/cluster/plan/client_calls.h"

namespace cmapsim {
inline namespace cluster {
namespace {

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

}  // namespace cluster
}  // namespace cmapsim
