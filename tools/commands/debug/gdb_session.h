// What all runs under gdb share: the place to stop at, and a new run for each `rewind`.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>

#include "sim/core/error_or.h"
#include "sim/world/stops/watcher.h"
#include "tools/commands/debug/debug_place.h"
#include "tools/commands/debug/gdb_process.h"

namespace cmapsim {
inline namespace tools {

// One use of --gdb. It opens gdb when a run reaches the chosen place, and repeats the run when the
// user asks for another place with the gdb command `rewind`.
class GdbSession {
 public:
  // Turns a place into one at which this kind of run can stop.
  using Resolver = std::function<ErrorOr<DebugStop>(DebugStop)>;

  // `place`: the value of --gdb. Until then the session has no gdb.
  [[nodiscard]] ErrorOr<void> RequestStopAt(const std::string& place);
  // `formed`: only of a cluster, whose times count from there.
  [[nodiscard]] ErrorOr<void> ResolvePlacesWith(Resolver resolve, std::optional<Nanos> formed = {});
  // Calls `run` once, and again after each `rewind`, until gdb has ended. Fails if gdb could not
  // be opened at the place that the option names.
  [[nodiscard]] ErrorOr<void> Repeat(const std::function<void()>& run);

  // The run has reached the place, and gdb gets this process. `what`: "at SIGSEGV".
  void Open(const GdbTarget& target, const std::string& message);
  void Open(WorldStop& stop, const ErrorOr<StoppedThread>& thread, const std::string& what,
            const std::string& function = {});
  // For StopReason::kRelease.
  void AwaitRelease();
  // Interrupts the thread if gdb has its process, and returns whether it has.
  [[nodiscard]] bool Interrupt(const StoppedThread& thread) const;
  void UpdatePosition(const WorldMoment& moment);
  // Also takes a `rewind`. False: the run is to end.
  [[nodiscard]] bool GoesOn(const WorldMoment& moment);

  [[nodiscard]] const DebugStop& place() const { return place_; }
  [[nodiscard]] bool is_reached() const { return is_reached_; }
  [[nodiscard]] bool is_rewinding() const { return rewinds_ || !done_; }
  [[nodiscard]] bool has_gdb() const { return gdb_.runs(); }
  [[nodiscard]] int64_t lines() const { return lines_; }
  // The thread that gdb has had last.
  [[nodiscard]] const std::optional<StoppedThread>& last() const { return last_; }

 private:
  [[nodiscard]] ErrorOr<void> SetStopPlace(const DebugStop& place);
  void HandleRewind(int timeout_ms);

  GdbProcess gdb_;
  Resolver resolve_;
  std::optional<Nanos> formed_;
  DebugStop place_;
  std::optional<StoppedThread> last_;
  pid_t attached_ = 0;
  ErrorOr<void> done_;  // what has failed in this run
  bool is_wanted_ = false;
  bool is_reached_ = false;
  bool rewinds_ = false;
  Nanos now_ = 0;  // of the run, as the user counts
  int64_t lines_ = 0;
  size_t counted_ = 0;  // bytes of the trace
};

}  // namespace tools
}  // namespace cmapsim
