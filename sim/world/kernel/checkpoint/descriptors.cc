#include "sim/world/kernel/checkpoint/descriptors.h"

#include <fcntl.h>
#include <poll.h>
#include <sys/eventfd.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <string_view>
#include <utility>

#include "sim/core/text.h"
#include "sim/world/kernel/calls/descriptors.h"
#include "sim/world/kernel/checkpoint/files.h"
#include "sim/world/kernel/checkpoint/sockets.h"
#include "sim/world/kernel/files/layer.h"
#include "sim/world/kernel/proc/text.h"
#include "sim/world/kernel/scheduler.h"
#include "sim/world/kernel/syscall.h"

namespace cmapsim {
inline namespace kernel {
namespace {

// Descriptors share what they lead to after dup and fork, but Linux does not always tell which do.
// So the first one leaves a mark: a file gets an offset from here on, and others a signal for I/O.
constexpr long kFirstMark = long{1} << 40;

// What follows the name in a text of /proc/self/fdinfo.
uint64_t FieldOf(std::string_view facts, std::string_view name, uint64_t base) {
  const size_t at = facts.find(name);
  if (at == facts.npos) Refuse("/proc/self/fdinfo has too little information about a descriptor");
  facts.remove_prefix(at + name.size());
  return TakeNumber(facts, base);
}

class DescriptorSaver {
 public:
  DescriptorSaver(int fd, std::string_view number) : fd_(fd) {
    Syscall(SYS_fstat, fd, &status_);
    NameOfDescriptor(fd, name_);
    facts_ = ReadIntoScratch((Text<64>("/proc/self/fdinfo/") << number).c_str());
  }

  void Save() {
    Image& image = TheImage();
    image.first_spare = std::max(image.first_spare, fd_ + 1);
    image.descriptors.Add() = {fd_, Syscall(SYS_fcntl, fd_, F_GETFD) != 0, &FindOrSaveOpenFile()};
    for (std::string_view lines = facts_; !lines.empty();) {
      const std::string_view line = TakeTo(lines, "\n");
      if (line.starts_with("tfd:")) SaveWatch(line);
      if (line.starts_with("lock:")) SaveLock(line);
    }
  }

 private:
  OpenFile& Add(OpenFile::Kind kind, uint64_t identity, uint64_t value) const {
    return TheImage().opened.Add() = {kind, flags_, identity, value, nullptr, nullptr, 0};
  }

  // Null if no descriptor of this open file has been saved yet.
  [[nodiscard]] OpenFile* Find(OpenFile::Kind kind, uint64_t identity) const {
    for (OpenFile& open : TheImage().opened.All()) {
      if (open.identity == identity && open.kind == kind && open.flags == flags_) return &open;
    }
    return nullptr;
  }

  OpenFile& FindOrAdd(OpenFile::Kind kind, uint64_t identity, uint64_t value) const {
    OpenFile* const known = Find(kind, identity);
    return known != nullptr ? *known : Add(kind, identity, value);
  }

  OpenFile& AddUnshared(OpenFile::Kind kind, uint64_t value) const {
    if (Syscall(SYS_fcntl, fd_, F_GETSIG) != 0)
      Refuse("several descriptors refer to the same epoll instance");
    Syscall(SYS_fcntl, fd_, F_SETSIG, SIGIO);
    return Add(kind, 0, value);
  }

  OpenFile& OfFile(SavedFile& file) const {
    const bool is_marked = file.kind != SavedFile::kGiven && S_ISREG(status_.st_mode);
    const long offset = file.kind == SavedFile::kGiven ? 0 : Syscall(SYS_lseek, fd_, 0, SEEK_CUR);
    if (is_marked && offset >= kFirstMark) {
      return TheImage().opened.rows[static_cast<size_t>(offset - kFirstMark)];
    }
    if (is_marked && offset >= 0) {
      Must(Syscall(SYS_lseek, fd_, kFirstMark + TheImage().opened.size, SEEK_SET), "lseek");
    }
    OpenFile& open =
        Add(OpenFile::kFile, file.identity, static_cast<uint64_t>(std::max(offset, 0L)));
    open.file = &file;
    return open;
  }

  OpenFile& FindOrSaveEventfd() const {
    const uint64_t id = FieldOf(facts_, "eventfd-id:", 10);
    for (const OpenFile::Kind kind : {OpenFile::kCounter, OpenFile::kSemaphore}) {
      if (OpenFile* const known = Find(kind, id)) return *known;
    }
    const uint64_t count = FieldOf(facts_, "eventfd-count:", 16);
    if (count > INT32_MAX) Refuse("a descriptor has unread data");
    // Not every Linux shows EFD_SEMAPHORE in fdinfo, so test it: a semaphore's read takes only 1.
    uint64_t taken = 2;
    Syscall(SYS_write, fd_, &taken, sizeof taken);
    Syscall(SYS_read, fd_, &taken, sizeof taken);
    return Add(taken == 1 ? OpenFile::kSemaphore : OpenFile::kCounter, id, count);
  }

  OpenFile& FindOrSaveOpenFile() const {
    const std::string_view name = name_.view();
    const uint64_t identity = IdentityOf(status_);
    if (SavedFile* const given = FindGivenFile(identity)) return OfFile(*given);
    if (name.starts_with('/') && !S_ISFIFO(status_.st_mode)) return OfFile(SaveOpenFile(fd_, name));
    if (name == "anon_inode:[eventfd]") return FindOrSaveEventfd();
    pollfd polled = {fd_, POLLIN, 0};
    Syscall(SYS_poll, &polled, 1, 0);
    if ((polled.revents & POLLIN) != 0) {
      Refuse((Text<128>(Me().program.data()) << " has unread data in " << name).view());
    }
    if (name.starts_with("pipe:")) {
      const auto size = static_cast<uint64_t>(Syscall(SYS_fcntl, fd_, F_GETPIPE_SZ));
      return FindOrAdd(OpenFile::kPipe, identity, size);
    }
    if (name.starts_with("socket:")) {
      OpenFile& open = FindOrAdd(OpenFile::kSocket, status_.st_ino, 0);
      if (open.socket == nullptr) SaveSocket(fd_, open);
      return open;
    }
    // The world stores a timerfd's times itself, and uses the real timer's interval as the timer's
    // id (timer_descriptors.cc).
    if (itimerspec timer = {}; Syscall(SYS_timerfd_gettime, fd_, &timer) == 0) {
      const auto interval = static_cast<uint64_t>(timer.it_interval.tv_sec);
      return FindOrAdd(OpenFile::kTimer, interval, interval);
    }
    if (name == "anon_inode:[eventpoll]") return AddUnshared(OpenFile::kEpoll, 0);
    if (name == "anon_inode:[signalfd]") {
      return AddUnshared(OpenFile::kSignals, FieldOf(facts_, "sigmask:", 16));
    }
    Refuse((Text<128>("a descriptor refers to ") << name).view());
  }

  // "tfd:  5 events:  19 data:  500000003  pos:0 ino:2a1 sdev:9"
  void SaveWatch(std::string_view line) const {
    const auto fd = static_cast<int>(FieldOf(line, "tfd:", 10));
    struct stat status = {};
    if (Syscall(SYS_fstat, fd, &status) != 0 || status.st_ino != FieldOf(line, "ino:", 16)) {
      Refuse("an epoll instance is watching a closed descriptor");
    }
    const auto events = static_cast<uint32_t>(FieldOf(line, "events:", 16));
    TheImage().watches.Add() = {fd_, fd, {events, {.u64 = FieldOf(line, "data:", 16)}}};
  }

  // "lock:\t1: POSIX  ADVISORY  WRITE 123 00:1f:456 0 EOF"
  void SaveLock(std::string_view line) const {
    const auto has = [line](std::string_view word) { return line.find(word) != line.npos; };
    if (!has(" ADVISORY ")) Refuse("a file has a lease");
    SavedLock& lock = TheImage().locks.Add();
    lock.fd = fd_;
    lock.command = has(" POSIX ") ? F_SETLK : has(" OFDLCK ") ? F_OFD_SETLK : 0;
    lock.range.l_type = has(" WRITE ") ? F_WRLCK : F_RDLCK;
    std::string_view range = line.substr(line.rfind(' ', line.rfind(' ') - 1));
    lock.range.l_start = static_cast<off_t>(TakeNumber(range, 10));
    if (range == "EOF") return;
    lock.range.l_len = static_cast<off_t>(TakeNumber(range, 10)) + 1 - lock.range.l_start;
  }

  const int fd_;
  const int flags_ = static_cast<int>(Syscall(SYS_fcntl, fd_, F_GETFL));
  struct stat status_ = {};
  Path name_;
  std::string_view facts_;
};

// Recreates a pipe. An end that no process had open is closed again.
void MakePipe(const OpenFile& like) {
  std::array<int, 2> ends = {};
  Must(Syscall(SYS_pipe2, ends.data(), 0), "pipe");
  if (Syscall(SYS_fcntl, ends[0], F_GETPIPE_SZ) != static_cast<long>(like.value)) {
    Must(Syscall(SYS_fcntl, ends[0], F_SETPIPE_SZ, like.value), "fcntl");
  }
  for (OpenFile& open : TheImage().opened.All()) {
    if (open.kind != OpenFile::kPipe || open.identity != like.identity) continue;
    int& end = ends[(open.flags & O_ACCMODE) == O_RDONLY ? 0 : 1];
    if (end < 0 || (open.flags & O_ACCMODE) == O_RDWR) Refuse("a pipe was reopened");
    open.fd = MoveToSpareDescriptor(std::exchange(end, -1));
  }
  for (const int end : ends) Syscall(SYS_close, end);
}

long MakeAnonymousInodeFile(const OpenFile& open) {
  if (open.kind == OpenFile::kEpoll) return Syscall(SYS_epoll_create1, 0);
  if (open.kind == OpenFile::kSignals) return Syscall(SYS_signalfd4, -1, &open.value, kMaskSize, 0);
  if (open.kind == OpenFile::kCounter) return Syscall(SYS_eventfd2, open.value, 0);
  if (open.kind == OpenFile::kSemaphore) return Syscall(SYS_eventfd2, open.value, EFD_SEMAPHORE);
  const long fd = Syscall(SYS_timerfd_create, CLOCK_MONOTONIC, 0);
  const itimerspec timer = {.it_interval = {static_cast<time_t>(open.value), 0}, .it_value = {}};
  Syscall(SYS_timerfd_settime, fd, 0, &timer, nullptr);
  return fd;
}

void Lock(const SavedLock& lock) {
  const int kind = lock.range.l_type == F_WRLCK ? LOCK_EX : LOCK_SH;
  Must(lock.command == 0 ? Syscall(SYS_flock, lock.fd, kind | LOCK_NB)
                         : Syscall(SYS_fcntl, lock.fd, lock.command, &lock.range),
       "locking");
}

}  // namespace

void SaveDescriptors(SavedProcess& process) {
  Image& image = TheImage();
  const size_t descriptors = image.descriptors.size;
  const size_t watches = image.watches.size;
  const size_t locks = image.locks.size;
  // Predict the descriptor that ForEachEntry opens, the lowest free one, so as not to save it.
  const long listing = Must(Syscall(SYS_dup, kMemoryFd), "dup");
  Syscall(SYS_close, listing);
  ForEachEntry("/proc/self/fd", [listing](const dirent64& entry) {
    const int fd = NumberIn(entry.d_name);
    if (fd != listing && !IsOwnDescriptor(fd)) DescriptorSaver(fd, entry.d_name).Save();
  });
  process.descriptors = image.descriptors.From(descriptors);
  process.watches = image.watches.From(watches);
  process.locks = image.locks.From(locks);
}

void RestoreOpenFiles() {
  RestoreSockets();
  for (OpenFile& open : TheImage().opened.All()) {
    if (open.kind == OpenFile::kFile) {
      open.fd = MoveToSpareDescriptor(OpenSavedFile(*open.file, open.flags));
      if (open.value != 0) Must(Syscall(SYS_lseek, open.fd, open.value, SEEK_SET), "lseek");
      continue;
    }
    if (open.fd == 0 && open.kind == OpenFile::kPipe) MakePipe(open);
    if (open.fd == 0)
      open.fd = MoveToSpareDescriptor(Must(MakeAnonymousInodeFile(open), "creating a descriptor"));
    Must(Syscall(SYS_fcntl, open.fd, F_SETFL, open.flags), "fcntl");
  }
}

void RestoreDescriptors(const SavedProcess& process) {
  const int first_spare = TheImage().first_spare;
  int last_free = kMemoryFd;
  while (IsOwnDescriptor(last_free)) --last_free;
  Must(Syscall(SYS_close_range, 0, last_free, 0), "close_range");
  Syscall(SYS_close_range, kMemoryFd + 1, first_spare - 1, 0);
  for (const SavedDescriptor& one : process.descriptors) {
    Must(Syscall(SYS_dup3, one.open->fd, one.number, one.closes_at_exec ? O_CLOEXEC : 0), "dup3");
  }
  Syscall(SYS_close_range, first_spare, ~0U, 0);
  // Lock only now: closing any descriptor of a file releases its POSIX locks.
  for (const SavedLock& lock : process.locks) Lock(lock);
  for (const SavedWatch& watch : process.watches) {
    Must(Syscall(SYS_epoll_ctl, watch.epoll, EPOLL_CTL_ADD, watch.fd, &watch.event), "epoll_ctl");
  }
  // No epoll instance had events when saved. Drain the edges that adding the watches has caused.
  for (const SavedDescriptor& one : process.descriptors) {
    if (one.open->kind != OpenFile::kEpoll) continue;
    for (size_t i = 0; i < process.watches.size(); ++i) {
      if (epoll_event event = {}; Syscall(SYS_epoll_wait, one.number, &event, 1, 0) <= 0) break;
    }
  }
}

}  // namespace kernel
}  // namespace cmapsim
