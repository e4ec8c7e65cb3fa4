// A cluster's plan as the user gave it.
//
//   const auto file = ReadClusterPlan({"a.yaml"}, builds);
//   SayNotes(*file, builds, ClusterPlanUse::kAsWritten);
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "conformance/cluster/plan_source.h"
#include "conformance/cluster/runner/cluster_run.h"
#include "sim/cluster/plan/cluster_plan.h"
#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace tools {

struct ClusterPlanFile {
  ClusterPlan plan;
  PlanSource source;
  bool lacks_plan = false;              // the user has given no plan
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

[[nodiscard]] bool NeedsOtherBuild(const ClusterPlan& plan);

// Fails if the glob of --clause can match no finding of the plan.
[[nodiscard]] ErrorOr<void> CheckSelectedIds(const std::string& glob, const ClusterPlan& plan);

// Returns whether there are any.
bool SayNotes(const std::vector<std::string>& notes);

// What runs: the plan, the plan with further steps, or the rows of a table. A brief table has no
// list of replaced agents.
enum class ClusterPlanUse : uint8_t { kAsWritten, kExtended, kTable, kBriefTable };
// Prints a note for each part of the plan that will not have its likely intended effect. Returns
// whether one has no effect at all, for which --strict gives the status 2.
bool SayNotes(const ClusterPlanFile& file, const Builds& builds, ClusterPlanUse use);

inline constexpr char kNotesAreStrict[] =
    "--strict: the notes on what has no effect make the status 2";

}  // namespace tools
}  // namespace cmapsim
