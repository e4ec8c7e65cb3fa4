// Collects what the judges find in one trace: each id once.
#pragma once

#include <set>
#include <string>
#include <utility>
#include <vector>

#include "conformance/cluster/cluster_trace.h"

namespace cmapsim::inline cluster {

class Verdicts {
 public:
  // `at`: the event that shows it.
  void Find(const ClusterEvent& at, const std::string& id, const std::string& text,
            NodeSet nodes = 0) {
    if (!ids_.insert(id).second) return;
    if (at.node != kNoNode) nodes |= Only(at.node);
    events_.push_back({at.at, at.node, Happening::kFinding, {nodes}, id + " " + text});
  }
  void Remark(const ClusterEvent& at, const std::string& text) {
    if (ids_.insert(text).second) events_.push_back({at.at, at.node, Happening::kRemark, {}, text});
  }
  [[nodiscard]] bool HasClause(const std::string& clause) const {
    const auto found = ids_.lower_bound(clause);
    return found != ids_.end() && found->starts_with(clause);
  }
  [[nodiscard]] std::vector<ClusterEvent> Take() { return std::move(events_); }

 private:
  std::set<std::string> ids_;
  std::vector<ClusterEvent> events_;
};

// Judges what the processes of the group have heard: the clauses `group.*` (group_judge.cc).
void JudgeGroup(const ClusterTrace& trace, Verdicts& verdicts);

}  // namespace cmapsim::inline cluster
