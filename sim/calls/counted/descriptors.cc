// Calls that make, close, read and write descriptors, and map files: see counted.inc.
#include <algorithm>
#include <span>
#include <string>
#include <utility>

#include "sim/calls/call_lines.h"
#include "sim/calls/counted/counting.h"
#include "sim/calls/definitions.h"

namespace cmapsim {
inline namespace calls {
namespace {

// The first `most` bytes of a message.
std::string Joined(std::span<const iovec> parts, size_t most) {
  std::string bytes;
  for (const iovec& part : parts)
    bytes.append(static_cast<const char*>(part.iov_base), part.iov_len);
  bytes.resize(std::min(bytes.size(), most));
  return bytes;
}

template <typename RealCall>
int DuplicateAt(LibcCall id, int fd, int at, RealCall real) {
  if (InWorld() && !IsCounted(fd) && !IsCounted(at)) return real(0);
  const int result = Always(id, fd, real);
  if (result >= 0 && InWorld()) SetCounted(at, IsCounted(fd));
  return result;
}

}  // namespace
}  // namespace calls
}  // namespace cmapsim

using namespace cmapsim;  // NOLINT(google-build-using-namespace): the C library's names follow

extern "C" {

int socket(int domain, int type, int protocol) noexcept {
  const auto real = [&](size_t) { return Real().socket(domain, type, protocol); };
  if (domain == AF_UNIX || !InWorld()) return Always(LibcCall::socket, type, real);
  const int fd = real(0);
  SetCounted(fd, false);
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
    SetCounted(fd, failed == EBADF);
  }
  return result;
}

int dup2(int fd, int at) noexcept {
  return DuplicateAt(LibcCall::dup2, fd, at, [&](size_t) { return Real().dup2(fd, at); });
}

int dup3(int fd, int at, int flags) noexcept {
  return DuplicateAt(LibcCall::dup3, fd, at, [&](size_t) { return Real().dup3(fd, at, flags); });
}

int fcntl(int fd, int command, ...) {
  const long argument = CMAPSIM_ARGUMENT_AFTER(command, long);
  return OnDescriptor(LibcCall::fcntl, fd, [&](size_t) {
    const int result = Real().fcntl(fd, command, argument);
    const bool duplicates = command == F_DUPFD || command == F_DUPFD_CLOEXEC;
    if (duplicates && result >= 0 && InWorld()) SetCounted(result, IsCounted(fd));
    return result;
  });
}

int ioctl(int fd, unsigned long request, ...) noexcept {
  void* const argument = CMAPSIM_ARGUMENT_AFTER(request, void*);
  return OnDescriptor(LibcCall::ioctl, fd,
                      [&](size_t) { return Real().ioctl(fd, request, argument); });
}

ssize_t sendmsg(int fd, const msghdr* message, int flags) {
  return OnDescriptor(LibcCall::sendmsg, fd, [&](size_t most) {
    if (most == kNoLimit) return Real().sendmsg(fd, message, flags);
    const std::string bytes = Joined({message->msg_iov, message->msg_iovlen}, most);
    return Real().send(fd, bytes.data(), bytes.size(), flags);
  });
}

ssize_t writev(int fd, const iovec* parts, int count) {
  return OnDescriptor(LibcCall::writev, fd, [&](size_t most) {
    if (InClient()) NoteRealRequest();
    if (most == kNoLimit) return Real().writev(fd, parts, count);
    const std::string bytes = Joined({parts, static_cast<size_t>(count)}, most);
    return Real().write(fd, bytes.data(), bytes.size());
  });
}

ssize_t recv(int fd, void* out, size_t size, int flags) {
  return OnDescriptor(LibcCall::recv, fd, [&](size_t most) {
    if (InClient()) AwaitReplyToRequest(fd);
    return Real().recv(fd, out, std::min(size, most), flags);
  });
}

// A call that a fault cuts short uses only its first part.
ssize_t recvmsg(int fd, msghdr* message, int flags) {
  return OnDescriptor(LibcCall::recvmsg, fd, [&](size_t most) {
    if (InClient()) AwaitReplyToSetup(fd);
    if (most == kNoLimit || message->msg_iovlen == 0) return Real().recvmsg(fd, message, flags);
    iovec first = {message->msg_iov->iov_base, std::min(message->msg_iov->iov_len, most)};
    iovec* const parts = std::exchange(message->msg_iov, &first);
    const size_t count = std::exchange(message->msg_iovlen, 1);
    const ssize_t result = Real().recvmsg(fd, message, flags);
    message->msg_iov = parts;
    message->msg_iovlen = count;
    return result;
  });
}

ssize_t readv(int fd, const iovec* parts, int count) {
  return OnDescriptor(LibcCall::readv, fd, [&](size_t most) {
    if (most == kNoLimit || count < 1) return Real().readv(fd, parts, count);
    return Real().read(fd, parts[0].iov_base, std::min(parts[0].iov_len, most));
  });
}

int posix_fallocate(int fd, off_t offset, off_t size) {
  return AsError([&] {
    return OnDescriptor(LibcCall::posix_fallocate, fd, [&](size_t) {
      errno = Real().posix_fallocate(fd, offset, size);
      return errno == 0 ? 0 : -1;
    });
  });
}

void* mmap(void* address, size_t size, int protection, int flags, int fd, off_t offset) noexcept {
  auto* const mapped = reinterpret_cast<void*>(Counted(LibcCall::mmap, [&](size_t) {
    return reinterpret_cast<intptr_t>(Real().mmap(address, size, protection, flags, fd, offset));
  }));
  if (InWorld() && mapped != MAP_FAILED)
    NoteMapping(mapped, size, true, (flags & MAP_ANONYMOUS) == 0);
  if (InWorld()) TraceMapping(WorldLine(LibcCall::mmap), fd, size, mapped == MAP_FAILED);
  return mapped;
}

}  // extern "C"
