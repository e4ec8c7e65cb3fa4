// The results of a search of clusters as a record of a result file, and as JUnit XML.
//
//   FormatJson({RecordOfClusters(results, identity)});
//   MergeClusters({shard_1, shard_2}, /*incomplete=*/"").outcome.line;   // "1 finding in 48 runs"
#pragma once

#include <string>
#include <vector>

#include "conformance/cluster/shown/results.h"
#include "conformance/report/results/result_file.h"

namespace cmapsim {
inline namespace cluster {

// The first file of `identity` is the daemon.
[[nodiscard]] RecordedTarget RecordOfClusters(const ClusterResults& results,
                                              const Identity& identity);
// As the functions of conformance/report/shards/merge.h.
[[nodiscard]] RecordedTarget MergeClusters(const std::vector<RecordedTarget>& shards,
                                           const std::string& incomplete);
// A test case for each clause.
[[nodiscard]] std::string JunitOfClusters(const ClusterResults& results, const Identity& identity);

}  // namespace cluster
}  // namespace cmapsim
