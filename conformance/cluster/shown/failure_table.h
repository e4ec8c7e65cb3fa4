// The table of what a cluster does at each single failure.
//
//   FormatFailureTable({RowOfFailure("alpha dies", trace, "*")}, 80)
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "conformance/cluster/clause_results.h"

namespace cmapsim {
inline namespace cluster {

struct FailureRow {
  std::string failure;
  std::string course;  // what happened
  std::string outage;
  std::string verdict;
  bool is_ok = false;
  // Only in a table.
  int64_t number = 0;  // 0: the row without a failure
  bool has_finding = false;
  std::string path = {};  // of its plan
  std::string plan = {};
  std::string replay = {};
};

// `failure`: empty if the run is no row of a table. `glob`: of the ids that count.
[[nodiscard]] FailureRow RowOfFailure(const std::string& failure, const ClusterTrace& trace,
                                      const std::string& glob);
[[nodiscard]] std::string FormatFailureTable(const std::vector<FailureRow>& rows, size_t width);

}  // namespace cluster
}  // namespace cmapsim
