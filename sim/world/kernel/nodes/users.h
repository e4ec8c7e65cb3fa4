// Simulated users, for a caller who cannot switch to real ones (WorldConfig::simulates_users).
// Processes begin as root and can take any id. For Linux all of them remain the caller.
#pragma once

#include <sys/socket.h>

#include <cstdint>

namespace cmapsim {
inline namespace kernel {

// Replaces a file's owner by this process's effective ids, since it can use all the caller's files.
void SimulateOwner(uint32_t& user, uint32_t& group);
// Sets uid and gid to the simulated ones of the process. `credentials.pid` is the world's number.
// For a program, the service is root in any world, because clients such as pacemaker check that.
void SimulateCredentials(ucred& credentials);
// Sets uid and gid to the caller's real ones, because Linux accepts no others.
void RestoreCredentials(ucred& credentials);

}  // namespace kernel
}  // namespace cmapsim
