// Sockets, and reading and writing of descriptors: see interposed.inc.
#include <string>

#include "sim/host/calls/descriptor_calls.h"
#include "sim/host/calls/interpose.h"
#include "sim/host/calls/real_calls.h"
#include "sim/host/calls/socket_calls.h"
#include "sim/host/memory/target_memory.h"

namespace cmapsim::inline host {
namespace {

// The first `most` bytes of a message, for a real call. For the virtual host see Gather
// (descriptor_calls.h).
std::string Joined(const struct iovec* parts, size_t count, size_t most) {
  std::string bytes;
  for (size_t i = 0; i < count; ++i) {
    bytes.append(static_cast<const char*>(parts[i].iov_base), parts[i].iov_len);
  }
  bytes.resize(std::min(bytes.size(), most));
  return bytes;
}

void LetKernelWriteParts(const struct iovec* parts, size_t count) {
  for (size_t i = 0; i < count; ++i) LetKernelWrite(parts[i].iov_base, parts[i].iov_len);
}

// Receives a message. A fault can cut it short, or make the call return the end of the file.
ssize_t ReceiveOnHost(HostCall& call, int fd, void* out, size_t size, int flags) {
  if (call.struck.end) return 0;
  return ReceiveBytes(call.host, fd, out, call.Most(size), flags);
}

bool HasRights(const struct msghdr& message) {
  if (message.msg_control == nullptr) return false;
  const struct cmsghdr* const first = CMSG_FIRSTHDR(&message);
  return first != nullptr && first->cmsg_level == SOL_SOCKET && first->cmsg_type == SCM_RIGHTS;
}

ssize_t SendOnHost(HostCall& call, int fd, std::string_view bytes, int flags,
                   const void* address = nullptr, socklen_t size = 0) {
  return SendBytes(call.host, fd, bytes.substr(0, call.Most(bytes.size())), flags,
                   static_cast<const struct sockaddr*>(address), size);
}

}  // namespace
}  // namespace cmapsim::host

using namespace cmapsim;  // NOLINT(google-build-using-namespace): the C library's names follow

