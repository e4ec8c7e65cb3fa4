#include "sim/host/idle/inode.h"

#include <algorithm>
#include <cstring>
#include <utility>

#include "sim/host/calls/real_calls.h"

namespace cmapsim {
inline namespace host {

Inode::Inode(const struct stat& first, off_t& used) : status(first), used_(used) {
  if (S_ISREG(status.st_mode)) status.st_size = 0;
  used_ += kSpaceOfInode;
}

Inode::~Inode() {
  used_ -= kSpaceOfInode + (S_ISREG(status.st_mode) ? status.st_size - unread_ : 0);
  if (shared_ != nullptr) Real().munmap(shared_, kMemoryFileSpace);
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
  const std::string_view all =
      shared_ != nullptr ? std::string_view(shared_, kMemoryFileSpace) : std::string_view(bytes_);
  const size_t copied = all.copy(out, size, std::min<size_t>(at - unread_, all.size()));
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
  const auto begin = static_cast<size_t>(at - unread_);
  if (shared_ == nullptr) bytes_.resize(std::max(bytes_.size(), begin + bytes.size()));
  bytes.copy((shared_ != nullptr ? shared_ : bytes_.data()) + begin, bytes.size());
  return std::ssize(bytes);
}

int Inode::Resize(off_t size) {
  if (size < 0) return -EINVAL;
  if (size - status.st_size > std::max<off_t>(kMemoryFileSpace - used_, 0)) return -ENOSPC;
  if (shared_ != nullptr && size < status.st_size)
    std::memset(shared_ + size, 0, static_cast<size_t>(status.st_size - size));
  used_ -= status.st_size - unread_;
  unread_ = std::min(unread_, size);
  used_ += size - unread_;
  bytes_.resize(std::min(bytes_.size(), static_cast<size_t>(size - unread_)));
  status.st_size = size;
  status.st_blocks = (size + 4095) / 4096 * 8;
  return 0;
}

ssize_t Inode::Map(void* address, size_t size, int protection, int flags, off_t at) {
  constexpr int kWritable = PROT_READ | PROT_WRITE;
  if (at < 0 || at % 4096 != 0) return -EINVAL;
  if (const int error = Load()) return error;
  const int placing = flags & (MAP_FIXED | MAP_FIXED_NOREPLACE);
  const bool is_shared = (flags & MAP_SHARED) != 0;
  if (is_shared && shared_ == nullptr) {
    void* const all = Real().mmap(nullptr, kMemoryFileSpace, kWritable,
                                  MAP_SHARED | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);
    if (all == MAP_FAILED) return -errno;
    shared_ = static_cast<char*>(all);
    std::exchange(bytes_, {}).copy(shared_, kMemoryFileSpace);
  }
  if (is_shared && at >= kMemoryFileSpace) return -ENOMEM;
  void* const made =
      Real().mmap(address, size, kWritable, MAP_PRIVATE | MAP_ANONYMOUS | placing, -1, 0);
  if (made == MAP_FAILED) return -errno;
  // With an old size of 0, mremap(2) maps the same pages again and keeps the old mapping.
  if (is_shared && mremap(shared_ + at, 0, size, MREMAP_MAYMOVE | MREMAP_FIXED, made) != made)
    return -errno;
  if (!is_shared) Read(static_cast<char*>(made), size, at);
  if (protection != kWritable && mprotect(made, size, protection) != 0) return -errno;
  return reinterpret_cast<ssize_t>(made);
}

}  // namespace host
}  // namespace cmapsim
