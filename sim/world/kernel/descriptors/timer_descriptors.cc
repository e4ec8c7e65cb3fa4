#include "sim/world/kernel/descriptors/timer_descriptors.h"

#include <fcntl.h>
#include <poll.h>
#include <sys/timerfd.h>

#include <algorithm>
#include <cerrno>
#include <cstring>

#include "sim/world/kernel/calls/calls.h"
#include "sim/world/kernel/clock.h"
#include "sim/world/kernel/scheduler.h"
#include "sim/world/kernel/syscall.h"

namespace cmapsim {
inline namespace kernel {
namespace {

// All timerfds share one inode, so fstat cannot tell them apart. Each is marked by the interval of
// Linux's timer instead: kFirstMark plus the number of the file, in seconds, which never passes.
constexpr time_t kFirstMark = 1'000'000'000;

bool IsDescriptor(const Timer& timer) { return timer.pid != 0 && timer.signal == 0; }
bool IsOwnTimerDescriptor(const Timer& timer) {
  return IsDescriptor(timer) && timer.pid == Me().pid;
}

// Sets Linux's timer, which discards its unread expirations. `after_ns` 0 disarms it.
long SetRealTimer(const Timer& timer, long after_ns) {
  const itimerspec spec = {.it_interval = {kFirstMark + static_cast<time_t>(timer.value), 0},
                           .it_value = {0, after_ns}};
  return Syscall(SYS_timerfd_settime, timer.id, 0, &spec, nullptr);
}

// Copies the timer's state to the entries of all other descriptors of the same open file.
void CopyToOtherDescriptors(const Timer& changed) {
  for (Timer& timer : UsedTimers()) {
    if (!IsDescriptor(timer) || timer.value != changed.value) continue;
    timer.due = changed.due;
    timer.interval = changed.interval;
    timer.expired = changed.expired;
    timer.rang = changed.rang;
  }
}

Timer& AddDescriptor(Timer like, int pid, int fd) {
  like.pid = pid;
  like.id = fd;
  return NewTimer() = like;
}

Timer& AddFile(int fd, int clock) {
  Timer timer = {};
  timer.clock = clock;
  timer.value = TheClock().timer_files++;
  timer.due = timer.expired = kNever;
  Timer& added = AddDescriptor(timer, Me().pid, fd);
  SetRealTimer(added, 0);
  return added;
}

// Finds the descriptor's Timer, or adds one if it came from another process or is older than the
// world. Returns 0 or -errno.
long FindDescriptor(int fd, Timer*& found) {
  if ((found = FindTimer(fd, true)) != nullptr) return 0;
  itimerspec real = {};
  if (const long error = Syscall(SYS_timerfd_gettime, fd, &real); error != 0) return error;
  const auto file = static_cast<uint64_t>(real.it_interval.tv_sec - kFirstMark);
  const auto known = std::ranges::find_if(
      UsedTimers(), [&](const Timer& timer) { return IsDescriptor(timer) && timer.value == file; });
  found = known == UsedTimers().end() ? &AddFile(fd, kUnknownClock)
                                      : &AddDescriptor(*known, Me().pid, fd);
  return 0;
}

// How often an expired timer has been due.
Nanos Expirations(const Timer& timer) {
  return timer.interval == 0 ? 1 : 1 + (TheClock().now - timer.expired) / timer.interval;
}

Nanos NextExpiration(const Timer& timer) {
  if (timer.expired == kNever) return timer.due;
  return timer.interval == 0 ? kNever : timer.expired + Expirations(timer) * timer.interval;
}

itimerspec SettingNow(const Timer& timer) {
  const Nanos due = NextExpiration(timer);
  return SpecOf({due == kNever ? 0 : std::max<Nanos>(due - TheClock().now, 1), timer.interval});
}

}  // namespace

void FireDescriptorTimers() {
  for (Timer& timer : UsedTimers()) {
    if (!IsOwnTimerDescriptor(timer)) continue;
    if (timer.due <= TheClock().now) Expire(timer);
    if (timer.expired == kNever || timer.rang) continue;
    timer.rang = true;
    CopyToOtherDescriptors(timer);
    pollfd polled = {timer.id, POLLIN, 0};
    if (SetRealTimer(timer, 1) == 0) Syscall(SYS_poll, &polled, 1, 1000);
    Wake(kData);
  }
}

void CountExpirations(int fd, uint64_t* count) {
  Timer* const timer = FindTimer(fd, true);
  if (timer == nullptr || timer->expired == kNever) return;
  const auto expirations = static_cast<uint64_t>(Expirations(*timer));
  if (count != nullptr) std::memcpy(count, &expirations, sizeof expirations);
  timer->due = NextExpiration(*timer);
  timer->expired = kNever;
  CopyToOtherDescriptors(*timer);
}

void InheritTimerDescriptors(int parent_pid, int child_pid) {
  for (const Timer& timer : UsedTimers()) {
    if (IsDescriptor(timer) && timer.pid == parent_pid) AddDescriptor(timer, child_pid, timer.id);
  }
}

void CopyTimerDescriptor(int from, int to) {
  if (const Timer* const timer = FindTimer(from, true)) AddDescriptor(*timer, Me().pid, to);
}

void CloseTimerDescriptors(uint32_t first, uint32_t last) {
  for (Timer& timer : UsedTimers()) {
    const auto fd = static_cast<uint32_t>(timer.id);
    if (IsOwnTimerDescriptor(timer) && fd >= first && fd <= last) FreeTimer(timer);
  }
}

void ReceiveTimerDescriptors(const msghdr& message) {
  if (TheClock().timer_files == 0) return;
  ForEachControlMessage(message, [](const cmsghdr& header) {
    const auto* const bytes = reinterpret_cast<const char*>(&header);
    const bool has_rights = header.cmsg_level == SOL_SOCKET && header.cmsg_type == SCM_RIGHTS;
    for (size_t i = sizeof header; has_rights && i < header.cmsg_len; i += sizeof(int)) {
      Timer* timer = nullptr;
      FindDescriptor(*reinterpret_cast<const int*>(bytes + i), timer);
    }
  });
}

void CloseTimerDescriptorsAtExec() {
  for (Timer& timer : UsedTimers()) {
    if (IsOwnTimerDescriptor(timer) && Syscall(SYS_fcntl, timer.id, F_GETFD) < 0) FreeTimer(timer);
  }
}

long CreateDescriptorTimer(Call& call) {
  const long fd = call.Pass();
  if (fd >= 0) AddFile(static_cast<int>(fd), call.Int(0));
  return fd;
}

long SetDescriptorTimer(Call& call) {
  if (call.arguments[2] == 0) return -EFAULT;
  const itimerspec spec = *call.Pointer<itimerspec>(2);
  if (!IsTime(spec) || (call.Int(1) & ~(TFD_TIMER_ABSTIME | TFD_TIMER_CANCEL_ON_SET)) != 0) {
    return -EINVAL;
  }
  Timer* timer = nullptr;
  if (const long error = FindDescriptor(call.Int(0), timer); error != 0) return error;
  if (auto* const old = call.Pointer<itimerspec>(3)) *old = SettingNow(*timer);
  SetRealTimer(*timer, 0);
  const TimerSetting setting =
      SettingOf(spec, (call.Int(1) & TFD_TIMER_ABSTIME) != 0, timer->clock);
  timer->due = setting.left == 0 ? kNever : TheClock().now + setting.left;
  timer->interval = setting.interval;
  timer->expired = kNever;
  CopyToOtherDescriptors(*timer);
  return 0;
}

long GetDescriptorTimer(Call& call) {
  Timer* timer = nullptr;
  if (const long error = FindDescriptor(call.Int(0), timer); error != 0) return error;
  if (call.arguments[1] == 0) return -EFAULT;
  *call.Pointer<itimerspec>(1) = SettingNow(*timer);
  return 0;
}

}  // namespace kernel
}  // namespace cmapsim
