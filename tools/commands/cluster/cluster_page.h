// `cmapsim report` for clusters.
#pragma once

#include <string>
#include <vector>

#include "conformance/cluster/report/picture.h"
#include "conformance/compare/result_file.h"
#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace tools {

// Returns the HTML page that shows these results of cluster searches and these traces.
[[nodiscard]] ErrorOr<std::string> PageOfClusters(const std::vector<ResultFile>& files,
                                                  std::vector<RunOnPage> traces);

}  // namespace tools
}  // namespace cmapsim
