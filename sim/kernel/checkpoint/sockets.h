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
// Linux does not tell the other end of a connection. So each end sends which it is, when all
// descriptors are saved, and then each reads that.
void IntroduceSockets(const SavedProcess& process);
void PairSockets(const SavedProcess& process);

// In the first process, before it begins the others.
void RestoreSockets();
// Clients take the process and the user that have called listen(2) for their server. This makes it
// this process, for those of its sockets for which it has the user of that time.
void ListenAgain(const SavedProcess& process);
// When all processes are there. `new_pid` gives the number that a saved process has now.
void RestorePeers(int (*new_pid)(int pid));

// Corrects what SO_PEERCRED has given for a socket, if that was restored.
void CorrectPeer(int fd, ucred& peer);

}  // namespace kernel
}  // namespace cmapsim
