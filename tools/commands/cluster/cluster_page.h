// `cmapsim report` for clusters.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace tools {

// The page for traces of clusters, and for the results of their searches. Nothing: the first file
// is neither.
[[nodiscard]] std::optional<ErrorOr<std::string>> PageOfClusters(
    const std::vector<std::string>& paths);

}  // namespace tools
}  // namespace cmapsim
