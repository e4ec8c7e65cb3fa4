// Finds a program, and makes the specification of its world.
//
//   const auto prepared = PrepareWorld({.program = {"sleep", "3600"}}, plan);
//   RunWorld(prepared->spec, std::cref(plan));
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "sim/core/error_or.h"
#include "sim/plan/plan.h"
#include "sim/world/world_spec.h"

namespace cmapsim {
inline namespace programs {

// What the user wants to run in a world: the program, its environment, and which corosync.
struct WorldOptions {
  std::string plan_file;
  std::vector<std::string> variables;          // "NAME=value"
  std::vector<std::string> program;            // with its arguments
  std::optional<CorosyncSetup> corosync = {};  // none: the simulated service
};

// The specification of a world that is ready to run, with notes about its program.
struct PreparedWorld {
  WorldSpec spec;
  std::vector<std::string> told;  // notes for the user on what will not work
  bool has_sanitizer = false;
};

// Makes the world's specification. Fails if the program or the daemon cannot carry out the plan.
[[nodiscard]] ErrorOr<PreparedWorld> PrepareWorld(const WorldOptions& options, const Plan& plan);

}  // namespace programs
}  // namespace cmapsim
