// Detects endless loops from outside, in a world with an OwnInitEntry. A process that computes for
// too long without a system call is stopped, and the first process gets the turn and notices that.
#pragma once

#include <cstdint>

#include "sim/world/kernel/shared/memory.h"

namespace cmapsim {
inline namespace world {

class SpinGuard {
 public:
  SpinGuard(SchedulerState& scheduler, Nanos limit_ns)
      : scheduler_(scheduler), limit_ns_(limit_ns) {}

  // Call this often. False: the first process itself computes without end, or the busy thread
  // cannot give up its turn.
  [[nodiscard]] bool Check();

 private:
  [[nodiscard]] bool TakeTurnFrom(Thread& busy);

  SchedulerState& scheduler_;
  const Nanos limit_ns_;
  uint64_t calls_ = 0;
  int turn_ = 0;
  Nanos since_ns_ = 0;
  bool service_looped_ = false;
};

}  // namespace world
}  // namespace cmapsim
