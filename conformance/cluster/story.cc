#include "conformance/cluster/story.h"

#include <fmt/format.h>
#include <sys/wait.h>

#include <utility>

#include "sim/plan/cluster/services.h"
#include "sim/plan/host_calls.h"

namespace cmapsim {
inline namespace cluster {
namespace {

std::string EndText(int status) {
  if (WIFSIGNALED(status)) return "corosync ends by " + SignalName(WTERMSIG(status));
  if (WEXITSTATUS(status) == 0) return "corosync ends";
  return fmt::format("corosync ends with status {}", WEXITSTATUS(status));
}

bool IsOfService(const ClusterEvent& event) {
  return static_cast<Source>(event.number(0)) == Source::kService;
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
      return "the next step timed out waiting for its phase";
    case EventKind::kEnd:
      return EndText(static_cast<int>(event.number(0)));
    case EventKind::kOutput:
      return IsOfService(event) && !verbose ? "" : "| " + event.text;
    case EventKind::kStatus:
      if (event.number(2) == 0) return {};
      if (!IsOfService(event)) return fmt::format("| exit status {}", event.number(2));
      return fmt::format("{} ends with status {}",
                         CommandOf(static_cast<Service>(event.number(1))).program, event.number(2));
    case EventKind::kRefused:
      return "corosync answers " + event.text;
    case EventKind::kFinding:
      return fmt::format("! {}: {}", FindingIn(event).id, FindingIn(event).text);
    case EventKind::kReport:
      return verbose && event.number(0) == 0 ? "" : "> " + event.text;
    case EventKind::kLog:
    case EventKind::kSystemLog:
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
    if (const std::string sentence = stack_.Take(trace, event); !sentence.empty()) {
      // Most of them begin with the node.
      const std::string subject = trace.NameOf(event.node) + " ";
      text += fit_(sentence.starts_with(subject)
                       ? whole(event.at, event.node, sentence.substr(subject.size()))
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
