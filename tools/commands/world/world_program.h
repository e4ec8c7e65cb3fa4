// Runs one program many times, each time in a new world: for searches in programs with children,
// and beside the real corosync.
//
//   WorldProgram program(*prepared, *Worlds::Make(), bounds);
//   const auto outcome = program.Run(plan);
#pragma once

#include <memory>
#include <utility>

#include "conformance/programs/outcome.h"
#include "conformance/targets/memory_file.h"
#include "sim/core/error_or.h"
#include "tools/commands/program/served_program.h"
#include "tools/commands/search/written_files.h"
#include "tools/commands/world/run_world.h"
#include "tools/commands/world/world_run.h"

namespace cmapsim::inline tools {

class WorldProgram : public ProgramRunner {
 public:
  WorldProgram(PreparedWorld prepared, std::unique_ptr<Worlds> worlds, const ServedBounds& bounds);

  [[nodiscard]] ErrorOr<ProgramOutcome> Run(const Plan& plan) override;

 private:
  PreparedWorld prepared_;
  std::unique_ptr<Worlds> worlds_;
  MemoryFile output_{"cmapsim-output"};
  MemoryFile errors_{"cmapsim-errors"};
  WrittenFiles files_;
};

}  // namespace cmapsim::tools
