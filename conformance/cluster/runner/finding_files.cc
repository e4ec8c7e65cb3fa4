#include "conformance/cluster/runner/finding_files.h"

#include <cstdio>

#include "conformance/cluster/clauses.h"
#include "conformance/cluster/shown/picture.h"
#include "conformance/cluster/story.h"
#include "conformance/search/findings/finding.h"
#include "conformance/targets/replay_command.h"

namespace cmapsim {
inline namespace cluster {

std::string FormatTraceAndLogs(const ClusterTrace& trace) {
  constexpr size_t kMostLog = 2'000'000;
  if (trace.First(EventKind::kFinding) == nullptr) return FormatClusterTrace(trace);
  ClusterStory story(/*verbose=*/true, [](const std::string& line) { return line; });
  return FormatClusterTrace(trace) + '\0' + WithoutMiddle(story.Finish(trace), kMostLog);
}

std::string_view TraceIn(std::string_view both) { return both.substr(0, both.find('\0')); }

ErrorOr<void> WriteRunFiles(const std::string& path, std::string_view both,
                            const std::string& title, const std::string& replay) {
  const std::string_view text = TraceIn(both);
  auto written = WriteFindingFile(path + ".trace", text);
  if (!written) return written;
  if (text.size() == both.size()) {
    // Those of an earlier run would show a finding that is gone.
    for (const char* const ending : {".log", ".html"}) std::remove((path + ending).c_str());
    return {};
  }
  const ShownRun run = {title, replay, ParseClusterTrace(text).value_or(ClusterTrace())};
  return WriteFindingFile(path + ".log", both.substr(text.size() + 1)).and_then([&] {
    return WriteFindingFile(path + ".html", FormatClusterPage({}, {run}));
  });
}

std::string DebugPlaceOf(const ClusterTrace& trace, const ClusterEvent& finding) {
  const std::string_view clause = ClauseOfId(finding.As<ev::Finding>().id);
  const std::string node = finding.node == kNoNode ? "" : ",node=" + trace.NameOf(finding.node);
  std::string process;
  const ClusterEvent* const end = trace.events.data() + trace.events.size();
  for (const ClusterEvent* line = &finding + 1; line < end && line->kind == EventKind::kReport;
       ++line) {
    if (const int id = line->As<ev::Report>().process; id != 0)
      process = ",process=" + std::to_string(id);
  }
  if (clause.ends_with(".crash") || clause.ends_with(".sanitizer")) return "crash" + node + process;
  // The process has ended when such a finding is made.
  if (clause.ends_with(".exit") || clause == "run.ends") return "end" + node + process;
  return FormatSeconds(finding.at - trace.formed()) + "s" + (process.empty() ? node : process);
}

std::string DebugCommandOf(const ClusterTrace& trace, const ClusterEvent& finding,
                           const std::string& options, const std::string& plan) {
  return OwnCommand() + " cluster --gdb=" + ShellWord(DebugPlaceOf(trace, finding)) + options +
         " " + AbsoluteWord(plan);
}

}  // namespace cluster
}  // namespace cmapsim
