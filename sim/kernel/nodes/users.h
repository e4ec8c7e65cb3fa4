// The users of the nodes, where the caller cannot become others (WorldConfig::simulates_users).
// Processes begin as root and can take any id. For Linux all of them remain the caller.
#pragma once

#include <sys/socket.h>

#include <cstdint>

namespace cmapsim {
inline namespace kernel {

// Each process can use each file of the caller, so it sees files as its own.
void SimulateOwner(uint32_t& user, uint32_t& group);
// Gives the credentials the ids of their process. Its number must be the world's.
void SimulateCredentials(ucred& credentials);
// Gives them the ids that Linux accepts.
void RestoreCredentials(ucred& credentials);

}  // namespace kernel
}  // namespace cmapsim
