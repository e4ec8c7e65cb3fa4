// --gdb and --core: stops the world of a program or a cluster, and gives a process to gdb.
//
//   auto debugger = Debugger::Make(options);
//   auto used = debugger->UseProgram(spec, plan);
//   auto stopped = debugger->Repeat([&] { result = RunWorld(spec, plan); });   // for each `rewind`
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "conformance/debug/crash_keeper.h"
#include "sim/core/error_or.h"
#include "sim/plan/plan.h"
#include "sim/world/stops/watcher.h"
#include "sim/world/world_spec.h"
#include "tools/commands/core/command_line.h"
#include "tools/commands/debug/debug_place.h"
#include "tools/commands/debug/gdb_session.h"

namespace cmapsim {
inline namespace tools {

// The values of --gdb and --core. Empty: not given.
struct DebugOptions {
  std::string place;
  std::string core;

  [[nodiscard]] bool any() const { return !place.empty() || !core.empty(); }
};
void AddDebugOptions(CommandLine& line, DebugOptions& options);

// What the debugger must know about a cluster's run, taken from a first run without gdb.
struct DebuggedCluster {
  std::string daemon;  // the name of its program
  Nanos formed = 0;    // the times that people see count from here
  // Turns the places that only its trace knows into times.
  GdbSession::Resolver resolve;
  CrashLog crashes = {};
};

// Watches a world, and stops it at the chosen place to attach gdb or to take a core dump.
class Debugger : public WorldWatcher {
 public:
  explicit Debugger(DebugOptions options);
  [[nodiscard]] static ErrorOr<std::unique_ptr<Debugger>> Make(const DebugOptions& options);

  // One of these says what runs. The plan must live as long as this object.
  [[nodiscard]] ErrorOr<void> UseProgram(WorldSpec& spec, const Plan& plan);
  [[nodiscard]] ErrorOr<void> UseCluster(DebuggedCluster cluster);

  // As GdbSession::Repeat, and then writes the core.
  [[nodiscard]] ErrorOr<void> Repeat(const std::function<void()>& run);

  // The run is being ended, and what it says about that is of no use.
  [[nodiscard]] bool is_rewinding() const { return session_.is_rewinding(); }

  StopRequest Request() override;
  void OnStop(WorldStop& stop) override;
  bool GoesOn(const WorldMoment& moment) override { return session_.GoesOn(moment); }

 private:
  struct Core {
    std::string program;
    std::string bytes;
  };

  [[nodiscard]] const DebugStop& place() const { return session_.place(); }
  [[nodiscard]] bool MatchesPlace(const StoppedThread& thread) const;
  [[nodiscard]] bool IsCrash(const StoppedThread& thread);
  [[nodiscard]] bool IsRequestedStop(const WorldStop& stop);
  [[nodiscard]] ErrorOr<StoppedThread> ChooseThread(const WorldStop& stop) const;
  [[nodiscard]] static ErrorOr<Core> ReadCore(const WorldStop& stop);
  [[nodiscard]] ErrorOr<void> WriteCore() const;

  const DebugOptions options_;
  std::optional<DebuggedCluster> cluster_;
  GdbSession session_;
  MemoryFile no_input_{"cmapsim-no-input"};
  CrashLog crashes_;                    // of a whole run
  std::function<void()> find_crashes_;  // empty: they are known
  CrashLog so_far_;
  CrashKeeper<ErrorOr<Core>> core_;
  bool only_counts_lines_ = false;
};

}  // namespace tools
}  // namespace cmapsim
