#include "sim/world/kernel/files/copies.h"

#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <span>

#include "sim/world/kernel/descriptors/known.h"
#include "sim/world/kernel/devices/disks.h"
#include "sim/world/kernel/files/layer.h"

namespace cmapsim {
inline namespace kernel {
namespace {

using Origin = FileState::Origin;

bool IsOriginal(const Origin& origin, const struct stat& status) {
  return origin.device == status.st_dev && origin.inode == status.st_ino;
}

// Linear probing for the origin that `fits`, or a free slot. The table is at most half full.
template <typename Fits>
uint16_t& SlotIn(std::span<uint16_t> table, uint64_t inode, Fits fits) {
  size_t at = (inode * 0x9e3779b97f4a7c15 >> 32) % table.size();
  while (table[at] != 0 && !fits(TheFiles().origins[table[at] - 1])) at = (at + 1) % table.size();
  return table[at];
}

uint16_t& SlotOfCopy(const struct stat& copy) {
  return SlotIn(TheFiles().by_copy, copy.st_ino,
                [&](const Origin& origin) { return origin.copy == copy.st_ino; });
}

uint16_t& SlotOfOriginal(const struct stat& original) {
  return SlotIn(TheFiles().by_original, original.st_ino,
                [&](const Origin& origin) { return IsOriginal(origin, original); });
}

const Origin* OriginOf(const struct stat& copy) {
  const uint16_t slot = TheFiles().origin_top == 0 ? 0 : SlotOfCopy(copy);
  return slot == 0 ? nullptr : &TheFiles().origins[slot - 1];
}

bool IsCopyOf(const struct stat& copy, const struct stat& original) {
  if (S_ISDIR(copy.st_mode)) return S_ISDIR(original.st_mode);
  const Origin* const origin = OriginOf(copy);
  return S_ISREG(copy.st_mode) && origin != nullptr && IsOriginal(*origin, original);
}

}  // namespace

void NoteCopy(const char* copy, const struct stat& original) {
  FileState& files = TheFiles();
  struct stat status = {};
  if (files.origin_top == files.origins.size() || Syscall(SYS_lstat, copy, &status) != 0) return;
  files.origins[files.origin_top++] = {status.st_ino, original.st_dev, original.st_ino};
  SlotOfCopy(status) = SlotOfOriginal(original) = static_cast<uint16_t>(files.origin_top);
}

void IndexCopiesAgain() {
  FileState& files = TheFiles();
  if (files.origin_top != 0) files.by_copy = {};
  struct stat copy = {};
  for (uint32_t i = 0; i < files.origin_top; ++i) {
    copy.st_ino = files.origins[i].copy;
    SlotOfCopy(copy) = static_cast<uint16_t>(i + 1);
  }
}

void MergeIdentity(const FileEntry& entry, struct stat& status) {
  if (const Origin* const origin = OriginOf(status)) {
    status.st_dev = origin->device;
    status.st_ino = origin->inode;
    return;
  }
  // Give a new file the device of its nearest directory on the machine, and mark its inode number.
  struct stat above = {};
  Path name(entry.path.view());
  do {
    name.Cut(std::min(name.view().rfind('/'), name.size()));
  } while (Syscall(SYS_stat, name.size() == 0 ? "/" : name.c_str(), &above) != 0 &&
           name.size() > 0);
  status.st_dev = above.st_dev;
  status.st_ino |= kInodeOfLayer;
}

long OpenOtherSide(int fd, const FileEntry& entry) {
  const bool is_copy = entry.place == FileEntry::kWorld;
  const Path name = is_copy ? entry.path : NameInLayer(entry);
  const struct stat own = StatusOfDescriptor(fd);
  struct stat other = {};
  const bool is_there = Syscall(SYS_lstat, name.c_str(), &other) == 0 &&
                        (is_copy ? IsCopyOf(own, other) : IsCopyOf(other, own));
  return is_there ? Syscall(SYS_open, name.c_str(), O_RDONLY | O_CLOEXEC) : -ENOENT;
}

std::optional<long> PassToCopy(const Call& call, int argument) {
  const int fd = call.Int(argument);
  struct stat status = {};
  if (TheFiles().origin_top == 0 || !S_ISREG(FactsOf(fd).type) ||
      Syscall(SYS_fstat, fd, &status) != 0 || SlotOfOriginal(status) == 0 ||
      (Syscall(SYS_fcntl, fd, F_GETFL) & O_ACCMODE) != O_RDONLY)
    return std::nullopt;
  FileEntry entry;
  ResolveOpened(fd, entry);
  const long copy = entry.is_layered() ? OpenOtherSide(fd, entry) : -1;
  if (copy < 0) return std::nullopt;
  // Copy the offset there and back, because other processes may share the program's descriptor.
  Syscall(SYS_lseek, copy, Syscall(SYS_lseek, fd, 0, SEEK_CUR), SEEK_SET);
  Call on_copy = call;
  on_copy.arguments[argument] = static_cast<uint64_t>(copy);
  const long result = on_copy.Pass();
  Syscall(SYS_lseek, fd, Syscall(SYS_lseek, copy, 0, SEEK_CUR), SEEK_SET);
  Syscall(SYS_close, copy);
  return result;
}

// lseek, pread and copy_file_range
long PassAtFileOffset(Call& call) {
  std::optional<long> result = call.number == SYS_lseek ? std::nullopt : AwaitDisk(call);
  if (!result) result = PassToCopy(call);
  return result ? *result : call.Pass();
}

}  // namespace kernel
}  // namespace cmapsim
