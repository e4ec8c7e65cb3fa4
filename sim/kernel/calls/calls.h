// The system calls of programs. calls.inc is their table; the functions are in the files below.
#pragma once

#include <sys/types.h>
#include <ucontext.h>

#include <cstdint>

#include "sim/kernel/shared/memory.h"
#include "sim/kernel/signals.h"

namespace cmapsim {
inline namespace kernel {

struct FileEntry;

struct Call {
  long number;
  uint64_t arguments[6];
  SignalMask blocked = 0;         // by the program
  bool has_own_mask = false;      // `blocked` holds only while the call waits
  bool blocks_late = false;       // not `blocked`, but OwnThread::blocked has the program's mask
  bool restarts = false;          // it begins again after the handlers of signals
  ucontext_t* context = nullptr;  // null in a shortcut (shortcuts.h)
  FileEntry* files = nullptr;     // for each argument that is a name; the argument is Linux's name

  [[nodiscard]] int Int(int i) const { return static_cast<int>(arguments[i]); }
  template <typename T>
  [[nodiscard]] T* Pointer(int i) const {
    return reinterpret_cast<T*>(arguments[i]);
  }
  // The directory from which the name in this argument begins.
  [[nodiscard]] int DirectoryOf(int argument) const;
  // Linux carries it out, with these arguments.
  long Pass() const;
};

using CallFunction = long (*)(Call& call);

// Of the instruction `syscall`, in bytes.
inline constexpr greg_t kCallSize = 2;

// The call of this thread, which has left these registers.
[[nodiscard]] Call CallOf(long number, const greg_t* registers);
// Carries out a call of the program, and records it. Returns its result.
[[nodiscard]] long Execute(Call& call);
// After that: gives the result and the mask to the call's context, and lets signals act.
void Finish(const Call& call, long result);

// Waits. Returns true if the call must end with EINTR, because a handler of a signal is to run.
// `restarts`: without a deadline the call then begins again, after handlers with SA_RESTART.
[[nodiscard]] bool WaitInterrupted(const Call& call, uint32_t awaits, Nanos deadline,
                                   bool restarts);

#define CMAPSIM_PASS(...)
#define CMAPSIM_MISSING(...)
#define CMAPSIM_CALL(name, paths, Function) long Function(Call& call);
#include "sim/kernel/calls/calls.inc"
#undef CMAPSIM_PASS
#undef CMAPSIM_MISSING
#undef CMAPSIM_CALL

}  // namespace kernel
}  // namespace cmapsim
