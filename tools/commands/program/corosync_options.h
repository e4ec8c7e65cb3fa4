// The real corosync as the service of a program: --corosync[=BUILD] and --config=FILE.
#pragma once

#include <optional>
#include <string>

#include "sim/core/error_or.h"
#include "sim/corosync/setup.h"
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

// Nothing: the service is the simulated one. Fails if there is no such build, or if the
// configuration cannot be read.
[[nodiscard]] ErrorOr<std::optional<CorosyncSetup>> SetupOf(const RealCorosyncOptions& options);

}  // namespace tools
}  // namespace cmapsim
