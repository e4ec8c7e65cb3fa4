// Sentences about power, fencing, resources and the DC, for the output and for the page.
#pragma once

#include <map>
#include <string>
#include <utility>

#include "conformance/cluster/pacemaker/resource_states.h"

namespace cmapsim {
inline namespace cluster {

// Turns the events of a run, taken in their order, into such sentences.
class PacemakerStory {
 public:
  // Takes each event. The sentence begins with its subject. Empty: there is nothing new to say.
  [[nodiscard]] std::string TakeEvent(const ClusterTrace& trace, const ClusterEvent& event);
  // Whether the subject of the event's sentence is the event's node.
  [[nodiscard]] static bool BeginsWithNode(const ClusterEvent& event) {
    return event.node != kNoNode && event.kind != EventKind::kResource &&
           event.kind != EventKind::kOperationFails;
  }

 private:
  // Why each fencing that these nodes have wanted has not happened.
  std::string EndWantedFencings(const ClusterTrace& trace, NodeSet nodes, const std::string& why);

  ResourceStates states_;
  NodeSet coordinators_ = 0;
  // Who has wanted to fence whom since the last boot, and whether nothing has followed yet.
  std::map<std::pair<int, int>, bool> wanted_fencings_;
};

// Says why a node has lost its power, such as "fenced by alpha".
[[nodiscard]] std::string CauseOfPowerOff(const ClusterTrace& trace, const ev::Power& power);

}  // namespace cluster
}  // namespace cmapsim
