// The sockets of the idle machine, on which nobody else is there. A listening socket gets no
// connection, a datagram gets no answer, and each peer but the service refuses a connection. Only
// the two ends of socketpair(2) reach each other. The functions return a count, 0 or -errno.
#pragma once

#include <optional>

#include "sim/host/calls/host_call.h"

namespace cmapsim {
inline namespace host {

// socket(2) of any kind with which a client cannot reach the service.
int OpenSilentSocket(VirtualHost& host, int domain, int type);
int BindSilently(VirtualHost& host, ServiceSocket& socket, const sockaddr* address, socklen_t size);
// connect(2) to any other address than the service's.
int ConnectToNobody(VirtualHost& host, ServiceSocket& socket, const sockaddr* address,
                    socklen_t size);
// sendto(2) and sendmsg(2) with an address. `bytes` is the message's size.
ssize_t SendToNobody(VirtualHost& host, ServiceSocket& socket, const sockaddr* address,
                     socklen_t size, size_t bytes);
// getsockname(2).
int GetOwnName(const ServiceSocket& socket, sockaddr* address, socklen_t* size);
// listen, accept, getpeername and socketpair, and the sockets that the C library makes for itself.
[[nodiscard]] std::optional<long> ServeSocketCall(VirtualHost& host, const RealSystemCall& call);

}  // namespace host
}  // namespace cmapsim
