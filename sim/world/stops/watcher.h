// Looks at a world while it stands still (sim/world/kernel/stops.h): for call stacks, cores and
// debuggers.
//
//   class Crashes : public WorldWatcher {
//     StopRequest Request() override { ... request.Add(StopReason::kCrash) ... }
//     void OnStop(WorldStop& stop) override { stop.View(stop.subject()) ... }
//   };
//   spec.watcher = &crashes;
#pragma once

#include <sys/types.h>
#include <sys/ucontext.h>

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/core/error_or.h"
#include "sim/core/time.h"
#include "sim/world/kernel/shared/stop_state.h"

namespace cmapsim {
inline namespace kernel {
struct WorldMemory;
}  // namespace kernel

inline namespace world {

struct WorldFiles;

// Describes one thread of a stopped world.
struct StoppedThread {
  int index = 0;    // in the scheduler
  int process = 0;  // the numbers that programs see
  int number = 0;
  int node = 0;
  std::string program;  // its name, of at most 15 bytes
  std::string node_name;
  bool is_own = false;  // of cmapsim
  bool of_program = false;
  bool waits_for_child = false;
  std::optional<std::pair<int, int>> command = {};  // of a cluster's plan: Source and index
};

// What a debugger or a stack trace needs of a stopped process: its real pid, files and registers.
struct ProcessView {
  struct Registers {
    int number = 0;                               // of the thread in the world
    uint64_t address = 0;                         // of `values` in the process
    std::array<greg_t, REG_RIP + 1> values = {};  // the program's, in the order of a gregset_t
    uint64_t own_data = 0;                        // the register FS, only for a debugger
  };
  pid_t pid = 0;
  std::string program;             // its path
  std::vector<Registers> threads;  // the one that was asked for is the first
  std::string kernel;              // cmapsim's own files in it
  std::string preload;
  int preload_fd = -1;  // by which its dynamic linker knows that one
};

// Where a run is: its virtual time, as StopRequest::at counts it, and its trace so far.
struct WorldMoment {
  Nanos at = 0;
  std::string_view trace;
};

// A watcher's access to a stopped world. It is valid only during WorldWatcher::OnStop.
class WorldStop {
 public:
  WorldStop(WorldMemory& memory, int memory_fd, const WorldFiles& files)
      : memory_(memory), memory_fd_(memory_fd), files_(files) {}

  [[nodiscard]] StopReason reason() const { return state().reason; }
  [[nodiscard]] const StopState& state() const;
  [[nodiscard]] const WorldMemory& memory() const { return memory_; }
  // For the rest of the run.
  [[nodiscard]] StopRequest& request();
  [[nodiscard]] WorldMoment moment() const;
  // The number of the program's first process. 0: there is none.
  [[nodiscard]] int first_process() const;
  [[nodiscard]] StoppedThread subject() const { return ThreadOf(state().subject); }
  [[nodiscard]] std::vector<StoppedThread> Threads() const;
  // The path of its program; of a script, that of the interpreter.
  [[nodiscard]] std::string FileOf(const StoppedThread& thread) const;
  // Fails if Linux does not show the process to this one.
  [[nodiscard]] ErrorOr<ProcessView> View(const StoppedThread& thread) const;

  // A debugger is attached to its process. The world goes on only when the thread does.
  void GiveToDebugger(const StoppedThread& thread);
  void End();

 private:
  friend class WatcherLink;

  [[nodiscard]] StoppedThread ThreadOf(int index) const;

  WorldMemory& memory_;
  int memory_fd_;
  const WorldFiles& files_;
  int holder_ = -1;
};

// The interface of an observer that chooses where a world stops, and is called at each stop.
class WorldWatcher {
 public:
  virtual ~WorldWatcher() = default;
  // Is asked when a run begins.
  [[nodiscard]] virtual StopRequest Request() = 0;
  virtual void OnStop(WorldStop& stop) = 0;
  // Is asked many times a second. False: the run is stopped.
  [[nodiscard]] virtual bool GoesOn(const WorldMoment& /*moment*/) { return true; }
};

[[nodiscard]] WorldMoment MomentOf(const WorldMemory& memory);

}  // namespace world
}  // namespace cmapsim
