// Writes and reads, and waits until that is possible.
#include <algorithm>
#include <climits>
#include <csignal>
#include <cstdint>
#include <cstring>
#include <string>

#include "sim/host/calls/carry_out.h"
#include "sim/host/files/event_files.h"
#include "sim/host/files/pipe.h"
#include "sim/host/idle/idle_sockets.h"
#include "sim/host/idle/socket_pair.h"

namespace cmapsim {
inline namespace host {
namespace {

const SocketOptions& OptionsOf(VirtualFile& file) {
  static constexpr SocketOptions kOfOtherFiles;
  return file.IsSocket() ? static_cast<ServiceSocket&>(file).options : kOfOtherFiles;
}

// Linux fails with EFAULT where the virtual host would crash.
bool IsNearNull(const void* address) { return reinterpret_cast<uintptr_t>(address) < 4096; }

bool RaisesPipeSignal(VirtualFile& file) {
  const auto* const paired = file.As<PairedSocket>();
  return file.As<ServiceStream>() != nullptr || (paired != nullptr && paired->type == SOCK_STREAM);
}

// Calls `attempt` again while it returns -EAGAIN, whenever the file is `ready`.
template <typename Attempt, typename Ready>
ssize_t RetryUntilReady(VirtualHost& host, VirtualFile& file, int flags, Nanos timeout_ns,
                        const char* what, Attempt attempt, Ready ready) {
  if (file.HasPath()) host.NeedWorld("reading or writing in /dev/shm");
  // MSG_WAITALL has no effect on a call that does not wait.
  const int exact_flags =
      MSG_DONTWAIT | MSG_NOSIGNAL | MSG_PEEK | (file.nonblocking ? MSG_WAITALL : 0);
  host.RequireExact((flags & ~exact_flags) == 0, "send or recv with this flag");
  if (host.waits().AcceptPendingCancellation()) return -EINTR;
  ssize_t result = attempt();
  if (result != -EAGAIN || file.nonblocking || (flags & MSG_DONTWAIT) != 0) return result;
  file.Hold();
  WakeReason woken = WakeReason::kReady;
  while (result == -EAGAIN && woken == WakeReason::kReady) {
    woken = host.waits().Until(host.time().After(timeout_ns), ready, what,
                               RestartsUnless(host, timeout_ns >= 0),
                               file.is_internal ? EndedBy::kProgramOrFork : EndedBy::kAnyone);
    if (woken == WakeReason::kReady) result = attempt();
  }
  host.descriptors().Release(file);
  return woken == WakeReason::kInterrupted ? -EINTR : result;
}

void RecordInjectionIfCutShort(HostCall& call, size_t size, ssize_t result) {
  if (call.injected.WasCutShort(size, result))
    call.host.injector().RecordShortTransfer(call.injected, call.host.Now());
}

// Whether limiting a read to `most` bytes makes a difference now: more bytes are there, or the
// unlimited read would have to wait.
bool WouldReadMoreThan(VirtualFile& file, size_t most) {
  if ((file.Readiness() & (POLLIN | POLLHUP | POLLERR)) == 0) return true;
  return static_cast<size_t>(file.BytesToRead()) > most;
}

ssize_t ReceiveParts(HostCall& call, VirtualFile& file, std::span<const iovec> parts, int flags) {
  if (parts.size() > IOV_MAX) return -EINVAL;
  if (parts.size() == 1) {
    return Receive(call, file, parts[0].iov_base, parts[0].iov_len, flags);
  }
  std::string& bytes = call.host.tasks().current().ScratchBuffer();
  bytes.clear();
  for (const iovec& part : parts) bytes.append(part.iov_len, '\0');
  const ssize_t result = Receive(call, file, bytes.data(), bytes.size(), flags);
  std::string_view rest(bytes.data(), static_cast<size_t>(std::max<ssize_t>(result, 0)));
  for (const iovec& part : parts) {
    rest.remove_prefix(rest.copy(static_cast<char*>(part.iov_base), part.iov_len));
  }
  return result;
}

// Reads through a buffer of the harness. `out` may be write-protected until its first write
// (target_memory.h), and the kernel would then fail with EFAULT instead of raising SIGSEGV.
ssize_t ReadReal(int fd, void* out, size_t size) {
  constexpr size_t kMost = size_t{16} << 20;
  const HarnessScope harness;
  std::string& bytes = g_host->tasks().current().ScratchBuffer();
  bytes.resize(std::min(size, kMost));
  const ssize_t result = Real().read(fd, bytes.data(), bytes.size());
  if (result > 0) std::memcpy(out, bytes.data(), static_cast<size_t>(result));
  return result;
}

}  // namespace

ssize_t Send(HostCall& call, VirtualFile& file, const void* bytes, size_t size, int flags) {
  if (IsNearNull(bytes) && size > 0) return -EFAULT;
  // Versions of Linux differ.
  call.host.RequireExact(size <= sizeof(eventfd_t) || file.As<EventFile>() == nullptr,
                         "a long write to an eventfd");
  const std::string_view message(static_cast<const char*>(bytes), call.injected.AllowedSize(size));
  const bool is_pipe = file.As<PipeEnd>() != nullptr;
  const bool raises = is_pipe || RaisesPipeSignal(file);
  size_t done = 0;  // a write to a pipe continues until all bytes are written
  const auto attempt = [&]() -> ssize_t {
    const ssize_t taken = file.Write(message.substr(done));
    if (taken < 0 || !is_pipe) return taken;
    done += static_cast<size_t>(taken);
    return done < message.size() ? -EAGAIN : taken;
  };
  const ssize_t result = RetryUntilReady(call.host, file, flags, OptionsOf(file).send_timeout_ns,
                                         "write", attempt, [&] { return file.CanWrite(); });
  if (result == -EPIPE && (flags & MSG_NOSIGNAL) == 0 && raises) {
    call.host.delivery().RaiseHere(SIGPIPE);
  }
  const ssize_t moved = done > 0 ? static_cast<ssize_t>(done) : result;
  RecordInjectionIfCutShort(call, size, moved);
  return moved;
}

ssize_t SendParts(HostCall& call, VirtualFile& file, std::span<const iovec> parts, int flags) {
  if (parts.size() > IOV_MAX) return -EINVAL;
  std::string& bytes = call.host.tasks().current().ScratchBuffer();
  bytes.clear();
  for (const iovec& part : parts)
    bytes.append(static_cast<const char*>(part.iov_base), part.iov_len);
  return Send(call, file, bytes.data(), bytes.size(), flags);
}

ssize_t SendTo(VirtualHost& host, ServiceSocket& socket, size_t bytes, const sockaddr* address,
               socklen_t size) {
  if (!host.has_idle_machine()) host.NeedWorld("sendto with an address");
  return SendToNobody(host, socket, address, size, bytes);
}

ssize_t SendMessage(HostCall& call, ServiceSocket& socket, const msghdr& message, int flags) {
  const std::span parts(message.msg_iov, message.msg_iovlen);
  if (socket.As<PairedSocket>() != nullptr && message.msg_controllen > 0)
    call.host.NeedWorld("sendmsg with descriptors or credentials");
  if (message.msg_name == nullptr) return SendParts(call, socket, parts, flags);
  if (!call.host.has_idle_machine()) call.host.NeedWorld("sendmsg with an address");
  size_t bytes = 0;
  for (const iovec& part : parts) bytes += part.iov_len;
  return SendTo(call.host, socket, bytes, static_cast<sockaddr*>(message.msg_name),
                message.msg_namelen);
}

ssize_t Receive(HostCall& call, VirtualFile& file, void* out, size_t size, int flags) {
  if (IsNearNull(out) && size > 0) return -EFAULT;
  const bool peek = (flags & MSG_PEEK) != 0;
  const size_t most = call.injected.AllowedSize(size);
  bool has_more = false;
  const auto attempt = [&] {
    has_more = most < size && WouldReadMoreThan(file, most);
    return file.Read(static_cast<char*>(out), most, peek);
  };
  const ssize_t result = RetryUntilReady(
      call.host, file, flags, OptionsOf(file).receive_timeout_ns, file.IsSocket() ? "recv" : "read",
      attempt, [&] { return (file.Readiness() & (POLLIN | POLLHUP | POLLERR)) != 0; });
  if (has_more) RecordInjectionIfCutShort(call, size, result);
  if (result > 0 && !peek) call.host.time().Progress();
  return result;
}

// Adds the sender's credentials (unix(7), SCM_CREDENTIALS) where there is space for them.
ssize_t ReceiveMessage(HostCall& call, ServiceSocket& socket, msghdr& message, int flags) {
  const ucred sender = socket.Peer();  // read now, as another task may close the socket meanwhile
  const bool passes = socket.options.pass_credentials;
  const ssize_t result = ReceiveParts(call, socket, {message.msg_iov, message.msg_iovlen}, flags);
  if (result < 0) return result;
  if (message.msg_name != nullptr) message.msg_namelen = 0;
  message.msg_flags = 0;
  const bool gives = result > 0 && passes && message.msg_controllen >= CMSG_SPACE(sizeof sender);
  message.msg_controllen = gives ? CMSG_SPACE(sizeof sender) : 0;
  if (cmsghdr* const header = CMSG_FIRSTHDR(&message)) {
    header->cmsg_len = CMSG_LEN(sizeof sender);
    header->cmsg_level = SOL_SOCKET;
    header->cmsg_type = SCM_CREDENTIALS;
    std::memcpy(CMSG_DATA(header), &sender, sizeof sender);
  }
  return result;
}

}  // namespace host
}  // namespace cmapsim

