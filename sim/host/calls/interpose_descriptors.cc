// Duplicates, controls and closes descriptors. See interposed.inc.
#include <fcntl.h>
#include <sys/eventfd.h>
#include <sys/ioctl.h>

#include <algorithm>
#include <cstdarg>

#include "sim/host/calls/descriptor_calls.h"
#include "sim/host/calls/interpose.h"
#include "sim/host/calls/real_calls.h"

namespace cmapsim::inline host {

int DuplicateDescriptor(VirtualHost& host, int fd) {
  return DuplicateDescriptor(host, fd, 0, false);
}

int CloseRange(VirtualHost& host, unsigned first, unsigned last, int flags) {
  constexpr int kOnExec = 1 << 2;  // CLOSE_RANGE_CLOEXEC
  constexpr int kUnshare = 1 << 1;
  if (first > last || (flags & ~(kOnExec | kUnshare)) != 0) return -EINVAL;
  host.descriptors().CloseRange(first, last, (flags & kOnExec) != 0);
  return 0;
}

namespace {

// Carries out dup3, and dup2 with the flags -1.
template <typename RealCall>
int DuplicateOnHost(LibcCall id, int fd, int at, int flags, RealCall real) {
  const auto is_virtual = [](int number) { return CurrentHost()->descriptors().IsVirtual(number); };
  if (InClient() && !is_virtual(fd) && !is_virtual(at)) return real(0);
  if (InWorld() && !IsCounted(fd) && !IsCounted(at)) return real(0);
  const int result = OnHost(
      id, fd, [&](HostCall& call) { return DuplicateDescriptorAt(call.host, fd, at, flags); },
      real);
  if (result >= 0 && InWorld()) SetCounted(at, IsCounted(fd));
  return result;
}

}  // namespace
}  // namespace cmapsim::host

using namespace cmapsim;  // NOLINT(google-build-using-namespace): the C library's names follow

extern "C" {

int fcntl(int fd, int command, ...) {
  va_list arguments;
  va_start(arguments, command);
  const long argument = va_arg(arguments, long);
  va_end(arguments);
  return OnDescriptor(
      LibcCall::fcntl, fd,
      [&](HostCall& call) { return ControlDescriptor(call.host, fd, command, argument); },
      [&](size_t) {
        const int result = Real().fcntl(fd, command, argument);
        const bool duplicates = command == F_DUPFD || command == F_DUPFD_CLOEXEC;
        if (duplicates && result >= 0 && InWorld()) SetCounted(result, IsCounted(fd));
        return result;
      });
}

int ioctl(int fd, unsigned long request, ...) noexcept {
  va_list arguments;
  va_start(arguments, request);
  void* const argument = va_arg(arguments, void*);
  va_end(arguments);
  return OnDescriptor(
      LibcCall::ioctl, fd,
      [&](HostCall& call) { return ControlDevice(call.host, fd, request, argument); },
      [&](size_t) { return Real().ioctl(fd, request, argument); });
}

int dup2(int fd, int at) noexcept {
  return DuplicateOnHost(LibcCall::dup2, fd, at, -1, [&](size_t) { return Real().dup2(fd, at); });
}

int dup3(int fd, int at, int flags) noexcept {
  return DuplicateOnHost(LibcCall::dup3, fd, at, flags,
                         [&](size_t) { return Real().dup3(fd, at, flags); });
}

// Returns 0 if all eight bytes were read, as the C library does.
int eventfd_read(int fd, eventfd_t* value) {
  if (!InClient()) return Real().eventfd_read(fd, value);
  return read(fd, value, sizeof *value) == sizeof *value ? 0 : -1;
}

int eventfd_write(int fd, eventfd_t value) {
  if (!InClient()) return Real().eventfd_write(fd, value);
  return write(fd, &value, sizeof value) == sizeof value ? 0 : -1;
}

}  // extern "C"
