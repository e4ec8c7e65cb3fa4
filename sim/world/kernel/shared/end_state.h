// How a world ends (sim/world/kernel/closing.h).
#pragma once

#include <array>
#include <atomic>
#include <cstdint>

#include "sim/core/time.h"

namespace cmapsim {
inline namespace kernel {

// Why a world ended before its first process did.
enum class WorldEnd : uint32_t {
  kNone,
  kDeadlock,     // nobody can go on; `detail`: the thread that noticed it
  kUntil,        // virtual time came to its bound
  kCalls,        // a thread has exceeded the limit on calls without a wait
  kProcessor,    // computing without a call; `detail`: the thread
  kProcesses,    // too many threads and processes
  kOutput,       // too many bytes written
  kTrace,        // the trace is full
  kUnknownCall,  // `detail`: the number of the system call
  kRefused,      // Linux refuses what a world needs; `detail`: errno
  kGivenUp,      // the run cannot be judged; `reason` says why
  kCheckpoint,   // the world has been saved, or CheckpointState::obstacle says why not
};

// With this signal a process flushes what it has buffered.
inline constexpr int kCloseSignal = 16;  // SIGSTKFLT, which nobody uses

// Why and when the world has ended, or has begun to close. The outside reads it afterwards.
struct EndState {
  std::atomic<WorldEnd> how;
  int detail;
  std::array<char, 1024> reason;  // a message for the user
  WorldEnd closing;               // why the world ends while its program runs
  Nanos closed_at;
  int waiting_call;     // the system call that the thread `detail` was in at `closed_at`
  int stopping_signal;  // the signal that had stopped that thread, or 0
  bool closed;          // the program has flushed what it had buffered
};

}  // namespace kernel
}  // namespace cmapsim
