// Calls on sockets of the world's network (network.h): TCP, UDP, and the netlink of interfaces.
#pragma once

#include <sys/socket.h>
#include <sys/uio.h>

#include <span>

#include "sim/kernel/calls/calls.h"
#include "sim/kernel/shared/memory.h"

namespace cmapsim {
inline namespace kernel {

// Whether a call with this number sends one message, or some bytes.
[[nodiscard]] bool IsSend(long number);
// Where the bytes are that a call sends or receives. `single` is for one without a list of parts.
[[nodiscard]] std::span<const iovec> PartsOfMessage(const Call& call, iovec& single);
[[nodiscard]] uint64_t SizeOfParts(const iovec* parts, size_t count);

// The socket that this call is about. nullptr: the call is not about the network.
[[nodiscard]] NetworkSocket* NetworkSocketOf(const Call& call);
// Carries the call out. `plain` does so for Unix sockets.
[[nodiscard]] long CallOnNetwork(Call& call, NetworkSocket& socket, CallFunction plain);
// socket(2) for all families but AF_UNIX.
[[nodiscard]] long MakeNetworkSocket(const Call& call);

// Sends the answers of NETLINK_ROUTE to a request (netlink.cc). Returns 0 or -errno.
[[nodiscard]] long AskNetlink(const NetworkSocket& socket, const char* request, size_t size);

// ioctl(2) about interfaces (interfaces.cc). Any socket can ask.
[[nodiscard]] bool IsAboutInterfaces(uint64_t request);
[[nodiscard]] long ControlInterface(const Call& call);

// Options of the levels IP, IPv6 and TCP, and those of SOL_SOCKET that a Unix socket has in another
// way (socket_options.cc).
[[nodiscard]] long SetNetworkOption(Call& call, NetworkSocket& socket);
[[nodiscard]] long GetNetworkOption(Call& call, NetworkSocket& socket);
// Gives a datagram that was received the control messages that the socket's options ask for.
void WriteControl(NetworkSocket& socket, const DatagramHead& head, msghdr& message);

}  // namespace kernel
}  // namespace cmapsim
