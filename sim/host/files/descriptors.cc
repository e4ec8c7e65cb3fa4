#include "sim/host/files/descriptors.h"

#include <algorithm>
#include <cerrno>
#include <utility>

#include "sim/host/calls/real_calls.h"
#include "sim/host/files/pipe.h"
#include "sim/host/injection/caller.h"

namespace cmapsim {
inline namespace host {

int Descriptors::Open(std::unique_ptr<VirtualFile> file, int flags) {
  while (lowest_free_ < files_.size() && files_[lowest_free_] != nullptr) ++lowest_free_;
  if (lowest_free_ == kMost) return -EMFILE;
  if (lowest_free_ == files_.size()) files_.emplace_back();
  file->nonblocking = (flags & O_NONBLOCK) != 0;
  file->closes_on_exec = (flags & O_CLOEXEC) != 0;
  files_[lowest_free_] = std::move(file);
  ++open_count_;
  return kFirst + static_cast<int>(lowest_free_);
}

void Descriptors::OpenInput() { input_ = PipeEnd::MakePipe(); }

int Descriptors::Close(int fd) {
  if (Find(fd) == nullptr) return -EBADF;
  const auto index = static_cast<size_t>(fd - kFirst);
  --open_count_;
  lowest_free_ = std::clamp(index, filled_, lowest_free_);
  Release(*held_.emplace_back(std::move(files_[index])));
  return 0;
}

std::optional<int> Descriptors::CloseForeign(int fd) {
  if (!inherited_ || fd <= STDERR_FILENO || IsOwn(fd)) return std::nullopt;
  if (IsHidden(fd) || fd >= kFirst + std::ssize(files_)) return -EBADF;
  if (IsVirtual(fd)) return std::nullopt;
  inherited_->reset(static_cast<size_t>(fd));
  return 0;
}

void Descriptors::Release(VirtualFile& file) {
  if (--file.holders_ > 0) return;
  file.OnClose();
  for (const auto* const some : {&files_, &held_}) {
    for (size_t i = 0; file.watched && i < some->size(); ++i) {
      if ((*some)[i] != nullptr) (*some)[i]->OnCloseOf(file);
    }
  }
  std::erase_if(held_, [&file](const auto& each) { return each.get() == &file; });
}

void Descriptors::CloseAll() {
  files_.clear();
  held_.clear();
  for (size_t fd = 0; real_.any(); real_.reset(fd++)) {
    if (!real_[fd]) continue;
    Real().close(static_cast<int>(fd));
    by_system_call_.reset(fd);
  }
  inherited_.reset();
  lowest_free_ = filled_ = 0;
  open_count_ = 0;
}

void Descriptors::FillBelow(int fd) {
  filled_ = static_cast<size_t>(fd - kFirst);
  lowest_free_ = std::max(lowest_free_, filled_);
  files_.resize(std::max(files_.size(), filled_));
}

bool Descriptors::NoteReal(int fd) {
  const HarnessScope harness;
  IsVirtual(fd) ? void(Real().close(fd)) : void(real_.set(static_cast<size_t>(fd)));
  return !IsVirtual(fd);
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
