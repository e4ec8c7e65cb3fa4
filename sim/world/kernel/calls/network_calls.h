// Calls on sockets of the world's network (network.h): TCP, UDP, and the netlink of interfaces.
#pragma once

#include <sys/socket.h>
#include <sys/uio.h>

#include <span>

#include "sim/world/kernel/calls/calls.h"
#include "sim/world/kernel/shared/memory.h"

namespace cmapsim {
inline namespace kernel {

// Whether this is the number of write, writev, sendto or sendmsg.
[[nodiscard]] bool IsSend(long number);
// The buffers that a call sends or fills. `single` is the storage if the call has no iovec array.
[[nodiscard]] std::span<const iovec> PartsOfMessage(const Call& call, iovec& single);
// The total length of the buffers, in bytes.
[[nodiscard]] uint64_t SizeOfParts(const iovec* parts, size_t count);

// The socket that this call is about. nullptr: the call is not about the network.
[[nodiscard]] NetworkSocket* NetworkSocketOf(const Call& call);
// Carries out a call on `socket`. `plain` is the call's function for other descriptors.
[[nodiscard]] long CallOnNetwork(Call& call, NetworkSocket& socket, CallFunction plain);
// socket(2) for all families but AF_UNIX.
[[nodiscard]] long MakeNetworkSocket(const Call& call);

// Sends the answers of NETLINK_ROUTE to a request (netlink.cc). Returns 0 or -errno.
[[nodiscard]] long AskNetlink(NetworkSocket& socket, const char* request, size_t size);

// Whether this ioctl(2) request is about network interfaces, such as SIOCGIFADDR.
[[nodiscard]] bool IsAboutInterfaces(uint64_t request);
// Carries out such an ioctl(2), on any socket, for the node's simulated interfaces.
[[nodiscard]] long ControlInterface(const Call& call);

}  // namespace kernel
}  // namespace cmapsim
