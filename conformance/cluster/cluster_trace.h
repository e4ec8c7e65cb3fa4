// The events of one run of a cluster, with what the judge has found among them.
//
//   ParseClusterTrace(FormatClusterTrace(trace));   // for `report`
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/plan/cluster/cluster_plan.h"
#include "sim/trace/cluster/events.h"

namespace cmapsim {
inline namespace cluster {

struct ClusterTrace {
  std::vector<std::string> names;
  std::vector<ClusterEvent> events;  // by time

  // nullptr: there is none.
  [[nodiscard]] const ClusterEvent* First(EventKind kind) const;
  // The instant at which the plan's time begins.
  [[nodiscard]] Nanos formed() const;
  [[nodiscard]] bool is_real() const { return First(EventKind::kRealTime) != nullptr; }
  // Those whose ids match the glob (clauses.h).
  [[nodiscard]] std::vector<ev::Finding> findings(const std::string& glob = "*") const;
  [[nodiscard]] std::string NameOf(int node) const;
  [[nodiscard]] std::string NamesOf(NodeSet nodes) const;  // "alpha beta"
};

// The sentence of an event that is no finding, but worth a line. Empty: it is not such an event.
[[nodiscard]] std::string RemarkIn(const ClusterEvent& event);

// From the trace of the world. The steps get their words and nodes.
[[nodiscard]] std::optional<ClusterEvent> ReadEvent(const ClusterPlan& plan, std::string_view line);

// Has no lines of the daemons' logs, and at most ten messages a second for each node.
[[nodiscard]] std::string FormatClusterTrace(const ClusterTrace& trace);
// Nothing: the text is something else.
[[nodiscard]] std::optional<ClusterTrace> ParseClusterTrace(std::string_view text);

// "12.750905"
[[nodiscard]] std::string FormatSeconds(Nanos duration);

}  // namespace cluster
}  // namespace cmapsim
