#include "conformance/cluster/run/finding_files.h"

#include <algorithm>
#include <cstdio>
#include <map>
#include <optional>
#include <span>

#include "conformance/cluster/judge/observed_cluster.h"
#include "conformance/cluster/judge/results/clause_results.h"
#include "conformance/cluster/judge/spec/clauses.h"
#include "conformance/cluster/plan/plan_text.h"
#include "conformance/cluster/report/picture.h"
#include "conformance/cluster/report/story.h"
#include "conformance/cluster/run/real_time/refusals.h"
#include "conformance/search/findings/finding.h"
#include "conformance/targets/replay_command.h"
#include "sim/core/process/files.h"
#include "sim/world/files/writable.h"

namespace cmapsim {
inline namespace cluster {
namespace {

// For a finding of an oracle or of `once`, returns the value of --gdb that stops one of the user's
// programs at the moment of that check, if possible on a node that the finding names. Empty: the
// finding is of another kind, or no such program runs then.
std::string DebugPlaceOfInvariant(const ClusterTrace& trace, const ClusterEvent& finding) {
  const auto& found = finding.As<ev::Finding>();
  const bool is_oracle = MatchesId(kOracleId, found.id);
  std::optional<Nanos> checked;
  std::map<std::pair<int, int>, int> running;  // by node and program
  for (const ClusterEvent& event : std::span(trace.events.data(), &finding)) {
    if (event.kind == EventKind::kKill)
      std::erase_if(running, [&](const auto& one) { return one.first.first == event.node; });
    if (const auto* end = event.If<ev::Status>(); end != nullptr && end->source == Source::kProgram)
      --running[{event.node, end->index}];
    const auto* const runs = event.If<ev::Runs>();
    if (runs != nullptr && runs->source == Source::kProgram) ++running[{event.node, runs->index}];
    if (is_oracle ? runs != nullptr && runs->source == Source::kOracle
                  : event.kind == EventKind::kTwice && event.at == finding.at) {
      checked = event.at;
    }
  }
  std::erase_if(running, [](const auto& one) { return one.second <= 0; });
  if (!checked || running.empty()) return {};
  const auto is_elsewhere = [&](const auto& one) { return !Has(found.nodes, one.first.first); };
  const auto [node, index] = std::ranges::min_element(running, {}, is_elsewhere)->first;
  return FormatSeconds(*checked - trace.formed()) + "s,node=" + trace.NameOf(node) +
         ",program=" + std::to_string(index + 1);
}

// No debugger helps with what pacemaker and watchdogs do because of their configuration.
bool IsCausedByConfiguration(const ClusterTrace& trace, const ClusterEvent& finding) {
  const std::string& id = finding.As<ev::Finding>().id;
  if (NamesClause("fencing.*", ClauseOfId(id))) return true;
  if (trace.First(EventKind::kCoordinator) == nullptr) return false;
  if (NamesClause("resource.*", ClauseOfId(id)))
    return DebugPlaceOfInvariant(trace, finding).empty();
  return MatchesId("program.exit/pacemakerd", id) &&
         std::ranges::any_of(trace.events, [&](const ClusterEvent& event) {
           return event.at == finding.at && PacemakerStaysDown(event);
         });
}

// Whether a run is saved with its log and its page.
bool NeedsLogs(const ClusterTrace& trace) {
  return VerdictOfRun(ResultsOfClauses(trace, "*")) != Verdict::kPass;
}

// Removes the log and the page of an earlier run, which would show a finding that is gone. If that
// run had none, files with these names are the user's.
void RemoveEarlierLogs(const std::string& path) {
  if (!IsFile(path + ".log") && !IsFile(path + ".html")) return;
  const auto earlier = ParseClusterTrace(ReadWhole(path + ".trace").value_or(""));
  if (!earlier || !NeedsLogs(*earlier)) return;
  for (const char* const ending : {".log", ".html"}) std::remove((path + ending).c_str());
}

}  // namespace

std::string FormatGeneratedPlan(ClusterPlan plan) {
  plan.generated = true;
  return FormatClusterPlan(plan);
}

std::string FormatTraceAndLogs(const ClusterTrace& trace) {
  constexpr size_t kMostLog = 2'000'000;
  if (!NeedsLogs(trace)) return FormatClusterTrace(trace);
  ClusterStory story(/*verbose=*/true, [](const std::string& line) { return line; });
  return FormatClusterTrace(trace) + '\0' + WithoutMiddle(story.Finish(trace), kMostLog);
}

std::string_view TraceIn(std::string_view both) { return both.substr(0, both.find('\0')); }

ErrorOr<void> WriteRunFiles(const std::string& path, std::string_view both,
                            const std::string& title, const std::string& replay) {
  const std::string_view text = TraceIn(both);
  const bool has_logs = text.size() < both.size();
  if (!has_logs) RemoveEarlierLogs(path);
  if (auto written = WriteFindingFile(path + ".trace", text); !written || !has_logs) return written;
  const RunOnPage run = {title, replay, ParseClusterTrace(text).value_or(ClusterTrace())};
  return WriteFindingFile(path + ".log", both.substr(text.size() + 1)).and_then([&] {
    return WriteFindingFile(path + ".html", FormatClusterPage({}, {run}));
  });
}

std::string SaveUnjudgedRun(const std::string& path, const ClusterPlan& plan, const Builds& builds,
                            const std::string& why, std::string_view both) {
  const std::string title = "not judged: " + why;
  const std::string replay =
      OwnCommand() + " cluster" + builds.words + " " + AbsoluteWord(path + ".yaml");
  auto written = WriteFindingFile(
      path + ".yaml", AsYamlComment(title + "\nreplay: " + replay) + FormatGeneratedPlan(plan));
  if (written && !both.empty()) written = WriteRunFiles(path, both, title, replay);
  return written ? "  replay: " + replay + "\n"
                 : "  the run could not be saved: " + written.error() + "\n";
}

std::string DebugPlaceOf(const ClusterTrace& trace, const ClusterEvent& finding) {
  if (std::string place = DebugPlaceOfInvariant(trace, finding); !place.empty()) return place;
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
  // These findings are made only after the process has ended, so the debugger must stop at its end
  // and not at the finding's time.
  if (clause.ends_with(".exit") || clause == "run.ends") return "end" + node + process;
  return FormatSeconds(finding.at - trace.formed()) + "s" + (process.empty() ? node : process);
}

std::string RealTimeCommandOf(const ClusterPlan& plan, const Builds& builds,
                              const std::string& path) {
  if (builds.real_time || !WritableDirectories().empty() || !CheckRealTime(plan)) return {};
  return OwnCommand() + " cluster --real-time --runs=5" + builds.words + " " + AbsoluteWord(path);
}

std::string DebugCommandOf(const ClusterTrace& trace, const ClusterEvent& finding,
                           const std::string& options, const std::string& plan) {
  if (IsCausedByConfiguration(trace, finding) || trace.is_real()) return {};
  return OwnCommand() + " cluster --gdb=" + ShellWord(DebugPlaceOf(trace, finding)) + options +
         " " + AbsoluteWord(plan);
}

}  // namespace cluster
}  // namespace cmapsim
