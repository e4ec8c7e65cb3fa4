// What the scheduler (sim/world/kernel/scheduler.h) knows: the threads of a world, and whose turn
// it is.
#pragma once

#include <array>
#include <cstdint>

#include "sim/core/time.h"
#include "sim/world/kernel/shared/capacity.h"
#include "sim/world/kernel/shared/policy.h"
#include "sim/world/kernel/shared/thread.h"
#include "sim/world/kernel/shared/wait_index.h"

namespace cmapsim {
inline namespace kernel {

// Whether the service is ready (kOpen), may not read the plan yet (kShut, or kDeferred if the
// program runs meanwhile), or is getting ready (kUnlocked). See snapshot/gate.h.
enum class Gate : uint8_t { kOpen, kShut, kDeferred, kUnlocked };

// What the thread that has just given the turn away is about to do. The next one waits for that.
enum class PendingExit : uint8_t { kNobody, kThreadEnds, kProcessEnds, kProcessStops };

// The state of exact wakeups (descriptors/wakeups.h). `events` counts what may have made a
// descriptor ready. Each `*_at` is its value at some moment.
struct WakeupState {
  bool has_failed;  // the epoll instance has failed, so exact wakeups are off
  uint64_t events;
  uint64_t asked_at;
  uint64_t anywhere_at;                             // the last event that may concern each node
  std::array<uint64_t, kMostNodes + 1> on_node_at;  // the last event for that node alone
};

struct SchedulerState {
  SchedulingPolicy policy;  // a first process may change it
  int processor;            // the CPU of all threads, plus 1; 0: whichever the world starts on
  Nanos until;              // the bound of virtual time, counted as the policy says
  uint32_t preemptions;     // the chance per million that a call of the service is preempted
  uint64_t random;
  uint64_t random_of_init;
  Gate gate;

  int running;             // the thread that has the turn
  int top;                 // threads from here on were never used
  Nanos switched_at;       // when the turn was given last
  uint64_t calls;          // all system calls
  uint64_t calls_at_move;  // the value of `calls` when time last moved
  uint64_t moves;          // how often time has moved because nobody could run
  uint64_t readings;       // clock reads since a thread last waited
  uint64_t no_wait;        // calls since a thread really waited
  uint64_t signals;        // counts what may have sent a signal to somebody
  uint64_t parkings;       // the part of `signals` in which a thread was parked, which sends none
  uint64_t order;          // numbers the waits for futexes
  bool lost_process;       // a process was killed from outside the world
  // A thread that has given the turn away is about to end or stop. The next one waits for that.
  PendingExit leaving;
  int leaving_pid;
  int leaving_tid;
  // A thread has had Thread::gets_io_signals (SIGIO), opened a terminal (SIGHUP when it is closed),
  // or limited the size of files (SIGXFSZ).
  bool linux_sends_signals;
  WaitIndex waits;
  std::array<Thread, kMostThreads> threads;
};

}  // namespace kernel
}  // namespace cmapsim
