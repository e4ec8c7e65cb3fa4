// The sockets of a checkpoint (checkpoint.h). For Linux all are Unix sockets, also those of the
// world's network.
#pragma once

#include <sys/socket.h>

#include "sim/kernel/checkpoint/image.h"

namespace cmapsim {
inline namespace kernel {

// Whether a checkpoint keeps this option of setsockopt(2).
[[nodiscard]] bool IsSavedOption(int level, int option);
void SaveSocket(int fd, OpenFile& open);
// Linux does not report the other end of a connection. So once all descriptors are saved, each end
// sends the address of its OpenFile, and then each reads that of the other.
void IntroduceSockets(const SavedProcess& process);
void PairSockets(const SavedProcess& process);

// Runs in the first process, before it forks the others.
void RestoreSockets();
// SO_PEERCRED shows a client who has called listen(2) last. So this process calls it again on the
// sockets on which it listened, if it now has the same user as then.
void ListenAgain(const SavedProcess& process);
// Fills the table for CorrectPeer, once all processes exist. `new_pid` translates a saved pid.
void RestorePeers(int (*new_pid)(int pid));

// Corrects what SO_PEERCRED has given for a socket, if that was restored.
void CorrectPeer(int fd, ucred& peer);

}  // namespace kernel
}  // namespace cmapsim
