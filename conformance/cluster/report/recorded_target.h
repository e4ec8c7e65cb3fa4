// The record of a search of clusters, whose cases are runs. The released format lists it among the
// targets of checks, so this type holds either, and its `clusters` is empty for a check.
#pragma once

#include <vector>

#include "conformance/cluster/report/cluster_tally.h"
#include "conformance/report/record/recorded_check.h"

namespace cmapsim {
inline namespace report {

// The results of one search of clusters, or of one target of a check, as a result file has them.
struct RecordedTarget : RecordedCheck {
  bool has_ids = true;  // the earliest files of clusters have no "ids"
  // For clusters, the results, situations, causes and plans follow from this (cluster_layout.h).
  ClusterTally clusters = {};
};

[[nodiscard]] inline bool IsClusterRecord(const RecordedCheck& record) {
  return record.target.service == "cluster";
}

// Completes a record with all that follows from its counts and findings, such as the exit status.
[[nodiscard]] RecordedTarget Concluded(RecordedTarget record);
// Adds up the counts and findings of the shards of one search.
[[nodiscard]] RecordedTarget SumOfShards(std::vector<RecordedTarget> shards);

}  // namespace report
}  // namespace cmapsim
