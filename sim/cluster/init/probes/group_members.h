// The processes that the steps `join` and `leave` put into CPG groups. Each has a connection for
// each of its groups, records what it is notified of, and sends a message at each change.
//
//   GroupMembers members(node);
//   members.Take(step);
#pragma once

#include <sys/types.h>

#include <array>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "sim/cluster/plan/cluster_step.h"
#include "sim/world/init/node.h"

namespace cmapsim {
inline namespace init {

class GroupMembers {
 public:
  explicit GroupMembers(Node& node) : node_(node) {}

  // The first step for a process starts it.
  void Take(const ClusterStep& step);
  // For a step that comes while the daemon starts.
  void Postpone(const ClusterStep& step) { postponed_.push_back(step); }
  void TakePostponed() {
    for (const ClusterStep& step : std::exchange(postponed_, {})) Take(step);
  }
  // Whether the earlier steps have asked the step's process to be in its group.
  [[nodiscard]] bool HasJoined(const ClusterStep& step) const;
  void NoteChild(pid_t pid);
  // When their daemon has ended.
  void EndAll();

 private:
  struct Member {
    pid_t pid = -1;
    // For its requests. This process keeps both ends, so it never gets SIGPIPE.
    std::array<int, 2> pipe = {};
    std::set<std::string> groups = {};
  };

  Node& node_;
  std::map<int, Member> members_;  // by the step's `process`
  std::vector<ClusterStep> postponed_;
};

}  // namespace init
}  // namespace cmapsim
