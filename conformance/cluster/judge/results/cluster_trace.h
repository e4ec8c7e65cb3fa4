// The events of one run of a cluster, with what the judge has found among them.
//
//   ParseClusterTrace(FormatClusterTrace(trace));   // for `report`
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/cluster/plan/cluster_plan.h"
#include "sim/cluster/trace/events.h"

namespace cmapsim {
inline namespace cluster {

struct ClusterTrace {
  std::vector<std::string> names;
  std::vector<ClusterEvent> events;  // by time

  // The first event of this kind, or null.
  [[nodiscard]] const ClusterEvent* First(EventKind kind) const;
  // The fields of each event of this kind, by time.
  template <typename Kind>
  [[nodiscard]] std::vector<Kind> All() const {
    std::vector<Kind> all;
    for (const ClusterEvent& event : events) {
      if (const Kind* const fields = event.If<Kind>()) all.push_back(*fields);
    }
    return all;
  }
  // The instant at which the plan's time begins.
  [[nodiscard]] Nanos formed() const;
  [[nodiscard]] bool is_real() const { return First(EventKind::kRealTime) != nullptr; }
  // The findings whose ids match the glob (clauses.h).
  [[nodiscard]] std::vector<ev::Finding> findings(const std::string& glob = "*") const;
  [[nodiscard]] std::string NameOf(int node) const;
  [[nodiscard]] std::string NamesOf(NodeSet nodes) const;  // "alpha beta"
};

// The sentence of an event that is no finding, but worth a line. Empty: it is not such an event.
[[nodiscard]] std::string RemarkIn(const ClusterEvent& event);

// Parses a line of the world's trace. A step's event gets its text and nodes from the plan.
[[nodiscard]] std::optional<ClusterEvent> ReadEvent(const ClusterPlan& plan, std::string_view line);

// The text of a trace file. It omits the daemons' logs, and has at most ten CPG messages a second
// for each node.
[[nodiscard]] std::string FormatClusterTrace(const ClusterTrace& trace);
// The reverse of FormatClusterTrace. Nothing: the text is not a cluster's trace.
[[nodiscard]] std::optional<ClusterTrace> ParseClusterTrace(std::string_view text);

// Formats a duration in seconds with six decimals: "12.750905".
[[nodiscard]] std::string FormatSeconds(Nanos duration);

// Formats a duration in seconds, rounded to a tenth: "3.6 s".
[[nodiscard]] std::string FormatTenths(Nanos duration);

// A line with each node's longest time without a working membership: from when its daemon gave one
// up, until its services had synchronised in another one. Empty: no daemon has given a membership
// up since the forming.
[[nodiscard]] std::string FormatOutages(const ClusterTrace& trace);

}  // namespace cluster
}  // namespace cmapsim
