// Reads the call stacks of a finding during one more run of its plan.
#pragma once

#include "conformance/debug/crash_keeper.h"
#include "conformance/programs/runs/outcome.h"
#include "sim/world/stops/watcher.h"

namespace cmapsim {
inline namespace programs {

// Watches a world, and collects the call stacks of RunStacks whenever it stops.
class Locator : public WorldWatcher {
 public:
  explicit Locator(WantedStacks wanted);

  StopRequest Request() override;
  void OnStop(WorldStop& stop) override;

  [[nodiscard]] RunStacks places() const;

 private:
  void OnLine(WorldStop& stop);

  const WantedStacks wanted_;
  RunStacks places_;
  CrashKeeper<ProcessStack> crash_;
  int thread_ = 0;  // the number of the thread that got the fault
  int steps_ = 0;   // stops so far in the search for that thread's next call
  int own_steps_ = 0;
  bool has_closed_ = false;
};

}  // namespace programs
}  // namespace cmapsim
