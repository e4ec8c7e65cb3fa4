#include "sim/world/kernel/snapshot/pages.h"

#include <fcntl.h>
#include <sys/mman.h>
#include <sys/resource.h>

#include <algorithm>
#include <cstring>
#include <span>
#include <utility>

#include "sim/world/kernel/calls/memory.h"
#include "sim/world/kernel/names.h"
#include "sim/world/kernel/scheduler.h"
#include "sim/world/kernel/shared/memory.h"
#include "sim/world/kernel/syscall.h"

namespace cmapsim {
inline namespace kernel {
namespace {

constexpr int kBoth = PROT_READ | PROT_WRITE;
// With more writable memory, reading the page map takes longer than starting a new world.
constexpr uint64_t kMostWritable = uint64_t{4} << 30;
// Reading the page map across a gap of this many pages is cheaper than another system call.
constexpr uint64_t kWidestGap = 32;

constexpr size_t kWordsAtOnce = 32;

// Both addresses are multiples of 16. The loop is unrolled so that more cache misses overlap.
bool Differ(const uint64_t* one, const uint64_t* other, size_t words) {
  using Pair [[gnu::vector_size(16), gnu::may_alias]] = uint64_t;
  for (size_t i = 0; i < words; i += kWordsAtOnce) {
    const auto* const left = reinterpret_cast<const Pair*>(one + i);
    const auto* const right = reinterpret_cast<const Pair*>(other + i);
    Pair bits = {};
#pragma GCC unroll 16
    for (size_t j = 0; j < kWordsAtOnce / 2; ++j) bits |= left[j] ^ right[j];
    if ((bits[0] | bits[1]) != 0) return true;
  }
  return false;
}

long OpenToRead(const char* path) { return Syscall(SYS_open, path, O_RDONLY | O_CLOEXEC); }

// Whether the first write to a page always raises this process's count of page faults. It need not
// in the program under test, where the child of a vfork may write, nor with large pages.
bool DoPageFaultsRevealWrites() { return !Me().of_program && !TheConfig().large_pages; }

}  // namespace

SavedPages::Slot* SavedPages::SlotOf(uint64_t address, bool& is_new) {
  size_t at = address / kPage % slots_.size();
  while (slots_[at].address != 0 && slots_[at].address != address) at = (at + 4099) % slots_.size();
  is_new = slots_[at].address == 0;
  if (!is_new) return &slots_[at];
  if (slot_count_ == slots_.size() / 4 * 3) return nullptr;
  ++slot_count_;
  return &(slots_[at] = {address, 0});
}

SavedPages::Page* SavedPages::NewPage(Slot& slot) {
  return last_page_ + 1 == pages_.size() ? nullptr : &pages_[slot.page = ++last_page_];
}

const SavedPages::Page* SavedPages::PageOf(uint64_t address, bool shared) {
  bool is_new = false;
  Slot* const slot = SlotOf(address, is_new);
  if (slot == nullptr) return nullptr;
  if (is_new && !shared) {
    Page* const page = NewPage(*slot);
    if (copy_memory_ < 0) copy_memory_ = OpenToRead(FileOfProcess(saved_copy_, "mem").c_str());
    if (page == nullptr || Syscall(SYS_pread64, copy_memory_, page, kPage, address) != kPage)
      return nullptr;
    if (!Differ(page->data(), pages_[0].data(), page->size())) {
      slot->page = 0;
      --last_page_;
    }
  }
  return &pages_[slot->page];
}

// Visits the resident pages of a shared region. These need a copy: the forked copy sees later
// writes.
template <typename Visit>
bool SavedPages::ForEachPageWithBytes(const Region& shared, Visit visit) {
  auto* const there = reinterpret_cast<unsigned char*>(entries_.data());
  for (uint64_t at = shared.begin; at < shared.end;) {
    const uint64_t count = std::min((shared.end - at) / kPage, sizeof entries_);
    if (Syscall(SYS_mincore, at, count * kPage, there) != 0) return false;
    for (uint64_t i = 0; i < count; ++i, at += kPage) {
      if ((there[i] & 1) != 0 && !visit(at)) return false;
    }
  }
  return true;
}

// A line of /proc/self/maps. `last_source`: the line before, without its addresses.
SnapshotObstacle SavedPages::AddRegion(std::string_view line, std::string_view& last_source) {
  Region region = {};
  region.begin = TakeNumber(line, 16);
  region.end = TakeNumber(line, 16);
  region.rights = (line[0] == 'r' ? PROT_READ : 0) | (line[1] == 'w' ? PROT_WRITE : 0) |
                  (line[2] == 'x' ? PROT_EXEC : 0);
  region.shared = line[3] == 's';
  const bool is_ours = region.begin >= kWorldAddress && region.begin < kFirstMapping;
  if (is_ours || line.ends_with("[stack]")) return SnapshotObstacle::kNone;
  // Skip the part of this thread's kernel stack below the frame in which it sleeps: unless a
  // shortcut uses it, it has no live frames. ReserveAddresses keeps other mappings separate.
  const uint64_t lowest = Own().left_stack;
  const bool is_on_top = Own().shortcut_stack > region.begin && Own().shortcut_stack < lowest;
  if (is_on_top && lowest < region.end) region.begin = lowest & ~(kPage - 1);
  if (region_count_ == regions_.size()) return SnapshotObstacle::kMemory;
  if (std::exchange(last_source, line) == line && region.shared) {
    const Region& last = regions_[region_count_ - 1];
    region.repeats = last.end - last.begin == region.end - region.begin;
  }
  regions_[region_count_++] = region;
  if (region.IsPrivateData() && DoPageFaultsRevealWrites()) {
    Syscall(SYS_madvise, region.begin, region.end - region.begin, MADV_NOHUGEPAGE);
  }
  if (!region.shared || region.repeats || (region.rights & PROT_WRITE) == 0)
    return SnapshotObstacle::kNone;
  if (!IsPrivateToWorld(line.substr(std::min(line.find('/'), line.size())))) {
    return SnapshotObstacle::kFiles;
  }
  const bool copied = ForEachPageWithBytes(region, [this](uint64_t address) {
    bool is_new = false;
    Slot* const slot = SlotOf(address, is_new);
    Page* const page = slot == nullptr ? nullptr : NewPage(*slot);
    if (page != nullptr) *page = *reinterpret_cast<const Page*>(address);
    return page != nullptr;
  });
  return copied ? SnapshotObstacle::kNone : SnapshotObstacle::kMemory;
}

SnapshotObstacle SavedPages::Save() {
  first_new_ = NextAddress();
  heap_end_ = heap_now_ = HeapEnd();
  const long fd = OpenToRead("/proc/self/maps");
  if (fd < 0) return SnapshotObstacle::kRefused;
  // The end of `pages_` serves as the buffer for the text.
  constexpr size_t kCapacity = 256 * kPage;
  char* const text = reinterpret_cast<char*>(pages_.end()) - kCapacity;
  size_t size = 0;
  for (long more = 0; (more = Syscall(SYS_read, fd, text + size, kCapacity - size)) > 0;) {
    size += static_cast<size_t>(more);
  }
  Syscall(SYS_close, fd);
  if (size == kCapacity) return SnapshotObstacle::kMemory;
  std::string_view last_source;
  for (std::string_view rest(text, size); !rest.empty();) {
    const size_t end = rest.find('\n');
    if (const auto obstacle = AddRegion(rest.substr(0, end), last_source);
        obstacle != SnapshotObstacle::kNone) {
      return obstacle;
    }
    rest.remove_prefix(end + 1);
  }
  std::memset(text, 0, size);
  uint64_t writable = 0;
  for (const Region& region : std::span(regions_.data(), region_count_)) {
    if ((region.rights & PROT_WRITE) != 0) writable += region.end - region.begin;
  }
  return writable > kMostWritable ? SnapshotObstacle::kMemory : SnapshotObstacle::kNone;
}

bool SavedPages::CanRead(int saved_copy) {
  bool can = true;
  for (const std::string_view name : {"mem", "pagemap"}) {
    const long fd = OpenToRead(FileOfProcess(saved_copy, name).c_str());
    can = can && fd >= 0;
    Syscall(SYS_close, fd);
  }
  return can;
}

bool SavedPages::NoteChange(uint64_t begin, uint64_t size, bool replaces) {
  const uint64_t end = (begin + size + kPage - 1) & ~(kPage - 1);
  if (begin == end || (begin >= first_new_ && end <= NextAddress())) return true;
  for (Change& change : std::span(changes_.data(), change_count_)) {
    if (change.replaces != replaces || begin > change.end || end < change.begin) continue;
    change = {std::min(begin, change.begin), std::max(end, change.end), replaces};
    return true;
  }
  if (change_count_ == changes_.size()) return false;
  changes_[change_count_++] = {begin, end, replaces};
  return true;
}

bool SavedPages::CanUndo(long number, const std::array<uint64_t, 6>& arguments, long result) {
  const auto& [address, size, third, flags, fifth, sixth] = arguments;
  const auto got = static_cast<uint64_t>(result);
  switch (number) {
    case SYS_mmap:
      return NoteChange(got, size, true);
    case SYS_munmap:
      return NoteChange(address, size, true);
    case SYS_mremap:
      return NoteChange(address, size, true) && NoteChange(got, third, true);
    case SYS_madvise:
      return (third != MADV_DONTNEED && third != MADV_FREE) || NoteChange(address, size, true);
    case SYS_mprotect:
      return NoteChange(address, size, false);
    case SYS_brk: {
      const uint64_t before = std::exchange(heap_now_, HeapEnd());
      const uint64_t least = std::min(before, heap_now_);
      return NoteChange(least, std::max(before, heap_now_) - least, true);
    }
    default:
      return false;
  }
}

bool SavedPages::PutPageBack(uint64_t address, bool shared) {
  const Page* const page = PageOf(address, shared);
  if (page == nullptr) return false;
  // Write only what differs: a write to a copy-on-write page costs a fault.
  auto& now = *reinterpret_cast<Page*>(address);
  for (size_t i = 0; i < now.size(); i += kWordsAtOnce) {
    if (!Differ(&now[i], &(*page)[i], kWordsAtOnce)) continue;
    std::memcpy(&now[i], &(*page)[i], kWordsAtOnce * sizeof(uint64_t));
  }
  return true;
}

template <typename Visit>
bool SavedPages::ForEachWritten(std::span<Region> regions, Visit visit) {
  constexpr uint64_t kSwappedOut = uint64_t{1} << 62;
  constexpr uint64_t kOfFile = uint64_t{1} << 61;
  constexpr uint64_t kOwn = uint64_t{1} << 56;
  if (page_map_ < 0) page_map_ = OpenToRead("/proc/self/pagemap");
  uint64_t first = 0;  // `entries_` caches the pagemap for the addresses from `first` to `last`
  uint64_t last = 0;
  for (; !regions.empty(); regions = regions.subspan(1)) {
    Region& region = regions.front();
    if (!region.IsPrivateData()) continue;
    const bool is_known = region.is_all_written;
    uint64_t unwritten = region.end - region.begin;
    for (uint64_t at = region.begin; at < region.end; at += kPage) {
      if (at >= last && !is_known) {
        first = at;
        last = region.end;
        for (const Region& later : regions.subspan(1)) {
          if (later.begin > last + kWidestGap * kPage) break;
          if (later.IsPrivateData() && !later.is_all_written) last = later.end;
        }
        last = std::min(last, first + entries_.size() * kPage);
        const auto size = static_cast<long>((last - first) / kPage * sizeof(uint64_t));
        const uint64_t offset = first / kPage * sizeof(uint64_t);
        if (Syscall(SYS_pread64, page_map_, entries_.data(), size, offset) != size) return false;
      }
      const uint64_t entry = is_known ? kOwn : entries_[(at - first) / kPage];
      if (entry == 0) continue;  // never used, like most pages of a stack
      if ((entry & kSwappedOut) == 0 && (entry & (kOwn | kOfFile)) != kOwn) continue;
      if (!visit(at)) return false;
      unwritten -= kPage;
    }
    region.is_all_written = unwritten == 0;
  }
  return true;
}

bool SavedPages::FindWritten() {
  if (DoPageFaultsRevealWrites()) {
    rusage usage = {};
    Syscall(SYS_getrusage, RUSAGE_SELF, &usage);
    const long faults = usage.ru_minflt + usage.ru_majflt;
    if (std::exchange(faults_, faults) == faults && faults != 0) return true;
  }
  written_count_ = 0;
  return ForEachWritten({regions_.data(), region_count_}, [this](uint64_t address) {
    if (written_count_ == written_.size()) return false;
    written_[written_count_++] = address;
    return true;
  });
}

bool SavedPages::Undo(const Change& change) {
  if (change.replaces) Syscall(SYS_munmap, change.begin, change.end - change.begin);
  for (const Region& region : std::span(regions_.data(), region_count_)) {
    const uint64_t begin = std::max(region.begin, change.begin);
    const uint64_t end = std::min(region.end, change.end);
    if (begin >= end) continue;
    if (region.shared) return false;
    if (change.replaces) {
      Syscall(SYS_mmap, begin, end - begin, kBoth, MAP_PRIVATE | MAP_ANONYMOUS | MAP_FIXED, -1, 0);
      for (uint64_t at = begin; at < end && region.rights != PROT_NONE; at += kPage) {
        // Skip pages of zeros: a thread that ends releases 8 MiB of stack that it has hardly used.
        const Page* const page = PageOf(at, false);
        if (page == nullptr) return false;
        if (page != pages_.data()) *reinterpret_cast<Page*>(at) = *page;
      }
    } else if (Region part = {begin, end, kBoth, false, false, false};
               Syscall(SYS_mprotect, begin, end - begin, kBoth) != 0 ||
               !ForEachWritten({&part, 1},
                               [this](uint64_t at) { return PutPageBack(at, false); })) {
      return false;
    }
    Syscall(SYS_mprotect, begin, end - begin, region.rights);
  }
  return true;
}

bool SavedPages::PutBack(int saved_copy) {
  saved_copy_ = saved_copy;
  copy_memory_ = page_map_ = -1;
  if (NextAddress() > first_new_) Syscall(SYS_munmap, first_new_, NextAddress() - first_new_);
  heap_now_ = heap_end_;
  bool whole = true;
  // Undo replaced mappings before changed protections, because mprotect fails on unmapped ranges.
  for (const bool replaces : {true, false}) {
    for (const Change& change : std::span(changes_.data(), change_count_)) {
      if (change.replaces == replaces) whole = whole && Undo(change);
    }
  }
  change_count_ = 0;
  whole = whole && FindWritten();
  for (const uint64_t address : std::span(written_.data(), written_count_)) {
    whole = whole && PutPageBack(address, false);
  }
  for (const Region& region : std::span(regions_.data(), region_count_)) {
    if (!region.shared || region.repeats || (region.rights & PROT_WRITE) == 0) continue;
    whole = whole &&
            ForEachPageWithBytes(region, [this](uint64_t at) { return PutPageBack(at, true); });
  }
  if (page_map_ >= 0) Syscall(SYS_close, page_map_);
  if (copy_memory_ >= 0) Syscall(SYS_close, copy_memory_);
  return whole;
}

}  // namespace kernel
}  // namespace cmapsim
