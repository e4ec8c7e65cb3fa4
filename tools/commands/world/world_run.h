// Runs a program in a world (sim/world/world.h), with the simulated CMAP service beside it.
//
//   const auto run = RunInWorld({.plan = plan, .program = "/bin/sh", .arguments = {"sh"}});
//   run->ending == "exit 0";
//
// The processes are real. They are killed when the run or this process ends, and their files in
// /dev/shm are removed.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "sim/core/error_or.h"
#include "sim/plan/plan.h"
#include "tools/commands/isolation/isolation.h"
#include "tools/commands/program/program_process.h"
#include "tools/commands/program/run_bounds.h"
#include "tools/commands/world/real_corosync.h"
#include "tools/commands/world/world_folder.h"

namespace cmapsim::inline tools {

struct WorldStart {
  Plan plan;
  std::string program;                 // a path
  std::vector<std::string> arguments;  // argv[0] is the first
  std::vector<std::string> variables;  // the whole environment
  RunBounds bounds;
  bool logs = false;
  const RealCorosync* corosync = nullptr;  // null: the simulated service
  bool is_client = true;                   // its calls of the C library are counted, if they can be
  bool traces = false;                     // the trace has the program's calls
  bool lists_calls = false;                // and numbers them, as `nth` of a fault does
  bool own_input = false;                  // the plan's `input` steps are the standard input
  bool dump_keys = false;                  // ProgramRun has the service's keys at the end
  bool real_time = false;                  // virtual time passes no faster than real time
  // For searches.
  bool takes_notes = false;
  uint64_t idle_limit = 0;    // calls without a wait and without data; 0: none
  uint64_t memory_limit = 0;  // bytes, for each process of the program; 0: none
  int output = -1;            // descriptors for standard output and error; -1: this process's
  int errors = -1;
};

struct WorldRun {
  ProgramRun run;
  std::string log;    // a line for each system call
  std::string notes;  // as in sim/host/process/run_notes.h, without keys and trackers
  int crash = 0;      // the signal by which a process of the program has crashed first
};

// Runs one world after the other. Several of these can run at once, each on a thread of its own.
class Worlds {
 public:
  // Call this while the command has one thread. The worlds of the nth `job` keep to the nth
  // processor; -1: to the one on which they begin.
  [[nodiscard]] static ErrorOr<std::unique_ptr<Worlds>> Make(int job = -1);

  // Fails if the world could not begin, or if the program made a call that worlds do not know.
  [[nodiscard]] ErrorOr<WorldRun> Run(const WorldStart& start);

 private:
  Worlds() = default;

  std::string starter_;
  std::string first_;
  int processor_ = -1;
  bool used_ = false;
  std::unique_ptr<WorldFolder> folder_;
  std::unique_ptr<Isolation> isolation_;  // ends before the folder is removed
};

[[nodiscard]] ErrorOr<WorldRun> RunInWorld(const WorldStart& start);

}  // namespace cmapsim::tools
