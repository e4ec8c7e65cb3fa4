// --gdb and --core: stops a run at a place, and gives one of its processes to gdb.
//
//   auto debugger = Debugger::Make(options);
//   debugger->UseProgram(spec);
//   auto stopped = debugger->Repeat([&] { result = RunWorld(spec, plan); });   // for each `rewind`
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "conformance/targets/worker_process.h"
#include "sim/core/error_or.h"
#include "sim/world/watcher.h"
#include "sim/world/world_spec.h"
#include "tools/commands/command_line.h"
#include "tools/commands/debug/debug_place.h"
#include "tools/commands/debug/gdb_process.h"

namespace cmapsim {
inline namespace tools {

struct DebugOptions {
  std::string place;
  std::string core;

  [[nodiscard]] bool any() const { return !place.empty() || !core.empty(); }
};
void AddDebugOptions(CommandLine& line, DebugOptions& options);

// What a run without gdb has shown of a cluster.
struct DebuggedCluster {
  std::string daemon;  // the name of its program
  Nanos formed = 0;    // the times that people see count from here
  // Turns the places that only its trace knows into times.
  std::function<ErrorOr<DebugPlace>(DebugPlace)> resolve;
};

class Debugger : public WorldWatcher, public WorkerDebugger {
 public:
  [[nodiscard]] static ErrorOr<std::unique_ptr<Debugger>> Make(const DebugOptions& options);

  // One of these says what runs.
  void UseProgram(WorldSpec& spec);
  [[nodiscard]] ErrorOr<void> UseCluster(DebuggedCluster cluster);
  // `trace`: of a run without gdb, at the level that the user sees.
  [[nodiscard]] ErrorOr<void> UsePlan(std::string trace);

  // Calls `run` once, and again after each `rewind`, until gdb has ended. Fails if gdb could not
  // be opened at the place that the option names.
  [[nodiscard]] ErrorOr<void> Repeat(const std::function<void()>& run);

  // The run is being ended, and what it says about that is of no use.
  [[nodiscard]] bool is_rewinding() const { return rewinds_ || !done_; }

  StopRequest Request() override;
  void OnStop(WorldStop& stop) override;
  bool GoesOn(const WorldMoment& moment) override;

  uint64_t Attach(pid_t worker, const std::string& executable) override;
  State Look(std::string_view trace) override;

 private:
  [[nodiscard]] ErrorOr<void> Aim(DebugPlace place);
  [[nodiscard]] bool Fits(const StoppedThread& thread) const;
  [[nodiscard]] bool IsPlace(const WorldStop& stop) const;
  [[nodiscard]] ErrorOr<StoppedThread> Choose(const WorldStop& stop) const;
  [[nodiscard]] ErrorOr<void> Open(WorldStop& stop);
  [[nodiscard]] ErrorOr<void> WriteCore(const WorldStop& stop);
  void Serve(int timeout_ms);
  void Follow(const WorldMoment& moment);

  DebugOptions options_;
  std::optional<DebuggedCluster> cluster_;
  std::string plan_trace_;
  GdbProcess gdb_;
  MemoryFile no_input_{"cmapsim-no-input"};
  DebugPlace place_;
  std::optional<StoppedThread> last_;  // that gdb has had
  pid_t attached_ = 0;
  int core_process_ = 0;
  ErrorOr<void> done_;  // what has failed in this run
  bool only_counts_lines_ = false;
  bool is_reached_ = false;
  bool rewinds_ = false;
  Nanos now_ = 0;  // of the run, as the user counts
  int64_t lines_ = 0;
  size_t counted_ = 0;  // bytes of the trace
};

}  // namespace tools
}  // namespace cmapsim
