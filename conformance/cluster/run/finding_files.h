// What a search, and the failure table, keep of a run that has a finding or is not judged.
#pragma once

#include <string>
#include <string_view>

#include "conformance/cluster/run/cluster_run.h"

namespace cmapsim {
inline namespace cluster {

// The text of a plan that a search saves or prints. It has `generated: true`.
[[nodiscard]] std::string FormatGeneratedPlan(ClusterPlan plan);

// Serialises a run for the parent process: FormatClusterTrace, which lacks the logs, and if the run
// has a finding or is not judged, a zero byte and all logs in the order of time.
[[nodiscard]] std::string FormatTraceAndLogs(const ClusterTrace& trace);
// The trace, without the logs, in a text of FormatTraceAndLogs.
[[nodiscard]] std::string_view TraceIn(std::string_view both);

// Saves a text of FormatTraceAndLogs as PATH.trace; with logs also as PATH.log and PATH.html.
[[nodiscard]] ErrorOr<void> WriteRunFiles(const std::string& path, std::string_view both,
                                          const std::string& title, const std::string& replay);

// Saves a run that is not judged as PATH.yaml, and its files unless `both` is empty. Returns a line
// with the command that replays it, or with why it is not saved.
[[nodiscard]] std::string SaveUnjudgedRun(const std::string& path, const ClusterPlan& plan,
                                          const Builds& builds, const std::string& why,
                                          std::string_view both);

// The value of --gdb that stops at the finding, which is an event of the trace.
[[nodiscard]] std::string DebugPlaceOf(const ClusterTrace& trace, const ClusterEvent& finding);
// The command that runs the plan in real time. Empty: it cannot run so, or already has.
[[nodiscard]] std::string RealTimeCommandOf(const ClusterPlan& plan, const Builds& builds,
                                            const std::string& path);
// The command that debugs the finding. Empty: the configuration is at fault, or the run was real.
[[nodiscard]] std::string DebugCommandOf(const ClusterTrace& trace, const ClusterEvent& finding,
                                         const std::string& options, const std::string& plan);

}  // namespace cluster
}  // namespace cmapsim
