#include "conformance/cluster/judge/results/outages.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>

namespace cmapsim {
inline namespace cluster {
namespace {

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

std::string FormatTenths(Nanos duration) {
  const Nanos tenths = (duration + kTenth / 2) / kTenth;
  return fmt::format("{}.{} s", tenths / 10, tenths % 10);
}

}  // namespace cluster
}  // namespace cmapsim
