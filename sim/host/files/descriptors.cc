#include "sim/host/files/descriptors.h"

#include <fcntl.h>
#include <linux/close_range.h>
#include <sys/resource.h>
#include <unistd.h>

#include <algorithm>
#include <cstddef>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <utility>

#include "sim/host/calls/real_calls.h"

namespace cmapsim::inline host {

namespace {

// The hidden descriptors, in ascending order.
std::vector<int>& Hidden() {
  static auto* const hidden = new std::vector<int>;  // never destroyed: used until the process ends
  return *hidden;
}

}  // namespace

void StreamBuffer::Push(const void* data, size_t size) {
  if (!lent_.empty()) {
    bytes_.assign(lent_);
    lent_ = {};
  }
  bytes_.append(static_cast<const char*>(data), size);
  Account(size);
}

void StreamBuffer::Lend(std::string_view bytes) {
  lent_ = bytes;
  Account(bytes.size());
}

void StreamBuffer::Account(size_t size) {
  const size_t cost = std::max(kMessageOverhead, size + kMessageOverhead / 2);
  messages_.push_back({size, cost});
  accounted_ += cost;
}

size_t StreamBuffer::Pull(void* out, size_t size, bool peek) {
  const size_t n = std::min(size, this->size());
  std::memcpy(out, all().data() + head_, n);
  if (peek) return n;
  head_ += n;
  for (size_t left = n; left > 0;) {
    Message& first = messages_[first_message_];
    const size_t part = std::min(left, first.left);
    first.left -= part;
    left -= part;
    if (first.left == 0) {
      accounted_ -= first.cost;
      ++first_message_;
    }
  }
  if (head_ == all().size()) Clear();
  return n;
}

void StreamBuffer::Clear() {
  bytes_.clear();
  lent_ = {};
  head_ = 0;
  messages_.clear();
  first_message_ = 0;
  accounted_ = 0;
}

void VirtualFile::Wake(int conditions) {
  if (descriptors_ != nullptr) descriptors_->Wake(*self_, conditions);
}

Descriptors::Descriptors() : slots_(kReserved) {}

Descriptor& Descriptors::FileAt(int file) {
  while (files_.size() <= static_cast<size_t>(file)) {
    const int number = kFirst + static_cast<int>(files_.size());
    files_.emplace_back().number = number;
  }
  return files_[static_cast<size_t>(file)];
}

bool Descriptors::has_given_ = false;

void Descriptors::Reserve() {
  static bool reserved = false;
  if (std::exchange(reserved, true)) return;
  Hidden();  // made here, because memory from calls of client code is freed
  const int null_fd = Real().open("/dev/null", O_RDWR | O_CLOEXEC);
  for (int fd = kFirst; null_fd >= 0 && fd < kFirst + kReserved; ++fd) {
    if (Real().dup3(null_fd, fd, O_CLOEXEC) != fd) {
      std::perror("cmapsim: cannot reserve descriptors");
      std::abort();
    }
  }
  Real().close(null_fd);
}

// Hidden descriptors ------------------------------------------------------------------------------

int Descriptors::Hide(int fd) {
  constexpr rlim_t kFromTheEnd = 64;
  if (fd < 0) return fd;
  struct rlimit limit = {};
  int hidden = fd;
  if (getrlimit(RLIMIT_NOFILE, &limit) == 0 && limit.rlim_cur > kFirst + kReserved + kFromTheEnd) {
    const int least = static_cast<int>(std::min<rlim_t>(limit.rlim_cur, INT32_MAX) - kFromTheEnd);
    hidden = Real().fcntl(fd, F_DUPFD_CLOEXEC, least);
    if (hidden < 0) hidden = Real().fcntl(fd, F_DUPFD_CLOEXEC, kFirst + kReserved);
    if (hidden < 0) hidden = fd;
    if (hidden != fd) Real().close(fd);
  }
  auto& all = Hidden();
  all.insert(std::lower_bound(all.begin(), all.end(), hidden), hidden);
  return hidden;
}

bool Descriptors::IsHidden(int fd) {
  return std::binary_search(Hidden().begin(), Hidden().end(), fd);
}

const std::vector<int>& Descriptors::AllHidden() { return Hidden(); }

void Descriptors::CloseHidden(int fd) {
  std::erase(Hidden(), fd);
  Real().close(fd);
}

void Descriptors::CloseRealRange(unsigned first, unsigned last, bool only_on_exec) {
  const int flags = only_on_exec ? CLOSE_RANGE_CLOEXEC : 0;
  for (const int hidden : Hidden()) {
    const auto number = static_cast<unsigned>(hidden);
    if (number < first || number > last) continue;
    if (number > first) Real().close_range(first, number - 1, flags);
    first = number + 1;
  }
  if (first <= last) Real().close_range(first, last, flags);
}

void Descriptors::CloseRange(unsigned first, unsigned last, bool only_on_exec) {
  const auto end = static_cast<unsigned>(this->end());
  if (first < kFirst) CloseRealRange(first, std::min<unsigned>(last, kFirst - 1), only_on_exec);
  for (unsigned i = std::max<unsigned>(first, kFirst); i <= last && i < end; ++i) {
    const int fd = static_cast<int>(i);
    if (!IsVirtual(fd)) {
      CloseRealRange(i, i, only_on_exec);
      if (!only_on_exec) TakeFromKernel(fd);
    } else if (Find(fd) != nullptr) {
      only_on_exec ? SetCloseOnExec(fd, true) : void(Close(fd));
    }
  }
  if (last >= end) CloseRealRange(std::max(first, end), last, only_on_exec);
}

int Descriptors::FreeSlot(int least) {
  const auto count = static_cast<int>(slots_.size());
  for (int i = std::max(least, lowest_free_); i < count; ++i) {
    const Slot& slot = slots_[static_cast<size_t>(i)];
    if (slot.file < 0 && !slot.real) return i;
  }
  return AddSlot(least) ? static_cast<int>(slots_.size()) - 1 : -1;
}

bool Descriptors::AddSlot(int least) {
  const int null_fd = Real().open("/dev/null", O_RDWR | O_CLOEXEC);
  const int made =
      null_fd < 0 ? -1 : Real().fcntl(null_fd, F_DUPFD_CLOEXEC, std::max(end(), kFirst + least));
  if (null_fd >= 0) Real().close(null_fd);
  if (made < 0) return false;
  const auto before = static_cast<std::ptrdiff_t>(slots_.size());
  if (made >= kFirst + kMost) {
    Real().close(made);
    return false;
  }
  slots_.resize(static_cast<size_t>(made - kFirst) + 1);
  // The skipped numbers are real descriptors.
  std::for_each(slots_.begin() + before, slots_.end() - 1, [](Slot& slot) { slot.real = true; });
  return true;
}

void Descriptors::Fill(int slot, int file, bool close_on_exec) {
  slots_[static_cast<size_t>(slot)] = {static_cast<int16_t>(file), close_on_exec, false};
  ++files_[static_cast<size_t>(file)].references;
  highest_ = std::max({highest_, slot + 1, file + 1});
  ++open_count_;
}

// Uses the file whose index equals the slot, unless dup has left that file in use.
int Descriptors::Open(std::unique_ptr<VirtualFile> object, int flags) {
  const int slot = FreeSlot(0);
  if (slot < 0) return -EMFILE;
  lowest_free_ = slot;
  int file = slot;
  for (int i = 0; FileAt(file).object != nullptr; ++i) {
    if (i == static_cast<int>(slots_.size())) return -EMFILE;
    file = i;
  }
  Descriptor& d = FileAt(file);
  d = {.number = d.number, .object = std::move(object), .nonblocking = (flags & O_NONBLOCK) != 0};
  Fill(slot, file, (flags & O_CLOEXEC) != 0);
  d.object->Attach(*this, d);
  return kFirst + slot;
}

int Descriptors::Duplicate(int fd, int least, bool close_on_exec) {
  const int slot = FreeSlot(least - kFirst);
  if (slot < 0) return -EMFILE;
  DuplicateAt(fd, kFirst + slot, close_on_exec);
  return kFirst + slot;
}

void Descriptors::DuplicateAt(int fd, int at, bool close_on_exec) {
  Fill(at - kFirst, slots_[static_cast<size_t>(fd - kFirst)].file, close_on_exec);
}

int Descriptors::Close(int fd) {
  Descriptor* const d = Find(fd);
  if (d == nullptr) return -EBADF;
  Slot& slot = slots_[static_cast<size_t>(fd - kFirst)];
  slot.file = -1;
  slot.close_on_exec = false;
  --open_count_;
  lowest_free_ = std::min(lowest_free_, fd - kFirst);
  Release(*d);
  return 0;
}

void Descriptors::Release(Descriptor& d) {
  if (--d.references > 0) return;
  d.object->OnClose();
  for (FileWatcher* const watcher : watchers_) watcher->FileEnds(d);
  d.object = nullptr;
}

void Descriptors::GiveToKernel(int fd) {
  has_given_ = true;
  slots_[static_cast<size_t>(fd - kFirst)].real = true;
  highest_ = std::max(highest_, fd - kFirst + 1);
}

void Descriptors::TakeFromKernel(int fd) {
  slots_[static_cast<size_t>(fd - kFirst)].real = false;
  lowest_free_ = std::min(lowest_free_, fd - kFirst);
  const int null_fd = Real().open("/dev/null", O_RDWR | O_CLOEXEC);
  if (null_fd < 0) return;
  Real().dup3(null_fd, fd, O_CLOEXEC);
  Real().close(null_fd);
}

void Descriptors::CloseAll() {
  watchers_.clear();
  for (int i = 0; i < highest_; ++i) {
    Slot& slot = slots_[static_cast<size_t>(i)];
    if (slot.real && i >= kReserved) continue;  // never was a reserved number
    if (slot.real) TakeFromKernel(kFirst + i);
    slot = {};
  }
  const size_t used = std::min(static_cast<size_t>(highest_), files_.size());
  for (size_t i = 0; i < used; ++i) files_[i].object = nullptr;
  lowest_free_ = highest_ = 0;
  open_count_ = 0;
  wakes_ = 0;
}

}  // namespace cmapsim::host
