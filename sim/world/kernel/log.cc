#include "sim/world/kernel/log.h"

#include <sys/socket.h>
#include <sys/uio.h>

#include <algorithm>
#include <cstddef>

#include "sim/core/fnv.h"
#include "sim/world/kernel/scheduler.h"
#include "sim/world/kernel/syscall.h"

namespace cmapsim {
inline namespace kernel {
namespace {

uint64_t HashOfParts(const iovec* parts, uint64_t count, uint64_t size) {
  uint64_t hash = 1;
  for (uint64_t i = 0; i < count && size > 0; ++i) {
    const uint64_t part = std::min<uint64_t>(parts[i].iov_len, size);
    hash = Fnv({static_cast<const char*>(parts[i].iov_base), part}, hash);
    size -= part;
  }
  return hash;
}

uint64_t DataOf(long call, const std::array<uint64_t, 6>& arguments, long result) {
  if (result <= 0) return 0;
  const auto size = static_cast<uint64_t>(result);
  const auto* const bytes = reinterpret_cast<const void*>(arguments[1]);
  switch (call) {
    case SYS_read:
    case SYS_write:
    case SYS_pread64:
    case SYS_pwrite64:
    case SYS_sendto:
    case SYS_recvfrom:
      return Fnv({static_cast<const char*>(bytes), size}, 1);
    case SYS_readv:
    case SYS_writev:
      return HashOfParts(static_cast<const iovec*>(bytes), arguments[2], size);
    case SYS_sendmsg:
    case SYS_recvmsg: {
      const auto& message = *static_cast<const msghdr*>(bytes);
      return HashOfParts(message.msg_iov, message.msg_iovlen, size);
    }
    default:
      return 0;
  }
}

}  // namespace

void Record(long call, const std::array<uint64_t, 6>& arguments, long result) {
  if (!TheConfig().logs) return;
  const size_t at = TheLog().recorded++ % TheLog().records.size();
  TheLog().records[at] = {TheClock().now, Me().number, static_cast<int32_t>(call), result,
                          DataOf(call, arguments, result)};
  // Flush a full buffer. The command writes the last, partial one after the world has ended.
  if (at + 1 == TheLog().records.size()) {
    Syscall(SYS_write, kLogFd, TheLog().records.data(), sizeof TheLog().records);
  }
}

}  // namespace kernel
}  // namespace cmapsim
