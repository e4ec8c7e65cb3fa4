#include "sim/world/kernel/calls/socket_buffers.h"

#include <fcntl.h>
#include <sys/socket.h>
#include <sys/stat.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <climits>
#include <cstring>
#include <span>

#include "sim/world/kernel/calls/exchange.h"
#include "sim/world/kernel/calls/network_calls.h"
#include "sim/world/kernel/descriptors/known.h"
#include "sim/world/kernel/files/resolve.h"
#include "sim/world/kernel/scheduler.h"
#include "sim/world/kernel/shortage.h"
#include "sim/world/kernel/syscall.h"

namespace cmapsim {
inline namespace kernel {
namespace {

constexpr unsigned kStockLimit = 212'992;
// Exceeds the first pause that the scheduler imposes on a busy reader, so the reader can make
// space.
constexpr Nanos kLongestWaitForSpace = 10 * kMillisecond;

bool IsForcing(int option) { return option == SO_RCVBUFFORCE || option == SO_SNDBUFFORCE; }
int PlainOption(int option) {
  return option == SO_RCVBUF || option == SO_RCVBUFFORCE ? SO_RCVBUF : SO_SNDBUF;
}

uint64_t SocketFile(int fd) {
  const DescriptorFacts facts = FactsOf(fd);
  return S_ISSOCK(facts.type) ? facts.inode : 0;
}

// The size that SO_RCVBUFFORCE or SO_SNDBUFFORCE set on this socket. Null: Linux's size holds.
ForcedBuffer* FindForced(int fd, int option) {
  const uint64_t file = TheNetwork().forcings == 0 ? 0 : SocketFile(fd);
  const size_t used = std::min<size_t>(TheNetwork().forcings, TheNetwork().forced.size());
  for (size_t i = 0; file != 0 && i < used; ++i) {
    if (TheNetwork().forced[i].file == file && TheNetwork().forced[i].option == option)
      return &TheNetwork().forced[i];
  }
  return nullptr;
}

long SendAgainIfForced(Call& call, CallFunction carry_out) {
  long result = -EAGAIN;
  if (!IsSend(call.number) || FindForced(call.Int(0), SO_SNDBUF) == nullptr) return result;
  const Nanos deadline = TheClock().now + kLongestWaitForSpace;
  while (result == -EAGAIN && TheClock().now < deadline && !Me().closes) {
    Wait(kSpace, deadline);
    result = carry_out(call);
  }
  return result;
}

// A datagram that Linux refuses waits in a file of the world. Linux carries a stand-in:
// the datagram's beginning, for readers that peek at a header, and the file's number.
constexpr uint64_t kLargestDatagram = (uint64_t{2} << 20) - 32;
constexpr long kStandInSize = 300'007;
constexpr uint64_t kBeginningSize = kStandInSize - sizeof(uint64_t);

Text<64> FileOfDatagram(uint64_t number) { return DirectoryOfWorld() << "/datagram-" << number; }

int MessageFlags(const Call& call) {
  if (call.number == SYS_sendto || call.number == SYS_recvfrom) return call.Int(3);
  return call.number == SYS_sendmsg || call.number == SYS_recvmsg ? call.Int(2) : 0;
}

bool HasAddressOrControl(const Call& call) {
  if (call.number == SYS_sendto) return call.arguments[4] != 0;
  if (call.number != SYS_sendmsg) return false;
  const msghdr& message = *call.Pointer<msghdr>(1);
  return message.msg_name != nullptr || message.msg_controllen != 0;
}

long SendLarge(const Call& call) {
  iovec single = {};
  const std::span<const iovec> parts = PartsOfMessage(call, single);
  const int buffer = LinuxOptionOf(call.Int(0), SO_SNDBUF);
  std::array<iovec, 32> stand_in = {};
  if (buffer != 2 * kStockLimit || parts.size() >= stand_in.size() || HasAddressOrControl(call)) {
    return -EMSGSIZE;
  }
  const uint64_t size = SizeOfParts(parts.data(), parts.size());
  if (size <= kStandInSize || size > kLargestDatagram) return -EMSGSIZE;
  uint64_t number = ++TheScheduler().order;
  uint64_t left = kBeginningSize;
  for (size_t i = 0; i < parts.size(); left -= stand_in[i++].iov_len) {
    stand_in[i] = {parts[i].iov_base, std::min(parts[i].iov_len, left)};
  }
  stand_in[parts.size()] = {&number, sizeof number};
  msghdr message = {};
  message.msg_iov = stand_in.data();
  message.msg_iovlen = parts.size() + 1;
  const long sent = Exchange(call, MessageFlags(call), true, [&] {
    return Syscall(SYS_sendmsg, call.Int(0), &message, MessageFlags(call) | MSG_DONTWAIT);
  });
  if (sent < 0) return sent;
  const long file = Syscall(SYS_open, FileOfDatagram(number).c_str(),
                            O_WRONLY | O_CREAT | O_TRUNC | O_NOFOLLOW | O_CLOEXEC, 0644);
  Syscall(SYS_fchmod, file, 0644);  // whatever the sender's umask is
  if (Syscall(SYS_writev, file, parts.data(), parts.size()) != static_cast<long>(size)) {
    GiveUpIfShmIsFull();
    GiveUp("cannot store a datagram of more than 416 KiB in /dev/shm");
  }
  Syscall(SYS_close, file);
  Wake(kData);
  return static_cast<long>(size);
}

long ReceiveLarge(const Call& call) {
  constexpr std::array<long, 4> kReceives = {SYS_read, SYS_readv, SYS_recvfrom, SYS_recvmsg};
  if (std::ranges::count(kReceives, call.number) == 0 || SocketFile(call.Int(0)) == 0) {
    return kStandInSize;
  }
  iovec single = {};
  const std::span<const iovec> parts = PartsOfMessage(call, single);
  uint64_t number = 0;
  uint64_t at = 0;
  for (const iovec& part : parts) {
    const uint64_t end = std::min<uint64_t>(at + part.iov_len, kStandInSize);
    for (uint64_t i = std::max(at, kBeginningSize); i < end; ++i) {
      number |= uint64_t{static_cast<const uint8_t*>(part.iov_base)[i - at]}
                << 8 * (i - kBeginningSize);
    }
    at += part.iov_len;
  }
  const Text<64> path = FileOfDatagram(number);
  const long file = Syscall(SYS_open, path.c_str(), O_RDONLY | O_NOFOLLOW | O_CLOEXEC);
  if (file < 0) return kStandInSize;
  const long size = Syscall(SYS_readv, file, parts.data(), parts.size());
  Syscall(SYS_close, file);
  if ((MessageFlags(call) & MSG_PEEK) == 0) Syscall(SYS_unlink, path.c_str());
  return size;
}

}  // namespace

bool IsAboutBuffer(const Call& call) {
  const int option = call.Int(2);
  return call.Int(1) == SOL_SOCKET && (option == SO_RCVBUF || option == SO_SNDBUF ||
                                       (IsForcing(option) && call.number == SYS_setsockopt));
}

bool ForcesBuffer(const Call& call) {
  return call.number == SYS_setsockopt && call.Int(1) == SOL_SOCKET && IsForcing(call.Int(2));
}

long SetBuffer(Call& call) {
  const int fd = call.Int(0);
  const int option = PlainOption(call.Int(2));
  int wanted = 0;
  if (call.Int(4) < static_cast<int>(sizeof wanted)) return -EINVAL;
  if (call.Pointer<void>(3) == nullptr) return -EFAULT;
  std::memcpy(&wanted, call.Pointer<void>(3), sizeof wanted);
  const unsigned granted = std::min(static_cast<unsigned>(wanted), kStockLimit);
  const long error = Syscall(SYS_setsockopt, fd, SOL_SOCKET, option, &granted, sizeof granted);
  if (error != 0) return error;
  if (ForcedBuffer* const earlier = FindForced(fd, option)) *earlier = {};
  if (IsForcing(call.Int(2)) && wanted > static_cast<int>(kStockLimit)) {
    // Linux doubles the size, for its own bookkeeping.
    TheNetwork().forced[TheNetwork().forcings++ % TheNetwork().forced.size()] = {
        SocketFile(fd), option, 2 * std::min(wanted, INT_MAX / 2)};
  }
  return 0;
}

long GetBuffer(Call& call) {
  const long error = call.Pass();
  const ForcedBuffer* const forced = error == 0 ? FindForced(call.Int(0), call.Int(2)) : nullptr;
  if (forced != nullptr) {
    std::memcpy(call.Pointer<void>(3), &forced->size, *call.Pointer<socklen_t>(4));
  }
  return error;
}

long GoBeyondRealBuffer(Call& call, CallFunction carry_out, long result) {
  if (result == -EAGAIN) return SendAgainIfForced(call, carry_out);
  if (result == -EMSGSIZE && IsSend(call.number)) return SendLarge(call);
  return result == kStandInSize ? ReceiveLarge(call) : result;
}

}  // namespace kernel
}  // namespace cmapsim
