// The table of what a cluster does at each single failure.
//
//   FormatFailureTable({RowOfFailure("alpha dies", trace)}, 80)
#pragma once

#include <string>
#include <vector>

#include "conformance/cluster/cluster_trace.h"

namespace cmapsim {
inline namespace cluster {

struct FailureRow {
  std::string failure;
  std::string course;  // what happened
  std::string outage;
  std::string verdict;
};

// `findings`: those of the trace that count.
[[nodiscard]] FailureRow RowOfFailure(const std::string& failure, const ClusterTrace& trace,
                                      const std::vector<ClusterFinding>& findings);
[[nodiscard]] std::string FormatFailureTable(const std::vector<FailureRow>& rows, size_t width);

}  // namespace cluster
}  // namespace cmapsim
