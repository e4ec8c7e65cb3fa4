// Measures how far a busy machine holds up the processes of a real cluster, and whether a daemon
// spins. It reads the scheduler's statistics in /proc (Documentation/scheduler/sched-stats.rst).
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "sim/core/time.h"

namespace cmapsim {
inline namespace init {

class LoadWatch {
 public:
  // For each tick. Returns the longest delay of the caller, or of a thread of these processes.
  [[nodiscard]] Nanos Delay(const std::vector<pid_t>& processes, Nanos now);
  // The processor time of the process's first thread since it last slept. So it does not grow while
  // the thread waits for a processor.
  [[nodiscard]] Nanos Spinning(pid_t process);

 private:
  struct Waits {
    Nanos total = 0;  // the thread's whole time of waiting for a processor
    Nanos sum = 0;    // its recent short waits, added up
  };
  struct Sleeps {
    std::string count;
    Nanos processor_time = 0;  // when that count was first seen
  };

  Nanos last_tick_ = 0;
  std::map<std::string, Waits> waits_;  // by the thread's directory
  std::map<pid_t, Sleeps> sleeps_;
};

}  // namespace init
}  // namespace cmapsim
