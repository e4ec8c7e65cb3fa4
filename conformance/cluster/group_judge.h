// Judges what the processes of the group have heard: the clauses `group.*`.
#pragma once

#include "conformance/cluster/cluster_trace.h"
#include "conformance/cluster/verdicts.h"

namespace cmapsim::inline cluster {

void JudgeGroup(const ClusterTrace& trace, Verdicts& verdicts);

}  // namespace cmapsim::inline cluster
