#include "sim/world/kernel/devices/watchdog.h"

#include <fcntl.h>
#include <linux/watchdog.h>
#include <sys/file.h>

#include <cerrno>

#include "sim/world/kernel/devices/devices.h"
#include "sim/world/kernel/scheduler.h"

namespace cmapsim {
inline namespace kernel {
namespace {

// The default and the largest timeout of Linux's softdog.
constexpr Nanos kFirstTimeout = 60 * kSecond;
constexpr int kMostSeconds = 65535;

WatchdogState& OwnWatchdog() { return DevicesAt(Me().node).watchdog; }

// A watchdog has one user at a time. flock(2) holds until the last descriptor is closed in any way.
bool LockExclusively(long fd) { return Syscall(SYS_flock, fd, LOCK_EX | LOCK_NB) == 0; }

void RestartTimeout() {
  WatchdogState& watchdog = OwnWatchdog();
  if (watchdog.due != 0) watchdog.due = TheClock().now + watchdog.timeout;
}

}  // namespace

long StartWatchdog(int fd) {
  if (!LockExclusively(fd)) {
    Syscall(SYS_close, fd);
    return -EBUSY;
  }
  WatchdogState& watchdog = OwnWatchdog();
  const Nanos timeout = watchdog.timeout != 0 ? watchdog.timeout : kFirstTimeout;
  watchdog = {timeout, TheClock().now + timeout, /*may_stop=*/false, Me().command.is_step()};
  return fd;
}

void FeedWatchdog(std::string_view written) {
  OwnWatchdog().may_stop = written.find('V') != written.npos;
  RestartTimeout();
}

long ControlWatchdog(const Call& call) {
  WatchdogState& watchdog = OwnWatchdog();
  int* const value = call.Pointer<int>(2);
  const auto request = static_cast<uint32_t>(call.arguments[1]);
  if (value == nullptr && request != WDIOC_KEEPALIVE) return -EFAULT;
  switch (request) {
    case WDIOC_GETSUPPORT:
      *call.Pointer<watchdog_info>(2) = {WDIOF_SETTIMEOUT | WDIOF_KEEPALIVEPING | WDIOF_MAGICCLOSE,
                                         0, "cmapsim"};
      return 0;
    case WDIOC_GETSTATUS:
    case WDIOC_GETBOOTSTATUS:
      return *value = 0;
    case WDIOC_SETOPTIONS:
      if ((*value & WDIOS_DISABLECARD) != 0) watchdog.due = 0;
      if ((*value & WDIOS_ENABLECARD) != 0) watchdog.due = TheClock().now + watchdog.timeout;
      return 0;
    case WDIOC_SETTIMEOUT:
      if (*value < 1 || *value > kMostSeconds) return -EINVAL;
      watchdog.timeout = *value * kSecond;
      [[fallthrough]];
    case WDIOC_KEEPALIVE:
      RestartTimeout();
      return 0;
    case WDIOC_GETTIMEOUT:
      *value = static_cast<int>(watchdog.timeout / kSecond);
      return 0;
    case WDIOC_GETTIMELEFT:
      *value = watchdog.due == 0 ? 0 : static_cast<int>((watchdog.due - TheClock().now) / kSecond);
      return 0;
    default:
      return -ENOTTY;
  }
}

void StopClosedWatchdog() {
  if (!OwnWatchdog().may_stop) return;
  const long fd =
      Syscall(SYS_open, FileOfDevice({Mount::kWatchdog, {}, {}}).c_str(), O_RDONLY | O_CLOEXEC);
  if (LockExclusively(fd)) OwnWatchdog().due = 0;
  Syscall(SYS_close, fd);
}

}  // namespace kernel
}  // namespace cmapsim
