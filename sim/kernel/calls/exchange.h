// How calls on sockets wait.
#pragma once

#include <poll.h>
#include <sys/socket.h>
#include <sys/time.h>

#include <cerrno>

#include "sim/kernel/calls/calls.h"
#include "sim/kernel/calls/descriptors.h"
#include "sim/kernel/descriptors/wakeups.h"
#include "sim/kernel/network.h"
#include "sim/kernel/scheduler.h"
#include "sim/kernel/syscall.h"

namespace cmapsim {
inline namespace kernel {

// Sends or receives without blocking, again and again until the call would be done. Messages with a
// header are sent whole or not at all.
template <typename Try>
long Exchange(const Call& call, int flags, bool sends, Try attempt) {
  const int fd = call.Int(0);
  Nanos deadline = 0;
  for (bool first = true;; first = false) {
    const long result = attempt();
    if (result != -EAGAIN || (flags & MSG_DONTWAIT) != 0 || IsNonblocking(fd)) return result;
    if (IsOutside(fd)) {
      pollfd polled = {fd, static_cast<short>(sends ? POLLOUT : POLLIN), 0};
      Syscall(SYS_poll, &polled, 1, -1);
      continue;
    }
    if (first) {
      deadline = SocketDeadline(fd, sends ? SO_SNDTIMEO : SO_RCVTIMEO);
    } else if (TheClock().now >= deadline) {
      return result;
    }
    if (!sends && FindSocket(fd) == nullptr) ExpectWakeup(fd, POLLIN);
    if (WaitInterrupted(call, sends ? kRoom : kData, deadline, true)) return -EINTR;
  }
}

}  // namespace kernel
}  // namespace cmapsim
