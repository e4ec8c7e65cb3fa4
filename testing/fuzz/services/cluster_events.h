// Carries out the cluster actions of an input (inputs/cluster_actions.h), each at its time.
#pragma once

#include <corosync/cpg.h>

#include <span>
#include <string>

#include "sim/core/time.h"
#include "testing/fuzz/inputs/cluster_actions.h"

namespace cmapsim {
inline namespace fuzz {

// Call this before each run. It resets all of the other services.
void ResetServices();
// Call this once in each run, before the program starts. The actions must outlive the run.
void BeginClusterActions(std::span<const ClusterAction> actions);
// Undoes their effect now, and repeats them from a second later on. Returns how long that takes.
Nanos RepeatClusterActions(std::span<const ClusterAction> actions);
// Call this when the program has joined a group, because peers may have joined it before.
void NameGroupsInRecordedSteps();
// Keeps the latest messages of each group, for peers to copy.
void RememberMessageOfProgram(const cpg_name& group, std::string message);
// Whether the program has received a message in this run that it has not sent itself in that form.
[[nodiscard]] bool HasReceivedForeignMessage();

}  // namespace fuzz
}  // namespace cmapsim
