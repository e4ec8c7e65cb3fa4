// `cmapsim report` for clusters.
#pragma once

#include <string>
#include <vector>

#include "conformance/cluster/output/picture.h"
#include "conformance/results/result_file.h"
#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace tools {

// The page for the results of searches of clusters, and for traces.
[[nodiscard]] ErrorOr<std::string> PageOfClusters(const std::vector<ResultFile>& files,
                                                  std::vector<RunOnPage> traces);

}  // namespace tools
}  // namespace cmapsim
