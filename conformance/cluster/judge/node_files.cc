#include "conformance/cluster/judge/node_files.h"

#include <utility>

#include "sim/plan/corosync/configuration_file.h"

namespace cmapsim {
inline namespace cluster {

NodeFiles::NodeFiles(const ClusterPlan& plan, const std::vector<std::string>& first)
    : plan_(plan), nodes_(plan.nodes.size()) {
  for (size_t i = 0; i < first.size(); ++i) nodes_.at(i).file = first[i];
}

void NodeFiles::Take(const ClusterEvent& event) {
  using enum EventKind;
  if (const auto* taken = event.If<ev::Step>()) {
    const ClusterStep& step = plan_.steps.at(taken->index);
    for (size_t i = 0; i < nodes_.size(); ++i) {
      OfNode& node = nodes_[i];
      if (!step.is_on(static_cast<int>(i))) continue;
      if (step.has(StepRow::kKillsDaemon)) node.keeps_running = false;
      if (step.has(StepRow::kReloadsSections)) node.file = WithSections(node.file, step.sections);
      if (step.has(StepRow::kStartsDaemon) && !node.keeps_running)
        node.next_sections = step.sections;
    }
  } else if (event.kind == kStart || event.kind == kStop || event.kind == kShutdown ||
             event.kind == kEnd || event.kind == kKill) {
    OfNode& node = nodes_.at(static_cast<size_t>(event.node));
    node.keeps_running = event.kind == kStart;
    if (node.keeps_running)
      node.file = WithSections(node.file, std::exchange(node.next_sections, {}));
  }
}

}  // namespace cluster
}  // namespace cmapsim
