// The functions of the C library that start a process or wait for one, on the idle machine. Client
// code calls them, and they fail as the C library's do.
#pragma once

#include <sys/resource.h>
#include <sys/wait.h>

#include "sim/host/machine/virtual_host.h"

namespace cmapsim {
inline namespace host {

// fork(2), without the handlers of pthread_atfork(3).
pid_t ContinueOn(ForkSide side);
// daemon(3).
int Detach(VirtualHost& host, bool goes_to_root, bool silences_streams);
// posix_spawn(3). The child is idle.
int Spawn(pid_t* child);
// Closes the child's writing ends of pipes that have O_CLOEXEC. Call this right after the fork.
void PretendExec(VirtualHost& host, pid_t child);
// The wait of the thread that has started the latest child, if that child still lives and no thread
// was started since. Null otherwise.
[[nodiscard]] const TaskWait* WaitAfterFork(VirtualHost& host);
// Whether that child can write to a pipe or socket pair. With `only_child`, the program must have
// closed its own copy of that end.
[[nodiscard]] bool CanChildWrite(VirtualHost& host, bool only_child);
// Lets that child exit if the thread blocks in a read, and the child has an end of a pipe or socket
// pair that the program has closed. Returns whether it has exited.
bool EndChildOfReader(VirtualHost& host);
// system(3) and popen(3).
int FailCommand(VirtualHost& host);
// sigqueue(3). A value for the program itself is refused, since its handler would not get it.
int QueueSignal(VirtualHost& host, pid_t process, int signal, sigval value);
// wait4(2) and waitid(2).
pid_t AwaitChild(pid_t wanted, int* status, int options, rusage* usage);
int AwaitChild(idtype_t type, id_t id, siginfo_t* info, int options);

}  // namespace host
}  // namespace cmapsim
