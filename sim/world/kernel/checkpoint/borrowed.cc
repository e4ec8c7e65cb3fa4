#include "sim/world/kernel/checkpoint/borrowed.h"

#include <sys/mman.h>

#include <algorithm>
#include <array>
#include <cstring>

#include "sim/world/kernel/shortage.h"
#include "sim/world/kernel/syscall.h"

namespace cmapsim {
inline namespace kernel {
namespace {

std::array<uint64_t, 512> borrowed;  // addresses of extents
size_t borrowed_count = 0;

void CopyExtent(uint64_t address) {
  const long copy = Syscall(SYS_mmap, 0, kLargestExtent, PROT_READ | PROT_WRITE,
                            MAP_PRIVATE | MAP_ANONYMOUS | MAP_POPULATE, -1, 0);
  if (copy < 0) return GiveUpIfShortOfMemory(kLargestExtent);
  std::memcpy(reinterpret_cast<void*>(copy), reinterpret_cast<void*>(address), kLargestExtent);
  Syscall(SYS_mremap, copy, kLargestExtent, kLargestExtent, MREMAP_MAYMOVE | MREMAP_FIXED, address);
}

}  // namespace

void CopyBorrowed(uint64_t begin, uint64_t size, bool keeps_bytes) {
  const uint64_t* const end =
      std::remove_if(borrowed.data(), borrowed.data() + borrowed_count, [&](uint64_t address) {
        if (address >= begin + size || address + kLargestExtent <= begin) return false;
        if (keeps_bytes || address < begin || address + kLargestExtent > begin + size) {
          CopyExtent(address);
        }
        return true;
      });
  borrowed_count = static_cast<size_t>(end - borrowed.data());
}

bool CanBorrowFrom(const SavedRegion& region) {
  return region.file == nullptr && region.rights == (PROT_READ | PROT_WRITE);
}

bool BorrowExtentFromCheckpoint(const Extent& extent) {
  if (extent.size != kLargestExtent || borrowed_count == borrowed.size()) return false;
  Must(Syscall(SYS_mmap, extent.place, extent.size, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_FIXED,
               TheImage().fd, extent.at),
       "mmap");
  borrowed[borrowed_count++] = extent.place;
  return true;
}

void CopyBorrowedFor(const Call& call) {
  if (borrowed_count == 0) return;
  const bool removes =
      call.number == SYS_munmap || (call.number == SYS_mmap && (call.Int(3) & MAP_FIXED) != 0);
  if (removes || call.number == SYS_mremap || call.number == SYS_madvise ||
      call.number == SYS_mprotect) {
    CopyBorrowed(call.arguments[0], call.arguments[1], !removes);
  }
}

}  // namespace kernel
}  // namespace cmapsim
