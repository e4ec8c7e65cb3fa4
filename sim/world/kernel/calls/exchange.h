// How calls on sockets wait.
#pragma once

#include <poll.h>
#include <sys/socket.h>
#include <sys/time.h>

#include <cerrno>

#include "sim/world/kernel/calls/calls.h"
#include "sim/world/kernel/calls/descriptors.h"
#include "sim/world/kernel/descriptors/outside.h"
#include "sim/world/kernel/descriptors/wakeups.h"
#include "sim/world/kernel/network.h"
#include "sim/world/kernel/scheduler.h"
#include "sim/world/kernel/syscall.h"

namespace cmapsim {
inline namespace kernel {

// Emulates a blocking call: repeats the non-blocking `attempt`, and waits in between, until its
// result is not -EAGAIN, the socket's timeout passes, or a signal interrupts the wait.
template <typename Try>
long Exchange(const Call& call, int flags, bool sends, Try attempt) {
  Nanos deadline = 0;
  DescriptorWait wait(call.Int(0), sends ? POLLOUT : POLLIN);
  for (bool first = true;; first = false) {
    const int fd = call.Int(0);  // a wait may change it (descriptors/held_files.h)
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
    if (wait.IsInterrupted(call, deadline)) return -EINTR;
  }
}

// sendmmsg and recvmmsg: calls `exchange(message, flags)` for each message, until one fails.
template <typename One>
long ExchangeEachMessage(const Call& call, One exchange) {
  auto* const messages = call.Pointer<mmsghdr>(1);
  const auto count = static_cast<long>(call.arguments[2] & 0xffffffff);
  int flags = call.Int(3);
  for (long i = 0; i < count; ++i) {
    const long result = exchange(messages[i].msg_hdr, flags);
    if (result < 0) return i > 0 ? i : result;
    messages[i].msg_len = static_cast<unsigned>(result);
    if (call.number == SYS_recvmmsg && (flags & MSG_WAITFORONE) != 0) flags |= MSG_DONTWAIT;
  }
  return count;
}

}  // namespace kernel
}  // namespace cmapsim
