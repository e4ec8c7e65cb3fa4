// The schema of a cluster's plan and its page of the manual, from the rows that the parser uses.
#pragma once

#include <string>

namespace cmapsim {
inline namespace cluster {

[[nodiscard]] std::string ClusterSchema();
[[nodiscard]] std::string ClusterPlansPage();

}  // namespace cluster
}  // namespace cmapsim
