#include "sim/host/files/descriptors.h"

#include <sys/resource.h>

#include <algorithm>
#include <cerrno>
#include <utility>

#include "sim/host/calls/real_calls.h"
#include "sim/host/files/pipe.h"
#include "sim/injection/caller.h"

namespace cmapsim {
inline namespace host {

int Descriptors::Open(std::unique_ptr<VirtualFile> file, int flags) {
  while (lowest_free_ < files_.size() && files_[lowest_free_] != nullptr) ++lowest_free_;
  if (lowest_free_ == kMost) return -EMFILE;
  file->nonblocking = (flags & O_NONBLOCK) != 0;
  const int fd = kFirst + static_cast<int>(lowest_free_);
  Put(Keep(std::move(file)), fd, flags);
  NotifyOfOpen(fd);
  return fd;
}

void Descriptors::OpenInput() {
  auto [reading, writing] = PipeEnd::MakePipe();
  Put(Keep(std::move(reading)), STDIN_FILENO, 0);
  Keep(std::move(writing));
}

VirtualFile*& Descriptors::Slot(int fd) {
  if (IsInRealRange(fd)) return low_[fd];
  const auto index = static_cast<size_t>(fd - kFirst);
  if (index >= files_.size()) files_.resize(index + 1);
  return files_[index];
}

bool Descriptors::IsOpen(int fd) {
  if (Find(fd) != nullptr || IsOwn(fd)) return true;
  return IsInRealRange(fd) && !IsHidden(fd) && Real().fcntl(fd, F_GETFD) >= 0;
}

std::vector<int> Descriptors::Numbers() {
  std::vector<int> numbers;
  for (int fd = 0; fd < kFirst + std::ssize(files_); ++fd) {
    if (IsOpen(fd)) numbers.push_back(fd);
  }
  return numbers;
}

int Descriptors::Add(VirtualFile& file, int least, int flags) {
  int fd = least;
  while (IsOpen(fd)) ++fd;
  rlimit limit = {};
  getrlimit(RLIMIT_NOFILE, &limit);
  if (fd >= kEnd || std::cmp_greater_equal(fd, limit.rlim_cur)) return -EMFILE;
  Put(file, fd, flags);
  return fd;
}

// If `fd` is an inherited real file, that is only hidden, and stays open for the next run.
void Descriptors::Put(VirtualFile& file, int fd, int flags) {
  file.Hold();
  Close(fd);
  if (IsOwn(fd)) {
    Real().close(fd);
    RecordRealClose(fd);
    NoteSystemCall(fd, false);
  }
  if (inherited_ && IsInRealRange(fd)) inherited_->reset(static_cast<size_t>(fd));
  ClosesOnExec(fd) = (flags & O_CLOEXEC) != 0;
  Slot(fd) = &file;
  if (IsVirtual(fd)) ++open_count_;
}

int Descriptors::Close(int fd) {
  if (Find(fd) == nullptr) return -EBADF;
  if (IsVirtual(fd)) {
    --open_count_;
    lowest_free_ = std::clamp(static_cast<size_t>(fd - kFirst), filled_, lowest_free_);
  }
  if (before_close_) before_close_(fd, *Slot(fd));
  Slot(fd)->OnCloseOfNumber();
  Release(*std::exchange(Slot(fd), nullptr));
  return 0;
}

std::optional<int> Descriptors::CloseIfNotOpenedByClient(int fd) {
  if (inherited_ && fd < 0) return -EBADF;
  if (!inherited_ || fd <= STDERR_FILENO || IsOwn(fd) || Find(fd) != nullptr) return std::nullopt;
  if (IsHidden(fd) || fd >= kFirst + std::ssize(files_)) return -EBADF;
  if (IsVirtual(fd)) return std::nullopt;
  inherited_->reset(static_cast<size_t>(fd));
  return 0;
}

void Descriptors::Release(VirtualFile& file) {
  if (--file.holders_ > 0) return;
  file.OnClose();
  for (size_t i = 0; file.watched && i < kept_.size(); ++i) kept_[i]->OnCloseOf(file);
  // The search starts with the newest file, because most files are closed soon after they are
  // opened.
  const auto is_it = [&file](const auto& each) { return each.get() == &file; };
  kept_.erase(std::find_if(kept_.rbegin(), kept_.rend(), is_it).base() - 1);
}

void Descriptors::HoldForMapping(const void* address, VirtualFile& file) {
  file.Hold();
  ReleaseMapping(address);
  mapped_[address] = &file;
}

void Descriptors::ReleaseMapping(const void* address, size_t size) {
  const void* const end = static_cast<const char*>(address) + size;
  while (mapped_.lower_bound(address) != mapped_.lower_bound(end))
    Release(*mapped_.extract(mapped_.lower_bound(address)).mapped());
}

void Descriptors::CloseAllButFiles() {
  while (!mapped_.empty()) ReleaseMapping(mapped_.begin()->first);
  ForEach([this](int fd, const VirtualFile& file) {
    if (file.IsPlain()) return;
    Slot(fd) = nullptr;
    if (IsVirtual(fd)) --open_count_;
  });
  std::erase_if(kept_, [](const auto& file) { return !file->IsPlain(); });
  lowest_free_ = filled_;
}

void Descriptors::CloseAll() {
  mapped_.clear();
  files_.clear();
  low_ = {};
  kept_.clear();
  has_streams_ = false;
  for (size_t fd = 0; real_.any(); real_.reset(fd++)) {
    if (!real_[fd]) continue;
    Real().close(static_cast<int>(fd));
    by_system_call_.reset(fd);
  }
  inherited_.reset();
  lowest_free_ = filled_ = 0;
  open_count_ = 0;
}

void Descriptors::ReserveNumbersBelow(int fd) {
  filled_ = static_cast<size_t>(fd - kFirst);
  lowest_free_ = std::max(lowest_free_, filled_);
  files_.resize(std::max(files_.size(), filled_));
}

bool Descriptors::RecordRealOpen(int fd) {
  if (has_streams_ && Find(fd) != nullptr) return true;  // the idle machine has opened it
  const HarnessScope harness;
  if (IsVirtual(fd)) {
    Real().close(fd);
    return false;
  }
  real_.set(static_cast<size_t>(fd));
  NotifyOfOpen(fd);
  return true;
}

std::vector<int> Descriptors::OpenReal() const {
  std::vector<int> open;
  for (int fd = 0; real_.any() && fd < kFirst; ++fd) {
    if (real_[static_cast<size_t>(fd)]) open.push_back(fd);
  }
  return open;
}

int Descriptors::Poll(std::span<pollfd> fds) {
  int count = 0;
  for (pollfd& each : fds) {
    each.revents = 0;
    if (IsVirtual(each.fd) || IsHidden(each.fd) || Find(each.fd) != nullptr) {
      VirtualFile* const file = Find(each.fd);
      const int ready = file != nullptr ? file->AllReadiness() : POLLNVAL;
      each.revents = static_cast<short>(ready & (each.events | POLLERR | POLLHUP | POLLNVAL));
    } else if (each.fd >= 0) {
      Real().poll(&each, 1, 0);
    }
    count += each.revents != 0 ? 1 : 0;
  }
  return count;
}

}  // namespace host
}  // namespace cmapsim
