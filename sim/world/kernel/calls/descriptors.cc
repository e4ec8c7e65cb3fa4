// Calls that read, write and control descriptors.
#include "sim/world/kernel/calls/descriptors.h"

#include <fcntl.h>
#include <linux/close_range.h>
#include <linux/fs.h>
#include <linux/magic.h>
#include <poll.h>
#include <sys/signalfd.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/statfs.h>
#include <sys/sysmacros.h>
#include <sys/time.h>
#include <sys/uio.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstddef>
#include <optional>
#include <span>
#include <string_view>
#include <utility>

#include "sim/world/kernel/calls/calls.h"
#include "sim/world/kernel/calls/network_calls.h"
#include "sim/world/kernel/clock.h"
#include "sim/world/kernel/descriptors/held_files.h"
#include "sim/world/kernel/descriptors/known.h"
#include "sim/world/kernel/descriptors/locks.h"
#include "sim/world/kernel/descriptors/outside.h"
#include "sim/world/kernel/descriptors/owners.h"
#include "sim/world/kernel/descriptors/timer_descriptors.h"
#include "sim/world/kernel/descriptors/wakeups.h"
#include "sim/world/kernel/devices/devices.h"
#include "sim/world/kernel/devices/disks.h"
#include "sim/world/kernel/files/changes.h"
#include "sim/world/kernel/files/copies.h"
#include "sim/world/kernel/files/file_times.h"
#include "sim/world/kernel/files/resolve.h"
#include "sim/world/kernel/files/sanitizer_output.h"
#include "sim/world/kernel/network.h"
#include "sim/world/kernel/nodes/command_events.h"
#include "sim/world/kernel/scheduler.h"
#include "sim/world/kernel/stops.h"
#include "sim/world/kernel/syscall.h"
#include "sim/world/kernel/work.h"

