// Starts a service before the check, to find out which features it has.
//
//   auto probed = ProbeService({.command = "python3 cmap_server.py"});
//   if (!probed) ...                     // it did not start: why, with its last lines of output
//   probed->transports                   // {Transport::kSocket}
//   probed->not_offered                  // {"the statistics"}
//
// The service runs in a sandbox of its own. The installed libcmap makes the requests.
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

// Starts the service, tries its transports and features, and stops it.
// The calling process must have one thread.
[[nodiscard]] ErrorOr<ProbedService> ProbeService(const DaemonOptions& options);

}  // namespace targets
}  // namespace cmapsim
