// syscall(2). The libraries of C++ and Rust, and GLib, use it for futexes, because the C library
// has no function for them.
#include <linux/futex.h>
#include <sys/random.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <unistd.h>

#include <array>
#include <cstdarg>
#include <cstdint>
#include <ctime>

#include "sim/host/calls/interpose.h"
#include "sim/host/calls/real_calls.h"

namespace cmapsim::inline program {
namespace {

using Arguments = std::array<long, 6>;

template <typename T>
T* ToPointer(long argument) {
  return reinterpret_cast<T*>(argument);  // NOLINT(performance-no-int-to-ptr): as the kernel has it
}

// The instant at which the wait for a futex times out. Only FUTEX_WAIT has a relative timeout.
Nanos FutexDeadline(VirtualHost& host, int operation, bool realtime,
                    const struct timespec* timeout) {
  if (timeout == nullptr) return kForever;
  if (operation == FUTEX_WAIT) return host.Now() + NanosOf(timeout);
  return DeadlineOf(host, realtime ? CLOCK_REALTIME : CLOCK_MONOTONIC, timeout);
}

// Wakes tasks of this process, of which one runs at a time. The kernel wakes real processes.
long Futex(VirtualHost& host, const Arguments& of) {
  const auto* const word = ToPointer<const uint32_t>(of[0]);
  const int operation = static_cast<int>(of[1]) & FUTEX_CMD_MASK;
  const auto value = static_cast<uint32_t>(of[2]);
  const bool shared = (of[1] & FUTEX_PRIVATE_FLAG) == 0;
  switch (operation) {
    case FUTEX_WAIT:
    case FUTEX_WAIT_BITSET: {
      if (!IsTimeout(ToPointer<const struct timespec>(of[3]))) return -EINVAL;
      if (*word != value) return -EAGAIN;
      const bool realtime = (of[1] & FUTEX_CLOCK_REALTIME) != 0;
      const Nanos deadline_ns =
          FutexDeadline(host, operation, realtime, ToPointer<const struct timespec>(of[3]));
      const Woken woken = host.waits().Park(word, deadline_ns, "futex", shared,
                                            host.waits().OnSignalOf(deadline_ns));
      return woken == Woken::kTimeout ? -ETIMEDOUT : woken == Woken::kInterrupted ? -EINTR : 0;
    }
    case FUTEX_WAKE:
    case FUTEX_WAKE_BITSET: {
      uint32_t woken = 0;
      while (woken < value && host.waits().Unpark(word, false)) ++woken;
      if (shared && woken < value) {
        Real().syscall(SYS_futex, of[0], FUTEX_WAKE, value - woken, nullptr, nullptr, 0);
      }
      return woken;
    }
    case FUTEX_REQUEUE:
    case FUTEX_CMP_REQUEUE: {
      // Wakes the tasks instead of moving them to the other word. Each task then checks its
      // condition itself.
      if (operation == FUTEX_CMP_REQUEUE && *word != static_cast<uint32_t>(of[5])) return -EAGAIN;
      uint32_t woken = 0;
      while (host.waits().Unpark(word, false)) ++woken;
      return woken;
    }
    default:
      return -ENOSYS;
  }
}

// Makes a system call by its number. An interposed call goes to its own function.
long CallByNumber(long number, const Arguments& of) {
  switch (number) {
    case SYS_clock_gettime:
      return clock_gettime(static_cast<clockid_t>(of[0]), ToPointer<struct timespec>(of[1]));
    case SYS_close:
      return close(static_cast<int>(of[0]));
    case SYS_close_range:
      return close_range(static_cast<unsigned>(of[0]), static_cast<unsigned>(of[1]),
                         static_cast<int>(of[2]));
    case SYS_getrandom:
      return getrandom(ToPointer<void>(of[0]), static_cast<size_t>(of[1]),
                       static_cast<unsigned>(of[2]));
    case SYS_getpid:
      return getpid();
    case SYS_kill:
      return kill(static_cast<pid_t>(of[0]), static_cast<int>(of[1]));
    case SYS_pidfd_open:
    case SYS_tgkill:  // client code sees another pid than the kernel
      return Real().syscall(number, of[0] == kClientPid ? Real().getpid() : of[0], of[1], of[2]);
    case SYS_nanosleep:
      return nanosleep(ToPointer<const struct timespec>(of[0]), ToPointer<struct timespec>(of[1]));
    case SYS_read:
      return read(static_cast<int>(of[0]), ToPointer<void>(of[1]), static_cast<size_t>(of[2]));
    case SYS_write:
      return write(static_cast<int>(of[0]), ToPointer<const void>(of[1]),
                   static_cast<size_t>(of[2]));
    default:
      return Real().syscall(number, of[0], of[1], of[2], of[3], of[4], of[5]);
  }
}

}  // namespace
}  // namespace cmapsim::program

using namespace cmapsim;  // NOLINT(google-build-using-namespace): the C library's names follow

extern "C" long syscall(long number, ...) noexcept {
  va_list list;
  va_start(list, number);
  Arguments arguments;
  for (long& argument : arguments) argument = va_arg(list, long);
  va_end(list);
  if (!InProgram()) {
    return Real().syscall(number, arguments[0], arguments[1], arguments[2], arguments[3],
                          arguments[4], arguments[5]);
  }
  if (number != SYS_futex) return CallByNumber(number, arguments);
  PlainCall call;
  return call.Leave(Futex(call.host, arguments));
}
