// The events of one run of a cluster, with what the judge has found among them.
//
//   const ClusterTrace trace = ReadEvents(plan, text_of_the_world);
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

struct ClusterFinding {
  std::string id;  // clauses.h
  std::string text;
  Nanos at = 0;
  NodeSet nodes = 0;
};

[[nodiscard]] ClusterFinding FindingIn(const ClusterEvent& event);

// A remark tells what was left out as WHAT, this, and WHY.
inline constexpr std::string_view kNotJudged = " is not judged: ";
inline constexpr std::string_view kEndOfRun = "the end";
inline constexpr std::string_view kRestOfRun = "the rest";
inline constexpr std::string_view kPlacesOfResources = "where the resources are";
// Before a command that has run, but not all of it. The plan may mean that.
inline constexpr std::string_view kPartOfCommand = "a part of ";

struct ClusterTrace {
  std::vector<std::string> names;
  std::vector<ClusterEvent> events;  // by time

  // nullptr: there is none.
  [[nodiscard]] const ClusterEvent* First(EventKind kind) const;
  // The instant at which the plan's time begins.
  [[nodiscard]] Nanos formed() const;
  [[nodiscard]] std::vector<ClusterFinding> findings() const;
  // The remarks with kNotJudged.
  [[nodiscard]] std::vector<std::string> unjudged() const;
  [[nodiscard]] std::string NameOf(int node) const;
  [[nodiscard]] std::string NamesOf(NodeSet nodes) const;  // "alpha beta"
};

// From the trace of the world. The steps get their words and nodes.
[[nodiscard]] std::optional<ClusterEvent> ReadEvent(const ClusterPlan& plan, std::string_view line);
[[nodiscard]] ClusterTrace ReadEvents(const ClusterPlan& plan, std::string_view text);

// Has no lines of the daemons' logs, and at most ten messages a second for each node. Phases
// have their names; older traces number them.
[[nodiscard]] std::string FormatClusterTrace(const ClusterTrace& trace);
// Nothing: the text is something else.
[[nodiscard]] std::optional<ClusterTrace> ParseClusterTrace(std::string_view text);

// "12.750905"
[[nodiscard]] std::string FormatSeconds(Nanos duration);

}  // namespace cluster
}  // namespace cmapsim
