// The service of a program: --corosync[=BUILD] and --config=FILE.
#pragma once

#include <optional>
#include <string>

#include "sim/core/error_or.h"
#include "sim/world/corosync/setup.h"
#include "tools/commands/core/command_line.h"

namespace cmapsim {
inline namespace tools {

struct RealCorosyncOptions {
  std::string build;          // a program, a directory, or kMachinesCorosync
  std::string configuration;  // a file; empty: a cluster of one node

  // As options of a printed command, each after a blank, for any directory.
  [[nodiscard]] std::string Words() const;
};

void AddCorosyncOptions(CommandLine& line, RealCorosyncOptions& options);

// Without --corosync, makes the file of --config the plan's cluster. The plans of findings then
// have it, so Words omits the option.
[[nodiscard]] ErrorOr<void> AddSimulatedCluster(const RealCorosyncOptions& options, Plan& plan);

// Finds the build of corosync and reads its configuration, or fails. Returns nothing without
// --corosync: the service is then the simulated one.
[[nodiscard]] ErrorOr<std::optional<CorosyncSetup>> SetupOf(const RealCorosyncOptions& options);

}  // namespace tools
}  // namespace cmapsim
