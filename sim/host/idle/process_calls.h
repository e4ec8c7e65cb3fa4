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
// system(3) and popen(3).
int FailCommand(VirtualHost& host);
// sigqueue(3). A value for the program itself is refused, since its handler would not get it.
int QueueSignal(VirtualHost& host, pid_t process, int signal, sigval value);
// wait4(2) and waitid(2).
pid_t AwaitChild(pid_t wanted, int* status, int options, rusage* usage);
int AwaitChild(idtype_t type, id_t id, siginfo_t* info, int options);

}  // namespace host
}  // namespace cmapsim
