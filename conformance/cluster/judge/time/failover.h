// What knet's redundant links promise when some of them are cut in a stable cluster.
//
//   FailoverAfter({.at = now, .longest_token = token}, plan, conditions, cluster)
#pragma once

#include <cstdint>

#include "conformance/cluster/judge/time/conditions.h"

namespace cmapsim {
inline namespace cluster {

// From the weakest promise to the strongest.
enum class Failover : uint8_t {
  kNotPromised,
  kKeepsMembers,     // the token may be lost before knet gives the link up, but no member is
  kKeepsMembership,  // a token that is sent again comes in time
};

struct LinkCut {
  Nanos at = 0;             // the links that are silent from this time on belong to the cut
  Nanos steady_since = 0;   // since then no daemon has started, stood still or reloaded
  Nanos longest_token = 0;  // of the run; knet's pings may be derived from an earlier `token`
  bool had_delays = false;  // a slow link or a pause may have delayed the answers to pings
};

[[nodiscard]] Failover FailoverAfter(const LinkCut& cut, const ClusterPlan& plan,
                                     const Conditions& conditions, const ObservedCluster& cluster);

}  // namespace cluster
}  // namespace cmapsim
