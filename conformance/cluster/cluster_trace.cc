#include "conformance/cluster/cluster_trace.h"

#include <fmt/format.h>
#include <sys/wait.h>

#include <algorithm>
#include <cstdlib>
#include <map>
#include <utility>

#include "conformance/cluster/plan_text.h"
#include "sim/core/text.h"
#include "sim/plan/host_calls.h"

namespace cmapsim::inline cluster {
namespace {

constexpr std::string_view kTraceHead = "cmapsim: trace of a cluster, format 1";

ClusterFinding FindingIn(const ClusterEvent& event) {
  std::string_view text = event.text;
  const std::string id(TakeTo(text, " "));
  return {id, std::string(text), event.at, static_cast<NodeSet>(event.number(0))};
}

std::string EndText(int status) {
  if (WIFSIGNALED(status)) return "corosync ends by " + SignalName(WTERMSIG(status));
  if (WEXITSTATUS(status) == 0) return "corosync ends";
  return fmt::format("corosync ends with status {}", WEXITSTATUS(status));
}

// Empty: people need not read it.
std::string StoryOf(const ClusterTrace& trace, const ClusterEvent& event, bool verbose) {
  switch (event.kind) {
    case Happening::kQuorum:
      return (event.number(0) != 0 ? "quorate: " : "not quorate: ") +
             trace.NamesOf(static_cast<NodeSet>(event.number(1)));
    case Happening::kStep:
    case Happening::kRemark:
      return event.text;
    case Happening::kMissed:
      return "the next step has waited for its phase in vain";
    case Happening::kEnd:
      return EndText(static_cast<int>(event.number(0)));
    case Happening::kOutput:
      return "| " + event.text;
    case Happening::kStatus:
      return event.number(2) == 0 ? "" : fmt::format("| exit status {}", event.number(2));
    case Happening::kFinding:
      return fmt::format("! {}: {}", FindingIn(event).id, FindingIn(event).text);
    case Happening::kLog:
      return verbose ? "> " + event.text : "";
    case Happening::kView: {
      std::string text = "group:";
      for (const int64_t process : event.numbers) {
        text +=
            fmt::format(" {}/{}", trace.NameOf(NodeOfProcess(process)), process % kProcessesOfNode);
      }
      return verbose ? text : "";
    }
    default:
      return {};
  }
}

}  // namespace

const ClusterEvent* ClusterTrace::First(Happening kind) const {
  const auto found = std::ranges::find(events, kind, &ClusterEvent::kind);
  return found == events.end() ? nullptr : &*found;
}

Nanos ClusterTrace::formed() const {
  const ClusterEvent* const event = First(Happening::kFormed);
  return event == nullptr ? 0 : event->at;
}

std::vector<ClusterFinding> ClusterTrace::findings() const {
  std::vector<ClusterFinding> found;
  for (const ClusterEvent& event : events) {
    if (event.kind == Happening::kFinding) found.push_back(FindingIn(event));
  }
  return found;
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

ClusterTrace ReadEvents(const ClusterPlan& plan, std::string_view text) {
  ClusterTrace trace;
  for (const PlannedNode& node : plan.nodes) trace.names.push_back(node.name);
  while (!text.empty()) {
    auto event = ParseEvent(TakeTo(text, "\n"));
    if (!event) continue;
    if (event->kind == Happening::kStep) {
      const ClusterStep& step = plan.steps.at(static_cast<size_t>(event->number(0)));
      event->numbers.push_back(step.nodes != 0 ? step.nodes | step.others : plan.all());
      ClusterStep brief = step;
      if (step.verb == Verb::kRun && step.text.find('\n') < step.text.size() - 1) {
        brief.text = step.text.substr(0, step.text.find('\n')) + " ...";
      }
      event->text = FormatAction(plan, brief);
    }
    trace.events.push_back(std::move(*event));
  }
  return trace;
}

std::string FormatClusterTrace(const ClusterTrace& trace) {
  std::string text = std::string(kTraceHead) + "\n";
  for (int node = 0; node < std::ssize(trace.names); ++node) {
    text += FormatEvent({.node = node, .kind = Happening::kName, .text = trace.NameOf(node)});
  }
  std::map<int, Nanos> next_message;
  for (const ClusterEvent& event : trace.events) {
    if (event.kind == Happening::kLog) continue;
    if (event.kind == Happening::kGot) {
      if (event.at < next_message[event.node]) continue;
      next_message[event.node] = event.at + kSecond / 10;
    }
    text += FormatEvent(event);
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
    if (event->kind != Happening::kName) {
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

std::string FormatStory(const ClusterTrace& trace, bool verbose,
                        std::string (*fit)(const std::string&)) {
  const Nanos formed = trace.formed();
  std::string text;
  std::map<int, std::string> quorum;  // the last line of each node about it
  const auto whole = [&](Nanos at, int node, const std::string& line) {
    return fmt::format("{} {} {}\n", FormatSeconds(at - formed), trace.NameOf(node), line);
  };
  for (const ClusterEvent& event : trace.events) {
    if (event.kind == Happening::kFormed) {
      for (const auto& [node, line] : quorum) text += fit(whole(formed, node, line));
    }
    if (event.kind == Happening::kStart) quorum.erase(event.node);
    const std::string line = StoryOf(trace, event, verbose);
    if (line.empty()) continue;
    if (event.kind == Happening::kQuorum) {
      if (std::exchange(quorum[event.node], line) == line) continue;
      if (event.at <= formed && !verbose) continue;
    }
    const bool foreign = event.kind == Happening::kOutput || event.kind == Happening::kLog;
    text += foreign ? whole(event.at, event.node, line) : fit(whole(event.at, event.node, line));
  }
  return text;
}

}  // namespace cmapsim::inline cluster
