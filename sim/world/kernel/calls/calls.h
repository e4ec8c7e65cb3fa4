// Carries out the intercepted system calls of programs. calls.inc lists the known calls, and the
// function that handles each. Those functions are defined in this directory.
#pragma once

#include <sys/types.h>
#include <ucontext.h>

#include <cstdint>
#include <optional>

#include "sim/world/kernel/shared/memory.h"
#include "sim/world/kernel/signals.h"

namespace cmapsim {
inline namespace kernel {

struct FileEntry;

// One intercepted system call, while the kernel carries it out.
struct Call {
  long number;
  uint64_t arguments[6];
  SignalMask blocked = 0;         // the signals that the program has blocked
  bool blocks_late = false;       // not `blocked`, but OwnThread::blocked has the program's mask
  bool restarts = false;          // the call begins again after the signal handlers
  ucontext_t* context = nullptr;  // null in a shortcut (shortcuts.h)
  FileEntry* files = nullptr;     // one for each path argument, which then holds Linux's path
  // Replaces `blocked` during the wait of a call such as ppoll, and for the handlers that end it.
  std::optional<SignalMask> wait_mask = {};

  [[nodiscard]] int Int(int i) const { return static_cast<int>(arguments[i]); }
  template <typename T>
  [[nodiscard]] T* Pointer(int i) const {
    return reinterpret_cast<T*>(arguments[i]);
  }
  // The directory descriptor that the path in this argument is relative to, or AT_FDCWD.
  [[nodiscard]] int DirectoryOf(int argument) const;
  // Passes the call to Linux, with its current arguments.
  long Pass() const;
};

// Handles one kind of system call. Returns its result, or -errno.
using CallFunction = long (*)(Call& call);

// The length of the instruction `syscall`, in bytes.
inline constexpr greg_t kCallSize = 2;

// Whether a symbolic link at the end of the name in this argument stands for its target.
[[nodiscard]] bool FollowsLink(const Call& call, int argument);

// Builds the Call from the registers with which this thread has made the system call.
[[nodiscard]] Call CallOf(long number, const greg_t* registers);
// Carries out a call of the program, and records it. Returns its result.
[[nodiscard]] long Execute(Call& call);
// After Execute: writes the result and the signal mask to the call's context, and lets signals act.
void Finish(const Call& call, long result);

// Waits. Returns true if the call must end with EINTR, because a handler of a signal is to run.
// `restarts`: without a deadline the call then begins again, after handlers with SA_RESTART.
[[nodiscard]] bool WaitInterrupted(const Call& call, uint32_t awaits, Nanos deadline,
                                   bool restarts);

#define CMAPSIM_PASS(...)
#define CMAPSIM_MISSING(...)
#define CMAPSIM_CALL(name, paths, undo, Function) long Function(Call& call);
#include "sim/world/kernel/calls/calls.inc"
#undef CMAPSIM_PASS
#undef CMAPSIM_MISSING
#undef CMAPSIM_CALL

}  // namespace kernel
}  // namespace cmapsim
