// Reads a cluster's plan from the user's files, and warns about parts that will have no effect.
//
//   const auto file = ReadClusterPlan({"a.yaml"}, builds);
//   PrintNotes(*file, builds, ClusterPlanUse::kAsWritten);
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "conformance/cluster/plan/plan_source.h"
#include "conformance/cluster/run/cluster_run.h"
#include "sim/cluster/plan/cluster_plan.h"
#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace tools {

// A cluster's plan, with the files and lines that it came from.
struct ClusterPlanFile {
  ClusterPlan plan;
  PlanSource source;
  bool lacks_plan = false;              // the user has given no plan
  std::vector<std::string> notes = {};  // on the CIB
};
// Reads one plan, or makes one from the files of a real cluster: its corosync.conf, and perhaps its
// CIB and the settings of its sbd. A plan that seems to start its own quorum device runs once, to
// see whether it does.
[[nodiscard]] ErrorOr<ClusterPlanFile> ReadClusterPlan(std::vector<std::string> paths,
                                                       const ErrorOr<Builds>& builds);

// A plan that came from a pipe is written into `directory`, so that a command can repeat the
// search. `paths` then names that file.
[[nodiscard]] ErrorOr<void> SavePlanIfReadFromStream(const ClusterPlan& plan,
                                                     const std::string& directory,
                                                     std::vector<std::string>& paths);

// Whether a node or a step has `build: other`, the second build of corosync (--other).
[[nodiscard]] bool NeedsOtherBuild(const ClusterPlan& plan);

// Fails if the glob of --clause can match no finding of the plan.
[[nodiscard]] ErrorOr<void> CheckSelectedIds(const std::string& glob, const ClusterPlan& plan);

// Prints each note on standard error, and returns whether there are any.
bool PrintNotes(const std::vector<std::string>& notes);

// How a command runs the plan: as written, with generated steps added, or as the base of the table
// of failures (each_failure.h). A brief table has no list of replaced agents.
enum class ClusterPlanUse : uint8_t { kAsWritten, kExtended, kTable, kBriefTable };
// Prints a note for each part of the plan that will not have its likely intended effect. Returns
// whether one has no effect at all, for which --strict gives the status 2.
bool PrintNotes(const ClusterPlanFile& file, const Builds& builds, ClusterPlanUse use);

inline constexpr char kNotesAreStrict[] =
    "--strict: a setting or a part of the plan has no effect; see the notes above";
// Says what of the environment does not reach the builds, and what sanitizers cannot see.
void PrintNotesOnBuilds(const Builds& builds);

}  // namespace tools
}  // namespace cmapsim
