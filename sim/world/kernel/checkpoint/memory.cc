#include "sim/world/kernel/checkpoint/memory.h"

#include <fcntl.h>
#include <sys/mman.h>

#include <algorithm>
#include <array>
#include <utility>

#include "sim/core/text.h"
#include "sim/world/kernel/calls/processes.h"
#include "sim/world/kernel/checkpoint/borrowed.h"
#include "sim/world/kernel/checkpoint/files.h"
#include "sim/world/kernel/syscall.h"

namespace cmapsim {
inline namespace kernel {
namespace {

// A sanitizer maps larger regions. Reading their page map takes longer than starting a new world.
constexpr uint64_t kLargestRegion = uint64_t{4} << 30;

bool IsKernelRegion(const SavedRegion& region) {
  return region.begin - kKernelAddress < kKernelSize;
}

// Regions that a new process has anyway, and that are therefore not saved.
bool IsLeftOut(const SavedRegion& region, std::string_view name) {
  return (name.starts_with('[') && !name.starts_with("[anon")) ||
         region.begin - kWorldAddress < kWorldSize || region.begin == kImageAddress ||
         (IsKernelRegion(region) && (region.rights & PROT_WRITE) == 0);
}

void SavePages(SavedRegion& region, long page_map) {
  constexpr uint64_t kPresent = uint64_t{1} << 63;
  constexpr uint64_t kSwappedOut = uint64_t{1} << 62;
  constexpr uint64_t kOfFile = uint64_t{1} << 61;
  if (region.end - region.begin > kLargestRegion) Refuse("a process uses too much memory");
  const bool has_file = region.file != nullptr || IsKernelRegion(region);
  const size_t first = TheImage().extents.size;
  bool is_readable = (region.rights & PROT_READ) != 0;
  std::array<uint64_t, kLargestExtent / kPage> entries;
  for (uint64_t at = region.begin; at < region.end;) {
    const uint64_t count = std::min((region.end - at) / kPage, entries.size());
    const auto size = static_cast<long>(count * sizeof(uint64_t));
    if (Syscall(SYS_pread64, page_map, entries.data(), size, at / kPage * sizeof(uint64_t)) !=
        size) {
      Refuse("the page map cannot be read");
    }
    const size_t before = TheImage().extents.size;
    for (uint64_t i = 0; i < count; ++i, at += kPage) {
      if ((entries[i] & (kPresent | kSwappedOut)) == 0 || (entries[i] & kOfFile) != 0) continue;
      if (!std::exchange(is_readable, true)) {
        Must(Syscall(SYS_mprotect, region.begin, region.end - region.begin, PROT_READ), "mprotect");
      }
      if (has_file || !IsZeroPage(at)) AddPage(before, at);
    }
    // Merge many small extents into one, because mapping them with the zeros between is quicker
    // than reading each. knet has hundreds of large buffers, of which only the heads are written.
    constexpr size_t kManyExtents = 12;
    if (count == entries.size() && !has_file && CanBorrowFrom(region) &&
        TheImage().extents.size - before >= kManyExtents) {
      TheImage().extents.size = before;
      TheImage().extents.Add() = {at - kLargestExtent, kLargestExtent, 0};
    }
  }
  region.extents = FinishExtents(first, 0);
}

// "7f00-7f01 rw-s 00000000 00:18 1234    /dev/shm/x"
void SaveRegion(std::string_view line, long page_map) {
  SavedRegion region = {};
  region.begin = TakeNumber(line, 16);
  region.end = TakeNumber(line, 16);
  const std::string_view rights = TakeTo(line, " ");
  region.rights = (rights[0] == 'r' ? PROT_READ : 0) | (rights[1] == 'w' ? PROT_WRITE : 0) |
                  (rights[2] == 'x' ? PROT_EXEC : 0);
  region.shared = rights[3] == 's';
  region.offset = TakeNumber(line, 16);
  const uint64_t major = TakeNumber(line, 16);
  const uint64_t minor = TakeNumber(line, 16);
  const uint64_t inode = TakeNumber(line, 10);
  const std::string_view name = line.substr(std::min(line.find_first_not_of(' '), line.size()));
  if (IsLeftOut(region, name)) return;
  if (inode != 0 && !IsKernelRegion(region)) {
    const uint64_t device = (minor & 0xff) | major << 8 | (minor & ~uint64_t{0xff}) << 12;
    region.file = &SaveMappedFile(region, IdentityOf(device, inode), name);
  }
  if (!region.shared) SavePages(region, page_map);
  TheImage().regions.Add() = region;
}

// Keeps the last file open, because neighbouring regions mostly map the same one.
class MappedFile {
 public:
  [[nodiscard]] int Of(const SavedRegion& region) {
    if (region.file == nullptr) return -1;
    const bool writes = region.shared && (region.rights & PROT_WRITE) != 0;
    if (region.file == file_ && writes == writes_) return fd_;
    Close();
    file_ = region.file;
    writes_ = writes;
    return fd_ = OpenSavedFile(*file_, writes ? O_RDWR : O_RDONLY);
  }
  void Close() const {
    if (file_ != nullptr) Syscall(SYS_close, fd_);
  }

 private:
  const SavedFile* file_ = nullptr;
  bool writes_ = false;
  int fd_ = -1;
};

void RestoreRegion(const SavedRegion& region, int fd) {
  const uint64_t size = region.end - region.begin;
  const int rights = region.extents.empty() ? region.rights : PROT_READ | PROT_WRITE;
  const int flags = (region.shared ? MAP_SHARED : MAP_PRIVATE) |
                    (region.file == nullptr ? MAP_ANONYMOUS | MAP_NORESERVE : 0) | MAP_FIXED;
  Must(Syscall(SYS_mmap, region.begin, size, rights, flags, fd, region.offset), "mmap");
  for (const Extent& extent : region.extents) {
    if (!CanBorrowFrom(region) || !BorrowExtentFromCheckpoint(extent))
      ReadExtent(extent, extent.place);
  }
  if (rights != region.rights) {
    Must(Syscall(SYS_mprotect, region.begin, size, region.rights), "mprotect");
  }
}

}  // namespace

void SaveMemory(SavedProcess& process) {
  CopyBorrowed(0, UINT64_MAX, /*keeps_bytes=*/true);
  const long page_map =
      Must(Syscall(SYS_open, "/proc/self/pagemap", O_RDONLY | O_CLOEXEC), "opening the page map");
  const size_t first = TheImage().regions.size;
  for (std::string_view maps = ReadIntoScratch("/proc/self/maps"); !maps.empty();) {
    SaveRegion(TakeTo(maps, "\n"), page_map);
  }
  process.regions = TheImage().regions.From(first);
  Syscall(SYS_close, page_map);
}

void RestoreMemory(const SavedProcess& process) {
  // Restore the kernel's variables first, because they list the extents mapped from the checkpoint.
  for (const SavedRegion& region : process.regions) {
    if (!IsKernelRegion(region)) continue;
    Syscall(SYS_madvise, region.begin, region.end - region.begin,
            MADV_DONTNEED);  // reverts to the kernel's file
    for (const Extent& extent : region.extents) ReadExtent(extent, extent.place);
  }
  MappedFile file;
  for (const SavedRegion& region : process.regions) {
    if (!IsKernelRegion(region)) RestoreRegion(region, file.Of(region));
  }
  file.Close();
}

}  // namespace kernel
}  // namespace cmapsim
