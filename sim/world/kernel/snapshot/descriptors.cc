#include "sim/world/kernel/snapshot/descriptors.h"

#include <fcntl.h>
#include <sys/epoll.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <string_view>
#include <utility>

#include "sim/world/kernel/calls/descriptors.h"
#include "sim/world/kernel/files/layer.h"
#include "sim/world/kernel/proc/text.h"
#include "sim/world/kernel/scheduler.h"
#include "sim/world/kernel/syscall.h"

namespace cmapsim {
inline namespace kernel {
namespace {

constexpr uint32_t kLast = ~0U;

Text<64> LinkOf(int pid, int number) {
  Text<64> link = FileOfProcess(pid, "fd/");
  return link << static_cast<uint64_t>(number);
}

int OwnPid() { return static_cast<int>(Syscall(SYS_getpid)); }

bool OpenAs(const char* path, long flags, int number) {
  const long fd = Syscall(SYS_open, path, flags);
  if (fd < 0 || fd == number) return fd >= 0;
  Syscall(SYS_dup2, fd, number);
  Syscall(SYS_close, fd);
  return true;
}

// A fork counts too: the child shares its open files, and so can change their flags.
bool MayChangeFlags(long number) {
  return number == SYS_fcntl || number == SYS_ioctl || number == SYS_close_range ||
         number == SYS_clone || number == SYS_clone3 || number == SYS_fork || number == SYS_vfork;
}

}  // namespace

SnapshotObstacle SavedDescriptors::Add(int number) {
  if (count_ == all_.size()) return SnapshotObstacle::kFiles;
  const struct stat status = StatusOfDescriptor(number);
  std::array<char, 256> text;
  const long size =
      Syscall(SYS_readlink, LinkOf(OwnPid(), number).c_str(), text.data(), text.size());
  const std::string_view name(text.data(), static_cast<size_t>(std::max(size, 0L)));
  const int listens = LinuxOptionOf(number, SO_ACCEPTCONN);
  const Kind kind = S_ISFIFO(status.st_mode)           ? Kind::kPipe
                    : name.starts_with('/')            ? Kind::kFile
                    : listens != 0                     ? Kind::kListener
                    : name == "anon_inode:[eventpoll]" ? Kind::kEpoll
                                                       : Kind::kOther;
  const long flags = Syscall(SYS_fcntl, number, F_GETFL);
  const long offset = kind == Kind::kFile ? Syscall(SYS_lseek, number, 0, SEEK_CUR) : -1;
  const bool writes = S_ISREG(status.st_mode) && kind == Kind::kFile && (flags & O_ACCMODE) != 0;
  // Descriptors inherited from outside are no obstacle: all runs share them anyway.
  const bool is_outside = IsOutside(number);
  if (writes && !is_outside && !IsPrivateToWorld(name)) return SnapshotObstacle::kFiles;
  polled_[count_] = {kind == Kind::kFile || is_outside ? -1 : number, POLLIN, 0};
  all_[count_++] = {number, kind, false, Syscall(SYS_fcntl, number, F_GETFD), flags, offset};
  return SnapshotObstacle::kNone;
}

SnapshotObstacle SavedDescriptors::Save() {
  const long directory = Syscall(SYS_open, "/proc/self/fd", O_RDONLY | O_DIRECTORY | O_CLOEXEC);
  if (directory < 0) return SnapshotObstacle::kRefused;
  SnapshotObstacle obstacle = SnapshotObstacle::kNone;
  ForEachEntryOf(directory, [&](const dirent64& entry) {
    const int number = NumberIn(entry.d_name);
    if (obstacle == SnapshotObstacle::kNone && number != directory) obstacle = Add(number);
  });
  Syscall(SYS_close, directory);
  if (obstacle != SnapshotObstacle::kNone) return obstacle;
  if (Syscall(SYS_close_range, kLast, kLast, 0) != 0) return SnapshotObstacle::kRefused;
  return HasUnread() ? SnapshotObstacle::kUnread : obstacle;
}

bool SavedDescriptors::HasUnread() {
  return Syscall(SYS_poll, polled_.data(), count_, 0) > 0 &&
         std::any_of(polled_.begin(), polled_.begin() + count_,
                     [](const pollfd& one) { return (one.revents & POLLIN) != 0; });
}

void SavedDescriptors::CloseAllButFilesAndPipePaths() const {
  for (const Descriptor& one : std::span(all_.data(), count_)) {
    const bool named =
        one.kind == Kind::kPipe && OpenAs(LinkOf(OwnPid(), one.number).c_str(), O_PATH, one.number);
    if (!named && one.kind != Kind::kFile) Syscall(SYS_close, one.number);
  }
}

SavedDescriptors::Descriptor* SavedDescriptors::Find(uint64_t number) {
  const auto found = std::ranges::find(All(), static_cast<int>(number), &Descriptor::number);
  return found == All().end() || found->closed ? nullptr : &*found;
}

bool SavedDescriptors::NoteClosed(uint64_t first, uint64_t last) {
  for (Descriptor& one : All()) {
    const auto number = static_cast<uint32_t>(one.number);
    if (number < static_cast<uint32_t>(first) || number > static_cast<uint32_t>(last)) continue;
    if (IsOwnDescriptor(one.number)) continue;
    if (one.kind != Kind::kFile && one.kind != Kind::kPipe) return false;
    one.closed = true;
  }
  return true;
}

bool SavedDescriptors::CanUndo(long number, const std::array<uint64_t, 6>& arguments) {
  may_have_other_flags_ = may_have_other_flags_ || MayChangeFlags(number);
  switch (number) {
    case SYS_close:
      return NoteClosed(arguments[0], arguments[0]);
    case SYS_close_range:
      return NoteClosed(arguments[0], arguments[1]);
    case SYS_dup2:
    case SYS_dup3:
      return NoteClosed(arguments[1], arguments[1]);
    case SYS_epoll_ctl:
      return Find(arguments[0]) == nullptr || Find(arguments[2]) == nullptr;
    case SYS_fcntl: {
      const auto command = static_cast<int>(arguments[1]);
      const bool locks = command == F_SETLK || command == F_SETLKW || command == F_OFD_SETLK ||
                         command == F_OFD_SETLKW;
      return !locks || Find(arguments[0]) == nullptr;
    }
    case SYS_bind:
    case SYS_connect:
    case SYS_listen:
    case SYS_shutdown:
    case SYS_setsockopt:
    case SYS_flock:
    case SYS_signalfd:
    case SYS_signalfd4:
    case SYS_inotify_add_watch:
    case SYS_inotify_rm_watch:
      return Find(arguments[0]) == nullptr;
    default:
      return MayChangeFlags(number);
  }
}

void SavedDescriptors::CloseNew() const {
  uint32_t next = 0;
  for (const Descriptor& one : std::span(all_.data(), count_)) {
    if (one.closed) continue;
    const auto number = static_cast<uint32_t>(one.number);
    if (number > next) Syscall(SYS_close_range, next, number - 1, 0);
    next = number + 1;
  }
  Syscall(SYS_close_range, next, kLast, 0);
}

bool SavedDescriptors::PutBack(int saved_copy) {
  CloseNew();
  // Always restore a program's descriptor flags: CanUndo misses a vfork that never returned.
  const bool sets_flags = std::exchange(may_have_other_flags_, false) || Me().of_program;
  for (Descriptor& one : All()) {
    if (IsOwnDescriptor(one.number)) continue;
    const bool was_closed = std::exchange(one.closed, false);
    if (was_closed && !OpenAs(LinkOf(saved_copy, one.number).c_str(),
                              (one.flags & ~O_NOFOLLOW) | O_NONBLOCK, one.number)) {
      return false;
    }
    if (sets_flags || was_closed) {
      Syscall(SYS_fcntl, one.number, F_SETFL, one.flags);
      Syscall(SYS_fcntl, one.number, F_SETFD, one.closes_at_exec);
    }
    if (one.offset >= 0) Syscall(SYS_lseek, one.number, one.offset, SEEK_SET);
  }
  constexpr int kMostReads = 4096;
  for (int reads = 0; HasUnread(); ++reads) {
    if (reads == kMostReads) return false;
    for (size_t i = 0; i < count_; ++i) {
      if ((polled_[i].revents & POLLIN) == 0) continue;
      std::array<char, 4096> bytes;
      const int number = all_[i].number;
      if (all_[i].kind == Kind::kListener) {
        Syscall(SYS_close, Syscall(SYS_accept, number, nullptr, nullptr));
      } else if (all_[i].kind != Kind::kEpoll) {
        Syscall(SYS_read, number, bytes.data(), bytes.size());
      }
    }
  }
  // Poll each epoll instance once, so that it forgets the order in which descriptors got ready.
  for (const Descriptor& one : All()) {
    epoll_event event = {};
    if (one.kind == Kind::kEpoll) Syscall(SYS_epoll_wait, one.number, &event, 1, 0);
  }
  return true;
}

}  // namespace kernel
}  // namespace cmapsim
