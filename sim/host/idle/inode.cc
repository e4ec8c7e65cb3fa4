#include "sim/host/idle/inode.h"

#include <algorithm>
#include <cstring>
#include <utility>

#include "sim/host/calls/real_calls.h"
#include "sim/host/files/descriptors.h"

namespace cmapsim {
inline namespace host {

Inode::Inode(const struct stat& first, off_t& used) : status(first), used_(used) {
  if (S_ISREG(status.st_mode)) status.st_size = 0;
  used_ += kSpaceOfInode;
}

Inode::~Inode() {
  used_ -= kSpaceOfInode + (S_ISREG(status.st_mode) ? status.st_size - unread_ : 0);
  if (memfd_ >= 0) Real().close(memfd_);
}

void Inode::LoadLazilyFrom(std::string real_path, off_t size) {
  real_path_ = std::move(real_path);
  status.st_size = unread_ = size;
}

int Inode::Load() {
  if (unread_ == 0) return 0;
  if (unread_ > kMemoryFileSpace - used_) return -ENOSPC;
  bytes_.insert(0, static_cast<size_t>(unread_), '\0');
  const int fd = Real().openat(AT_FDCWD, real_path_.c_str(), O_RDONLY | O_NONBLOCK);
  const ssize_t result = pread(fd, bytes_.data(), static_cast<size_t>(unread_), 0);
  Real().close(fd);
  used_ += std::exchange(unread_, 0);
  return result < 0 ? -EIO : 0;
}

ssize_t Inode::Read(char* out, size_t size, off_t at) {
  if (at >= status.st_size) return 0;
  if (const int error = at < unread_ ? Load() : 0) return error;
  size = std::min(size, static_cast<size_t>(status.st_size - at));
  if (memfd_ >= 0) return pread(memfd_, out, size, at) < 0 ? -errno : static_cast<ssize_t>(size);
  const size_t copied = bytes_.copy(out, size, std::min<size_t>(at - unread_, bytes_.size()));
  std::memset(out + copied, 0, size - copied);
  return static_cast<ssize_t>(size);
}

// As on a full disk, the write takes the bytes that fit.
ssize_t Inode::Write(std::string_view bytes, off_t at) {
  if (bytes.empty()) return 0;
  if (const int error = at < unread_ ? Load() : 0) return error;
  const off_t most = status.st_size + std::max<off_t>(kMemoryFileSpace - used_, 0);
  if (at >= most) return -ENOSPC;
  bytes = bytes.substr(0, static_cast<size_t>(most - at));
  if (const off_t end = at + std::ssize(bytes); end > status.st_size) Resize(end);
  if (memfd_ >= 0)
    return Real().pwrite(memfd_, bytes.data(), bytes.size(), at) < 0 ? -errno : std::ssize(bytes);
  const auto begin = static_cast<size_t>(at - unread_);
  bytes_.resize(std::max(bytes_.size(), begin + bytes.size()));
  bytes.copy(bytes_.data() + begin, bytes.size());
  return std::ssize(bytes);
}

int Inode::Resize(off_t size) {
  if (size < 0) return -EINVAL;
  if (size - status.st_size > std::max<off_t>(kMemoryFileSpace - used_, 0)) return -ENOSPC;
  if (memfd_ >= 0 && Real().ftruncate(memfd_, size) != 0) return -errno;
  used_ -= status.st_size - unread_;
  unread_ = std::min(unread_, size);
  used_ += size - unread_;
  bytes_.resize(std::min(bytes_.size(), static_cast<size_t>(size - unread_)));
  status.st_size = size;
  status.st_blocks = (size + 4095) / 4096 * 8;
  return 0;
}

// The memfd gets a number of at least kFirst, which the program cannot reach.
int Inode::MoveToMemfd() {
  if (memfd_ >= 0) return memfd_;
  if (const int error = Load()) return error;
  const int low = memfd_create("cmapsim-file", MFD_CLOEXEC);
  if (low < 0) return -errno;
  memfd_ = Real().fcntl(low, F_DUPFD_CLOEXEC, Descriptors::kFirst);
  Real().close(low);
  if (memfd_ < 0) return -EMFILE;
  const std::string bytes = std::exchange(bytes_, {});
  const bool is_filled = Real().ftruncate(memfd_, status.st_size) == 0 &&
                         Real().pwrite(memfd_, bytes.data(), bytes.size(), 0) >= 0;
  return is_filled ? memfd_ : -errno;
}

}  // namespace host
}  // namespace cmapsim
