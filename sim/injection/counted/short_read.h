// A real read that a fault may cut short. The fault counts as injected only if the read would have
// got more without it.
//
//   return ReadAtMost(injected, fd, size, flags,
//                     [&](size_t most) { return Real().recv(fd, out, most, flags); });
#pragma once

#include <sys/types.h>

#include <cstddef>

#include "sim/injection/counted/live_client.h"

namespace cmapsim {
inline namespace injection {

// Whether the descriptor carries messages, so that a short read discards the rest of one.
[[nodiscard]] bool IsMessageSocket(int fd);
// Waits for a message as recv(2) does, and leaves it there. Returns its size, or -1 with errno.
[[nodiscard]] ssize_t SizeOfNextMessage(int fd, int flags);
// After a read of a stream that got `got` bytes: whether a longer one would have got more, or have
// waited. Leaves errno alone.
[[nodiscard]] bool WouldReadMore(int fd, int flags, size_t got);

// Reads by calling `real` with the number of bytes that the faults allow, and records the fault if
// it has cut the read short. `flags` are those of recv(2).
template <typename RealCall>
ssize_t ReadAtMost(const InjectedFaults& injected, int fd, size_t size, int flags, RealCall real) {
  const size_t most = injected.AllowedSize(size);
  if (most == size) return real(size);
  const bool is_message = most > 0 && IsMessageSocket(fd);  // read(2) of no bytes does not wait
  const ssize_t found = is_message ? SizeOfNextMessage(fd, flags) : 0;
  if (found < 0) return found;
  const ssize_t result = real(most);
  if (injected.WasCutShort(size, result) &&
      (is_message ? found > result : WouldReadMore(fd, flags, most)))
    NoteShortTransfer(injected);
  return result;
}

}  // namespace injection
}  // namespace cmapsim
