#include "conformance/cluster/cluster_trace.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdlib>
#include <map>
#include <utility>

#include "conformance/cluster/plan_text.h"
#include "sim/core/text.h"
#include "sim/plan/cluster/client_calls.h"

namespace cmapsim {
inline namespace cluster {
namespace {

constexpr std::string_view kTraceHead = "cmapsim: trace of a cluster, format 1";

}  // namespace

ClusterFinding FindingIn(const ClusterEvent& event) {
  std::string_view text = event.text;
  const std::string id(TakeTo(text, " "));
  return {id, std::string(text), event.at, static_cast<NodeSet>(event.number(0))};
}

const ClusterEvent* ClusterTrace::First(EventKind kind) const {
  const auto found = std::ranges::find(events, kind, &ClusterEvent::kind);
  return found == events.end() ? nullptr : &*found;
}

Nanos ClusterTrace::formed() const {
  const ClusterEvent* const event = First(EventKind::kFormed);
  return event == nullptr ? 0 : event->at;
}

std::vector<ClusterFinding> ClusterTrace::findings() const {
  std::vector<ClusterFinding> found;
  for (const ClusterEvent& event : events) {
    if (event.kind == EventKind::kFinding) found.push_back(FindingIn(event));
  }
  return found;
}

std::vector<std::string> ClusterTrace::unjudged() const {
  std::vector<std::string> sentences;
  for (const ClusterEvent& event : events) {
    if (event.kind == EventKind::kRemark && event.text.find(kNotJudged) != std::string::npos) {
      sentences.push_back(event.text);
    }
  }
  return sentences;
}

std::string ClusterTrace::NameOf(int node) const {
  if (node == kNoNode) return "*";
  return node >= 0 && node < std::ssize(names) ? names[static_cast<size_t>(node)] : "?";
}

std::string ClusterTrace::NamesOf(NodeSet nodes) const {
  std::string text;
  for (int node = 0; node <= kStranger; ++node) {
    if (Has(nodes, node)) text.append(text.empty() ? "" : " ").append(NameOf(node));
  }
  return text.empty() ? "nobody" : text;
}

std::optional<ClusterEvent> ReadEvent(const ClusterPlan& plan, std::string_view line) {
  auto event = ParseEvent(line);
  if (!event || event->kind != EventKind::kStep) return event;
  ClusterStep step = plan.steps.at(static_cast<size_t>(event->number(0)));
  event->numbers.push_back(AsNumber(step.nodes != 0 ? step.nodes | step.others : plan.all()));
  if (step.verb == Verb::kCall) {
    const std::vector<ClientCall> calls = CallsIn(step.text);
    step.text = calls.at(0).text() + (calls.size() > 1 ? " ..." : "");
  }
  if (step.verb == Verb::kRun && step.text.find('\n') < step.text.size() - 1) {
    step.text = step.text.substr(0, step.text.find('\n')) + " ...";
  }
  event->text = FormatAction(plan, step);
  return event;
}

ClusterTrace ReadEvents(const ClusterPlan& plan, std::string_view text) {
  ClusterTrace trace;
  for (const PlannedNode& node : plan.nodes) trace.names.push_back(node.name);
  while (!text.empty()) {
    if (auto event = ReadEvent(plan, TakeTo(text, "\n"))) trace.events.push_back(std::move(*event));
  }
  return trace;
}

std::string FormatClusterTrace(const ClusterTrace& trace) {
  std::string text = std::string(kTraceHead) + "\n";
  for (int node = 0; node < std::ssize(trace.names); ++node) {
    text += FormatEvent({.node = node, .kind = EventKind::kName, .text = trace.NameOf(node)});
  }
  std::map<int, Nanos> next_message;
  for (const ClusterEvent& event : trace.events) {
    if (event.kind == EventKind::kLog || event.kind == EventKind::kComplaint ||
        event.kind == EventKind::kSystemLog) {
      continue;
    }
    if (event.kind == EventKind::kGot) {
      if (event.at < next_message[event.node]) continue;
      next_message[event.node] = event.at + kSecond / 10;
    }
    const auto phase = static_cast<size_t>(event.number(0));
    const bool has_name = event.kind == EventKind::kPhase && phase < kPhaseNames.size();
    text += FormatEvent(
        has_name
            ? ClusterEvent{event.at, event.node, event.kind, {}, std::string(kPhaseNames[phase])}
            : event);
  }
  return text;
}

std::optional<ClusterTrace> ParseClusterTrace(std::string_view text) {
  const auto next_line = [&] {
    const std::string_view line = TakeTo(text, "\n");
    return line.substr(0, line.size() - (line.ends_with('\r') ? 1 : 0));
  };
  if (next_line() != kTraceHead) return std::nullopt;
  ClusterTrace trace;
  while (!text.empty()) {
    auto event = ParseEvent(next_line());
    if (!event) return std::nullopt;
    if (event->kind == EventKind::kPhase && event->numbers.empty()) {
      const auto* const name = std::ranges::find(kPhaseNames, std::exchange(event->text, {}));
      if (name == kPhaseNames.end()) return std::nullopt;
      event->numbers = {name - kPhaseNames.begin()};
    }
    if (event->kind != EventKind::kName) {
      trace.events.push_back(std::move(*event));
    } else if (std::ssize(trace.names) < kMostPlannedNodes) {
      trace.names.push_back(std::move(event->text));
    }
  }
  return trace;
}

std::string FormatSeconds(Nanos duration) {
  const Nanos size = std::abs(duration);
  return fmt::format("{}{}.{:06}", duration < 0 ? "-" : "", size / kSecond,
                     size % kSecond / kMicrosecond);
}

}  // namespace cluster
}  // namespace cmapsim
