// What client code can do with any virtual descriptor. Each function returns the result of its
// call, or -errno.
//
//   ReadDescriptor(host, fd, out, size);                   // read(2)
//   DuplicateDescriptor(host, fd, 0, false);               // dup(2)
//
// Every call that waits for a descriptor waits here. socket_calls.h has what only sockets can do,
// and file_calls.h what only the service's files can.
#pragma once

#include <poll.h>
#include <sys/stat.h>
#include <sys/types.h>
#include <sys/uio.h>

#include <cstddef>
#include <memory>
#include <span>
#include <string_view>

#include "sim/core/time.h"
#include "sim/host/files/virtual_file.h"

namespace cmapsim::inline host {

class VirtualHost;
struct Descriptor;

ssize_t ReadDescriptor(VirtualHost& host, int fd, void* out, size_t size);
ssize_t WriteDescriptor(VirtualHost& host, int fd, std::string_view bytes);
// `flags` are those of recv(2) and send(2).
ssize_t ReadObject(VirtualHost& host, Descriptor& d, void* out, size_t size, int flags);
ssize_t WriteObject(VirtualHost& host, Descriptor& d, std::string_view bytes, int flags);

// Joins the parts of a message. The result is valid until the task gathers another one, so a run
// that ends in the call leaks nothing.
[[nodiscard]] std::string_view Gather(VirtualHost& host, const struct iovec* parts, size_t count);
// Reads into the parts, as one read.
ssize_t ReadIntoParts(VirtualHost& host, Descriptor& d, const struct iovec* parts, size_t count,
                      int flags);

// poll(2). Some of the descriptors may be real.
int PollDescriptors(VirtualHost& host, std::span<struct pollfd> fds, Nanos deadline_ns);

// `least` is the lowest number that will do.
int DuplicateDescriptor(VirtualHost& host, int fd, int least, bool close_on_exec);
// dup3(2), or dup2(2) if `flags` is negative. At least one of the numbers is virtual.
int DuplicateDescriptorAt(VirtualHost& host, int fd, int at, int flags);
int ControlDescriptor(VirtualHost& host, int fd, int command, long argument);
int StatDescriptor(VirtualHost& host, int fd, struct stat* out);
int ControlDevice(VirtualHost& host, int fd, unsigned long request, void* argument);

}  // namespace cmapsim::host
