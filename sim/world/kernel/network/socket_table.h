// The sockets of the network, their ports, and the descriptors that stand for them.
//
// A descriptor is a Unix socket of Linux with a name that has the socket's id. So Linux counts
// who has it, over fork, exec and SCM_RIGHTS, and the name is free again when nobody does.
#pragma once

#include <cstdint>
#include <span>

#include "sim/world/kernel/names.h"
#include "sim/world/kernel/shared/memory.h"

namespace cmapsim {
inline namespace kernel {

// The entries of the table that were ever used. A free one has the id 0.
[[nodiscard]] std::span<NetworkSocket> UsedSockets();
[[nodiscard]] int IndexOf(const NetworkSocket& socket);

// Allocates a socket, which has no descriptor yet. nullptr: the table is full.
[[nodiscard]] NetworkSocket* NewSocket(int node);
void FreeSocket(NetworkSocket& socket);

// Gives the socket its first descriptor. Returns that, or -errno.
[[nodiscard]] long OpenDescriptor(NetworkSocket& socket, int flags);
[[nodiscard]] bool HasDescriptor(const NetworkSocket& socket);
// The address of the Unix socket that stands for this one.
[[nodiscard]] SocketName LinuxNameOf(const NetworkSocket& socket);
// Closes the socket if its last descriptor has gone. Returns whether it did.
bool CloseIfUnused(NetworkSocket& socket);
// CloseIfUnused for each socket of a node. Returns false if no descriptor is free for the test.
[[nodiscard]] bool CloseUnusedOf(int node);
// For a power failure: frees the node's sockets and ports, and tells no peer.
void FreeSocketsOfNode(int node);

// Whether the socket's local address, which may be a wildcard, matches this destination.
[[nodiscard]] bool Accepts(const NetworkSocket& socket, const Ip& ip);
// The wildcard address of the socket's family.
[[nodiscard]] Ip AnyAddressOf(const NetworkSocket& socket);
// Gives the socket this address. Port 0: any free one. Returns 0 or -errno.
[[nodiscard]] long BindTo(NetworkSocket& socket, const SocketAddress& place);
// Binds the socket to a free port, unless it is bound. Returns 0 or -errno.
[[nodiscard]] long BindIfUnbound(NetworkSocket& socket);
// The first of a list that has each UDP socket at this port of the node, and perhaps others.
// nullptr is its end.
[[nodiscard]] NetworkSocket* FirstAtPort(int node, uint16_t port);
// The socket after this one in the list that FirstAtPort begins, or nullptr.
[[nodiscard]] NetworkSocket* NextAtPort(const NetworkSocket& socket);
// Releases the socket's local address and port, each unless the program has chosen it by bind(2).
void Unbind(NetworkSocket& socket);
// The address of this connection is in TIME_WAIT from now on.
void PutPortInTimeWait(const NetworkSocket& socket);
// The last connection that had this address has been reset, which ends its TIME_WAIT.
void ReopenPort(int node, const SocketAddress& place);

}  // namespace kernel
}  // namespace cmapsim
