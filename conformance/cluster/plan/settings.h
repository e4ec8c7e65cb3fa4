// What a cluster's corosync.conf means for the time that things take, and for what is promised.
//
//   const ClusterRules rules = RulesOf(plan, text_of_corosync_conf);
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>

#include "sim/cluster/plan/cluster_plan.h"
#include "sim/cluster/plan/cluster_scenario.h"
#include "sim/plan/corosync/configuration_file.h"

namespace cmapsim {
inline namespace cluster {

// The timeouts and the rules of quorum that the judge expects of a cluster. A part is a partition.
struct ClusterRules {
  Timing timing;
  // Why two parts can be quorate by design. Empty: they cannot.
  std::string may_split = {};
  // The options that let half of the nodes or fewer be quorate, for ids: "tie-breaker-last-man".
  std::string options = {};
  bool waits_for_all = false;
  bool by_majority = true;    // a part is quorate if, and only if, it has most of the nodes
  bool whole_quorate = true;  // all nodes together are quorate
  bool one_verdict = true;    // all members of a part are quorate, or none is
  // The settings that only some nodes have, and that can keep two nodes apart.
  std::set<std::string> uneven_keys = {};
  // How many steps come before the first of them. -1: a node has one from the beginning.
  int64_t even_steps = INT64_MAX;
  Nanos device_poll = 0;  // how often the device of the model `cmapsim` polls; 0: there is none
};

// Derives the rules from the nodes' initial corosync.conf, which includes the plan's `corosync`.
[[nodiscard]] ClusterRules RulesOf(const ClusterPlan& plan, std::string_view configuration);

// The longest times in which knet's pings show that a link has come up or gone down.
struct PingTimes {
  Nanos up = 0;
  Nanos down = 0;
};
// Computes the times from `keys`, those of corosync.conf, and the token's longest timeout.
[[nodiscard]] PingTimes PingTimesOf(const std::map<std::string, std::string>& keys, Nanos token);

// The address that a machine has on one of the plan's `rings` if the file gives it none there.
[[nodiscard]] std::string UnusedAddress(int node, int ring, bool is_ipv6);

// Whether each address in the sections of a step is known to be that of its machine and ring. A
// machine keeps its addresses, so a link with any other one does not work.
[[nodiscard]] bool HasOnlyOwnAddresses(const ClusterPlan& plan, std::string_view sections);

// Tells whether every corosync 3 lets a reload add, change and remove this key.
[[nodiscard]] bool IsReloadable(std::string_view key);

[[nodiscard]] inline bool HasDisklessSbd(const ClusterPlan& plan) {
  return !plan.sbd.empty() && plan.OfSbd("SBD_DEVICE").empty();
}

}  // namespace cluster
}  // namespace cmapsim
