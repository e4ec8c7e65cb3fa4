#include "conformance/cluster/report/story.h"

#include <fmt/format.h>
#include <sys/wait.h>

#include <algorithm>
#include <span>
#include <utility>

#include "sim/cluster/plan/services.h"
#include "sim/plan/host_calls.h"

namespace cmapsim {
inline namespace cluster {
namespace {

std::string EndText(int status) {
  if (WIFSIGNALED(status)) return "corosync is killed by " + SignalName(WTERMSIG(status));
  if (WEXITSTATUS(status) == 0) return "corosync exits";
  return fmt::format("corosync exits with status {}", WEXITSTATUS(status));
}

std::string ProcessesText(const ClusterTrace& trace, std::span<const int64_t> processes) {
  std::string text;
  for (const int64_t process : processes)
    text += fmt::format(" {}/{}", trace.NameOf(NodeOfProcess(process)), process % kProcessesOfNode);
  return text;
}

// The event's text for people. Empty: the event is not shown.
std::string StoryOf(const ClusterTrace& trace, const ClusterEvent& event, bool verbose) {
  switch (event.kind) {
    case EventKind::kQuorum:
      return (event.As<ev::Quorum>().is_quorate ? "quorate: " : "not quorate: ") +
             trace.NamesOf(event.As<ev::Quorum>().members);
    case EventKind::kStep:
      return event.As<ev::Step>().verb + ": " + event.As<ev::Step>().details;
    case EventKind::kMissed:
      return "the next step timed out waiting for the phase that its `when` specifies";
    case EventKind::kEnd:
      return EndText(event.As<ev::End>().status);
    case EventKind::kOutput:
      if (event.As<ev::Output>().source == Source::kService && !verbose) return {};
      return "| " + event.As<ev::Output>().line;
    case EventKind::kStatus: {
      const auto [source, index, status] = event.As<ev::Status>();
      if (status == 0) return {};
      if (source == Source::kService && IsStatusTool(static_cast<Service>(index)) && !verbose)
        return {};
      if (source != Source::kService) return fmt::format("| exit status {}", status);
      return fmt::format("{} exits with status {}", CommandOf(static_cast<Service>(index)).program,
                         status);
    }
    case EventKind::kSize: {
      const auto [descriptors, shared, memory] = event.As<ev::Size>();
      return fmt::format("{} descriptors, {} KiB of shared mappings", descriptors, shared >> 10) +
             (memory == 0 ? "" : fmt::format(", {} KiB of memory", memory >> 10));
    }
    case EventKind::kRefused:
      return "corosync returns " + event.As<ev::Refused>().error;
    case EventKind::kFinding:
      return "! " + event.As<ev::Finding>().id + ": " + event.As<ev::Finding>().text;
    case EventKind::kReport:
      return verbose && !event.As<ev::Report>().is_stack_frame ? ""
                                                               : "> " + event.As<ev::Report>().line;
    case EventKind::kLog:
      return verbose ? "> " + event.As<ev::Log>().line : "";
    case EventKind::kSystemLog:
      return verbose ? "> " + event.As<ev::SystemLog>().line : "";
    case EventKind::kView:
      return verbose ? "group:" + ProcessesText(trace, event.As<ev::View>().processes) : "";
    case EventKind::kSees: {
      const auto& sees = event.As<ev::Sees>();
      if (!verbose) return {};
      return fmt::format(
          "group {}, as seen by process {}:{}", sees.group, sees.process % kProcessesOfNode,
          ProcessesText(trace,
                        std::span(sees.processes)
                            .subspan(std::min(sees.left + sees.joined, sees.processes.size()))));
    }
    default:
      return RemarkIn(event);
  }
}

}  // namespace

std::string ClusterStory::Continue(const ClusterTrace& trace) {
  if (!formed_ && trace.First(EventKind::kFormed) == nullptr &&
      trace.First(EventKind::kNotIdle) == nullptr)
    return {};
  return Finish(trace);
}

std::string ClusterStory::Finish(const ClusterTrace& trace) {
  const bool is_overdue = !formed_ && trace.First(EventKind::kNotIdle) != nullptr;
  if (!formed_) formed_ = is_overdue ? 0 : trace.formed();
  const auto whole = [&](Nanos at, int node, const std::string& line) {
    return fmt::format("{} {} {}\n", FormatSeconds(at - *formed_), trace.NameOf(node), line);
  };
  std::string text = is_overdue ? fit_(
                                      "pacemaker has not become idle yet; until it does, the times "
                                      "shown are relative to when the nodes started\n")
                                : "";
  for (; told_ < trace.events.size(); ++told_) {
    const ClusterEvent& event = trace.events[told_];
    if (event.kind == EventKind::kFormed) {
      begun_ = true;
      formed_ = event.at;
      for (const auto& [node, line] : quorum_) text += fit_(whole(event.at, node, line));
    }
    if (event.kind == EventKind::kStart) quorum_.erase(event.node);
    if (const std::string sentence = pacemaker_.TakeEvent(trace, event); !sentence.empty()) {
      const size_t subject = trace.NameOf(event.node).size() + 1;
      text += fit_(PacemakerStory::BeginsWithNode(event)
                       ? whole(event.at, event.node, sentence.substr(subject))
                       : whole(event.at, kNoNode, sentence));
    }
    const std::string line = StoryOf(trace, event, verbose_);
    if (line.empty()) continue;
    if (event.kind == EventKind::kQuorum) {
      if (std::exchange(quorum_[event.node], line) == line) continue;
      if (!begun_ && !verbose_) continue;
    }
    const bool foreign = event.kind == EventKind::kOutput || event.kind == EventKind::kLog ||
                         event.kind == EventKind::kReport || event.kind == EventKind::kSystemLog;
    text += foreign ? whole(event.at, event.node, line) : fit_(whole(event.at, event.node, line));
  }
  return text;
}

}  // namespace cluster
}  // namespace cmapsim
