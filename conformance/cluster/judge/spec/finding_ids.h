// Checks patterns of the ids of findings, so that a mistyped one in --clause or `allow` is noticed.
//
//   CheckIdGlob("resource.place/vipp", &plan).error()   // ... did you mean "resource.place/vip"?
#pragma once

#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "conformance/cluster/judge/results/cluster_trace.h"
#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace cluster {

// The name of the command's program in an id: its first word that names one, without a directory.
[[nodiscard]] std::string ProgramIn(std::string_view command);

// Fails if the glob can match no finding of the plan. Without a plan, any name of a resource, a
// program or an oracle is accepted.
[[nodiscard]] ErrorOr<void> CheckIdGlob(const std::string& glob, const ClusterPlan* plan);

// Adds the ids of the run's findings, including those that the plan allows.
void AddIdsOfRun(const ClusterTrace& trace, std::set<std::string>& ids);
// Notes on `clause`, and on each glob of `allow`, if it names a function and matches none of the
// ids `seen`. Only a run can show that the name of a function is right.
[[nodiscard]] std::vector<std::string> NotesOnUnmatched(const std::string& clause,
                                                        const ClusterPlan& plan,
                                                        const std::set<std::string>& seen);

}  // namespace cluster
}  // namespace cmapsim
