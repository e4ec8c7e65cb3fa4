// The record of a search of clusters, whose cases are runs. The released format lists it among the
// targets of checks, so this type holds either, and its `clusters` is empty for a check.
#pragma once

#include <vector>

#include "conformance/cluster/report/cluster_tally.h"
#include "conformance/report/results/recorded_check.h"

namespace cmapsim {
inline namespace report {

struct RecordedTarget : RecordedCheck {
  bool has_ids = true;  // the earliest files of clusters have no "ids"
  // For clusters, the results, situations, causes and plans follow from this (cluster_layout.h).
  ClusterTally clusters = {};
};

[[nodiscard]] inline bool IsClusterRecord(const RecordedCheck& record) {
  return record.target.service == "cluster";
}

// As for a check (recorded_check.h, shards/merge.h).
[[nodiscard]] RecordedTarget Concluded(RecordedTarget record);
[[nodiscard]] RecordedTarget SumOfShards(std::vector<RecordedTarget> shards);

}  // namespace report
}  // namespace cmapsim
