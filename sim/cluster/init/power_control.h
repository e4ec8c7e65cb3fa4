// Takes the power of nodes away, for a step, a fence device, a watchdog or a program, and lets them
// boot again.
//
//   power.Advance();                       // at next_due(), and at each tick
#pragma once

#include <deque>
#include <string>
#include <vector>

#include "sim/cluster/init/cluster_state.h"
#include "sim/cluster/init/node_steps.h"

namespace cmapsim {
inline namespace init {

class PowerControl {
 public:
  PowerControl(const ClusterPlan& plan, std::deque<NodeSteps>& nodes)
      : plan_(plan), nodes_(nodes) {}

  // Must get each step before the nodes take it.
  void Take(const ClusterStep& step);
  void Advance();

  [[nodiscard]] Nanos next_due() const;
  // Whether a node has been reset, or a watchdog, fence request or boot is pending.
  [[nodiscard]] bool is_in_use() const;
  // Whether a node is going to be switched off, or to boot.
  [[nodiscard]] bool is_busy() const;
  [[nodiscard]] bool has_loop() const;
  // The longest timeout of a running watchdog, plus the plan's `watchdog`. 0: none runs.
  [[nodiscard]] Nanos longest_timeout() const;

 private:
  NodeSteps& At(int node) { return nodes_[static_cast<size_t>(node)]; }
  void Reset(int node, PowerCause cause, bool boots, int by = kNoNode, const std::string& who = {});
  void ScheduleBoot(int node);
  void CarryOut(const PowerRequest& request);

  const ClusterPlan& plan_;
  std::deque<NodeSteps>& nodes_;
  NodeSet dead_ = 0;  // nodes that a step has killed; no fence device can switch them on
  std::vector<int> resets_ = std::vector<int>(plan_.nodes.size());  // since the last step
  bool has_reset_ = false;
};

}  // namespace init
}  // namespace cmapsim
