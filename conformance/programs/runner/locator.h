// Reads the call stacks of a finding during one more run of its plan.
#pragma once

#include <cstdint>

#include "conformance/programs/outcome.h"
#include "sim/world/watcher.h"

namespace cmapsim {
inline namespace programs {

class Locator : public WorldWatcher {
 public:
  explicit Locator(int64_t line) : line_(line) {}

  StopRequest Request() override;
  void OnStop(WorldStop& stop) override;

  [[nodiscard]] const RunPlaces& places() const { return places_; }

 private:
  const int64_t line_;
  RunPlaces places_;
  int signal_ = 0;  // of places_.crash; 0: its process has handled it, and has exited
  bool has_closed_ = false;
};

}  // namespace programs
}  // namespace cmapsim