using namespace cmapsim;  // NOLINT(google-build-using-namespace): the C library's names follow

extern "C" {

// Unlike recv, a read of 0 bytes from a socket returns at once and consumes no message.
ssize_t read(int fd, void* out, size_t size) {
  if (IsPlainFd(fd)) return Real().read(fd, out, size);
  if (!IsVirtualFd(fd)) return InClient() ? ReadReal(fd, out, size) : Real().read(fd, out, size);
  return OnFile(LibcCall::read, fd, [&](HostCall& call, VirtualFile& file) {
    if (call.injected.AllowedSize(size) != 0 || !file.IsSocket())
      return Receive(call, file, out, size, 0);
    if (WouldReadMoreThan(file, 0)) RecordInjectionIfCutShort(call, size, 0);
    return ssize_t{0};
  });
}

ssize_t readv(int fd, const iovec* parts, int count) {
  if (!InClient() || (g_host->has_idle_machine() && !IsVirtualFd(fd)))
    return Real().readv(fd, parts, count);
  if (!IsVirtualFd(fd)) g_host->NeedWorld("readv of a real descriptor");
  return OnFile(LibcCall::readv, fd, [&](HostCall& call, VirtualFile& file) {
    return ReceiveParts(call, file, {parts, static_cast<size_t>(count)}, 0);
  });
}

int dprintf(int fd, const char* format, ...) {
  va_list arguments;
  va_start(arguments, format);
  const int result = vdprintf(fd, format, arguments);
  va_end(arguments);
  return result;
}

int __dprintf_chk(int fd, int flag, const char* format, ...) {
  va_list arguments;
  va_start(arguments, format);
  const int result = __vdprintf_chk(fd, flag, format, arguments);
  va_end(arguments);
  return result;
}

}  // extern "C"
