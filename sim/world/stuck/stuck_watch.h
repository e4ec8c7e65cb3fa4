// Finds the threads of a program whose world ends the run: at a deadlock, a stall, a hang or a
// spin.
//
//   StuckWatch stuck(root + "/" + std::string(kStackPrinter));
//   spec.watcher = &stuck;
//   world->Run();
//   stuck.lines();     // "thread 0 waits in poll", "  in main at client.c:19 (client+0x11a9)"
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "sim/stacks/stuck_threads.h"
#include "sim/world/stops/watcher.h"

namespace cmapsim {
inline namespace world {

// The threads of all processes of the program, in the order of their creation.
[[nodiscard]] std::vector<StuckThread> StuckThreadsAt(const WorldStop& stop);
// Whether all threads wait, and one of them for an event and not for another thread. A daemon
// usually ends like this.
[[nodiscard]] bool IsIdleAt(const WorldStop& stop);

// A watcher for an adopted process (World::Fork). It must be a local variable of a function from
// which the child calls the user's code: the stack of the first thread is read up to this object.
class StuckWatch : public WorldWatcher {
 public:
  explicit StuckWatch(std::string printer) : printer_(std::move(printer)) {}

  StopRequest Request() override;
  void OnStop(WorldStop& stop) override;

  // Empty if the program has ended by itself.
  [[nodiscard]] const std::vector<std::string>& lines() const { return lines_; }

 private:
  std::string printer_;
  std::vector<std::string> lines_;
};

}  // namespace world
}  // namespace cmapsim
