// What the first process of a world is told of a cluster.
//
//   DecodeScenario(EncodeScenario(scenario)).plan.steps == scenario.plan.steps
#pragma once

#include <array>
#include <string>
#include <string_view>

#include "sim/cluster/plan/cluster_plan.h"
#include "sim/core/time.h"

namespace cmapsim {
inline namespace plan {

// Between two looks of the first process at what wakes nobody: the probes, and the files of `once`.
inline constexpr Nanos kClusterTick = 50 * kMillisecond;

// What follows from the timeouts in corosync.conf.
struct Timing {
  Nanos token = 0;     // after so long a node notices that the token is lost
  Nanos detect = 0;    // and after so long it goes on without the silent nodes
  Nanos patience = 0;  // for the cluster to form, and to come back
};

struct ClusterScenario {
  ClusterPlan plan;
  Timing timing;
  // The first build, and the other one.
  std::array<std::string, 2> daemons;
  std::array<std::string, 2> libraries;
  Nanos device_poll = 0;  // how often the device of the model `cmapsim` polls; 0: there is none
  bool needs_certificates = false;  // the quorum device has TLS
  // For builds with --coverage: the library to preload, and the directory for their counters.
  std::string coverage_library = {};
  std::string coverage_directory = {};
};

[[nodiscard]] std::string EncodeScenario(ClusterScenario scenario);
// The bytes must be those of EncodeScenario. What only the judge needs is not among them.
[[nodiscard]] ClusterScenario DecodeScenario(std::string_view bytes);

}  // namespace plan
}  // namespace cmapsim
