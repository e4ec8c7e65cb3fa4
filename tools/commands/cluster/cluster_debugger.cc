#include "tools/commands/cluster/cluster_debugger.h"

#include <algorithm>
#include <optional>
#include <vector>

#include "conformance/cluster/clauses.h"
#include "conformance/cluster/runner/finding_files.h"
#include "sim/core/text.h"
#include "sim/core/words.h"

namespace cmapsim {
inline namespace tools {

namespace {

// As `cluster --trace` writes it.
std::optional<ClusterEvent> EventInLine(const ClusterTrace& trace, int64_t number) {
  const std::string text = FormatClusterTrace(trace);
  std::string_view lines = text;
  for (int64_t i = 1; i < number && !lines.empty(); ++i) static_cast<void>(TakeTo(lines, "\n"));
  return ParseEvent(TakeTo(lines, "\n"));
}

ErrorOr<DebugPlace> Resolve(const ClusterTrace& trace, DebugPlace place) {
  if (!place.node.empty() && std::ranges::count(trace.names, place.node) == 0) {
    return Error("unknown node " + Quoted(place.node) + "; " +
                 Suggestion(place.node,
                            std::vector<std::string_view>(trace.names.begin(), trace.names.end())));
  }
  std::optional<ClusterEvent> event;
  if (place.kind == DebugPlace::kWrong) {
    const auto is_crash = [](const ClusterEvent& one) {
      return one.kind == EventKind::kFinding && MatchesId("*.crash", one.As<ev::Finding>().id);
    };
    const auto crash = std::ranges::find_if(trace.events, is_crash);
    const ClusterEvent* const finding =
        crash == trace.events.end() ? trace.First(EventKind::kFinding) : &*crash;
    if (finding == nullptr)
      return Error("the run has no finding; expected a place, such as --gdb=fault or --gdb=10s");
    DebugPlace found = ParseDebugPlace(DebugPlaceOf(trace, *finding)).value_or(place);
    if (!place.node.empty()) found.node = place.node;
    if (!place.node.empty() || !place.process.empty()) found.process = place.process;
    return found;
  }
  if (place.kind == DebugPlace::kFault) {
    const ClusterEvent* const step = trace.First(EventKind::kStep);
    if (step == nullptr) return Error("the plan has no step");
    event = *step;
  } else if (place.kind == DebugPlace::kLine) {
    if (!(event = EventInLine(trace, place.line))) return Error(WhyNotReached(place));
  } else {
    return place;
  }
  place.kind = DebugPlace::kTime;
  place.at = event->at - trace.formed();
  if (place.node.empty() && event->node != kNoNode) place.node = trace.NameOf(event->node);
  return place;
}

}  // namespace

DebuggedCluster DebuggedClusterOf(const ClusterTrace& trace, const CrashLog& crashes,
                                  const Builds& builds) {
  return {NameOfDaemon(builds), trace.formed(),
          [trace](const DebugPlace& place) { return Resolve(trace, place); }, crashes};
}

}  // namespace tools
}  // namespace cmapsim
