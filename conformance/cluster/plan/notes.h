// Notes for the user on the parts of a cluster's plan that will not have the effect that was meant.
//
//   NotesOnCuts(plan, source)      // "a.yaml:7: this cut is undone immediately by ..."
//   NotesOnRun(plan, source, trace)   // "a.yaml:8: this stop step has no effect: corosync ..."
#pragma once

#include <functional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "conformance/cluster/judge/results/cluster_trace.h"
#include "conformance/cluster/plan/plan_source.h"
#include "sim/cluster/plan/cluster_plan.h"

namespace cmapsim {
inline namespace cluster {

// Notes on the plan's settings of corosync.conf that are unknown, obsolete or in the wrong section.
// `build_knows`: whether the daemon reads a key, which may be newer than cmapsim.
[[nodiscard]] std::vector<std::string> NotesOnSettings(
    const PlanSource& source, const std::function<bool(const std::string&)>& build_knows);
// Notes on the settings of `given` that have another value in the file that the daemons read.
[[nodiscard]] std::vector<std::string> NotesOnOverridden(std::string_view given,
                                                         std::string_view read);
// Notes on cuts, and on other faults of links, that end in the instant in which they begin.
[[nodiscard]] std::vector<std::string> NotesOnCuts(const ClusterPlan& plan,
                                                   const PlanSource& source);
// Notes on steps that treat an unlisted node as listed, or the reverse. `configuration`: the
// corosync.conf with which all nodes begin.
[[nodiscard]] std::vector<std::string> NotesOnNodelist(const ClusterPlan& plan,
                                                       const PlanSource& source,
                                                       std::string_view configuration);
// Notes on fields that nothing uses. `gets_steps`: a search adds steps, or has others.
[[nodiscard]] std::vector<std::string> NotesOnFields(const ClusterPlan& plan,
                                                     const PlanSource& source, bool gets_steps);
// Notes on what had no effect in a run of the plan, or of one that begins with its steps. A search
// prints them for the user's steps. The failure table has notes only on fields, except for `once`.
[[nodiscard]] std::vector<std::string> NotesOnRun(const ClusterPlan& plan, const PlanSource& source,
                                                  const ClusterTrace& trace);

// The lines of the steps that had to happen in this run, but had no effect at all or missed their
// phase. Optional steps and those of a generated plan do not have to.
[[nodiscard]] std::set<int> LinesOfMissedSteps(const ClusterPlan& plan, const PlanSource& source,
                                               const ClusterTrace& trace);
// The error for the steps in these lines. Empty if there are none.
[[nodiscard]] std::string ErrorOfMissedSteps(const std::set<int>& lines, const PlanSource& source);

}  // namespace cluster
}  // namespace cmapsim
