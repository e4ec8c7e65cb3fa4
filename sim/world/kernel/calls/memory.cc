// Calls that map memory. The world chooses the addresses, so that they are the same in each run.
#include "sim/world/kernel/calls/memory.h"

#include <sys/mman.h>

#include <algorithm>
#include <cerrno>
#include <cstring>

#include "sim/world/kernel/calls/calls.h"
#include "sim/world/kernel/calls/imports.h"
#include "sim/world/kernel/checkpoint/borrowed.h"
#include "sim/world/kernel/files/file_times.h"
#include "sim/world/kernel/proc/memory_sizes.h"
#include "sim/world/kernel/scheduler.h"
#include "sim/world/kernel/syscall.h"

namespace cmapsim {
inline namespace kernel {
namespace {

constexpr uint64_t kOwn = MAP_PRIVATE | MAP_ANONYMOUS;

// Mappings and the heap lie where sanitizers allow program memory, below what Linux hands out.
uint64_t next_mapping = kFirstMapping;
uint64_t heap = kHeap;  // the program break; 0: Linux manages the heap

uint64_t RoundUpToPage(uint64_t size) { return (size + kPage - 1) & ~(kPage - 1); }

// A daemon may write 100 MB when it starts. With pages of 4 KiB, page faults take most of that
// start, and most of the time to restore a snapshot.
bool WantsLargePages() { return TheConfig().large_pages && !Me().of_program; }
bool HasLargeHeap(uint64_t end) { return end - kHeap >= kLargePage && WantsLargePages(); }

// The end of the memory that a heap with this end has.
uint64_t MappedEnd(uint64_t end) {
  return HasLargeHeap(end) ? (end + kLargePage - 1) & ~(kLargePage - 1) : RoundUpToPage(end);
}

}  // namespace

uint64_t ReserveAddresses(uint64_t size) {
  const uint64_t address = next_mapping;
  next_mapping += RoundUpToPage(size) + kPage;
  return address;
}

void LeaveHeapToLinux() { heap = 0; }
uint64_t NextAddress() { return next_mapping; }
uint64_t HeapEnd() { return heap == 0 ? 0 : MappedEnd(heap); }
bool IsInHeap(uint64_t address) { return address >= kHeap && address < heap; }

long Map(Call& call) {
  auto& [address, size, protection, flags, fd, offset] = call.arguments;
  if ((flags & MAP_FIXED) != 0 && protection == PROT_NONE) MeasurePeaksIfGrown();
  NoteGrowth(size);
  if ((flags & (MAP_FIXED | MAP_FIXED_NOREPLACE)) != 0 || size == 0) return call.Pass();
  // Leaves a gap below a stack, so that a frame that overflows it crashes, as it mostly does on
  // Linux. The frame of cmap_dispatch has 1 MiB.
  constexpr uint64_t kBelowStack = uint64_t{4} << 20;
  if ((flags & MAP_STACK) != 0) static_cast<void>(ReserveAddresses(kBelowStack));
  const bool has_large_pages = flags == kOwn && size >= kLeastInLargePages && WantsLargePages();
  // Align the mapping, because each small page before the first large page costs a page fault. That
  // pays only with `lazy_zeros`, which keeps the first large page whole.
  if (has_large_pages && TheConfig().lazy_zeros) {
    next_mapping = (next_mapping + kLargePage - 1) & ~(kLargePage - 1);
  }
  address = next_mapping;
  flags = (flags & ~uint64_t{MAP_32BIT}) | MAP_FIXED;
  const long result = call.Pass();
  if (result > 0) static_cast<void>(ReserveAddresses(size));
  if (result > 0 && (flags & MAP_ANONYMOUS) == 0)
    NoteFileEvent(StatusOfDescriptor(call.Int(4)), FileEvent::kRead);
  // Only the dynamic linker passes MAP_DENYWRITE, and it does so for the first mapping of a
  // library.
  if (result > 0 && (flags & MAP_DENYWRITE) != 0 && offset == 0 && (protection & PROT_READ) != 0) {
    NoteLoadedObject(address, size);
  }
  if (result > 0 && has_large_pages) Syscall(SYS_madvise, result, size, MADV_HUGEPAGE);
  return result;
}

long Unmap(Call& call) {
  MeasurePeaksIfGrown();
  return call.Pass();
}

long Protect(Call& call) {
  call.Int(2) == PROT_NONE ? MeasurePeaksIfGrown() : NoteGrowth(call.arguments[1]);
  if (call.Int(2) == PROT_READ) ReplaceImports(call.arguments[0]);
  return call.Pass();
}

long Remap(Call& call) {
  const auto& [address, old_size, size, flags, target, unused] = call.arguments;
  size < old_size ? MeasurePeaksIfGrown() : NoteGrowth(size - old_size);
  if (size <= old_size || flags != MREMAP_MAYMOVE) return call.Pass();
  const long result =
      Syscall(call.number, address, old_size, size, MREMAP_MAYMOVE | MREMAP_FIXED, next_mapping);
  if (result > 0) static_cast<void>(ReserveAddresses(size));
  return result;
}

// Locking would need privileges and real memory, so this only checks that the range is mapped.
long LockMemory(Call& call) {
  const uint64_t begin = call.arguments[0] & ~(kPage - 1);
  return Syscall(SYS_msync, begin, call.arguments[0] - begin + call.arguments[1], MS_ASYNC);
}

long LockAllMemory(Call& call) {
  const int when = call.Int(0) & ~MCL_ONFAULT;
  return when == 0 || (when & ~(MCL_CURRENT | MCL_FUTURE)) != 0 ? -EINVAL : 0;
}

// Programs run without rseq(2). But the C library of an adopted process (whose `heap` is 0) has
// seen the call succeed, and aborts if it fails.
long RegisterSequences(Call& /*call*/) { return heap == 0 ? 0 : -ENOSYS; }

long SetHeapEnd(Call& call) {
  if (heap == 0) return call.Pass();
  const uint64_t wanted = call.arguments[0];
  if (wanted < kHeap || wanted > kHeap + kMostHeap) return static_cast<long>(heap);
  const uint64_t old_end = MappedEnd(heap);
  const uint64_t end = MappedEnd(wanted);
  if (end > old_end) {
    const long mapped =
        Syscall(SYS_mmap, old_end, end - old_end, PROT_READ | PROT_WRITE, kOwn | MAP_FIXED, -1, 0);
    if (mapped < 0) return static_cast<long>(heap);
    NoteGrowth(end - old_end);
    // With lazy zeros the heap gets no large pages, because most of its pages are never used.
    const int advice = TheConfig().lazy_zeros ? MADV_NOHUGEPAGE : MADV_HUGEPAGE;
    if (HasLargeHeap(wanted)) Syscall(SYS_madvise, old_end, end - old_end, advice);
  } else if (end < old_end) {
    MeasurePeaksIfGrown();
    CopyBorrowed(end, old_end - end, /*keeps_bytes=*/false);
    Syscall(SYS_munmap, end, old_end - end);
  }
  // Clear the released pages that stay mapped: they must read as zeros when the heap grows again.
  const uint64_t kept = std::min(end, RoundUpToPage(heap));
  if (RoundUpToPage(wanted) < kept && TheConfig().lazy_zeros) {
    Syscall(SYS_madvise, RoundUpToPage(wanted), kept - RoundUpToPage(wanted), MADV_DONTNEED);
  } else if (RoundUpToPage(wanted) < kept) {
    std::memset(reinterpret_cast<void*>(RoundUpToPage(wanted)), 0, kept - RoundUpToPage(wanted));
  }
  heap = wanted;
  return static_cast<long>(heap);
}

}  // namespace kernel
}  // namespace cmapsim
