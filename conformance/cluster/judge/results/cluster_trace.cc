#include "conformance/cluster/judge/results/cluster_trace.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdlib>
#include <map>
#include <utility>

#include "conformance/cluster/judge/spec/clauses.h"
#include "conformance/cluster/plan/plan_text.h"
#include "sim/cluster/plan/client_calls.h"
#include "sim/core/lists.h"
#include "sim/core/text.h"

namespace cmapsim {
inline namespace cluster {
namespace {

constexpr std::string_view kTraceHead = "cmapsim: trace of a cluster, format 1";

constexpr Nanos kTenth = kSecond / 10;

std::map<int, Nanos> LongestOutages(const ClusterTrace& trace) {
  std::map<int, Nanos> longest;
  std::map<int, Nanos> begins;
  const auto end = [&](int node, Nanos at) {
    if (const auto begin = begins.extract(node)) {
      longest[node] = std::max(longest[node], at - begin.mapped());
    }
  };
  bool has_formed = false;
  for (const ClusterEvent& event : trace.events) {
    has_formed = has_formed || event.kind == EventKind::kFormed;
    if (event.kind == EventKind::kKill || event.kind == EventKind::kEnd) end(event.node, event.at);
    if (!has_formed || event.kind != EventKind::kPhase) continue;
    const auto phase = event.As<ev::Phase>().phase;
    if (phase == Phase::kGather) begins.emplace(event.node, event.at);
    if (phase == Phase::kReady) end(event.node, event.at);
  }
  while (!begins.empty()) end(begins.begin()->first, trace.events.back().at);
  return longest;
}

}  // namespace

std::string RemarkIn(const ClusterEvent& event) {
  if (const auto* remark = event.If<ev::Remark>()) return remark->text;
  if (const auto* allowed = event.If<ev::Allowed>()) return allowed->text;
  if (const auto* idle = event.If<ev::NoEffect>()) {
    if (idle->step < 0) return idle->why;
    return fmt::format("{}step {} has no effect: {}", idle->is_partial ? "part of " : "",
                       idle->step + 1, idle->why);
  }
  const auto* const left = event.If<ev::LeftOut>();
  if (left == nullptr || left->omission == NotJudgedReason::kInapplicable) return {};
  return left->what + " is not judged: " + left->why;
}

const ClusterEvent* ClusterTrace::First(EventKind kind) const {
  const auto found = std::ranges::find(events, kind, &ClusterEvent::kind);
  return found == events.end() ? nullptr : &*found;
}

Nanos ClusterTrace::formed() const {
  const ClusterEvent* const event = First(EventKind::kFormed);
  return event == nullptr ? 0 : event->at;
}

std::vector<ev::Finding> ClusterTrace::findings(const std::string& glob) const {
  std::vector<ev::Finding> found = All<ev::Finding>();
  std::erase_if(found, [&](const ev::Finding& one) { return !MatchesId(glob, one.id); });
  return found;
}

std::string ClusterTrace::NameOf(int node) const {
  if (node == kNoNode) return "*";
  return node >= 0 && node < std::ssize(names) ? names[static_cast<size_t>(node)] : "?";
}

std::string ClusterTrace::NamesOf(NodeSet nodes) const {
  std::string text;
  for (const int node : NodesIn(nodes)) AddListed(text, NameOf(node), " ");
  return text.empty() ? "nobody" : text;
}

std::optional<ClusterEvent> ReadEvent(const ClusterPlan& plan, std::string_view line) {
  auto event = ParseEvent(line);
  if (!event || event->kind != EventKind::kStep) return event;
  const size_t index = event->As<ev::Step>().index;
  ClusterStep step = plan.steps.at(index);
  if (const std::vector<ClientCall> calls = CallsIn(step.calls); !calls.empty())
    step.calls = calls[0].text() + (calls.size() > 1 ? " ..." : "");
  if (const size_t end = step.command.find('\n'); end < step.command.size() - 1)
    step.command.replace(end, step.command.npos, " ...");
  return ClusterEvent(*event,
                      ev::Step{index, step.nodes != 0 ? step.nodes | step.others : plan.all(),
                               std::string(step.row().name()), FormatDetails(plan, step)});
}

std::string FormatClusterTrace(const ClusterTrace& trace) {
  std::string text = std::string(kTraceHead) + "\n";
  for (int node = 0; node < std::ssize(trace.names); ++node) {
    text += FormatEvent({{0, node}, ev::Name{trace.NameOf(node)}});
  }
  std::map<int, Nanos> next_message;
  for (const ClusterEvent& event : trace.events) {
    if (event.kind == EventKind::kLog || event.kind == EventKind::kComplaint ||
        event.kind == EventKind::kSystemLog || event.kind == EventKind::kSays) {
      continue;
    }
    if (event.kind == EventKind::kGot) {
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
    if (event->kind != EventKind::kName) {
      trace.events.push_back(std::move(*event));
    } else if (std::ssize(trace.names) < kMostPlannedNodes) {
      trace.names.push_back(event->As<ev::Name>().name);
    }
  }
  return trace;
}

std::string FormatSeconds(Nanos duration) {
  const Nanos size = std::abs(duration);
  return fmt::format("{}{}.{:06}", duration < 0 ? "-" : "", size / kSecond,
                     size % kSecond / kMicrosecond);
}

std::string FormatTenths(Nanos duration) {
  const Nanos tenths = (duration + kTenth / 2) / kTenth;
  return fmt::format("{}.{} s", tenths / 10, tenths % 10);
}

std::string FormatOutages(const ClusterTrace& trace) {
  std::map<Nanos, NodeSet, std::greater<>> by_length;
  for (const auto& [node, length] : LongestOutages(trace)) {
    by_length[(length + kTenth / 2) / kTenth * kTenth] |= Only(node);
  }
  std::string text;
  for (const auto& [length, nodes] : by_length) {
    text += text.empty() ? "longest time without a working membership: " : ", ";
    text += trace.NamesOf(nodes) + " " + FormatTenths(length);
  }
  return text;
}

}  // namespace cluster
}  // namespace cmapsim
