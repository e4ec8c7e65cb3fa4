// The sockets of a checkpoint (checkpoint.h). For Linux all are Unix sockets, also those of the
// world's network.
#pragma once

#include <sys/socket.h>

#include "sim/world/kernel/checkpoint/image.h"

namespace cmapsim {
inline namespace kernel {

// Whether a checkpoint keeps this option of setsockopt(2).
[[nodiscard]] bool IsSavedOption(int level, int option);
// Adds the state of the socket `fd` to the image, and points `open.socket` to it.
void SaveSocket(int fd, OpenFile& open);
// Sends the address of its OpenFile through each connected socket of the process, because Linux
// does not report the other end of a connection. Call once all descriptors are saved.
void SendIdentityToPeers(const SavedProcess& process);
// Reads what SendIdentityToPeers has sent, and so sets SavedSocket::other_end for the process.
void PairSockets(const SavedProcess& process);

// Recreates, binds and connects all saved sockets in the first process, before it forks the others.
void RestoreSockets();
// Repeats listen(2) on the sockets on which this process listened, if it has the same user as then.
// SO_PEERCRED tells a client which process has called it last.
void ListenAgain(const SavedProcess& process);
// Fills the table for CorrectPeer, once all processes exist. `new_pid` translates a saved pid.
void RestorePeers(int (*new_pid)(int pid));

// Corrects what SO_PEERCRED has given for a socket, if that was restored.
void CorrectPeer(int fd, ucred& peer);

}  // namespace kernel
}  // namespace cmapsim
