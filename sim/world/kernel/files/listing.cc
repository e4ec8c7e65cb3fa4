#include "sim/world/kernel/files/listing.h"

#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <span>

#include "sim/core/fnv.h"
#include "sim/world/kernel/files/layer.h"
#include "sim/world/kernel/snapshot/snapshot.h"

namespace cmapsim {
inline namespace kernel {
namespace {

// Entries are listed in the order of this hash, and the descriptor's offset is the last one given.
// So a listing continues correctly whatever is added or removed meanwhile.
long PositionOf(std::string_view name) {
  constexpr int kBits = 42;  // every file system accepts offsets of this size
  if (name == "." || name == "..") return static_cast<long>(name.size());
  return 3 + static_cast<long>(Fnv(name, 1) * 0x9e3779b97f4a7c15 >> (64 - kBits));
}

struct Listed {
  long position;
  uint64_t inode;
  unsigned char type;
  bool is_removed;
  Text<256> name;
};

// The next kSize entries after a position, sorted. Only one thread runs, so one Batch is enough.
class Batch {
 public:
  void StartAfter(long after) {
    after_ = after;
    size_ = 0;
  }

  // Of two entries with one name the first counts, so the layer's must be added first.
  Listed* Add(std::string_view name, uint64_t inode, unsigned char type) {
    const long position = PositionOf(name);
    const auto order = std::span(order_).first(size_);
    const auto place = static_cast<size_t>(
        std::ranges::lower_bound(order, position, {}, &Listed::position) - order.begin());
    const bool is_there = place < size_ && order[place]->name.view() == name;
    if (position <= after_ || place == order_.size() || is_there) return nullptr;
    Listed* const listed = size_ < all_.size() ? &all_[size_++] : order_.back();
    std::memmove(order_.data() + place + 1, order_.data() + place,
                 (size_ - 1 - place) * sizeof(void*));
    *listed = {position, inode, type, false, Text<256>(name)};
    return order_[place] = listed;
  }

  [[nodiscard]] std::span<Listed* const> entries() const { return {order_.data(), size_}; }

 private:
  static constexpr size_t kSize = 512;
  std::array<Listed, kSize> all_;
  std::array<Listed*, kSize> order_;
  size_t size_;
  long after_;
};

Batch& TheBatch() {
  alignas(Batch) static std::array<char, sizeof(Batch)> memory;  // the kernel runs no constructors
  return *reinterpret_cast<Batch*>(memory.data());
}

bool IsRemoved(const Path& upper, const char* name) {
  return IsWhiteout((Path(upper.view()) << "/" << name).c_str());
}

long ListMergedDirectory(const Call& call, const FileEntry& directory, const Path& upper) {
  const int fd = call.Int(0);
  const struct stat status = StatusOfDescriptor(fd);
  Batch& batch = TheBatch();
  size_t size = 0;
  long position = Syscall(SYS_lseek, fd, 0, SEEK_CUR);
  do {
    batch.StartAfter(position);
    for (const char* const name : {".", ".."}) batch.Add(name, status.st_ino, DT_DIR);
    ForEachEntry(upper.c_str(), [&](const dirent64& entry) {
      Listed* const listed = batch.Add(entry.d_name, entry.d_ino, entry.d_type);
      if (listed != nullptr)
        listed->is_removed = entry.d_type == DT_LNK && IsRemoved(upper, entry.d_name);
    });
    if (!IsOpaque(upper.c_str())) {
      ForEachEntry(
          directory.path.size() == 0 ? "/" : directory.path.c_str(),
          [&](const dirent64& entry) { batch.Add(entry.d_name, entry.d_ino, entry.d_type); });
    }
    for (const Listed* const listed : batch.entries()) {
      const size_t length = (offsetof(dirent64, d_name) + listed->name.size() + 8) & ~size_t{7};
      if (size + length > call.arguments[2] && size == 0) return -EINVAL;
      if (size + length > call.arguments[2]) break;
      position = listed->position;
      if (listed->is_removed) continue;
      char* const at = call.Pointer<char>(1) + size;
      const dirent64 head = {
          listed->inode, position, static_cast<unsigned short>(length), listed->type, {}};
      std::memcpy(at, &head, length);
      std::memcpy(at + offsetof(dirent64, d_name), listed->name.c_str(), listed->name.size());
      size += length;
    }
  } while (size == 0 && !batch.entries().empty());
  Syscall(SYS_lseek, fd, position, SEEK_SET);
  return static_cast<long>(size);
}

}  // namespace

long ListWithLayer(const Call& call) {
  const int fd = call.Int(0);
  FileEntry directory;
  ResolveOpened(fd, directory);
  if (!directory.is_layered() || call.number != SYS_getdents64) return call.Pass();
  const Path upper = NameInLayer(directory);
  if (directory.place == FileEntry::kWorld) return ListMergedDirectory(call, directory, upper);
  const long other =
      Syscall(SYS_open, upper.c_str(), O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
  if (other < 0) return call.Pass();
  const bool begins = Syscall(SYS_lseek, fd, 0, SEEK_CUR) == 0;
  if (begins) {
    MarkSnapshotLost();
    Syscall(SYS_dup3, other, fd, Syscall(SYS_fcntl, fd, F_GETFD) == FD_CLOEXEC ? O_CLOEXEC : 0);
  }
  Syscall(SYS_close, other);
  if (begins) return ListMergedDirectory(call, directory, upper);
  // Continue a listing that began before the layer had the directory, but omit removed entries.
  return ListWithout(call, [&](const char* name) { return IsRemoved(upper, name); });
}

}  // namespace kernel
}  // namespace cmapsim
