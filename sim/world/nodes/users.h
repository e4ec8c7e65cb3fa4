// The users of a cluster's nodes, where the caller cannot become others (World::simulates_users).
// Processes begin as root and can take any id. For the kernel all of them remain the caller.
#pragma once

#include <sys/socket.h>

#include <cstdint>

namespace cmapsim {
inline namespace world {

// Each process can use each file of the caller, so it sees files as its own.
void SimulateOwner(uint32_t& user, uint32_t& group);
// Gives the credentials the ids of their process. Its number must be the world's.
void SimulateCredentials(ucred& credentials);
// Gives them the ids that the kernel accepts.
void RestoreCredentials(ucred& credentials);

}  // namespace world
}  // namespace cmapsim
