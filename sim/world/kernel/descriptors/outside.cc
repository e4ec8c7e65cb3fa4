#include "sim/world/kernel/descriptors/outside.h"

#include <fcntl.h>
#include <sys/sysmacros.h>

#include <algorithm>
#include <span>
#include <utility>

#include "sim/core/text.h"
#include "sim/world/kernel/calls/descriptors.h"
#include "sim/world/kernel/descriptors/known.h"
#include "sim/world/kernel/files/layer.h"
#include "sim/world/kernel/proc/text.h"
#include "sim/world/kernel/syscall.h"

namespace cmapsim {
inline namespace kernel {
namespace {

std::span<SharedChannel> UsedChannels() {
  FileState& files = TheFiles();
  return {files.channels.data(), std::min<size_t>(files.channel_count, files.channels.size())};
}

SharedChannel* FindChannel(const struct stat& status) {
  for (SharedChannel& channel : UsedChannels()) {
    if (channel.inode == status.st_ino && channel.device == status.st_dev) return &channel;
  }
  return nullptr;
}

// Looks at the cached inode first, so that most descriptors cost no system call.
SharedChannel* ChannelOf(int fd) {
  const auto channels = UsedChannels();
  if (channels.empty() ||
      std::ranges::count(channels, FactsOf(fd).inode, &SharedChannel::inode) == 0)
    return nullptr;
  return FindChannel(StatusOfDescriptor(fd));
}

void AddChannel(const struct stat& status, long flags) {
  SharedChannel* channel = FindChannel(status);
  if (channel == nullptr) {
    FileState& files = TheFiles();
    channel = &files.channels[files.channel_count++ % files.channels.size()];
    *channel = {.device = status.st_dev,
                .inode = status.st_ino,
                .is_read = false,
                .is_written = false,
                .held_ms = 0};
  }
  if (!S_ISFIFO(status.st_mode)) return;
  channel->is_read = channel->is_read || (flags & O_ACCMODE) != O_WRONLY;
  channel->is_written = channel->is_written || (flags & O_ACCMODE) != O_RDONLY;
}

// Whether `fd` is an epoll instance that watches a channel to the outside, directly or through
// nested instances. Linux lists each watched descriptor as "tfd:        5 events: ...". `levels`
// bounds the recursion, because a listed number may belong to another file by now.
bool EpollWatchesOutside(int fd, int levels) {
  if (levels == 0 || FactsOf(fd).type != 0) return false;
  bool found = false;
  ReadLines(Path("/proc/self/fdinfo/") << static_cast<uint64_t>(fd), [&](std::string_view lines) {
    while (!found && !lines.empty()) {
      std::string_view line = TakeTo(lines, "\n");
      if (TakeTo(line, ":") != "tfd") continue;
      const auto watched = static_cast<int>(TakeNumber(line, 10));
      found = ChannelOf(watched) != nullptr || EpollWatchesOutside(watched, levels - 1);
    }
  });
  return found;
}

}  // namespace

void NoteInheritedChannels() {
  if (!TheConfig().shares_pipes) return;
  ForEachEntry("/proc/self/fd", [](const dirent64& entry) {
    constexpr unsigned kOfMemory = 1;  // the major number of /dev/null, which never waits
    const int fd = NumberIn(entry.d_name);
    const struct stat status = StatusOfDescriptor(fd);
    const bool may_wait = S_ISFIFO(status.st_mode) || S_ISSOCK(status.st_mode) ||
                          (S_ISCHR(status.st_mode) && major(status.st_rdev) != kOfMemory);
    if (may_wait && !IsOwnDescriptor(fd)) AddChannel(status, Syscall(SYS_fcntl, fd, F_GETFL));
  });
}

void NoteMadePipe(const FileEntry& entry) {
  FileState& files = TheFiles();
  struct stat status = {};
  if (!TheConfig().shares_pipes || entry.mount == nullptr || entry.mount->kind != Mount::kMachine ||
      Syscall(SYS_lstat, entry.path.c_str(), &status) != 0 || !S_ISFIFO(status.st_mode)) {
    return;
  }
  files.own_pipes[files.own_pipe_count++ % files.own_pipes.size()] = IdentityOf(status);
  // Drop a stale entry: the new pipe may have reused the inode of a removed pipe of the machine.
  if (SharedChannel* const removed = FindChannel(status)) *removed = {};
}

void NoteOpeningOfPipe(const FileEntry& entry, const struct stat& status, int flags) {
  if (!TheConfig().shares_pipes) return;
  const bool is_machines = entry.mount != nullptr && entry.mount->kind == Mount::kMachine &&
                           std::ranges::count(TheFiles().own_pipes, IdentityOf(status)) == 0;
  if (is_machines || FindChannel(status) != nullptr) AddChannel(status, flags);
}

bool LeadsOutside(int fd) {
  constexpr int kMostLevels = 5;
  if (fd < 0) return false;
  if (!TheConfig().shares_pipes) return fd <= STDERR_FILENO && IsOutside(fd);
  return ChannelOf(fd) != nullptr ||
         (!UsedChannels().empty() && EpollWatchesOutside(fd, kMostLevels));
}

bool DescriptorWait::IsInterrupted(const Call& call, Nanos deadline) {
  return Await(call, polled_.events == POLLIN ? kData : kSpace, deadline, ChannelOf(polled_.fd));
}

bool DescriptorWait::IsOpeningInterrupted(const Call& call, const struct stat& pipe) {
  return Await(call, kData | kSpace, kNever, FindChannel(pipe));
}

bool DescriptorWait::Await(const Call& call, uint32_t awaits, Nanos deadline,
                           SharedChannel* channel) {
  if (channel != nullptr) {
    const bool has_both_ends = channel->is_read && channel->is_written;
    awaits |= !has_both_ends && channel->held_ms < kMostHeldMs ? kOutside | kHoldsTime : kOutside;
  }
  if (WaitInterrupted(call, awaits, deadline, true)) return true;
  int really_ms = std::exchange(Me().really_ms, 0);
  if (really_ms < 0 && polled_.fd < 0) really_ms = kOutsideSliceMs;
  if (really_ms == 0) return false;
  const bool is_ready = Syscall(SYS_poll, &polled_, 1, really_ms) > 0;
  if (channel != nullptr)
    channel->held_ms = is_ready ? 0 : std::min(channel->held_ms + kOutsideSliceMs, kMostHeldMs);
  return false;
}

}  // namespace kernel
}  // namespace cmapsim
