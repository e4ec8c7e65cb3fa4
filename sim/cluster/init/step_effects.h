// Records each step of a cluster's plan that has no effect, as an ev::NoEffect.
//
//   effects.Examine(step, number);         // just before the step is taken
//   effects.Advance();                     // at each tick
//   effects.Finish();                      // for the faults that were never injected
#pragma once

#include <deque>
#include <string>
#include <vector>

#include "sim/cluster/init/node_steps.h"

namespace cmapsim {
inline namespace init {

class StepEffects {
 public:
  StepEffects(const ClusterPlan& plan, const std::deque<NodeSteps>& nodes)
      : plan_(plan), nodes_(nodes) {}

  void Examine(const ClusterStep& step, int number);
  void Advance();
  void Finish();

 private:
  // A step that has an effect only if one of its nodes starts in time.
  struct Dormant {
    ev::NoEffect otherwise;
    NodeSet nodes;
    Nanos until;
    bool needs_daemon;
  };

  [[nodiscard]] const NodeSteps& At(int node) const { return nodes_[static_cast<size_t>(node)]; }
  [[nodiscard]] std::string NamesOf(NodeSet nodes) const;
  [[nodiscard]] bool HasWoken(const Dormant& dormant) const;
  void ExamineNodes(const ClusterStep& step, int number, NodeSet nodes);
  void ExamineSettings(int number, NodeSet nodes) const;
  void ExaminePart(const ClusterStep& step, int number, NodeSet nodes);
  [[nodiscard]] bool EndsFault(const ClusterStep& step, int number, NodeSet nodes) const;

  const ClusterPlan& plan_;
  const std::deque<NodeSteps>& nodes_;
  std::vector<Dormant> dormant_;
  std::vector<int> faults_;  // the steps whose fault waits for an operation, a read or a write
};

}  // namespace init
}  // namespace cmapsim