namespace cmapsim {
inline namespace kernel {
namespace {

constexpr uint64_t kAtomic = 4096;  // PIPE_BUF: a pipe that has space takes so much at once

// fstat(2), but for a socket or pipe only the cached type, which is all that reads and writes need.
struct stat StatusForTransfer(int fd) {
  const KnownDescriptor* const known = Known(fd);
  const mode_t type = known == nullptr ? 0 : known->facts.type;
  if (!S_ISSOCK(type) && !S_ISFIFO(type)) return StatusOfDescriptor(fd);
  struct stat status = {};
  status.st_mode = type;
  return status;
}

int FirstOwnDescriptor() { return TheConfig().exact_wakeups ? kSenderFd : kFirstOwnFd; }

// Sets O_NONBLOCK for one call. No other thread runs meanwhile, so none sees the flag.
class Nonblocking {
 public:
  explicit Nonblocking(int fd) : fd_(fd), flags_(Syscall(SYS_fcntl, fd, F_GETFL)) {
    Syscall(SYS_fcntl, fd_, F_SETFL, flags_ | O_NONBLOCK);
  }
  ~Nonblocking() { Syscall(SYS_fcntl, fd_, F_SETFL, flags_); }
  Nonblocking(const Nonblocking&) = delete;
  Nonblocking& operator=(const Nonblocking&) = delete;

 private:
  int fd_;
  long flags_;
};

// Lets other threads run until the descriptor is ready. Returns 0, -EAGAIN or -EINTR.
long AwaitInWorld(const Call& call, int fd, short events, Nanos deadline) {
  DescriptorWait wait(fd, events);
  do {
    if (TheClock().now >= deadline) return -EAGAIN;
    ExpectWakeup(fd, events);
    if (wait.IsInterrupted(call, deadline)) return -EINTR;
    if (!HeldFiles().empty()) fd = call.Int(0);
  } while (!IsReady(fd, events));
  return 0;
}

// Returns 0 once the descriptor is ready, or at once if it is non-blocking; or else -errno.
long AwaitReady(const Call& call, int fd, short events) {
  if (IsReady(fd, events) || IsNonblocking(fd)) return 0;
  return AwaitInWorld(call, fd, events,
                      SocketDeadline(fd, events == POLLIN ? SO_RCVTIMEO : SO_SNDTIMEO));
}

// Waits until a read or write can be passed on. Returns its result instead if the wait fails, or if
// Linux does not wait though poll(2) finds nothing: for no bytes, or at the wrong end of a pipe.
std::optional<long> AwaitReadyOrResult(const Call& call, short events) {
  const int fd = call.Int(0);
  if (IsReady(fd, events)) return std::nullopt;
  const long flags = Syscall(SYS_fcntl, fd, F_GETFL);
  // No thread of the world can make an outside descriptor ready, so that call blocks in Linux.
  if ((flags & O_NONBLOCK) != 0 || IsOutside(fd)) return std::nullopt;
  Syscall(SYS_fcntl, fd, F_SETFL, flags | O_NONBLOCK);
  const long result = call.Pass();
  Syscall(SYS_fcntl, fd, F_SETFL, flags);
  if (result != -EAGAIN) return result;
  const Nanos deadline = SocketDeadline(fd, events == POLLIN ? SO_RCVTIMEO : SO_SNDTIMEO);
  const long error = AwaitInWorld(call, fd, events, deadline);
  return error == 0 ? std::nullopt : std::optional(error);
}

// Writes what follows the first `done` bytes, as far as that goes without a wait.
long WriteFrom(int fd, std::span<const iovec> parts, uint64_t done) {
  for (; done >= parts.front().iov_len; parts = parts.subspan(1)) done -= parts.front().iov_len;
  const Nonblocking nonblocking(fd);
  if (done == 0) return Syscall(SYS_writev, fd, parts.data(), parts.size());
  return Syscall(SYS_write, fd, static_cast<const char*>(parts.front().iov_base) + done,
                 parts.front().iov_len - done);
}

// A write of more than a pipe or socket may have space for.
long WriteInParts(const Call& call, std::span<const iovec> parts, uint64_t size) {
  std::optional<Nanos> deadline;
  DescriptorWait wait(call.Int(0), POLLOUT);
  for (uint64_t written = 0;;) {
    const int fd = call.Int(0);
    const long result = WriteFrom(fd, parts, written);
    if (result == -EPIPE) ++TheScheduler().signals;
    if (result > 0) {
      written += static_cast<uint64_t>(result);
      Wake(kData);
      if (written == size) return static_cast<long>(size);
      if (parts.size() > 1) continue;  // one iovec is done, but there may be space for the next
    }
    const auto so_far_or = [&](long error) {
      return written > 0 ? static_cast<long>(written) : error;
    };
    if (result <= 0 && result != -EAGAIN) return so_far_or(result);
    if (!deadline) deadline = SocketDeadline(fd, SO_SNDTIMEO);
    if (TheClock().now >= *deadline) return so_far_or(-EAGAIN);
    if (wait.IsInterrupted(call, *deadline)) return so_far_or(-EINTR);
  }
}

// The buffers of a write or writev. Empty if the list is null or too long.
std::span<const iovec> PartsToWrite(const Call& call, iovec& single) {
  single = {call.Pointer<void>(1), call.arguments[2]};
  if (call.number == SYS_write) return {&single, 1};
  if (call.arguments[1] == 0 || call.arguments[2] > UIO_MAXIOV) return {};
  return {call.Pointer<iovec>(1), call.arguments[2]};
}

void CountOutput(uint64_t bytes) {
  TheFiles().written += bytes;
  if (TheConfig().output_limit != 0 && TheFiles().written > TheConfig().output_limit) {
    StopAtEnd(Own().index);
    EndWorld(WorldEnd::kOutput, Own().index);
  }
}

// Shortens a copy so that it ends one byte beyond the limit of the output, because one call can
// copy gigabytes.
void LimitCopy(uint64_t& size) {
  const uint64_t limit = TheConfig().output_limit;
  if (limit != 0) size = std::min(size, limit - std::min(limit, TheFiles().written) + 1);
}

// The bytes that an ioctl(2) has copied by sharing their blocks, as cp does where it can.
uint64_t ClonedBytes(const Call& call) {
  const auto request = static_cast<uint32_t>(call.arguments[1]);
  if (request != FICLONE && request != FICLONERANGE) return 0;
  file_clone_range range = {};
  range.src_fd = call.Int(2);
  if (request == FICLONERANGE) range = *call.Pointer<file_clone_range>(2);
  if (range.src_length != 0) return range.src_length;
  return static_cast<uint64_t>(StatusOfDescriptor(range.src_fd).st_size) - range.src_offset;
}

void UpdateTimesAfterCopy(int from, int to) {
  NoteFileEvent(StatusOfDescriptor(from), FileEvent::kRead);
  NoteFileEvent(StatusOfDescriptor(to), FileEvent::kWritten);
}

// The indices of the arguments of sendfile, splice or tee. The flags, if any, follow the size.
struct TransferArguments {
  int from, to, size;
};
TransferArguments ArgumentsOfTransfer(long number) {
  if (number == SYS_sendfile) return {1, 0, 3};
  return number == SYS_splice ? TransferArguments{0, 2, 4} : TransferArguments{0, 1, 2};
}

bool IsRandomDevice(const struct stat& status) {
  return S_ISCHR(status.st_mode) && major(status.st_rdev) == 1 &&
         (minor(status.st_rdev) == 8 || minor(status.st_rdev) == 9);
}

// Visits the buffers that a read of `size` bytes has filled, by any call.
template <typename Visit>
void ForEachFilled(const Call& call, uint64_t size, Visit visit) {
  if (call.number == SYS_read || call.number == SYS_pread64)
    return visit(call.Pointer<void>(1), size);
  for (const iovec* part = call.Pointer<iovec>(1); size > 0; ++part) {
    const uint64_t filled = std::min<uint64_t>(part->iov_len, size);
    visit(part->iov_base, filled);
    size -= filled;
  }
}

// After a read from a signalfd: puts in the world's process numbers, overruns and CPU times.
void TranslateSignals(const Call& call, uint64_t size) {
  if (!IsSignalDescriptor(call.Int(0))) return;
  // Track each byte's address, because newer versions of Linux split a record between buffers.
  signalfd_siginfo signal = {};
  auto* const record = reinterpret_cast<char*>(&signal);
  std::array<char*, sizeof signal> origins = {};
  size_t count = 0;
  ForEachFilled(call, size, [&](void* bytes, uint64_t filled) {
    for (char& byte : std::span(static_cast<char*>(bytes), filled)) {
      origins[count] = &byte;
      record[count] = byte;
      if (++count < origins.size()) continue;
      signal.ssi_pid = static_cast<uint32_t>(NumberOf(static_cast<int>(signal.ssi_pid)));
      signal.ssi_utime = signal.ssi_stime = 0;
      if (signal.ssi_code == SI_TIMER)
        signal.ssi_overrun = static_cast<uint32_t>(OverrunsOf(static_cast<int>(signal.ssi_tid)));
      for (; count > 0; --count) *origins[count - 1] = record[count - 1];
    }
  });
}

void FillWithRandom(void* to, uint64_t size) {
  auto* const bytes = static_cast<unsigned char*>(to);
  for (uint64_t i = 0; i < size; ++i) bytes[i] = static_cast<unsigned char>(RandomNumber());
}

void PrepareToClose(uint32_t first, uint32_t last) {
  HoldForWaitingCalls(first, last);
  InvalidateDescriptors(first, last);
}

// libqb reserves 3 MiB for each connection and uses a few pages. Allocating and freeing the rest
// takes longer than a short run, so the file is only extended, unless /dev/shm is nearly full.
long AllocateLazily(const Call& call) {
  constexpr uint64_t kSpare = uint64_t{16} << 20;
  struct statfs system = {};
  const uint64_t end = call.arguments[2] + call.arguments[3];
  const bool in_memory = call.Int(1) == 0 && static_cast<off_t>(end) > 0 &&
                         Syscall(SYS_fstatfs, call.Int(0), &system) == 0 &&
                         system.f_type == TMPFS_MAGIC;
  const bool has_space =
      end < kSpare && system.f_bavail * static_cast<uint64_t>(system.f_bsize) > 2 * kSpare;
  if (!in_memory || (!has_space && !TheConfig().ignores_full_shm)) return call.Pass();
  if (static_cast<off_t>(end) <= StatusOfDescriptor(call.Int(0)).st_size) return 0;
  return Syscall(SYS_ftruncate, call.Int(0), end) == 0 ? 0 : call.Pass();
}

}  // namespace

bool IsReady(int fd, short events) {
  if (fd < 0) return true;  // poll(2) would ignore it; the caller gets EBADF from Linux
  pollfd polled = {fd, events, 0};
  return Syscall(SYS_poll, &polled, 1, 0) != 0;
}

bool IsNonblocking(int fd) {
  const long flags = Syscall(SYS_fcntl, fd, F_GETFL);
  return flags >= 0 && (flags & O_NONBLOCK) != 0;
}

Nanos SocketDeadline(int fd, int option) {
  timeval timeout = {};
  socklen_t size = sizeof timeout;
  const long known = Syscall(SYS_getsockopt, fd, SOL_SOCKET, option, &timeout, &size);
  if (known != 0 || (timeout.tv_sec == 0 && timeout.tv_usec == 0)) return kNever;
  return TheClock().now + NanosOf(timeout);
}

bool IsSignalDescriptor(int fd) {
  Path name;
  NameOfDescriptor(fd, name);
  return name.view() == "anon_inode:[signalfd]";
}

bool IsOutside(int fd) {
  const auto& outside = TheFiles().outside;
  return std::find(outside.begin(), outside.end(), IdentityOf(StatusOfDescriptor(fd))) !=
         outside.end();
}

void RecordOutsideDescriptors() {
  for (int fd = 0; fd < 3; ++fd) {
    TheFiles().outside[static_cast<size_t>(fd)] = IdentityOf(StatusOfDescriptor(fd));
  }
}

bool IsOwnDescriptor(int fd) { return fd >= FirstOwnDescriptor() && fd <= kMemoryFd; }

long Read(Call& call) {
  std::optional<long> finished = AwaitDisk(call);
  if (!finished) finished = PassToCopy(call);
  if (!finished) finished = AwaitReadyOrResult(call, POLLIN);
  if (finished && *finished < 0) return *finished;
  const long result = finished ? *finished : call.Pass();
  struct stat status = {};
  if (result > 0) status = StatusForTransfer(call.Int(0));
  const auto size = static_cast<uint64_t>(result);
  NoteFileEvent(status, FileEvent::kRead);
  if (IsRandomDevice(status)) ForEachFilled(call, size, &FillWithRandom);
  if (result > 0 && call.number == SYS_read) {
    if ((status.st_mode & S_IFMT) != 0 && !S_ISSOCK(status.st_mode)) Me().work.NoteData();
    if (S_ISSOCK(status.st_mode)) NoteWork();
  }
  // Anonymous inodes, such as a signalfd, have no file type.
  if (result > 0 && (status.st_mode & S_IFMT) == 0 && size >= sizeof(signalfd_siginfo))
    TranslateSignals(call, size);
  if (result == sizeof(uint64_t)) {
    const iovec first = call.number == SYS_read ? iovec{call.Pointer<void>(1), sizeof(uint64_t)}
                                                : *call.Pointer<iovec>(1);
    const bool fits = first.iov_len >= sizeof(uint64_t);
    CountExpirations(call.Int(0), fits ? static_cast<uint64_t*>(first.iov_base) : nullptr);
  }
  Wake(kSpace);
  return result;
}

long Write(Call& call) {
  const int fd = call.Int(0);
  long result = 0;
  const struct stat status = StatusForTransfer(fd);
  const mode_t mode = status.st_mode;
  if (const std::optional<long> done = WriteDevice(call, mode)) return *done;
  iovec single = {};
  const auto parts = PartsToWrite(call, single);
  uint64_t size = 0;
  for (const iovec& part : parts) size += part.iov_len;
  if (size > kAtomic && (S_ISFIFO(mode) || S_ISSOCK(mode)) && !IsNonblocking(fd) &&
      !IsOutside(fd)) {
    result = WriteInParts(call, parts, size);
  } else {
    const std::optional<long> finished = AwaitReadyOrResult(call, POLLOUT);
    result = finished ? *finished : call.Pass();
  }
  if (result == -EPIPE) ++TheScheduler().signals;
  if (result > 0 && S_ISSOCK(mode)) NoteWork();
  if (result > 0 && !S_ISSOCK(mode)) {
    if ((mode & S_IFMT) != 0) Me().work.NoteData();
    NoteFileEvent(status, FileEvent::kWritten);
    CountOutput(static_cast<uint64_t>(result));
  }
  if (result > 0 && call.number == SYS_write) {
    const std::string_view bytes(call.Pointer<const char>(1), static_cast<size_t>(result));
    if (fd == 2) RecordErrorOutput(bytes);
    StopAfterOutput(bytes);
  }
  if (call.number == SYS_write) NoteSanitizerOutput(call, result);
  Wake(kData);
  if (fd <= 2) WakeOn(kInitNode, kData);  // the first process reads the daemons' logs
  return result;
}

// pread64, preadv, and preadv2 with an offset
long ReadAt(Call& call) {
  const long result = call.number == SYS_pread64 ? PassAtFileOffset(call) : TransferAt(call);
  if (result <= 0) return result;
  const struct stat status = StatusOfDescriptor(call.Int(0));
  NoteFileEvent(status, FileEvent::kRead);
  if (IsRandomDevice(status)) ForEachFilled(call, static_cast<uint64_t>(result), &FillWithRandom);
  return result;
}

// pwrite64, pwritev, and pwritev2 with an offset
long WriteAt(Call& call) {
  const long result = TransferAt(call);
  if (result <= 0) return result;
  NoteFileEvent(StatusOfDescriptor(call.Int(0)), FileEvent::kWritten);
  CountOutput(static_cast<uint64_t>(result));
  return result;
}

long CopyRange(Call& call) {
  LimitCopy(call.arguments[4]);
  const long result = PassAtFileOffset(call);
  if (result <= 0) return result;
  UpdateTimesAfterCopy(call.Int(0), call.Int(2));
  CountOutput(static_cast<uint64_t>(result));
  return result;
}

// preadv2 and pwritev2. With the offset -1 they are readv and writev, and may wait.
long TransferParts(Call& call) {
  if (call.arguments[3] != ~uint64_t{0} || (call.Int(5) & RWF_NOWAIT) != 0)
    return call.number == SYS_preadv2 ? ReadAt(call) : WriteAt(call);
  return call.number == SYS_preadv2 ? Read(call) : Write(call);
}

// sendfile, splice and tee
long Transfer(Call& call) {
  const TransferArguments at = ArgumentsOfTransfer(call.number);
  const int from = call.Int(at.from);
  const int to = call.Int(at.to);
  // Refuse outside descriptors and network sockets. On EINVAL, programs use read and write instead.
  if (IsOutside(from) || IsOutside(to) || FindSocket(from) != nullptr ||
      FindSocket(to) != nullptr) {
    return -EINVAL;
  }
  const bool waits =
      call.number == SYS_sendfile || (call.Int(at.size + 1) & SPLICE_F_NONBLOCK) == 0;
  const bool is_output = !S_ISSOCK(FactsOf(to).type);
  if (is_output) LimitCopy(call.arguments[at.size]);
  const auto attempt = [&] {
    const Nonblocking reader(from);
    const Nonblocking writer(to);
    const std::optional<long> of_copy = PassToCopy(call, at.from);
    return of_copy ? *of_copy : call.Pass();
  };
  long result = attempt();
  if (result == -EAGAIN && waits) {
    for (const auto& [fd, events] : {std::pair<int, short>(from, POLLIN), {to, POLLOUT}}) {
      if (const long error = AwaitReady(call, fd, events); error != 0) return error;
    }
    result = attempt();
  }
  if (result == -EPIPE) ++TheScheduler().signals;
  if (result > 0) UpdateTimesAfterCopy(from, to);
  if (result > 0 && is_output) CountOutput(static_cast<uint64_t>(result));
  Wake(kData | kSpace);
  return result;
}

// ftruncate and fallocate
long Resize(Call& call) {
  const long result = call.number == SYS_fallocate ? AllocateLazily(call) : call.Pass();
  if (result == 0) NoteFileEvent(StatusOfDescriptor(call.Int(0)), FileEvent::kWritten);
  return result;
}

long GetRandom(Call& call) {
  if (call.arguments[0] == 0 && call.arguments[1] != 0) return -EFAULT;
  FillWithRandom(call.Pointer<void>(0), call.arguments[1]);
  return static_cast<long>(call.arguments[1]);
}

long Close(Call& call) {
  const auto fd = static_cast<uint32_t>(call.Int(0));
  if (IsOwnDescriptor(call.Int(0)) || NextDuplicate(fd) == fd) return -EBADF;
  if (call.number == SYS_close) PrepareToClose(fd, fd);
  const long result = call.Pass();
  Wake(kData | kSpace);
  return result;
}

long CloseRange(Call& call) {
  const uint64_t last = std::min<uint64_t>(call.arguments[1] & 0xffffffff, INT32_MAX);
  uint64_t first = call.arguments[0] & 0xffffffff;
  if (first > last) return -EINVAL;
  const bool closes = (call.arguments[2] & CLOSE_RANGE_CLOEXEC) == 0;
  (closes ? PrepareToClose : InvalidateDescriptors)(static_cast<uint32_t>(first),
                                                    static_cast<uint32_t>(last));
  if ((call.arguments[2] & CLOSE_RANGE_UNSHARE) != 0) DisableDescriptorCache();
  const auto own = static_cast<uint64_t>(FirstOwnDescriptor());
  if (first < own && last >= own) {
    const long result = Syscall(call.number, first, own - 1, call.arguments[2]);
    if (result < 0) return result;
  }
  if (last >= own) first = std::max<uint64_t>(first, kMemoryFd + 1);
  long result = 0;
  while (first <= last && result == 0) {
    const uint64_t kept = NextDuplicate(static_cast<uint32_t>(first));
    if (kept > first)
      result = Syscall(call.number, first, std::min(last, kept - 1), call.arguments[2]);
    first = kept + 1;
  }
  Wake(kData | kSpace);
  return result;
}

long Duplicate(Call& call) {
  if (IsOwnDescriptor(call.Int(1))) return -EBADF;
  const auto fd = static_cast<uint32_t>(call.Int(1));
  PrepareToClose(fd, fd);
  const long result = call.Pass();
  Wake(kData | kSpace);
  return result;
}

long Control(Call& call) {
  if (IsOwnDescriptor(call.Int(0))) return -EBADF;
  if (WouldChangeMachine(call.Int(0), call.arguments[1])) return -EROFS;
  if (IsAboutOwner(call)) return OnOwner(call);
  if (const std::optional<long> done = ControlDevice(call)) return *done;
  if (IsAboutInterfaces(call.arguments[1])) return ControlInterface(call);
  const long result = call.Pass();
  if (result == 0) CountOutput(ClonedBytes(call));
  return result;
}

long Fcntl(Call& call) {
  if (IsOwnDescriptor(call.Int(0))) return -EBADF;
  if (IsAboutLock(call.Int(1))) return OnLock(call);
  return IsAboutOwner(call) ? OnOwner(call) : call.Pass();
}

}  // namespace kernel
}  // namespace cmapsim
