// The released format gives a search of clusters the layout of a check: it spreads the runs of a
// clause over "results" and "situations", and a finding over "causes", "plans" and "ids". Only this
// file knows that. Searches, merges and comparisons have whole findings in `clusters`.
#pragma once

#include <vector>

#include "conformance/cluster/report/recorded_target.h"

namespace cmapsim {
inline namespace report {

// Derives the target and the lists of a check from the identity and from `clusters`.
void FillClusterLayout(RecordedTarget& record);
// The list "ids" of a result file: the findings, and then the ids that only the old results have.
[[nodiscard]] std::vector<ClusterFinding> ListOfIds(const ClusterTally& tally);
// The reverse of FillClusterLayout and ListOfIds. Files of earlier versions have no `ids`.
void ReadClusterLayout(const std::vector<ClusterFinding>& ids, RecordedTarget& record);

}  // namespace report
}  // namespace cmapsim
