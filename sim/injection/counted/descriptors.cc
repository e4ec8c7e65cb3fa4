// Calls that make, close, read and write descriptors, and map files: see counted.inc.
#include <algorithm>
#include <array>
#include <climits>
#include <optional>
#include <span>

#include "sim/injection/call_lines.h"
#include "sim/injection/counted/counting.h"
#include "sim/injection/definitions.h"

namespace cmapsim {
inline namespace injection {
namespace {

using Parts = std::span<const iovec>;

bool IsCalledBySanitizer() {
  return g_sanitizer_calls != nullptr && InWorld() && g_sanitizer_calls();
}

// Calls `real` with the parts that hold the first `most` bytes. It is not inlined, so that calls
// without a fault do not get its large stack frame.
template <typename RealCall>
[[gnu::noinline]] ssize_t WithFirstBytes(Parts parts, size_t most, RealCall real) {
  std::array<iovec, IOV_MAX> first;
  std::ranges::transform(parts, first.begin(), [&most](iovec part) {
    part.iov_len = std::min(part.iov_len, most);
    most -= part.iov_len;
    return part;
  });
  return real(Parts(first.data(), parts.size()));
}

// The descriptor and flags of a read. A write has none.
struct Source {
  int fd;
  int flags;
};

// Without a fault the parts are passed on unread, so that a bad pointer gives EFAULT and no crash.
template <typename RealCall>
ssize_t TransferIovecs(Faults injected, std::optional<Source> source, Parts parts, RealCall real) {
  if (injected.most < 0 || parts.size() > IOV_MAX) return real(parts);
  size_t size = 0;
  for (const iovec& part : parts) size += part.iov_len;
  const auto first = [&](size_t most) { return WithFirstBytes(parts, most, real); };
  return source ? ReadAtMost(injected, source->fd, size, source->flags, first)
                : WriteAtMost(injected, size, first);
}

// sendmsg or recvmsg, which `real` makes with the header that it gets.
template <typename RealCall>
ssize_t TransferMessage(Faults injected, std::optional<Source> source, msghdr& message,
                        RealCall real) {
  iovec* const given = message.msg_iov;
  const ssize_t result =
      TransferIovecs(injected, source, {given, message.msg_iovlen}, [&](Parts parts) {
        message.msg_iov = const_cast<iovec*>(parts.data());
        return real(&message);
      });
  message.msg_iov = given;
  return result;
}

// The calls on a duplicate are counted if those on the original are.
void NoteDuplicate(int original, int duplicate) {
  if (!IsCounted(original)) return SetUncounted(duplicate);
  if (duplicate != original) SetCounted(duplicate);
}

template <typename RealCall>
int DuplicateOntoNumber(LibcCall id, int fd, int at, RealCall real) {
  if (InWorld() && !IsCounted(fd) && !IsCounted(at)) return real({});
  const int result = Always(id, fd, real);
  if (result >= 0 && InWorld()) NoteDuplicate(fd, at);
  return result;
}

}  // namespace
}  // namespace injection
}  // namespace cmapsim

using namespace cmapsim;  // NOLINT(google-build-using-namespace): the C library's names follow

