// How long the nodes of a run were without a working membership: from the moment at which a daemon
// gave one up, until its services had synchronised in another one.
//
//   FormatOutages(trace) == "longest time without a working membership: alpha beta 3.6 s"
#pragma once

#include <string>

#include "conformance/cluster/judge/results/cluster_trace.h"

namespace cmapsim {
inline namespace cluster {

// A line with the longest such time. Empty: no daemon has given a membership up since the forming.
[[nodiscard]] std::string FormatOutages(const ClusterTrace& trace);

// Formats a duration in seconds, rounded to a tenth: "3.6 s".
[[nodiscard]] std::string FormatTenths(Nanos duration);

}  // namespace cluster
}  // namespace cmapsim
