// The processes of the program beside the real corosync, where it may be a daemon that has children
// or that leaves its first process.
//
//   TraceProcesses();                  // "| processes first=1 signs=0 worked=5000 alive=sbd,sbd"
//   kill(Receiver(), SIGTERM);
#pragma once

#include <sys/types.h>

namespace cmapsim {
inline namespace init {

// Writes a line of the host level with those that are alive.
void TraceProcesses();

// Who gets the plan's signals: the program's first process, or after its end the oldest one. 0:
// none is left.
[[nodiscard]] pid_t Receiver();

// For the first process of the world, when that of the program has ended. If the plan has a signal,
// the others may go on until some seconds after it. Then it traces those that are left.
void AwaitOthers();

}  // namespace init
}  // namespace cmapsim
