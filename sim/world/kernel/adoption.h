// The kernel's part in adopting a process: one that was started on the real machine joins a world
// as its program, and may leave it again (shared/adopted_process.h).
#pragma once

#include <ucontext.h>

namespace cmapsim {
inline namespace kernel {

// Forks the first process, before the world begins, and returns in the child. The parent is the
// keeper: it makes the world's directory, and at the world's end it kills all processes and removes
// the files. The world also ends when the socket on standard input is closed.
// An adopted process is there before its world, and is a child of the world's owner. So it can have
// no sandbox, and needs this keeper.
void ForkWorldAndBecomeKeeper();

// Makes this thread the program of the world, and returns when it has the turn: 0 or -errno. Its
// calls are not caught yet.
[[nodiscard]] long EnterAsAdopted(const char* vdso);
// Calls AdoptedProcess::before_end, if that is a function of this process.
void NotifyAdoptedOfEnd();
// Makes a finished system call return through AdoptedProcess::after_call, if it is watched.
void DivertIfWatched(long number, greg_t* registers);
// Returns this thread to the real machine. The other threads of this process end.
void LeaveWorld(const char* vdso);

}  // namespace kernel
}  // namespace cmapsim
