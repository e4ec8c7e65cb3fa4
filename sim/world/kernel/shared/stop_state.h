// Where a world stops so that the outside can look at its processes (sim/world/kernel/stops.h).
#pragma once

#include <array>
#include <atomic>
#include <cstdint>

#include "sim/core/time.h"
#include "sim/world/kernel/shared/config.h"

namespace cmapsim {
inline namespace kernel {

enum class StopReason : uint32_t {
  kNone,
  kCrash,    // the signal of a crash, before any handler; or the start of a sanitizer's report
  kFault,    // a fault is injected
  kTime,     // nothing has happened yet at StopRequest::at
  kLine,     // the trace gets its line StopRequest::line
  kSpin,     // a thread makes calls without a wait
  kHang,     // at the end of a run, a daemon is blocked outside its main loop
  kExit,     // a process ends that is not cmapsim's own
  kFailure,  // a process of StopRequest::failing or failing_source exits with an error
  kOutput,  // the program has written StopRequest::text; to show where, its stdout is line-buffered
  kCall,    // the client of a live case is about to enter its library
  kEnd,     // the world ends while its program runs: at a bound, or in a deadlock
  kRelease,  // the debugged process has ended; its parent learns that only after the debugger
};

// The events at which the outside wants the world to stop. The outside may change it during a stop.
// The kernel removes kTime, kLine and kEnd when it stops for them.
struct StopRequest {
  uint32_t reasons = 0;
  Nanos at = 0;  // since the start of the program, or of a world of several nodes
  uint64_t line = 0;
  std::array<FixedText<16>, 8> failing = {};  // names of programs
  int failing_source = -1;                    // PlannedCommand::source
  FixedText<128> text = {};
  bool is_for_debugger = false;
  bool only_counts_lines = false;  // nobody reads the trace, so a full trace does not end the run

  [[nodiscard]] bool Has(StopReason reason) const { return (reasons & BitOf(reason)) != 0; }
  void Add(StopReason reason) { reasons |= BitOf(reason); }
  void Remove(StopReason reason) { reasons &= ~BitOf(reason); }

 private:
  static uint32_t BitOf(StopReason reason) { return 1U << static_cast<uint32_t>(reason); }
};

// In Thread::go: this thread ends the stop. So the world waits for as long as a debugger holds it.
inline constexpr uint32_t kEndStop = 8;

// Whether a process is in its handler of a signal such as SIGSEGV, or has left that by longjmp.
enum class FaultHandling : uint8_t { kNone, kInHandler, kJumpedOut };

// The outside's request, and the details of the current stop.
struct StopState {
  // Set by the outside.
  StopRequest request;
  int debugged_pid;  // 0: no debugger is attached
  int holder_pid;    // the process that ends this stop

  std::atomic<uint32_t> count;  // of the stops so far; a futex
  std::atomic<StopReason> reason;
  int stopper;             // the thread that has the turn
  int subject;             // the thread that the stop is about
  int signal;              // 0: a sanitizer's report
  FaultHandling handling;  // at kExit
  int status;              // of kExit and kFailure, as from wait
  bool is_fault;           // the signal comes from an instruction
  bool was_sent;           // the signal comes from another process

  uint64_t lines;  // in the first `counted` bytes of the trace
  uint64_t counted;
  int last_of_program;  // the thread of the program that has sent something last
  bool interrupts;      // a thread that computes without end has been sent a signal
};

}  // namespace kernel
}  // namespace cmapsim
