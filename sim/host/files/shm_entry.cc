#include "sim/host/files/shm_entry.h"

#include <unistd.h>

#include <cerrno>

#include "sim/host/service/virtual_service.h"

namespace cmapsim {
inline namespace host {

ShmEntry::ShmEntry(VirtualService& service, const VirtualPath& path)
    : service_(service),
      connection_(service.FindConnection(path.view())),
      ends_in_dot_(path.ends_in_dot) {
  const std::string_view name = path.view();
  if (connection_ < 0 ? name == "/dev/shm"
                      : connection().directory && name == connection().Directory())
    return;
  error_ = -ENOENT;
  for (kind_ = 0; connection_ >= 0 && kind_ < kFileKinds; ++kind_) {
    const std::string& file = connection().paths[static_cast<size_t>(kind_)];
    const bool ends = name.size() == file.size();
    if ((connection().files >> kind_ & 1) == 0) continue;
    if (!(ends || (name.size() > file.size() && name[file.size()] == '/')) ||
        !name.starts_with(file))
      continue;
    error_ = ends && !path.as_directory ? 0 : -ENOTDIR;
    return;
  }
}

VirtualConnection& ShmEntry::connection() const { return service_.connection(connection_); }

size_t ShmEntry::Size() const {
  constexpr size_t kOfControl = 24;
  if (is_directory() || (connection().truncated >> kind_ & 1) != 0) return 0;
  if (kind_ == static_cast<int>(FileKind::kControl)) return kOfControl;
  if (kind_ < static_cast<int>(FileKind::kData)) return wire::kRingHeaderSize;
  return connection().block != nullptr ? connection().block->data_size() : 0;
}

int ShmEntry::Stat(struct stat* out) const {
  constexpr dev_t kDevice = 0x1a;
  constexpr ino_t kFirstNumber = 1000;
  *out = {};
  out->st_dev = kDevice;
  out->st_ino = connection_ < 0 ? 1 : kFirstNumber + static_cast<ino_t>(connection_ * 8 + kind_);
  out->st_mode = connection_ < 0  ? S_IFDIR | S_ISVTX | 0777
                 : is_directory() ? S_IFDIR | 0770
                                  : S_IFREG | 0600;
  out->st_nlink = is_directory() ? 2 : 1;
  out->st_size = static_cast<off_t>(Size());
  out->st_blksize = 4096;
  out->st_blocks = (out->st_size + 511) / 512;
  out->st_atim = out->st_mtim = out->st_ctim = {kRealtimeStart / kSecond, 0};
  return 0;
}

// Client code is the superuser. It may do everything except execute a file that nobody may execute.
int ShmEntry::Access(int mode) const {
  if ((mode & ~(R_OK | W_OK | X_OK)) != 0) return -EINVAL;
  return is_directory() || (mode & X_OK) == 0 ? 0 : -EACCES;
}

void ShmEntry::CountDamageIfInUse() const {
  if (service_.alive() && connection().stage == VirtualConnection::Stage::kEstablished)
    ++connection().damaged;
}

// Memory is cut in whole pages. An access to a lost page kills the client or the service.
int ShmEntry::Truncate(off_t size) const {
  constexpr size_t kPage = 4096;
  const auto pages = [](size_t bytes) { return (bytes + kPage - 1) / kPage; };
  if (is_directory() || size < 0) return is_directory() ? -EISDIR : -EINVAL;
  if (pages(static_cast<size_t>(size)) >= pages(Size())) return 0;
  VirtualConnection& c = connection();
  c.truncated |= 1U << kind_;
  CountDamageIfInUse();
  if (c.block != nullptr) c.block->RevokeClientAccess(kind_ < kRingCount, kind_ % kRingCount);
  return 0;
}

// With the socket transport, the client itself removes the file and the directory when it
// finalizes. So a removal counts as damage only with shared memory.
int ShmEntry::Unlink() const {
  if (is_directory()) return -EISDIR;
  connection().files &= ~(1U << kind_);
  if (connection().shm) CountDamageIfInUse();
  return 0;
}

int ShmEntry::RemoveDirectory() const {
  if (!is_directory()) return -ENOTDIR;
  if (ends_in_dot_) return -EINVAL;
  if (connection_ < 0) return -EBUSY;
  if (connection().files != 0) return -ENOTEMPTY;
  connection().directory = false;
  if (connection().shm) CountDamageIfInUse();
  return 0;
}

dirent* OpenDirectory::Next() {
  const auto add = [this](std::string_view path, unsigned char type) {
    const size_t slash = path.rfind('/');
    if (slash != path.npos && path.substr(0, slash) != path_) return;
    dirent& entry = entries_.emplace_back();
    entry = {entries_.size(), static_cast<off_t>(entries_.size()), sizeof entry, type, {}};
    path.substr(slash + 1).copy(entry.d_name, sizeof entry.d_name - 1);
  };
  if (entries_.empty()) {
    for (const char* const name : {".", ".."}) add(name, DT_DIR);
    for (int i = 0; i < service_.connection_count(); ++i) {
      const VirtualConnection& c = service_.connection(i);
      if (c.directory) add(c.Directory(), DT_DIR);
      for (size_t kind = 0; kind < kFileKinds; ++kind) {
        if ((c.files >> kind & 1) != 0) add(c.paths[kind], DT_REG);
      }
    }
  }
  return next_ < entries_.size() ? &entries_[next_++] : nullptr;
}

}  // namespace host
}  // namespace cmapsim
