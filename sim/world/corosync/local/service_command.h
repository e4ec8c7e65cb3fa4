// Lets Daemon (daemon.h) run a user's command in place of corosync.
//
//   Daemon daemon({.command = "python3 cmap_server.py", .transport = Transport::kSocket});
//
// The shell runs the command in a process group of its own, so that its children are stopped and
// killed with it. CMAPSIM_TRANSPORT tells the command which transport of libqb to use: "shm" or
// "socket". A service that has only one transport can ignore the variable.
#pragma once

#include <sys/types.h>

#include <string>

#include "sim/plan/plan.h"

namespace cmapsim {
inline namespace corosync {

inline constexpr char kTransportVariable[] = "CMAPSIM_TRANSPORT";

// Replaces this process with a shell that runs `command`. Returns only on failure, with errno.
void ExecuteServiceCommand(const std::string& command, Transport transport);

// Returns the process that listens as `cmap`. It can be a child of the command. -1: there is none.
[[nodiscard]] pid_t ListenerPid();

// Kills the processes that are left in the group of a leader that has ended. Returns when all are
// gone.
void EndGroupOf(pid_t leader);

// Waits until a process that was sent SIGSTOP has stopped or ended.
void AwaitStopped(pid_t proc_id);

}  // namespace corosync
}  // namespace cmapsim
