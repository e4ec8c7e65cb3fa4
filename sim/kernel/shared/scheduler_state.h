// The threads of a world, and what the scheduler (sim/kernel/scheduler.h) knows beside them.
#pragma once

#include <array>
#include <atomic>
#include <cstdint>

#include "sim/core/time.h"
#include "sim/kernel/shared/capacity.h"
#include "sim/kernel/shared/policy.h"
#include "sim/kernel/shared/program_state.h"
#include "sim/kernel/shared/wait_index.h"
#include "sim/trace/command_effects.h"

namespace cmapsim {
inline namespace kernel {

// kLends: Linux holds the thread until a child that borrows its memory has its own.
enum class State : uint8_t { kFree, kReady, kRuns, kWaits, kLends };

// What a waiting thread waits for, beside its deadline. What others do marks the threads that have
// to poll again.
enum Awaited : uint32_t {
  kNothing = 0,
  kData = 1,   // in a descriptor
  kRoom = 2,   // in a descriptor
  kChild = 4,  // a process that ends or stops
  kFutex = 8,
  kSignal = 16,   // nothing but a signal, or the deadline
  kOutside = 32,  // data from outside the world
  kBusy = 64,     // it has not asked to wait: it has had the turn for too long
  kGate = 128,
  kAnything = ~0U,
};

inline constexpr uint32_t kHasTurn = 1;

// The command of a plan from which a process descends (sim/kernel/nodes/command_events.h).
struct PlannedCommand {
  bool exists;
  int source;
  int index;

  [[nodiscard]] bool is_step() const { return exists && source == static_cast<int>(Source::kStep); }
  bool operator==(const PlannedCommand&) const = default;
};

// Of a user or a group (nodes/users.h).
struct CredentialIds {
  uint32_t real;
  uint32_t effective;
};

// What Linux has said about the descriptors that a thread waits for (descriptors/wakeups.h).
enum class Wakeup : uint8_t { kNotAsked, kNoneYet, kHasCome };

struct Thread {
  std::atomic<uint32_t> go;  // kHasTurn, or a request (snapshot/snapshot.h)
  State state;
  bool needs_poll;    // something that it waits for may have come; MarkForPoll sets it
  bool woken;         // its futex
  bool shares_futex;  // the futex is one between processes
  bool borrows;       // a child that runs in its parent's memory until it executes a program
  bool stopped;       // its process got SIGSTOP
  bool waits_really;  // only data from outside can help: it waits in real time
  Wakeup wakeup;
  uint32_t awaits;
  int pid;  // Linux's numbers
  int tid;
  int process;  // the numbers that programs see
  int number;
  int node;    // the machine that it runs on: an index
  int call;    // the system call that it is in
  int lender;  // whose memory a child borrows: an index
  Nanos deadline;
  Nanos waited;      // when it last waited for something
  int epoll;         // the instance in which it waits, plus 1
  uint64_t signals;  // SchedulerState::signals when it began to wait there
  uint64_t futex;
  uint64_t futex_order;
  uint64_t pipe;       // the named pipe that it opens, until somebody opens the other end
  bool writes_pipe;    // its own end
  int lock_holder;     // the pid for whose lock on a file it waits
  uint64_t clear_tid;  // Linux clears this word when the thread ends
  uint64_t registers;  // while it sleeps: where its process has the program's gregset_t
  uint64_t own_data;   // and its register FS, if a debugger wants it
  std::array<char, 16> program;

  // A new thread or process has these from the thread that begins it.
  bool of_init;           // it runs the program of the first process, whose calls are free
  bool runs_init;         // the same, also where its calls are not free
  bool gets_io_signals;   // its process is the owner of a descriptor (descriptors/owners.h)
  bool of_program;        // and not of the service
  uint64_t exit_handler;  // a handler for a crash and for kCloseSignal, or 0
  PlannedCommand command;
  CredentialIds user;
  CredentialIds group;

  bool aside;        // its descriptors lead only to threads that have this too (`Aside`)
  bool unconnected;  // what the program sends cannot reach it, so it need not poll then
  bool closes;       // its wait ends, because the world does (closing.h)
  bool keeps_turn;   // for example while it writes a line of the trace
  int task;          // its number in traces and schedules, in the first process of the program
  int stop_signal;
  int raises;     // a fault's signal, which comes when it waits next
  int libc_call;  // a LibcCall that has not returned, plus 1
  Work work;
  uint64_t slice;  // of a thread of the service: calls since it waited

  // In a world with a snapshot.
  bool sleeps;      // it does not use its stack
  bool saved;       // it was there at the snapshot
  bool parked;      // its process has ended, but only for the world
  bool is_awaited;  // and the parent has not asked for `status` yet
  int status;
};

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
