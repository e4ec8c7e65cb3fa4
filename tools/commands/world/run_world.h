// cmapsim run: runs a program and all its children on one virtual clock.
//
//   const auto prepared = PrepareWorld({.program = {"sleep", "3600"}}, plan);
//   RunInWorld(prepared->start);
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "sim/core/error_or.h"
#include "sim/plan/plan.h"
#include "tools/commands/command_line.h"
#include "tools/commands/world/real_corosync.h"
#include "tools/commands/world/world_run.h"

namespace cmapsim {
inline namespace tools {

// --corosync and --config.
void AddCorosyncOptions(CommandLine& line, RealCorosyncOptions& options);

struct WorldOptions {
  std::string plan_file;
  std::vector<std::string> variables;  // "NAME=value"
  std::vector<std::string> program;    // with its arguments
  RealCorosyncOptions corosync = {};   // an empty build: the simulated service
};

struct PreparedWorld {
  WorldStart start;
  std::shared_ptr<RealCorosync> corosync;  // that of `start`
  std::vector<std::string> told;           // what the program cannot have there
  bool has_sanitizer = false;
};

// Finds the program and the daemon. Fails if one of them cannot carry out the plan.
[[nodiscard]] ErrorOr<PreparedWorld> PrepareWorld(const WorldOptions& options, const Plan& plan);

}  // namespace tools
}  // namespace cmapsim
