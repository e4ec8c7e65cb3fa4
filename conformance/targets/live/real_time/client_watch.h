// Tells from outside what a client is doing, by /proc and by the trace that it has written so far.
//
//   // The client waits for a reply:
//   if (ReadProcess(id).state == 'S' && IsRequest(OperationUnderWay(trace))) ...
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <optional>
#include <string_view>

#include "sim/core/process/proc.h"
#include "sim/core/time.h"

namespace cmapsim {
inline namespace targets {

// The scheduling state and counters of a process, from /proc.
struct ProcessState {
  char state = '?';     // R, S, D, T, Z as in proc(5); '?': there is no such process
  int64_t wakeups = 0;  // voluntary context switches: each ended a sleep
  int64_t threads = 0;
};
// Reads the state of a process. `proc_id` is its directory in /proc; see OwnProcId.
[[nodiscard]] ProcessState ReadProcess(pid_t proc_id);

// The call that a process sleeps in.
struct SleepingCall {
  bool ends = false;    // by itself, by a timeout
  bool polls = false;   // waits for descriptors
  int timeout_ms = -1;  // of poll and epoll_wait; -1: none, or another call

  bool operator==(const SleepingCall&) const = default;
};
// Returns the call in which the process's first thread sleeps. Nothing if the thread does not
// sleep, or the kernel does not tell.
[[nodiscard]] std::optional<SleepingCall> ReadSleepingCall(pid_t proc_id);

// Reads the CPU time from /proc, in the kernel's ticks of 10 ms. 0: there is no such process.
[[nodiscard]] Nanos ProcessCpuTimeInProc(pid_t proc_id);

// Tells whether a daemon that owes a reply is stuck: it sleeps and does not wake, or it computes
// without end. A daemon that waits for a processor does neither.
class StuckDaemonWatch {
 public:
  static constexpr int kLookMs = 10;
  // Call this every kLookMs while the daemon owes the reply. If such daemons are known to get
  // stuck, a quarter of the looks or an eighth of the CPU time is enough.
  [[nodiscard]] bool IsStuck(pid_t proc_id, bool known_to_get_stuck = false);

 private:
  pid_t proc_id_ = -1;
  int64_t wakeups_ = 0;
  int looks_asleep_ = 0;
  Nanos cpu_before_ns_ = 0;
};

// Returns the operation of the call that the client is in. "no call": it is in none.
[[nodiscard]] std::string_view OperationUnderWay(std::string_view trace);
// Tells whether the operation waits for a reply of the service.
[[nodiscard]] bool IsRequest(std::string_view operation);

}  // namespace targets
}  // namespace cmapsim
