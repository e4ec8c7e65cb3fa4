#include "sim/injection/counted/short_read.h"

#include <fcntl.h>
#include <poll.h>
#include <sys/ioctl.h>
#include <sys/socket.h>

#include <cerrno>

#include "sim/injection/counted/real_calls.h"
#include "sim/injection/counted/world_client.h"

namespace cmapsim {
inline namespace injection {
namespace {

bool IsReadable(int fd) {
  pollfd polled = {fd, POLLIN, 0};
  return Real().poll(&polled, 1, 0) > 0;
}

bool WaitsForAll(int fd, int flags) {
  return (flags & (MSG_WAITALL | MSG_DONTWAIT)) == MSG_WAITALL &&
         (Real().fcntl(fd, F_GETFL) & O_NONBLOCK) == 0;
}

}  // namespace

bool IsMessageSocket(int fd) {
  const UntimedCalls unnoticed;
  const int before = errno;
  int type = SOCK_STREAM;
  socklen_t size = sizeof type;
  Real().getsockopt(fd, SOL_SOCKET, SO_TYPE, &type, &size);
  errno = before;
  return type != SOCK_STREAM;
}

ssize_t SizeOfNextMessage(int fd, int flags) {
  return Real().recv(fd, nullptr, 0, (flags & MSG_DONTWAIT) | MSG_PEEK | MSG_TRUNC);
}

bool WouldReadMore(int fd, int flags, size_t got) {
  const UntimedCalls unnoticed;
  const int before = errno;
  int bytes = 0;
  bool has_left = false;
  if (Real().ioctl(fd, FIONREAD, &bytes) != 0 || bytes < 0) {
    has_left = got == 0 || IsReadable(fd);  // an eventfd, for example, has no FIONREAD
  } else if (static_cast<size_t>(bytes) > ((flags & MSG_PEEK) != 0 ? got : 0)) {
    has_left = true;
  } else if (got == 0 || WaitsForAll(fd, flags)) {
    // An empty stream is readable only at its end. Anywhere else the longer read would have waited.
    has_left = bytes > 0 || !IsReadable(fd);
  }
  errno = before;
  return has_left;
}

}  // namespace injection
}  // namespace cmapsim
