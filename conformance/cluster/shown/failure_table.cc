#include "conformance/cluster/shown/failure_table.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <map>

#include "conformance/cluster/clauses.h"
#include "conformance/cluster/outages.h"
#include "conformance/cluster/pacemaker/stack_story.h"
#include "conformance/search/lists.h"
#include "sim/core/text.h"

namespace cmapsim {
inline namespace cluster {
namespace {

// In the order in which they first happen, and how often.
std::vector<std::string> PowerEventsOf(const ClusterTrace& trace) {
  std::vector<std::string> sentences;
  std::map<std::string, int> counts;
  const Nanos formed = trace.formed();
  for (const ClusterEvent& event : trace.events) {
    if (event.at < formed || event.node == kNoNode) continue;
    const std::string node = trace.NameOf(event.node);
    const auto effect = static_cast<FenceEffect>(event.number(1));
    const bool is_fence = event.kind == EventKind::kFence;
    std::string sentence;
    if (is_fence && FencesNode(effect)) {
      sentence = node + " fences " + trace.NameOf(static_cast<int>(event.number(0)));
    } else if (event.kind == EventKind::kFenceResult && event.number(1) == 0) {
      // Each node reports it, so it is not counted.
      AddIfNew("fencing of " + trace.NameOf(static_cast<int>(event.number(0))) + " fails",
               sentences);
    } else if (event.kind == EventKind::kPower &&
               static_cast<PowerCause>(event.number(0)) != PowerCause::kFenced) {
      sentence = node + " is " + CauseOfPowerOff(trace, event);
    }
    if (!sentence.empty() && counts[sentence]++ == 0) sentences.push_back(sentence);
  }
  for (std::string& sentence : sentences) {
    if (const int count = counts[sentence]; count > 1) sentence += fmt::format(" {} times", count);
  }
  return sentences;
}

// The verb for one resource, that for several, and what follows. Empty: nothing has happened.
std::array<std::string, 3> CourseOfResource(const ClusterTrace& trace, const ResourceState& state) {
  std::vector<NodeSet> places;
  for (const Placement& placement : state.placements) {
    if (placement.since <= trace.formed()) places.clear();
    if (places.empty() || places.back() != state.Wanted(placement))
      places.push_back(state.Wanted(placement));
  }
  const bool is_promotable = state.most_promoted > 0;
  const NodeSet first = places.front();
  const NodeSet last = places.back();
  if (places.size() == 1) return {};
  if (last == 0 && is_promotable) return {"is promoted", "are promoted", "nowhere"};
  if (last == 0) return {"runs", "run", "nowhere"};
  NodeSet others = 0;
  for (const NodeSet nodes : places) others |= nodes & ~first;
  const std::string to = trace.NamesOf(others) + (last == first ? " and back" : "");
  if (others != 0 && is_promotable) return {"is promoted", "are promoted", "on " + to};
  if (others != 0) return {"moves", "move", "to " + to};
  // A clone loses an instance with each node.
  if (std::ranges::count(places, 0) == 0) return {};
  return {"comes", "come", "back on " + trace.NamesOf(last)};
}

struct QuorumCourse {
  NodeSet quorate = 0;  // in the end
  NodeSet forming = 0;  // likewise; these have no working membership
  Nanos missing = 0;    // for so long no node was quorate, apart from frozen ones
};

QuorumCourse CourseOfQuorum(const ClusterTrace& trace) {
  QuorumCourse course;
  ResourceStates states;
  Nanos last = trace.formed();
  for (const ClusterEvent& event : trace.events) {
    if (event.at > last && (course.quorate & ~states.frozen()) == 0)
      course.missing += event.at - last;
    last = std::max(last, event.at);
    states.Take(event);
    if (event.kind == EventKind::kPhase) {
      const bool is_ready = static_cast<Phase>(event.number(0)) == Phase::kReady;
      course.forming = (course.forming & ~Only(event.node)) | (is_ready ? 0 : Only(event.node));
    }
    const bool ends = event.kind == EventKind::kKill || event.kind == EventKind::kEnd;
    if (event.node == kNoNode || (!ends && event.kind != EventKind::kQuorum)) continue;
    course.quorate &= ~Only(event.node);
    if (!ends && event.number(0) != 0) course.quorate |= Only(event.node);
  }
  return course;
}

// Whether a daemon has begun to form a membership in the last quarter of the run.
bool HasUnsettledRing(const ClusterTrace& trace) {
  const Nanos end = trace.events.back().at;
  const Nanos quarter = (end - trace.formed()) / 4;
  return trace.First(EventKind::kCalm) == nullptr &&
         std::ranges::any_of(trace.events, [&](const ClusterEvent& event) {
           return event.kind == EventKind::kPhase && event.at > end - quarter;
         });
}

std::vector<std::string> LinesOfCell(std::string_view text, size_t width) {
  std::vector<std::string> lines = {""};
  while (!text.empty()) {
    const std::string_view word = TakeTo(text, " ");
    if (!lines.back().empty() && lines.back().size() + 1 + word.size() > width)
      lines.emplace_back();
    lines.back().append(lines.back().empty() ? "" : " ").append(word);
  }
  return lines;
}

}  // namespace

FailureRow RowOfFailure(const std::string& failure, const ClusterTrace& trace,
                        const std::vector<ClusterFinding>& findings) {
  std::vector<std::string> sentences = PowerEventsOf(trace);
  const ResourceStates states(trace);
  std::map<std::array<std::string, 3>, std::vector<std::string>> by_course;
  Outages worst;
  for (const auto& [id, state] : states.all()) {
    const auto course = CourseOfResource(trace, state);
    if (course[0].empty()) continue;
    by_course[course].push_back(id);
    const Outages outages = state.OutagesIn(trace.formed(), trace.events.back().at);
    worst = {.total = std::max(worst.total, outages.total), .lasts = worst.lasts || outages.lasts};
  }
  for (const auto& [course, ids] : by_course) {
    sentences.push_back(
        fmt::format("{} {} {}", fmt::join(ids, ", "), course[ids.size() == 1 ? 0 : 1], course[2]));
  }
  // What never starts is told once, in the row without a failure.
  for (const ClusterEvent& event : trace.events) {
    const size_t end =
        event.kind == EventKind::kRemark ? event.text.find(" nowhere: ") : std::string::npos;
    if (end == std::string::npos || trace.First(EventKind::kStep) != nullptr) continue;
    sentences.push_back(event.text.substr(0, end) + " nowhere");
    worst.lasts = true;
  }
  const QuorumCourse quorum = CourseOfQuorum(trace);
  const bool has_quorum = quorum.quorate != 0;
  if (!has_quorum) sentences.emplace_back("no quorum");
  if (trace.First(EventKind::kCoordinator) == nullptr) {
    const bool is_stalled = has_quorum && (quorum.quorate & ~quorum.forming) == 0;
    worst = {.total = quorum.missing, .lasts = !has_quorum || is_stalled};
    if (is_stalled) {
      sentences.push_back("quorate, but without a working membership: " +
                          trace.NamesOf(quorum.quorate));
    } else if (has_quorum) {
      sentences.push_back((quorum.missing > 0 ? "no quorum, then quorate: " : "quorate: ") +
                          trace.NamesOf(quorum.quorate));
    }
  }
  std::vector<std::string_view> clauses;
  for (const ClusterFinding& finding : findings) {
    if (std::ranges::count(clauses, ClauseOfId(finding.id)) == 0)
      clauses.push_back(ClauseOfId(finding.id));
  }
  const ClusterEvent* const rest = trace.First(EventKind::kRest);
  const bool is_unstable = rest != nullptr ? static_cast<Rest>(rest->number(0)) == Rest::kUnstable
                                           : HasUnsettledRing(trace);
  if (is_unstable) sentences.emplace_back("the membership does not settle");
  if (clauses.empty())
    clauses.emplace_back(worst.lasts || !has_quorum ? "down" : is_unstable ? "unstable" : "ok");
  return {failure, sentences.empty() ? "nothing" : fmt::format("{}", fmt::join(sentences, "; ")),
          worst.lasts        ? "lasts"
          : worst.total == 0 ? "none"
                             : FormatTenths(worst.total),
          fmt::format("{}", fmt::join(clauses, " "))};
}

std::string FormatFailureTable(const std::vector<FailureRow>& rows, size_t width) {
  std::vector<std::array<std::string_view, 4>> cells = {
      {"failure", "what happened", "outage", "verdict"}};
  for (const FailureRow& row : rows)
    cells.push_back({row.failure, row.course, row.outage, row.verdict});
  std::array<size_t, 4> widths = {};
  for (const auto& row : cells) {
    for (size_t i = 0; i < row.size(); ++i) widths.at(i) = std::max(widths.at(i), row.at(i).size());
  }
  constexpr size_t kLongestClause = 16;
  constexpr size_t kNarrowest = 24;
  widths[0] = std::min(widths[0], kNarrowest);
  widths[3] = std::min(widths[3], kLongestClause);
  const size_t others = widths[0] + widths[2] + widths[3] + 6;
  widths[1] = std::min(widths[1], std::max(width, others + kNarrowest) - others);
  std::string text;
  for (const auto& row : cells) {
    std::array<std::vector<std::string>, 4> lines;
    size_t height = 0;
    for (size_t i = 0; i < row.size(); ++i) {
      lines.at(i) = LinesOfCell(row.at(i), widths.at(i));
      height = std::max(height, lines.at(i).size());
    }
    for (size_t line = 0; line < height; ++line) {
      for (size_t i = 0; i < row.size(); ++i)
        text += fmt::format("{:{}}  ", line < lines.at(i).size() ? lines.at(i)[line] : "",
                            widths.at(i));
      text.erase(text.find_last_not_of(' ') + 1);
      text += '\n';
    }
  }
  return text;
}

}  // namespace cluster
}  // namespace cmapsim
