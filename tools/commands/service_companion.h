// Runs cmapsim's CMAP service as a helper process (*companion*) beside the programs in a sandbox.
//
//   const auto isolation = Isolation::Enter({.companion = ServiceCompanion({.plan = plan})});
#pragma once

#include <functional>
#include <string>

#include "sim/service/server/planned_service.h"

namespace cmapsim {
inline namespace tools {

// Returns a function that starts the service, calls `ready`, and serves until SIGTERM. The sandbox
// calls it in a process of its own (isolation.h).
[[nodiscard]] inline auto ServiceCompanion(const server::PlannedServiceOptions& options) {
  return [options](const std::function<void(const std::string& problem)>& ready) {
    server::PlannedService service(options);
    const auto begun = service.Start();
    ready(begun ? "" : begun.error());
    if (begun) static_cast<void>(service.Run());
  };
}

}  // namespace tools
}  // namespace cmapsim
