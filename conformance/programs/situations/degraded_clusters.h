// Starts a program in the states of a real cluster in which corosync's tools print other lines, and
// its map has other keys. Steps of the plan make each state before the program starts, so a
// finding needs no other configuration. JudgeOtherStart (other_keys.h) judges these trials.
#pragma once

#include <vector>

#include "conformance/programs/trials/trials.h"

namespace cmapsim {
inline namespace programs {

// Beside the real corosync, adds four trials: without quorum, with a dead link, with a quorum
// device, and without node names. DegradationOf (trials.h) knows each by its first key.
void AddDegradedClusters(const Baseline& baseline, std::vector<Trial>& trials);

}  // namespace programs
}  // namespace cmapsim
