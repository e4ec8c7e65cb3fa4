// Tells which monitors have yet to notice a failure, by the same conditions as the agents.
#include <algorithm>

#include "sim/cluster/init/agents/agents.h"
#include "sim/cluster/init/cluster_state.h"
#include "sim/cluster/init/links.h"
#include "sim/cluster/plan/stand_in_rows.h"

namespace cmapsim {
inline namespace init {
namespace {

bool MayFailOn(const ClusterPlan& plan, const PlannedResource& resource, int node) {
  const size_t steps = TheCluster().steps_taken;
  const NodeSet dead = plan.Where([](int i) {
    return TheNetwork().nodes[static_cast<size_t>(i)].off || StatusOfNode(i).is_killed;
  });
  // Only the real agent knows what it looks at.
  if (resource.is_real) return steps > 0;
  if (resource.host >= 0 && !Has(ReachOf(node) & ~dead, resource.host)) return true;
  if (resource.is_fence_device()) {
    return resource.agent.ends_with("sbd") && std::ranges::any_of(plan.disks, [&](auto& disk) {
             return FaultAfter(plan, steps, disk, {}, node) != PartFault();
           });
  }
  const StandInRow* const row = FindStandIn(resource.agent);
  if (row != nullptr && row->kind == StandInRow::kPing) return dead != 0;
  if (row != nullptr && row->kind == StandInRow::kHana) {
    return std::ranges::any_of(TheCluster().replications, [&](const Replication& one) {
      return Has(one.running & one.outdated, node);
    });
  }
  return UsesStorage(resource) && StatusOfNode(node).lacks_storage;
}

}  // namespace

Nanos TimeOfDueMonitors(const ClusterPlan& plan, NodeSet running) {
  Nanos longest = 0;
  for (const PlannedResource& resource : plan.resources) {
    if ((running & plan.Where([&](int node) { return MayFailOn(plan, resource, node); })) != 0)
      longest = std::max(longest, resource.monitor);
  }
  return longest;
}

}  // namespace init
}  // namespace cmapsim
