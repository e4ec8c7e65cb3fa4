// --gdb for a cluster. Its faults, findings and lines are known only from a run without gdb.
#pragma once

#include "conformance/cluster/runner/cluster_run.h"
#include "tools/commands/debug/debugger.h"

namespace cmapsim {
inline namespace tools {

[[nodiscard]] DebuggedCluster DebuggedClusterOf(const ClusterTrace& trace, const CrashLog& crashes,
                                                const Builds& builds);

}  // namespace tools
}  // namespace cmapsim
