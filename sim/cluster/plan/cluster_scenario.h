// The input of the first process, which starts a simulated cluster and executes its plan.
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

// The durations that follow from the timeouts in corosync.conf.
struct Timing {
  Nanos token = 0;     // after so long a node notices that the token is lost
  Nanos detect = 0;    // and after so long it goes on without the silent nodes
  Nanos patience = 0;  // for the cluster to form, and to come back
};

// A plan, with the builds of corosync and all else that the first process needs to run it.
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

// Serialises the scenario, without the fields that only the judge needs.
[[nodiscard]] std::string EncodeScenario(ClusterScenario scenario);
// The reverse of EncodeScenario, from which the bytes must come.
[[nodiscard]] ClusterScenario DecodeScenario(std::string_view bytes);

}  // namespace plan
}  // namespace cmapsim
