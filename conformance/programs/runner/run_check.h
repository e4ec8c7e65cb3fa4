// Checks each run of a program with a command of the user's: --check=COMMAND.
//
//   RunCheck check("grep -q ready \"$CMAPSIM_OUTPUT\"", host);
//   check.Of(run, directory) == "the check ended with status 1";
//
// A shell runs the command with these variables:
//   CMAPSIM_OUTPUT, CMAPSIM_ERRORS   files: what the program printed
//   CMAPSIM_KEYS                     the service's map at the end, a line "KEY TYPE:VALUE" for each
//   CMAPSIM_TRACE                    the run, with the interposed calls
//   CMAPSIM_ENDING                   how it ended: "exit 0"
// The files are in memory. They are there until the command ends.
//
// The shell is in a world of its own, which goes back to a snapshot for each run.
#pragma once

#include <array>
#include <memory>
#include <string>

#include "conformance/programs/runs/outcome.h"
#include "sim/core/machine/memory_file.h"
#include "sim/world/sandboxed/sandbox_host.h"

namespace cmapsim {
inline namespace programs {

// Runs the user's --check command on the outcome of each run.
class RunCheck {
 public:
  RunCheck(const std::string& command, std::shared_ptr<SandboxHost> host);

  // Call this right after the run. The command sees the files that the run left in its world's
  // `directory` (empty: none). Returns what is wrong; empty: the command's status is 0.
  [[nodiscard]] std::string Of(const ProgramOutcome& run, const std::string& directory);

 private:
  [[nodiscard]] ErrorOr<void> Start(const SnapshotSpec& snapshot, const std::string& directory);
  [[nodiscard]] ErrorOr<RunResult> Run(const std::string& directory);

  std::array<MemoryFile, 5> files_ = {MemoryFile("cmapsim-output"), MemoryFile("cmapsim-errors"),
                                      MemoryFile("cmapsim-keys"), MemoryFile("cmapsim-trace"),
                                      MemoryFile("cmapsim-ending")};
  MemoryFile said_{"cmapsim-check"};
  Plan plan_;
  WorldSpec spec_;
  std::shared_ptr<SandboxHost> host_;
  std::unique_ptr<World> world_;
  int snapshots_ = 0;  // attempts to take a snapshot
};

}  // namespace programs
}  // namespace cmapsim
