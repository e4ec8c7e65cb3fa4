// Sockets on the virtual host. Every function returns its call's result, or -errno. The rows of
// interposed.inc declare more of them.
#pragma once

#include <sys/socket.h>
#include <sys/types.h>
#include <sys/uio.h>

#include <cstddef>
#include <string_view>

#include "sim/host/files/descriptors.h"

namespace cmapsim::inline host {

class VirtualHost;

// Sets `d`, or returns -EBADF or -ENOTSOCK.
[[nodiscard]] int FindSocket(VirtualHost& host, int fd, Descriptor*& d);
// The part of the address after the family. A file's name ends at its NUL. `error` is 0 or -errno.
[[nodiscard]] std::string_view NameIn(const struct sockaddr* address, socklen_t size, int& error);
// The abstract name in `address`, without libqb's padding of NULs. Empty for any other address.
[[nodiscard]] std::string_view AbstractName(const struct sockaddr* address, socklen_t size);

int OpenSocket(VirtualHost& host, int domain, int type, int protocol);
int PeerName(VirtualHost& host, int fd, struct sockaddr* address, socklen_t* size);
// The sender of the datagram that was read last. A stream's bytes have none.
void SenderName(VirtualHost& host, int fd, struct sockaddr* address, socklen_t* size);

// `address` is null, or where a datagram goes.
ssize_t SendBytes(VirtualHost& host, int fd, std::string_view bytes, int flags,
                  const struct sockaddr* address = nullptr, socklen_t size = 0);
ssize_t ReceiveBytes(VirtualHost& host, int fd, void* out, size_t size, int flags);
ssize_t ReceiveMessage(VirtualHost& host, int fd, struct msghdr* message, int flags);

}  // namespace cmapsim::host
