// Finds the line that a complaint of corosync about its configuration is about.
#pragma once

#include <string>
#include <string_view>

#include "conformance/cluster/judge/verdicts.h"

namespace cmapsim {
inline namespace cluster {

// "a.yaml:7: ", or empty if no line is known. `file`: the corosync.conf that the daemon has read.
[[nodiscard]] std::string PlaceOfComplaint(const ClusterCase& judged, std::string_view file,
                                           std::string_view complaint);

}  // namespace cluster
}  // namespace cmapsim