extern "C" {

// A program's sockets of other domains are real, as far as the sandbox allows (docs/run.md).
int socket(int domain, int type, int protocol) noexcept {
  if (domain != AF_UNIX && (InProgram() || InWorld())) {
    const int fd = Real().socket(domain, type, protocol);
    if (InWorld()) SetCounted(fd, false);
    return fd;
  }
  return OnHost(
      LibcCall::socket, type,
      [&](HostCall& call) { return OpenSocket(call.host, domain, type, protocol); },
      [&](size_t) { return Real().socket(domain, type, protocol); });
}

// On Linux, close frees the descriptor even if it fails, except with EBADF (close(2)).
int close(int fd) {
  if (t_client == Caller::kNone) return Real().close(fd);
  if (InWorld() && !IsCounted(fd)) return Real().close(fd);
  if (t_client == Caller::kReal) {
    const Struck struck = CountRealCall(LibcCall::close);
    int result = struck.error == EBADF ? -1 : Real().close(fd);
    if (struck.error != 0) {
      errno = struck.error;
      result = -1;
    }
    if (InWorld()) {
      const int64_t argument = fd;
      NoteRealCall(LibcCall::close, &argument, result < 0 ? -errno : 0);
      SetCounted(fd, struck.error == EBADF);
    }
    return result;
  }
  if (!CurrentHost()->descriptors().IsVirtual(fd)) {
    if (Descriptors::IsHidden(fd)) {
      errno = EBADF;
      return -1;
    }
    const int result = Real().close(fd);
    Descriptors& descriptors = CurrentHost()->descriptors();
    if (descriptors.InRange(fd)) descriptors.TakeFromKernel(fd);
    return result;
  }
  HostCall call(LibcCall::close);
  const int failed = call.struck.error;
  const int result = failed == EBADF ? -EBADF : call.host.descriptors().Close(fd);
  return call.Return(fd, failed != 0 ? -failed : result);
}

ssize_t send(int fd, const void* bytes, size_t size, int flags) {
  return OnDescriptor(
      LibcCall::send, fd,
      [&](HostCall& call) {
        return SendOnHost(call, fd, {static_cast<const char*>(bytes), size}, flags);
      },
      [&](size_t most) { return Real().send(fd, bytes, std::min(size, most), flags); });
}

ssize_t sendto(int fd, const void* bytes, size_t size, int flags, const struct sockaddr* address,
               socklen_t length) {
  return OnDescriptor(
      LibcCall::sendto, fd,
      [&](HostCall& call) {
        return SendOnHost(call, fd, {static_cast<const char*>(bytes), size}, flags, address,
                          length);
      },
      [&](size_t most) {
        return Real().sendto(fd, bytes, std::min(size, most), flags, address, length);
      });
}

ssize_t sendmsg(int fd, const struct msghdr* message, int flags) {
  // Only the kernel can send descriptors to another process.
  if (InProgram() && HasRights(*message)) {
    PlainCall call;
    call.host.program()->files().GiveToKernel();
    call.Leave(0);
  }
  return OnDescriptor(
      LibcCall::sendmsg, fd,
      [&](HostCall& call) {
        const auto bytes = Gather(call.host, message->msg_iov, message->msg_iovlen);
        return SendOnHost(call, fd, bytes, flags, message->msg_name, message->msg_namelen);
      },
      [&](size_t most) -> ssize_t {
        if (most == kNoLimit) return Real().sendmsg(fd, message, flags);
        const std::string bytes = Joined(message->msg_iov, message->msg_iovlen, most);
        return Real().send(fd, bytes.data(), bytes.size(), flags);
      });
}

ssize_t write(int fd, const void* bytes, size_t size) {
  return OnDescriptor(
      LibcCall::write, fd,
      [&](HostCall& call) {
        return WriteDescriptor(call.host, fd, {static_cast<const char*>(bytes), call.Most(size)});
      },
      [&](size_t most) { return Real().write(fd, bytes, std::min(size, most)); });
}

ssize_t writev(int fd, const struct iovec* parts, int count) {
  return OnDescriptor(
      LibcCall::writev, fd,
      [&](HostCall& call) {
        const auto bytes = Gather(call.host, parts, static_cast<size_t>(count));
        return WriteDescriptor(call.host, fd, bytes.substr(0, call.Most(bytes.size())));
      },
      [&](size_t most) -> ssize_t {
        if (t_client == Caller::kReal) NoteRealRequest();
        if (most == kNoLimit) return Real().writev(fd, parts, count);
        const std::string bytes = Joined(parts, static_cast<size_t>(count), most);
        return Real().write(fd, bytes.data(), bytes.size());
      });
}

ssize_t recv(int fd, void* out, size_t size, int flags) {
  return OnDescriptor(
      LibcCall::recv, fd, [&](HostCall& call) { return ReceiveOnHost(call, fd, out, size, flags); },
      [&](size_t most) {
        if (t_client == Caller::kReal) AwaitReplyToRequest(fd);
        LetKernelWrite(out, size);
        return Real().recv(fd, out, std::min(size, most), flags);
      },
      (flags & MSG_DONTWAIT) == 0);
}

ssize_t __recv_chk(int fd, void* out, size_t size, size_t room, int flags) {
  if (size > room) std::abort();
  return recv(fd, out, size, flags);
}

ssize_t recvfrom(int fd, void* out, size_t size, int flags, struct sockaddr* address,
                 socklen_t* length) {
  return OnDescriptor(
      LibcCall::recvfrom, fd,
      [&](HostCall& call) {
        const ssize_t result = ReceiveOnHost(call, fd, out, size, flags);
        if (address != nullptr && length != nullptr) SenderName(call.host, fd, address, length);
        return result;
      },
      [&](size_t most) {
        LetKernelWrite(out, size);
        return Real().recvfrom(fd, out, std::min(size, most), flags, address, length);
      },
      (flags & MSG_DONTWAIT) == 0);
}

ssize_t __recvfrom_chk(int fd, void* out, size_t size, size_t room, int flags,
                       struct sockaddr* address, socklen_t* length) {
  if (size > room) std::abort();
  return recvfrom(fd, out, size, flags, address, length);
}

// A message with room for `most` bytes, for a call that a fault cuts short. Only the first part is
// used.
struct Shortened {
  struct iovec part = {};
  struct msghdr message;

  Shortened(const struct msghdr& whole, size_t most) : message(whole) {
    if (most == kNoLimit || whole.msg_iovlen == 0) return;
    part = whole.msg_iov[0];
    part.iov_len = std::min(part.iov_len, most);
    message.msg_iov = &part;
    message.msg_iovlen = 1;
  }
  void GiveBack(struct msghdr& whole) const {
    whole.msg_controllen = message.msg_controllen;
    whole.msg_namelen = message.msg_namelen;
    whole.msg_flags = message.msg_flags;
  }
};

ssize_t recvmsg(int fd, struct msghdr* message, int flags) {
  return OnDescriptor(
      LibcCall::recvmsg, fd,
      [&](HostCall& call) -> ssize_t {
        if (call.struck.end) return 0;
        Shortened shortened(*message, call.Most(kNoLimit));
        const ssize_t result = ReceiveMessage(call.host, fd, &shortened.message, flags);
        shortened.GiveBack(*message);
        return result;
      },
      [&](size_t most) {
        if (t_client == Caller::kReal) AwaitReplyToSetup(fd);
        Shortened shortened(*message, most);
        LetKernelWriteParts(message->msg_iov, message->msg_iovlen);
        const ssize_t result = Real().recvmsg(fd, &shortened.message, flags);
        shortened.GiveBack(*message);
        return result;
      },
      (flags & MSG_DONTWAIT) == 0);
}

ssize_t read(int fd, void* out, size_t size) {
  return OnDescriptor(
      LibcCall::read, fd,
      [&](HostCall& call) -> ssize_t {
        return call.struck.end ? 0 : ReadDescriptor(call.host, fd, out, call.Most(size));
      },
      [&](size_t most) {
        LetKernelWrite(out, size);
        return Real().read(fd, out, std::min(size, most));
      });
}

ssize_t __read_chk(int fd, void* out, size_t size, size_t room) {
  if (size > room) std::abort();
  return read(fd, out, size);
}

ssize_t readv(int fd, const struct iovec* parts, int count) {
  return OnDescriptor(
      LibcCall::readv, fd,
      [&](HostCall& call) -> ssize_t {
        if (call.struck.end) return 0;
        struct msghdr message = {};
        message.msg_iov = const_cast<struct iovec*>(parts);  // as recvmsg has it; only read
        message.msg_iovlen = static_cast<size_t>(count);
        Shortened shortened(message, call.Most(kNoLimit));
        return ReceiveMessage(call.host, fd, &shortened.message, 0);
      },
      [&](size_t most) {
        LetKernelWriteParts(parts, static_cast<size_t>(std::max(count, 0)));
        if (most == kNoLimit || count < 1) return Real().readv(fd, parts, count);
        return Real().read(fd, parts[0].iov_base, std::min(parts[0].iov_len, most));
      });
}

}  // extern "C"
