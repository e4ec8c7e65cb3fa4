#include "conformance/cluster/pacemaker/fencings.h"

#include <set>
#include <utility>

namespace cmapsim {
inline namespace cluster {

Fencings FencingsIn(const ClusterTrace& trace) {
  Fencings fencings;
  std::set<std::pair<int, int>> all;      // who has fenced whom
  std::set<std::pair<int, int>> lasting;  // the fencings whose target has not come back
  const auto come_back = [&](int node) {
    std::erase_if(lasting, [&](const auto& one) { return one.second == node; });
  };
  for (const ClusterEvent& event : trace.events) {
    if (event.kind == EventKind::kStart) come_back(event.node);
    if (const auto* const result = event.If<ev::FenceResult>()) {
      fencings.failed &= ~Only(result->target);
      if (!result->succeeds) fencings.failed |= Only(result->target);
    }
    const auto* const fence = event.If<ev::Fence>();
    if (fence != nullptr && fence->effect == FenceEffect::kStorageOn) come_back(fence->target);
    if (fence == nullptr || !FencesNode(fence->effect) || fence->target == event.node) continue;
    all.emplace(event.node, fence->target);
    lasting.emplace(event.node, fence->target);
    const NodeSet both = Only(event.node) | Only(fence->target);
    if (all.contains({fence->target, event.node})) fencings.mutual |= both;
    if (lasting.contains({fence->target, event.node})) fencings.racing |= both;
  }
  return fencings;
}

bool IsOwnReset(const ClusterEvent& event) {
  const auto* const power = event.If<ev::Power>();
  return power != nullptr && power->cause != PowerCause::kStep &&
         power->cause != PowerCause::kFenced && !power->is_asked;
}

}  // namespace cluster
}  // namespace cmapsim
