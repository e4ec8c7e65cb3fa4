// The calls on one socket of the network. calls/network_calls.cc chooses among them. All return
// what the program gets.
#pragma once

#include <sys/socket.h>

#include <cerrno>
#include <cstdint>

#include "sim/world/kernel/calls/calls.h"
#include "sim/world/kernel/calls/exchange.h"
#include "sim/world/kernel/network/socket_table.h"
#include "sim/world/kernel/shared/memory.h"

namespace cmapsim {
inline namespace kernel {

// --- socket_addresses.cc

// Parses a program's sockaddr for this socket into `place`. Returns 0 or -errno.
[[nodiscard]] long ParseSockaddr(const NetworkSocket& socket, const void* address, uint64_t size,
                                 SocketAddress& place);
// Writes `place` to a program's sockaddr. `size` has the capacity, and gets the untruncated size.
void WriteSockaddr(int family, const SocketAddress& place, void* address, socklen_t* size);
// Sets the peer for connect(2), and the local address and port if unset. Returns 0 or -errno.
[[nodiscard]] long ChoosePeer(const Call& call, NetworkSocket& socket);

// --- stream_calls.cc

[[nodiscard]] long ConnectStream(const Call& call, NetworkSocket& socket);
[[nodiscard]] long ListenOnStream(const Call& call, NetworkSocket& socket);
[[nodiscard]] long AcceptStream(const Call& call, NetworkSocket& listener);
[[nodiscard]] long SendOnStream(const Call& call, NetworkSocket& socket, const msghdr& message,
                                int flags);
[[nodiscard]] long ReceiveOnStream(const Call& call, NetworkSocket& socket, msghdr& message,
                                   int flags);

// --- datagram_calls.cc

[[nodiscard]] long SendAsDatagram(NetworkSocket& socket, const msghdr& message, int flags);
[[nodiscard]] long ReceiveDatagram(const Call& call, NetworkSocket& socket, msghdr& message,
                                   int flags);

// --- option_calls.cc

[[nodiscard]] long SetNetworkOption(Call& call, NetworkSocket& socket);
[[nodiscard]] long GetNetworkOption(Call& call, NetworkSocket& socket);

// As Exchange, but fails with -EBADF if another thread closes the socket during the wait.
template <typename Try>
long ExchangeOn(const Call& call, const NetworkSocket& socket, int flags, bool sends, Try attempt) {
  const uint32_t id = socket.id;
  return Exchange(call, flags, sends, [&]() -> long {
    return socket.id == id && HasDescriptor(socket) ? attempt() : -EBADF;
  });
}

}  // namespace kernel
}  // namespace cmapsim
