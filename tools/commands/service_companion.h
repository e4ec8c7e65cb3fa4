// Runs cmapsim's CMAP service as a helper process (*companion*) beside the programs in a sandbox.
//
//   const ServiceCompanion service({.plan = plan});
//   const auto isolation = Isolation::Enter({.companion = std::cref(service)});
//   ...                                           // a program runs
//   if (const auto intact = service.Check(); !intact) return FailWith(intact.error());
#pragma once

#include <functional>
#include <string>

#include "sim/core/error_or.h"
#include "sim/core/machine/memory_file.h"
#include "sim/service/server/planned_service.h"

namespace cmapsim {
inline namespace tools {

class ServiceCompanion {
 public:
  explicit ServiceCompanion(server::PlannedServiceOptions options);

  // Starts the service, calls `ready`, and serves until SIGTERM. The sandbox calls it in a process
  // of its own (isolation.h).
  void operator()(const std::function<void(const std::string& problem)>& ready) const;
  // Fails if the service has had an internal error. A program's result then means nothing.
  [[nodiscard]] ErrorOr<void> Check() const;

 private:
  server::PlannedServiceOptions options_;
  MemoryFile file_{"cmapsim-service-error"};
  char* message_;  // shared with the service's processes
};

}  // namespace tools
}  // namespace cmapsim