extern "C" {

int socket(int domain, int type, int protocol) noexcept {
  const auto real = [&](Faults) { return Real().socket(domain, type, protocol); };
  if (domain == AF_UNIX || !InWorld()) return Always(LibcCall::socket, type, real);
  const int fd = real({});
  SetUncounted(fd);
  return fd;
}

// On Linux, close frees the descriptor even if it fails, except with EBADF (close(2)).
int close(int fd) {
  if (!InClient() || (InWorld() && !IsCounted(fd))) return Real().close(fd);
  const int failed = CountRealCall(LibcCall::close).error;
  int result = failed == EBADF ? -1 : Real().close(fd);
  if (failed != 0) {
    errno = failed;
    result = -1;
  }
  if (InWorld()) {
    const int64_t argument = fd;
    NoteRealCall(LibcCall::close, &argument, result < 0 ? -errno : 0);
    if (failed != EBADF) SetUncounted(fd);
  }
  return result;
}

int dup2(int fd, int at) noexcept {
  return DuplicateOntoNumber(LibcCall::dup2, fd, at, [&](Faults) { return Real().dup2(fd, at); });
}

int dup3(int fd, int at, int flags) noexcept {
  return DuplicateOntoNumber(LibcCall::dup3, fd, at,
                             [&](Faults) { return Real().dup3(fd, at, flags); });
}

int fcntl(int fd, int command, ...) {
  const long argument = CMAPSIM_ARGUMENT_AFTER(command, long);
  return OnDescriptor(LibcCall::fcntl, fd, [&](Faults) {
    const int result = Real().fcntl(fd, command, argument);
    const bool duplicates = command == F_DUPFD || command == F_DUPFD_CLOEXEC;
    if (duplicates && result >= 0 && InWorld()) NoteDuplicate(fd, result);
    return result;
  });
}

int ioctl(int fd, unsigned long request, ...) noexcept {
  void* const argument = CMAPSIM_ARGUMENT_AFTER(request, void*);
  return OnDescriptor(LibcCall::ioctl, fd,
                      [&](Faults) { return Real().ioctl(fd, request, argument); });
}

ssize_t sendmsg(int fd, const msghdr* message, int flags) {
  return OnDescriptor(LibcCall::sendmsg, fd, [&](Faults injected) {
    const auto real = [&](const msghdr* header) { return Real().sendmsg(fd, header, flags); };
    if (injected.most < 0) return real(message);
    msghdr copy = *message;
    return TransferMessage(injected, std::nullopt, copy, real);
  });
}

ssize_t writev(int fd, const iovec* parts, int count) {
  return OnDescriptor(LibcCall::writev, fd, [&](Faults injected) {
    if (InClient()) NoteRealRequest();
    return TransferIovecs(injected, std::nullopt, {parts, static_cast<unsigned>(count)},
                          [&](Parts first) { return Real().writev(fd, first.data(), count); });
  });
}

ssize_t recv(int fd, void* out, size_t size, int flags) {
  return OnDescriptor(LibcCall::recv, fd, [&](Faults injected) {
    if (InClient()) AwaitReplyToRequest(fd);
    return ReadAtMost(injected, fd, size, flags,
                      [&](size_t most) { return Real().recv(fd, out, most, flags); });
  });
}

ssize_t recvmsg(int fd, msghdr* message, int flags) {
  return OnDescriptor(LibcCall::recvmsg, fd, [&](Faults injected) {
    if (InClient()) AwaitReplyToSetup(fd);
    const auto real = [&](msghdr* header) { return Real().recvmsg(fd, header, flags); };
    return injected.most < 0 ? real(message)
                             : TransferMessage(injected, Source{fd, flags}, *message, real);
  });
}

ssize_t readv(int fd, const iovec* parts, int count) {
  return OnDescriptor(LibcCall::readv, fd, [&](Faults injected) {
    return TransferIovecs(injected, Source{fd, 0}, {parts, static_cast<unsigned>(count)},
                          [&](Parts first) { return Real().readv(fd, first.data(), count); });
  });
}

int posix_fallocate(int fd, off_t offset, off_t size) {
  return AsError([&] {
    return OnDescriptor(LibcCall::posix_fallocate, fd, [&](Faults) {
      errno = Real().posix_fallocate(fd, offset, size);
      return errno == 0 ? 0 : -1;
    });
  });
}

int pipe(int fds[2]) noexcept {
  if (IsCalledBySanitizer()) {
    const HarnessScope harness;  // so that it is no leak of a test
    return Real().pipe(fds);
  }
  return Always(LibcCall::pipe, 0, [&](Faults) {
    const int result = Real().pipe(fds);
    if (result == 0 && InWorld()) SetPairCounted(fds);
    return result;
  });
}

void* mmap(void* address, size_t size, int protection, int flags, int fd, off_t offset) noexcept {
  if (IsCalledBySanitizer()) return Real().mmap(address, size, protection, flags, fd, offset);
  auto* const mapped = reinterpret_cast<void*>(Counted(LibcCall::mmap, [&](Faults) {
    return reinterpret_cast<intptr_t>(Real().mmap(address, size, protection, flags, fd, offset));
  }));
  if (InWorld() && mapped != MAP_FAILED)
    NoteMapping(mapped, size, true, (flags & MAP_ANONYMOUS) == 0);
  if (InWorld()) TraceMapping(WorldLine(LibcCall::mmap), fd, size, mapped == MAP_FAILED);
  return mapped;
}

}  // extern "C"
