// Starts a service before the check, to find out which features it has.
//
//   auto probed = LiveTarget::Probe(spec);
//   if (!probed) ...                     // it did not start: why, with its last lines of output
//   probed->transports                   // {Transport::kSocket}
//   probed->not_offered                  // {"the statistics"}
//
// A live worker runs the service as it does for the cases: in a world, or on the real clock in
// namespaces.
#pragma once

#include <string>
#include <vector>

#include "sim/core/error_or.h"
#include "sim/plan/plan.h"
#include "sim/world/corosync/local/daemon.h"

namespace cmapsim {
inline namespace targets {

// The transports that a service accepts, the features that it lacks, and its version.
struct ProbedService {
  std::vector<Transport> transports;
  std::vector<std::string> not_offered;  // service_offer.h
  std::string version;                   // as `COMMAND --version` prints it; empty: unknown
};

// Starts the service, tries its transports and features with the libcmap `library`, and stops it.
// Only a live worker may call this, inside its world or sandbox.
[[nodiscard]] ErrorOr<ProbedService> ProbeService(const DaemonOptions& options,
                                                  const std::string& library);

}  // namespace targets
}  // namespace cmapsim
