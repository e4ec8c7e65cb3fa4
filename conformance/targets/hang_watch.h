// Tells whether a worker hangs, by looking at its process from time to time.
//
//   HangWatch watch(pid, {.cpu_ms = 1000, .asleep_looks = 100});
//   for (;;) { wait for 100 ms or so; if (watch.Hangs(calls_so_far)) ... }
//
// A worker hangs if it makes no interposed call while it computes for too long, or sleeps for too
// many looks in a row. The bound for computing is an amount of work: `cpu_ms` of user CPU time
// where MachineSlowness is 1. Time in the kernel counts a tenth, because page faults take ten times
// longer on some machines than on others. A worker that waits for a processor or a disk does not
// hang, so a busy machine causes no false alarm.
#pragma once

#include <sys/types.h>

#include <cstdint>

namespace cmapsim {
inline namespace targets {

// How long a worker may compute or sleep without an interposed call before it counts as hung.
struct HangBounds {
  int64_t cpu_ms;
  int64_t asleep_looks;  // in a row
};

class HangWatch {
 public:
  HangWatch(pid_t pid, HangBounds bounds) : pid_(pid), bounds_(bounds) {}
  // `calls`: interposed calls so far. Returns false if the process is gone.
  [[nodiscard]] bool Hangs(uint64_t calls);

 private:
  pid_t pid_;
  HangBounds bounds_;
  uint64_t calls_ = 0;
  bool began_ = false;
  int64_t work_ms_ = 0;  // when the last call was seen
  int64_t asleep_ = 0;
};

// What proc(5) shows of a process.
struct ProcessStatus {
  bool there = false;
  bool stopped = false;  // by a signal; nobody will continue it
  bool asleep = false;   // every thread sleeps, and none waits for a disk
  int64_t user_ms = 0;
  int64_t system_ms = 0;
};
// Reads the present status of a process from /proc.
[[nodiscard]] ProcessStatus ReadProcessStatus(pid_t pid);

}  // namespace targets
}  // namespace cmapsim
