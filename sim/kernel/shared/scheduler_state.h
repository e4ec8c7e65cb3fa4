// What the scheduler (sim/kernel/scheduler.h) knows: the threads of a world, and whose turn it is.
#pragma once

#include <array>
#include <cstdint>

#include "sim/core/time.h"
#include "sim/kernel/shared/capacity.h"
#include "sim/kernel/shared/policy.h"
#include "sim/kernel/shared/thread.h"
#include "sim/kernel/shared/wait_index.h"

namespace cmapsim {
inline namespace kernel {

// snapshot/gate.h
enum class Gate : uint8_t { kOpen, kShut, kUnlocked };

enum class Leaving : uint8_t { kNobody, kThreadEnds, kProcessEnds, kProcessStops };

// The numbers count what may have made a descriptor ready, and have the count at some moment.
struct WakeupState {
  bool has_failed;  // Linux can no longer be asked
  uint64_t events;
  uint64_t asked_at;
  uint64_t anywhere_at;                             // the last event that may concern each node
  std::array<uint64_t, kMostNodes + 1> on_node_at;  // the last one that concerns only this one
};

struct SchedulerState {
  SchedulingPolicy policy;  // a first process may change it
  int processor;            // the one that all threads run on, plus 1; 0: where it begins
  Nanos until;              // the bound of virtual time, counted as the policy says
  uint32_t preemptions;     // calls of a million after which a thread of the service is preempted
  uint64_t random;
  uint64_t random_of_init;
  Gate gate;

  int running;             // the thread that has the turn
  int top;                 // threads from here on were never used
  Nanos switched_at;       // when the turn was given last
  uint64_t calls;          // all system calls
  uint64_t calls_at_move;  // their number when time moved last
  uint64_t moves;          // how often time has moved because nobody could run
  uint64_t readings;       // of a clock, since a thread waited
  uint64_t no_wait;        // calls since a thread really waited
  uint64_t signals;        // counts what may have sent a signal to somebody
  uint64_t order;          // numbers the waits for futexes
  bool lost_process;       // one was killed, and not by a process of the world
  // Who has given the turn away and is about to do this: the next thread waits for it.
  Leaving leaving;
  int leaving_pid;
  int leaving_tid;
  bool has_io_signals;  // a thread has had Thread::gets_io_signals
  WaitIndex waits;
  std::array<Thread, kMostThreads> threads;
};

}  // namespace kernel
}  // namespace cmapsim
