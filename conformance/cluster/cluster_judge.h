// Judges one run of a cluster by the clauses of docs/cluster.md.
//
//   JudgeCluster(plan, RulesOf(plan, configuration), "exit 0", trace);
//   trace.findings();
#pragma once

#include <string>

#include "conformance/cluster/cluster_trace.h"
#include "conformance/cluster/settings.h"

namespace cmapsim::inline cluster {

// Adds findings and remarks to the trace. `ending`: of its world. What the plan allows is a remark.
void JudgeCluster(const ClusterPlan& plan, const ClusterRules& rules, const std::string& ending,
                  ClusterTrace& trace);

}  // namespace cmapsim::inline cluster
