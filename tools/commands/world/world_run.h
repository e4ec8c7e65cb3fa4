// Runs a program in a world (sim/kernel/shared/memory.h), with the simulated CMAP service beside it.
//
//   const auto run = RunInWorld({.plan = plan, .program = "/bin/sh", .arguments = {"sh"}});
//   run->ending == "exit 0";
//
// The processes are real. They are killed when the run or this process ends, and their files in
// /dev/shm are removed.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "conformance/targets/memory_file.h"
#include "sim/core/error_or.h"
#include "sim/plan/plan.h"
#include "sim/world/making/new_world.h"
#include "tools/commands/isolation/isolation.h"
#include "tools/commands/program/program_run.h"
#include "tools/commands/program/run_bounds.h"
#include "tools/commands/world/real_corosync.h"
#include "tools/commands/world/world_folder.h"
#include "tools/commands/world/world_snapshot.h"

namespace cmapsim {
inline namespace tools {

[[nodiscard]] inline bool StrikesCorosync(const Fault& fault) {
  return std::string_view(fault.process.data()) == "corosync";
}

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
  // Gets the trace so far, many times a second. If it returns false, the run is stopped.
  std::function<bool(std::string_view)> follows = {};
  // For searches.
  bool takes_notes = false;   // and saves the machine's files before the program changes them
  bool runs_alone = true;     // false: the run fails before the program changes such a file
  uint64_t idle_limit = 0;    // calls without a wait and without data; 0: none
  uint64_t memory_limit = 0;  // bytes, for each process of the program; 0: none
  int output = -1;            // descriptors for standard output and error; -1: this process's
  int errors = -1;
  std::vector<std::pair<int, int>> descriptors = {};  // more, each with its number in the program
};

struct WorldRun {
  ProgramRun run;
  std::string log;    // a line for each system call
  std::string notes;  // as in sim/kernel/shared/program_state.h, without keys and trackers
  int crash = 0;      // the signal by which a process of the program has crashed first
  Obstacle obstacle = {};
};

// Runs one world after the other. Several of these can run at once, each on a thread of its own.
class Worlds {
 public:
  // Call this while the command has one thread. The worlds of the nth `job` keep to the nth
  // processor; -1: to the one on which they begin.
  [[nodiscard]] static ErrorOr<std::unique_ptr<Worlds>> Make(int job = -1);

  // Fails if the world could not begin, or if the program made a call that worlds do not know.
  [[nodiscard]] ErrorOr<WorldRun> Run(const WorldStart& start);

  // Runs a world up to a place, and keeps it there (sim/kernel/snapshot/snapshot.h). Its plan must
  // have no fault that strikes. Returns the run if it has ended instead: `obstacle` says why.
  [[nodiscard]] ErrorOr<std::optional<WorldRun>> TakeSnapshot(const WorldStart& start,
                                                              SnapshotPlace place,
                                                              const std::string& function);
  // Null: there is none, or the last run has lost it.
  [[nodiscard]] const WorldSnapshot* snapshot() const { return snapshot_.get(); }
  [[nodiscard]] const std::string& folder() const { return folder_->path(); }
  // Ends the snapshot's processes.
  void End();
  // Like Run, from the snapshot. Only the plan and its bound of time may be other ones.
  // Returns nothing if the run before has lost the snapshot after all.
  [[nodiscard]] ErrorOr<std::optional<WorldRun>> RunFromSnapshot(const WorldStart& start);
  // What the last run has saved: saved_files.h.
  [[nodiscard]] int saved_files() const { return saved_.fd(); }

 private:
  Worlds() = default;
  [[nodiscard]] ErrorOr<void> Begin(const WorldStart& start, SnapshotPlace place = {},
                                    const std::string& function = {});
  // Nothing: the snapshot is taken.
  [[nodiscard]] ErrorOr<std::optional<WorldRun>> Await(const WorldStart& start);

  std::string kernel_;
  std::string first_;
  int processor_ = -1;
  bool used_ = false;
  bool lives_ = false;  // the world's processes
  std::unique_ptr<NewWorld> made_;
  std::unique_ptr<MemoryFile> log_;
  MemoryFile saved_{"cmapsim-saved"};
  World* world_ = nullptr;
  std::unique_ptr<WorldSnapshot> snapshot_;
  std::unique_ptr<WorldFolder> folder_;
  std::unique_ptr<Isolation> isolation_;  // ends before the folder is removed
};

[[nodiscard]] ErrorOr<WorldRun> RunInWorld(const WorldStart& start);

}  // namespace tools
}  // namespace cmapsim
