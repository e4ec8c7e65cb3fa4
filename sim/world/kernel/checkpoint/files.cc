#include "sim/world/kernel/checkpoint/files.h"

#include <fcntl.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>

#include "sim/world/kernel/files/resolve.h"
#include "sim/world/kernel/shared/mounts.h"
#include "sim/world/kernel/syscall.h"

namespace cmapsim {
inline namespace kernel {
namespace {

constexpr std::string_view kDeleted = " (deleted)";

SavedFile* FindFile(uint64_t identity) {
  const std::span<SavedFile> files = TheImage().files.All();
  const auto found = std::ranges::find(files, identity, &SavedFile::identity);
  return found == files.end() ? nullptr : &*found;
}

SavedFile& AddFile(SavedFile::Kind kind, uint64_t identity) {
  SavedFile& file = TheImage().files.Add();
  file.kind = kind;
  file.identity = identity;
  return file;
}

SavedFile& AddNamedFile(uint64_t identity, std::string_view name) {
  if (IsBelow(name, "/proc") || !name.starts_with('/')) Refuse("a file in /proc is open");
  SavedFile& file = AddFile(SavedFile::kNamed, identity);
  file.name = AddName(name);
  struct stat status = {};
  Must(Syscall(SYS_lstat, file.name, &status), "lstat");
  file.size = status.st_size;
  if (S_ISREG(status.st_mode) && !IsPrivateToWorld(name)) file.changed = status.st_mtim;
  return file;
}

// The file is mapped at `address` from its beginning on.
SavedFile& AddNamelessFile(uint64_t identity, std::string_view name, uint64_t address,
                           uint64_t size) {
  if (!IsPrivateToWorld(name)) Refuse("a file outside the world was deleted while in use");
  SavedFile& file = AddFile(SavedFile::kNameless, identity);
  file.size = static_cast<int64_t>(size);
  const size_t first = TheImage().extents.size;
  for (uint64_t at = 0; at < size; at += kPage) {
    if (!IsZeroPage(address + at)) AddPage(first, at);
  }
  file.extents = FinishExtents(first, address);
  return file;
}

uint64_t MapWhole(int fd, int64_t size, int rights) {
  if (size == 0) return 0;
  if (static_cast<uint64_t>(size) > kLargestCheckpoint) Refuse("the world is too large");
  return static_cast<uint64_t>(Must(Syscall(SYS_mmap, 0, size, rights, MAP_SHARED, fd, 0), "mmap"));
}

void RestoreNamelessFile(SavedFile& file) {
  file.fd = MoveToSpareDescriptor(Must(Syscall(SYS_memfd_create, "cmapsim", 0), "memfd_create"));
  Must(Syscall(SYS_ftruncate, file.fd, file.size), "ftruncate");
  const uint64_t address = MapWhole(file.fd, file.size, PROT_READ | PROT_WRITE);
  for (const Extent& extent : file.extents) ReadExtent(extent, address + extent.place);
  if (address != 0) Syscall(SYS_munmap, address, file.size);
}

void CheckUnchanged(const SavedFile& file) {
  if (file.changed.tv_sec == 0 && file.changed.tv_nsec == 0) return;
  struct stat status = {};
  Syscall(SYS_lstat, file.name, &status);
  if (status.st_size != file.size || status.st_mtim.tv_sec != file.changed.tv_sec ||
      status.st_mtim.tv_nsec != file.changed.tv_nsec) {
    Refuse("a file outside the world has changed");
  }
}

}  // namespace

void SaveGivenFiles() {
  int number = 0;
  for (const uint64_t identity : TheFiles().outside) {
    AddFile(SavedFile::kGiven, identity).fd = number++;
  }
  const CheckpointState& state = TheCheckpoint();
  for (const InheritedFile& file : std::span(state.inherited).first(state.inherited_count)) {
    AddFile(SavedFile::kGiven, file.identity).fd = file.fd;
  }
}

SavedFile* FindGivenFile(uint64_t identity) {
  SavedFile* const file = FindFile(identity);
  return file != nullptr && file->kind == SavedFile::kGiven ? file : nullptr;
}

SavedFile& SaveOpenFile(int fd, std::string_view name) {
  const struct stat status = StatusOfDescriptor(fd);
  const uint64_t identity = IdentityOf(status);
  if (SavedFile* const known = FindFile(identity)) return *known;
  // Refuse terminals, because the name may mean another terminal by the time of a restore. The
  // major number 1 belongs to memory devices, such as null, zero, full and random.
  constexpr uint64_t kOfMemory = 1;
  if (S_ISCHR(status.st_mode) && status.st_rdev >> 8 != kOfMemory) Refuse("a terminal is open");
  if (!name.ends_with(kDeleted)) return AddNamedFile(identity, name);
  if (!name.starts_with("/memfd:")) Refuse("an open file was deleted");
  const auto readable =
      static_cast<int>(Must(Syscall(SYS_open, LinkOfDescriptor(fd).c_str(), O_RDONLY), "open"));
  const uint64_t address = MapWhole(readable, status.st_size, PROT_READ);
  SavedFile& file = AddNamelessFile(identity, name, address, static_cast<uint64_t>(status.st_size));
  if (address != 0) Syscall(SYS_munmap, address, status.st_size);
  Syscall(SYS_close, readable);
  return file;
}

SavedFile& SaveMappedFile(const SavedRegion& region, uint64_t identity, std::string_view name) {
  const uint64_t size = region.end - region.begin;
  SavedFile* const known = FindFile(identity);
  // `identity` may match the wrong file, because some file systems show other inode or device
  // numbers in /proc/PID/maps than in stat. So the name must match too.
  if (known != nullptr && (known->kind != SavedFile::kNamed || known->name == name)) {
    const bool is_saved = known->kind != SavedFile::kNameless ||
                          region.offset + size < static_cast<uint64_t>(known->size) + kPage;
    if (!is_saved) Refuse("an anonymous file is only partly mapped");
    return *known;
  }
  if (!name.ends_with(kDeleted)) return AddNamedFile(identity, name);
  if (!region.shared || region.offset != 0 || (region.rights & PROT_READ) == 0) {
    Refuse((Text<128>("a process has mapped ") << name).view());
  }
  return AddNamelessFile(identity, name, region.begin, size);
}

void RestoreFiles() {
  for (SavedFile& file : TheImage().files.All()) {
    if (file.kind == SavedFile::kNameless) RestoreNamelessFile(file);
    if (file.kind == SavedFile::kNamed) CheckUnchanged(file);
    if (file.kind == SavedFile::kGiven) {
      file.fd = static_cast<int>(Syscall(SYS_fcntl, file.fd, F_DUPFD, TheImage().first_spare));
    }
  }
}

int OpenSavedFile(const SavedFile& file, int flags) {
  // Duplicate an inherited descriptor if possible, because a socket cannot be reopened via /proc.
  if (file.kind == SavedFile::kGiven && Syscall(SYS_fcntl, file.fd, F_GETFL) == flags) {
    return static_cast<int>(Must(Syscall(SYS_dup, file.fd), "dup"));
  }
  const long fd = file.kind == SavedFile::kNamed
                      ? Syscall(SYS_open, file.name, flags)
                      : Syscall(SYS_open, LinkOfDescriptor(file.fd).c_str(), flags & ~O_NOFOLLOW);
  return static_cast<int>(Must(fd, "open"));
}

int MoveToSpareDescriptor(long fd) {
  const long spare = Must(Syscall(SYS_fcntl, fd, F_DUPFD, TheImage().first_spare), "fcntl");
  Syscall(SYS_close, fd);
  return static_cast<int>(spare);
}

}  // namespace kernel
}  // namespace cmapsim
