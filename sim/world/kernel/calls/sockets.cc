// Calls on sockets.
#include "sim/world/kernel/checkpoint/sockets.h"

#include <fcntl.h>
#include <poll.h>
#include <sys/socket.h>

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <span>

#include "sim/world/kernel/calls/calls.h"
#include "sim/world/kernel/calls/descriptors.h"
#include "sim/world/kernel/calls/exchange.h"
#include "sim/world/kernel/calls/network_calls.h"
#include "sim/world/kernel/calls/socket_buffers.h"
#include "sim/world/kernel/descriptors/wakeups.h"
#include "sim/world/kernel/names.h"
#include "sim/world/kernel/nodes/command_events.h"
#include "sim/world/kernel/nodes/users.h"
#include "sim/world/kernel/scheduler.h"
#include "sim/world/kernel/syscall.h"

namespace cmapsim {
inline namespace kernel {
namespace {

void ToLinuxCredentials(ucred& credentials) {
  credentials.pid = PidOf(credentials.pid);
  RestoreCredentials(credentials);
}

void ToProgramCredentials(ucred& credentials) {
  credentials.pid = NumberOf(credentials.pid);
  SimulateCredentials(credentials);
}

// Applies `translate` to each SCM_CREDENTIALS: Linux checks real ids, and programs see the world's.
void TranslateCredentials(const msghdr& message, void (*translate)(ucred&)) {
  ForEachControlMessage(message, [translate](cmsghdr& header) {
    if (header.cmsg_level == SOL_SOCKET && header.cmsg_type == SCM_CREDENTIALS) {
      translate(*reinterpret_cast<ucred*>(CMSG_DATA(&header)));
    }
  });
}

// Whether a call that has exchanged only some of its bytes waits for the rest.
bool WaitsForRest(int fd, int flags, bool sends) {
  return (sends || (flags & (MSG_WAITALL | MSG_PEEK)) == MSG_WAITALL) &&
         (flags & MSG_DONTWAIT) == 0 && LinuxOptionOf(fd, SO_TYPE) == SOCK_STREAM &&
         !IsNonblocking(fd);
}

// sendto or recvfrom. On a blocking stream it repeats until all is sent, or read with MSG_WAITALL.
long ExchangeBytes(const Call& call, bool sends, const void* address, socklen_t* size) {
  const int flags = call.Int(3);
  auto* const bytes = call.Pointer<char>(1);
  const uint64_t wanted = call.arguments[2];
  uint64_t done = 0;
  for (;;) {
    const long result = Exchange(call, flags, sends, [&] {
      return Syscall(call.number, call.Int(0), bytes + done, wanted - done, flags | MSG_DONTWAIT,
                     address,
                     sends ? static_cast<uint64_t>(size == nullptr ? 0 : *size)
                           : reinterpret_cast<uint64_t>(size));
    });
    if (result == -EPIPE) ++TheScheduler().signals;
    if (result <= 0) return done > 0 ? static_cast<long>(done) : result;
    done += static_cast<uint64_t>(result);
    Wake(sends ? kData : kSpace);
    if (done >= wanted || !WaitsForRest(call.Int(0), flags, sends)) return static_cast<long>(done);
  }
}

// Continues a sendmsg or recvmsg that has exchanged only `done` bytes. Returns the new total.
long ExchangeRest(const Call& call, bool sends, const msghdr& message, int flags, long done) {
  if (done <= 0) return done;
  auto skipped = static_cast<uint64_t>(done);
  if (skipped >= SizeOfParts(message.msg_iov, message.msg_iovlen) ||
      !WaitsForRest(call.Int(0), flags, sends)) {
    return done;
  }
  for (const iovec& part : std::span(message.msg_iov, message.msg_iovlen)) {
    const uint64_t begin = std::min(skipped, part.iov_len);
    skipped -= begin;
    if (begin == part.iov_len) continue;
    Call rest = call;
    rest.number = sends ? SYS_sendto : SYS_recvfrom;
    rest.arguments[1] = reinterpret_cast<uint64_t>(part.iov_base) + begin;
    rest.arguments[2] = part.iov_len - begin;
    rest.arguments[3] = static_cast<uint64_t>(sends ? flags | MSG_NOSIGNAL : flags);
    const long result = ExchangeBytes(rest, sends, nullptr, nullptr);
    done += std::max(result, 0L);
    if (result != static_cast<long>(rest.arguments[2])) break;
  }
  return done;
}

long SendHeader(const Call& call, const msghdr& given, int flags) {
  msghdr message = given;
  SocketName name = {};
  if (const long error = LinuxSocketName(given.msg_name, given.msg_namelen, name); error != 0) {
    return error;
  }
  if (given.msg_name != nullptr) {
    message.msg_name = &name.address;
    message.msg_namelen = name.size;
  }
  TranslateCredentials(message, &ToLinuxCredentials);
  const long result = Exchange(call, flags, true, [&] {
    return Syscall(SYS_sendmsg, call.Int(0), &message, flags | MSG_DONTWAIT);
  });
  TranslateCredentials(message, &ToProgramCredentials);
  if (result == -EPIPE) ++TheScheduler().signals;
  // A sender that retries after each of the reader's turns must not wake the reader in vain, or
  // the two take turns forever and time never moves.
  if (result != -EAGAIN) Wake(kData);
  return ExchangeRest(call, true, message, flags, result);
}

long ReceiveHeader(const Call& call, msghdr& message, int flags) {
  const socklen_t capacity = message.msg_namelen;
  const size_t control = message.msg_controllen;
  const long result = Exchange(call, flags, false, [&] {
    message.msg_namelen = capacity;
    message.msg_controllen = control;
    return Syscall(SYS_recvmsg, call.Int(0), &message, flags | MSG_DONTWAIT);
  });
  if (result < 0) return result;
  TranslateCredentials(message, &ToProgramCredentials);
  ProgramsSocketName(message.msg_name, &message.msg_namelen, capacity);
  Wake(kSpace);
  return ExchangeRest(call, false, message, flags, result);
}

}  // namespace

long Socket(Call& call) { return call.Int(0) == AF_UNIX ? call.Pass() : MakeNetworkSocket(call); }

long Bind(Call& call) {
  SocketName name = {};
  const long error =
      LinuxSocketName(call.Pointer<void>(1), static_cast<socklen_t>(call.arguments[2]), name);
  if (error != 0) return error == -ECONNREFUSED ? -EADDRINUSE : error;
  const long result = Syscall(call.number, call.Int(0), &name.address, name.size);
  FinishBinding(name, result);
  return result;
}

long Connect(Call& call) {
  SocketName name = {};
  if (const long error =
          LinuxSocketName(call.Pointer<void>(1), static_cast<socklen_t>(call.arguments[2]), name);
      error != 0) {
    return error;
  }
  const long flags = Syscall(SYS_fcntl, call.Int(0), F_GETFL);
  // Connect without blocking. EAGAIN then means that the listener's queue is full.
  return Exchange(call, 0, true, [&] {
    const int fd = call.Int(0);
    const bool blocks = (flags & O_NONBLOCK) == 0;
    if (blocks) Syscall(SYS_fcntl, fd, F_SETFL, flags | O_NONBLOCK);
    const long result = Syscall(call.number, fd, &name.address, name.size);
    if (blocks) Syscall(SYS_fcntl, fd, F_SETFL, flags);
    if (result == 0) NoteConnection(fd);
    if (result != -EAGAIN) Wake(kData);
    return result;
  });
}

long Accept(Call& call) {
  const int flags = call.number == SYS_accept4 ? call.Int(3) : 0;
  if ((flags & ~(SOCK_CLOEXEC | SOCK_NONBLOCK)) != 0) return -EINVAL;
  const long waited = Exchange(call, 0, false, [&] {
    const int fd = call.Int(0);
    return IsReady(fd, POLLIN) || LinuxOptionOf(fd, SO_ACCEPTCONN) == 0 ? 0 : -EAGAIN;
  });
  if (waited != 0) return waited;
  const long result = SocketNameOf(call);  // accept has the same arguments as getsockname
  Wake(kSpace);
  return result;
}

long SocketNameOf(Call& call) {
  auto* const size = call.Pointer<socklen_t>(2);
  const socklen_t capacity = size == nullptr ? 0 : *size;
  const long result = call.Pass();
  if (result >= 0) ProgramsSocketName(call.Pointer<void>(1), size, capacity);
  return result;
}

long SetSocketOption(Call& call) { return IsAboutBuffer(call) ? SetBuffer(call) : call.Pass(); }

long GetSocketOption(Call& call) {
  if (IsAboutBuffer(call)) return GetBuffer(call);
  const long result = call.Pass();
  if (result == 0 && call.Int(1) == SOL_SOCKET && call.Int(2) == SO_PEERCRED) {
    ucred credentials = {};
    const size_t size = std::min<size_t>(*call.Pointer<socklen_t>(4), sizeof credentials);
    std::memcpy(&credentials, call.Pointer<void>(3), size);
    CorrectPeer(call.Int(0), credentials);
    ToProgramCredentials(credentials);
    std::memcpy(call.Pointer<void>(3), &credentials, size);
  }
  return result;
}

long SendTo(Call& call) {
  if (call.arguments[2] == 1) RecordRequests();
  SocketName name = {};
  const auto* const address = call.Pointer<void>(4);
  if (const long error = LinuxSocketName(address, static_cast<socklen_t>(call.arguments[5]), name);
      error != 0) {
    return error;
  }
  return ExchangeBytes(call, true, address == nullptr ? nullptr : &name.address,
                       address == nullptr ? nullptr : &name.size);
}

long ReceiveFrom(Call& call) {
  auto* const size = call.Pointer<socklen_t>(5);
  const socklen_t capacity = size == nullptr ? 0 : *size;
  const long result = ExchangeBytes(call, false, call.Pointer<void>(4), size);
  if (result >= 0) ProgramsSocketName(call.Pointer<void>(4), size, capacity);
  return result;
}

long SendMessage(Call& call) { return SendHeader(call, *call.Pointer<msghdr>(1), call.Int(2)); }
long ReceiveMessage(Call& call) {
  return ReceiveHeader(call, *call.Pointer<msghdr>(1), call.Int(2));
}

long SendMessages(Call& call) {
  return ExchangeEachMessage(
      call, [&](msghdr& message, int flags) { return SendHeader(call, message, flags); });
}

long ReceiveMessages(Call& call) {
  return ExchangeEachMessage(
      call, [&](msghdr& message, int flags) { return ReceiveHeader(call, message, flags); });
}

}  // namespace kernel
}  // namespace cmapsim
