// A page that shows runs of clusters: a lane for each node, over virtual time. It is one file, and
// has no script.
#pragma once

#include <string>
#include <vector>

#include "conformance/cluster/cluster_trace.h"

namespace cmapsim {
inline namespace cluster {

struct ShownRun {
  std::string title;
  std::string replay;  // a command; may be empty
  ClusterTrace trace;
};

// `remarks` stand above the runs.
[[nodiscard]] std::string FormatClusterPage(const std::vector<std::string>& remarks,
                                            const std::vector<ShownRun>& runs);

}  // namespace cluster
}  // namespace cmapsim
