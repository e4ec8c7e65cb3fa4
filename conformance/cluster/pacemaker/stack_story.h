// Sentences about power, fencing, resources and the DC, for the output and for the page.
#pragma once

#include <set>
#include <string>

#include "conformance/cluster/pacemaker/resource_states.h"

namespace cmapsim {
inline namespace cluster {

class StackStory {
 public:
  // Takes each event. The sentence begins with its subject. Empty: there is nothing new to say.
  [[nodiscard]] std::string Take(const ClusterTrace& trace, const ClusterEvent& event);

 private:
  ResourceStates states_;
  NodeSet coordinators_ = 0;
  std::set<std::string> wishes_;  // to fence, since the last change of power
};

// Of a kPower: "fenced by alpha".
[[nodiscard]] std::string CauseOfPowerOff(const ClusterTrace& trace, const ClusterEvent& event);

}  // namespace cluster
}  // namespace cmapsim
