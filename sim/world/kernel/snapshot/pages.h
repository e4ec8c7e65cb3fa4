// The memory of a saved process (snapshot.h).
//
// The process shares its pages with its forked copy until it writes to them. Linux's page map says
// which pages are no longer shared: only those are compared, and get the forked copy's bytes. They
// stay the process's own, so later runs pay no page fault for them. So a process that has had no
// fault need not read the map again.
#pragma once

#include <sys/mman.h>

#include <array>
#include <cstddef>
#include <cstdint>
#include <span>
#include <string_view>

#include "sim/world/kernel/shared/snapshot_state.h"

namespace cmapsim {
inline namespace kernel {

// A snapshot does not restore these areas: the saved state itself, and the stacks for sleeping.
inline constexpr uint64_t kSavedAddress = 0x7e8200000000;
inline constexpr uint64_t kSleepAddress = 0x7e8300000000;

// Saves a process's mappings at the snapshot, and restores them and their bytes after each run. It
// lives in zero-filled memory: no constructor runs.
class SavedPages {
 public:
  [[nodiscard]] SnapshotObstacle Save();
  [[nodiscard]] static bool CanRead(int saved_copy);
  // Records what a call has done to mappings. False if that cannot be undone.
  [[nodiscard]] bool CanUndo(long number, const std::array<uint64_t, 6>& arguments, long result);
  [[nodiscard]] bool PutBack(int saved_copy);

 private:
  static constexpr size_t kPage = 4096;
  static constexpr size_t kMostPages = size_t{1} << 16;
  using Page = std::array<uint64_t, kPage / sizeof(uint64_t)>;

  struct Region {
    uint64_t begin;
    uint64_t end;
    int rights;
    bool shared;
    bool repeats;         // maps the same bytes as the region before, as libqb's rings do
    bool is_all_written;  // earlier runs wrote every page, so the page map need not be read

    [[nodiscard]] bool IsPrivateData() const { return !shared && (rights & PROT_WRITE) != 0; }
  };
  struct Change {
    uint64_t begin;
    uint64_t end;
    bool replaces;  // false: only the rights have changed
  };
  struct Slot {
    uint64_t address;  // 0: free
    uint32_t page;     // an index of `pages_`; 0 stands for each page of zeros
  };

  [[nodiscard]] SnapshotObstacle AddRegion(std::string_view line, std::string_view& last_source);
  [[nodiscard]] bool NoteChange(uint64_t begin, uint64_t size, bool replaces);
  // Finds or adds the slot that leads to a page's saved bytes. Null if the table is full.
  [[nodiscard]] Slot* SlotOf(uint64_t address, bool& is_new);
  [[nodiscard]] const Page* PageOf(uint64_t address, bool shared);
  [[nodiscard]] Page* NewPage(Slot& slot);
  [[nodiscard]] bool PutPageBack(uint64_t address, bool shared);
  // Visits the written pages of the regions that have private data. They are in order.
  template <typename Visit>
  [[nodiscard]] bool ForEachWritten(std::span<Region> regions, Visit visit);
  [[nodiscard]] bool FindWritten();
  template <typename Visit>
  [[nodiscard]] bool ForEachPageWithBytes(const Region& shared, Visit visit);
  [[nodiscard]] bool Undo(const Change& change);

  uint64_t first_new_;  // mappings from this address on are newer than the snapshot
  uint64_t heap_end_;   // at the snapshot
  uint64_t heap_now_;   // in this run
  int saved_copy_;
  long copy_memory_;  // descriptors while pages go back
  long page_map_;
  size_t region_count_;
  size_t change_count_;
  size_t slot_count_;
  uint32_t last_page_;
  long faults_;  // the process's page faults when `written_` was filled
  size_t written_count_;
  std::array<Region, 4096> regions_;
  std::array<Change, 1024> changes_;
  std::array<uint64_t, 4096> entries_;  // of the page map
  std::array<Slot, 2 * kMostPages> slots_;
  std::array<uint64_t, 2 * kMostPages> written_;  // addresses of pages
  alignas(kPage) std::array<Page, kMostPages> pages_;
};

}  // namespace kernel
}  // namespace cmapsim
