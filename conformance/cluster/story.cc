#include "conformance/cluster/story.h"

#include <fmt/format.h>
#include <sys/wait.h>

#include <utility>

#include "sim/plan/host_calls.h"

namespace cmapsim {
inline namespace cluster {
namespace {

std::string EndText(int status) {
  if (WIFSIGNALED(status)) return "corosync ends by " + SignalName(WTERMSIG(status));
  if (WEXITSTATUS(status) == 0) return "corosync ends";
  return fmt::format("corosync ends with status {}", WEXITSTATUS(status));
}

// Empty: people need not read it.
std::string StoryOf(const ClusterTrace& trace, const ClusterEvent& event, bool verbose) {
  switch (event.kind) {
    case EventKind::kQuorum:
      return (event.number(0) != 0 ? "quorate: " : "not quorate: ") +
             trace.NamesOf(static_cast<NodeSet>(event.number(1)));
    case EventKind::kStep:
    case EventKind::kRemark:
      return event.text;
    case EventKind::kMissed:
      return "the next step has waited for its phase in vain";
    case EventKind::kEnd:
      return EndText(static_cast<int>(event.number(0)));
    case EventKind::kOutput:
      return "| " + event.text;
    case EventKind::kStatus:
      return event.number(2) == 0 ? "" : fmt::format("| exit status {}", event.number(2));
    case EventKind::kRefused:
      return "corosync answers " + event.text;
    case EventKind::kFinding:
      return fmt::format("! {}: {}", FindingIn(event).id, FindingIn(event).text);
    case EventKind::kReport:
      return verbose ? "" : "> " + event.text;
    case EventKind::kLog:
      return verbose ? "> " + event.text : "";
    case EventKind::kView: {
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

std::string ClusterStory::Continue(const ClusterTrace& trace) {
  if (!formed_ && trace.First(EventKind::kFormed) == nullptr) return {};
  return Finish(trace);
}

std::string ClusterStory::Finish(const ClusterTrace& trace) {
  if (!formed_) formed_ = trace.formed();
  const auto whole = [&](Nanos at, int node, const std::string& line) {
    return fmt::format("{} {} {}\n", FormatSeconds(at - *formed_), trace.NameOf(node), line);
  };
  std::string text;
  for (; told_ < trace.events.size(); ++told_) {
    const ClusterEvent& event = trace.events[told_];
    if (event.kind == EventKind::kFormed) {
      begun_ = true;
      for (const auto& [node, line] : quorum_) text += fit_(whole(event.at, node, line));
    }
    if (event.kind == EventKind::kStart) quorum_.erase(event.node);
    const std::string line = StoryOf(trace, event, verbose_);
    if (line.empty()) continue;
    if (event.kind == EventKind::kQuorum) {
      if (std::exchange(quorum_[event.node], line) == line) continue;
      if (!begun_ && !verbose_) continue;
    }
    const bool foreign = event.kind == EventKind::kOutput || event.kind == EventKind::kLog ||
                         event.kind == EventKind::kReport;
    text += foreign ? whole(event.at, event.node, line) : fit_(whole(event.at, event.node, line));
  }
  return text;
}

}  // namespace cluster
}  // namespace cmapsim
