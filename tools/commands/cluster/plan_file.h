// A cluster's plan as the user gave it.
//
//   const auto file = ReadClusterPlan({"a.yaml"}, builds);
//   SayNotes(*file, builds);
#pragma once

#include <string>
#include <vector>

#include "conformance/cluster/plan_source.h"
#include "conformance/cluster/runner/cluster_run.h"
#include "sim/core/error_or.h"
#include "sim/plan/cluster/cluster_plan.h"

namespace cmapsim {
inline namespace tools {

struct ClusterPlanFile {
  ClusterPlan plan;
  PlanSource source;
  bool is_of_files = false;             // the user has given no plan
  std::vector<std::string> notes = {};  // on the CIB
};
// One plan, or the files of a real cluster: its corosync.conf, and perhaps its CIB and the settings
// of its sbd. A plan that seems to start its own quorum device runs once, to see whether it does.
[[nodiscard]] ErrorOr<ClusterPlanFile> ReadClusterPlan(std::vector<std::string> paths,
                                                       const ErrorOr<Builds>& builds);

// A plan that came from a pipe is written into `directory`, so that a command can repeat the
// search. `paths` then names that file.
[[nodiscard]] ErrorOr<void> KeepIfStream(const ClusterPlan& plan, const std::string& directory,
                                         std::vector<std::string>& paths);

// Prints a note for each part of the plan that will not have its likely intended effect.
// `is_brief`: without the list of replaced agents.
void SayNotes(const ClusterPlanFile& file, const Builds& builds, bool is_brief = false);

}  // namespace tools
}  // namespace cmapsim
