// A thread of a world. Its fields are grouped by the part of the kernel that owns them.
//
// Its state changes only along these arrows, and from each state to kFree when the thread ends:
//
//   kFree ──> kReady <──> kRuns <──> kWaits
//               ^           ↕
//               └──────── kLends
//
// A world's first thread begins in kRuns. CheckedState::Allows names the other exceptions.
#pragma once

#include <array>
#include <atomic>
#include <cstdint>

#include "sim/core/time.h"
#include "sim/plan/trace/command_effects.h"
#include "sim/world/kernel/shared/program_state.h"

namespace cmapsim {
inline namespace kernel {

enum class State : uint8_t {
  kFree,   // the entry has no thread
  kReady,  // it can run, but another thread has the turn
  kRuns,
  kWaits,
  kLends,  // Linux holds it until the child that borrows its memory executes a program (vfork)
};

// A thread's State, which allows only the valid transitions.
class CheckedState {
 public:
  // Returns false, and keeps the state, if no thread can make this transition.
  [[nodiscard]] bool ChangeTo(State next) {
    if (!Allows(next)) return false;
    state_ = next;
    return true;
  }
  operator State() const { return state_; }  // NOLINT(google-explicit-constructor)

 private:
  [[nodiscard]] bool Allows(State next) const {
    using enum State;
    // If execve fails, the threads that it was to end get their states back. A thread that takes a
    // snapshot or a checkpoint goes on as if it had been given the turn.
    if (state_ == kFree || state_ == kRuns) return true;
    return next == kFree || next == kRuns || (state_ == kLends && next == kReady);
  }

  State state_ = State::kFree;
};

// What a waiting thread waits for, beside its deadline. What others do marks the threads that have
// to poll again.
enum WaitReason : uint32_t {
  kNothing = 0,
  kData = 1,   // in a descriptor
  kSpace = 2,  // in a descriptor
  kChild = 4,  // a process that ends or stops
  kFutex = 8,
  kSignal = 16,   // nothing but a signal, or the deadline
  kOutside = 32,  // data from outside the world
  kBusy = 64,     // the thread has not asked to wait: it was preempted for spinning
  kGate = 128,
  kHoldsTime = 256,  // with kOutside: time stands still meanwhile (descriptors/outside.h)
  kAnything = ~0U,
};

inline constexpr uint32_t kHasTurn = 1;

// The command of a plan from which a process descends (sim/world/kernel/nodes/command_events.h).
struct PlannedCommand {
  bool exists;
  int source;
  int index;

  [[nodiscard]] bool is_step() const { return exists && source == static_cast<int>(Source::kStep); }
  bool operator==(const PlannedCommand&) const = default;
};

// The simulated ids of a user or a group (nodes/users.h).
struct CredentialIds {
  uint32_t real;
  uint32_t effective;
};

// What Linux has said about the descriptors that a thread waits for (descriptors/wakeups.h).
enum class Wakeup : uint8_t { kNotAsked, kNoneYet, kHasCome };

// The most pages that a process has had (proc/memory_sizes.h).
struct MemoryPeaks {
  uint64_t all;
  uint64_t resident;
  uint64_t of_children;  // resident in the largest child that it has reaped
};

// Which thread of which process this is (calls/processes.cc, proc/process_table.h).
struct ThreadIdentity {
  int pid;  // Linux's numbers
  int tid;
  int process;  // the numbers that programs see
  int number;
  int task;            // its number in traces and schedules, in the first process of the program
  bool borrows;        // a child that runs in its parent's memory until it executes a program
  int lender;          // whose memory a child borrows: an index
  uint64_t clear_tid;  // Linux clears this word when the thread ends
  MemoryPeaks peaks;   // equal in all threads of the process
};

// What a new thread or process inherits from the thread that starts it.
struct ThreadInheritance {
  int node;  // the machine that it runs on: an index
  std::array<char, 16> program;
  bool of_init;           // it runs the program of the first process, whose calls are free
  bool runs_init;         // like `of_init`, but also set where those calls cost time
  bool gets_io_signals;   // its process is the owner of a descriptor (descriptors/owners.h)
  bool of_program;        // it belongs to the program under test, not to the service
  uint64_t exit_handler;  // a handler for a crash and for kCloseSignal, or 0
  PlannedCommand command;
  CredentialIds user;
  CredentialIds group;
};

// Whether the thread can run (scheduler.h), and what its calls have cost (work.h).
struct ThreadScheduling {
  std::atomic<uint32_t> go;  // kHasTurn, or a request (snapshot/snapshot.h)
  CheckedState state;
  bool needs_poll;  // something that it waits for may have come; MarkForPoll sets it
  bool stopped;     // its process got `stop_signal`
  bool keeps_turn;  // it must not be preempted, as while it writes a line of the trace
  bool closes;      // its wait ends, because the world does (closing.h)
  int stop_signal;
  int call;       // the system call that it is in
  int libc_call;  // a LibcCall that has not returned, plus 1
  Work work;
  uint64_t slice;  // of a thread of the service: calls since it waited
};

// What the thread waits for in State::kWaits. The call that waits fills this in.
struct ThreadWait {
  uint32_t awaits;
  Nanos deadline;
  Nanos waited;   // when it last waited for something
  int really_ms;  // its turn is for a wait in real time of this length, as in poll(2), or 0
  bool aside;     // it wakes, and is woken by, only threads with this flag (class SeparateWakeups)
  bool unconnected;       // what the program sends cannot reach it, so it need not poll then
  bool only_listens;      // nothing but a signal or a new connection can end its next wait
  int raises;             // the signal of an injected fault, which is raised at its next wait
  int raises_in_libcmap;  // the same for a call of libcmap, which spans many calls of the C library
  bool awaits_reply;      // it is in a request to corosync, whose timeouts are the library's own
  Wakeup wakeup;
  int epoll;         // the descriptor of the epoll instance in which it waits, plus 1
  uint64_t signals;  // SchedulerState::signals when it began to wait there
  uint64_t futex;
  uint64_t futex_order;
  bool woken;         // its futex has been woken
  bool shares_futex;  // the futex is shared between processes
  uint64_t pipe;      // the named pipe that it opens, until somebody opens the other end
  bool writes_pipe;   // it opens `pipe` for writing
  int lock_holder;    // the pid for whose lock on a file it waits
};

// Where a debugger finds the registers of a sleeping thread (stops.h).
struct ThreadDebugging {
  uint64_t registers;  // the address of the program's gregset_t in its process
  uint64_t own_data;   // the register FS
};

// Whether a thread of a snapshot is parked: it has ended for the world, but stays alive for Linux,
// so that the next run can restore it.
enum class ParkingState : uint8_t {
  kNone,
  kParked,
  kUnreaped,  // it is parked, and the parent has not asked for the status of its process yet
};

// A thread's part in a snapshot (snapshot/snapshot.h).
struct ThreadSnapshot {
  bool sleeps;    // the thread is in Sleep, so a snapshot may save or restore its stack
  bool saved;     // it was there at the snapshot
  bool listened;  // `only_listens` at the snapshot
  ParkingState parking;
  int status;  // of a parked process, as from wait(2)

  [[nodiscard]] bool is_parked() const { return parking != ParkingState::kNone; }
};

struct Thread : ThreadScheduling,
                ThreadWait,
                ThreadIdentity,
                ThreadInheritance,
                ThreadDebugging,
                ThreadSnapshot {};

}  // namespace kernel
}  // namespace cmapsim
