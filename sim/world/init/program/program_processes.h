// Tracks the program's processes in a world with the real corosync, where the program may be a
// daemon that has children, or whose first process exits.
//
//   TraceProcesses();                  // "| processes first=1 signs=0 worked=5000 alive=sbd,sbd"
//   kill(SignalReceiver(), SIGTERM);
#pragma once

#include <sys/types.h>

namespace cmapsim {
inline namespace init {

// Writes a trace line of the host level that lists the program's living processes.
void TraceProcesses();

// The process that gets the plan's signals: the program's first process, or after its end the
// oldest one. 0: none is left.
[[nodiscard]] pid_t SignalReceiver();

// Called when the program's first process has ended. If the plan sends a signal, waits for the
// other processes until some seconds after it. Then traces those that are left.
void AwaitOthers();

}  // namespace init
}  // namespace cmapsim
