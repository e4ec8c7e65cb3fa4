#include "sim/world/kernel/descriptors/changes.h"

#include <fcntl.h>
#include <linux/close_range.h>
#include <sys/socket.h>

#include "sim/world/kernel/descriptors/locks.h"
#include "sim/world/kernel/descriptors/named_pipes.h"
#include "sim/world/kernel/descriptors/timer_descriptors.h"
#include "sim/world/kernel/syscall.h"

namespace cmapsim {
inline namespace kernel {
namespace {

void NoteClosed(uint64_t first, uint64_t last) {
  NoteUnlocked();
  CloseTimerDescriptors(static_cast<uint32_t>(first), static_cast<uint32_t>(last));
}

}  // namespace

void NoteDescriptors(long number, const std::array<uint64_t, 6>& arguments, long result) {
  if (result < 0) return;
  const auto first = static_cast<int>(arguments[0]);
  const auto second = static_cast<int>(arguments[1]);
  switch (number) {
    case SYS_open:
    case SYS_openat:
    case SYS_creat:
      return NoteOpened(static_cast<int>(result));
    case SYS_close:
      return NoteClosed(arguments[0], arguments[0]);
    case SYS_close_range:
      if ((arguments[2] & CLOSE_RANGE_CLOEXEC) == 0) NoteClosed(arguments[0], arguments[1]);
      return;
    case SYS_dup2:
    case SYS_dup3:
      if (first == second) return;
      NoteClosed(arguments[1], arguments[1]);
      return CopyTimerDescriptor(first, second);
    case SYS_fcntl:
      if (second != F_DUPFD && second != F_DUPFD_CLOEXEC) return;
      [[fallthrough]];
    case SYS_dup:
      return CopyTimerDescriptor(first, static_cast<int>(result));
    case SYS_recvmsg:
      return ReceiveTimerDescriptors(*reinterpret_cast<const msghdr*>(arguments[1]));
    default:
      return;
  }
}

}  // namespace kernel
}  // namespace cmapsim
