#include "testing/fuzz/process/program_heap.h"

#include <algorithm>
#include <cstdlib>
#include <cstring>
#include <utility>

#include "sim/injection/caller.h"
#include "sim/runtime/elf/loaded_file.h"
#include "testing/fuzz/engine/refusal.h"
#include "testing/fuzz/memory/sanitizer.h"
#include "testing/fuzz/search/running_input.h"

namespace cmapsim {
inline namespace fuzz {

// This variable is not in the unnamed namespace, because the linker gold would then give it the
// address of another variable.
[[gnu::tls_model("initial-exec")]] inline thread_local constinit bool t_runs_inputs = false;

namespace {

// A block weighs its size and this, so that many small ones are collected too.
constexpr size_t kWeightOfBlock = 1024;
constexpr size_t kMostGarbage = size_t{4} << 20;

// Whether this thread's allocations are recorded. Only one such thread runs at a time, so the
// records need no lock.
bool IsThisThreadRecorded() { return t_runs_inputs || InClient(); }

// Frees a block of malloc or of `new`. The sanitizer would report a free(3) of the latter, and has
// no function that tells them apart. Since LLVM 12 two bits of the block's header say which it is,
// so they are set to malloc first.
void FreeBlockOfMallocOrNew(void* block) {
  constexpr uint8_t kFromMalloc = 1;
  const auto kind = [](void* of) -> volatile uint8_t& { return static_cast<uint8_t*>(of)[-15]; };
  static void* volatile sample = std::malloc(1);
  // NOLINTNEXTLINE(clang-analyzer-core.UndefinedBinaryOperatorResult): the sanitizer has set it
  if ((kind(sample) & 3) != kFromMalloc)
    Refuse("this version of AddressSanitizer has an unsupported heap layout; use clang 14 to 19");
  kind(block) = (kind(block) & ~3) | kFromMalloc;
  std::free(block);
}

}  // namespace

ProgramHeap& ProgramHeap::Get() {
  static auto* const heap = new ProgramHeap;
  return *heap;
}

template <auto kAllocate, typename... Arguments>
void* ProgramHeap::AllocateForLinker(Arguments... arguments) {
  void* const block = kAllocate(arguments...);
  if (!IsThisThreadRecorded()) return block;
  if (const auto at = Get().blocks_.find(block); at != Get().blocks_.end())
    at->second.owner = Owner::kLinker;
  return block;
}

void ProgramHeap::Watch() {
  t_runs_inputs = true;
  const auto allocated = [](void* block, size_t size) {
    if (!IsThisThreadRecorded()) return;
    ProgramHeap& heap = Get();
    heap.blocks_.insert_or_assign(
        block, Block{size, heap.next_number_++, !InHarness() ? Owner::kInput : Owner::kOthers});
    heap.weight_ += size + kWeightOfBlock;
    if (InClient()) g_host->tasks().current().fake_stack = __asan_get_current_fake_stack();
  };
  const auto freed = [](void* block) {
    if (!IsThisThreadRecorded()) return;
    if (const auto old = Get().blocks_.extract(block))
      Get().weight_ -= old.mapped().size + kWeightOfBlock;
  };
  __sanitizer_install_malloc_and_free_hooks(allocated, freed);
  // Replace the dynamic linker's pointers to malloc, calloc and realloc, because since glibc 2.32
  // it looks these functions up and does not import them.
  for (const LoadedFile& file : LoadedFile::All()) {
    if (!file.IsNamed("ld-linux")) continue;
    file.Replace(Address(&malloc), Address<void*(size_t)>(&AllocateForLinker<malloc>));
    file.Replace(Address(&calloc), Address<void*(size_t, size_t)>(&AllocateForLinker<calloc>));
    file.Replace(Address(&realloc), Address<void*(void*, size_t)>(&AllocateForLinker<realloc>));
  }
}

void ProgramHeap::MarkReachableBlocks(std::vector<Memory> roots) {
  // Erase the blocks that were freed by a thread whose calls are not recorded.
  std::erase_if(blocks_,
                [](const auto& each) { return __sanitizer_get_ownership(each.first) == 0; });
  std::vector<std::pair<char*, Block*>> sorted;
  for (auto& [begin, block] : blocks_)
    sorted.emplace_back(static_cast<char*>(begin), &block).second->is_reached = false;
  std::ranges::sort(sorted);
  while (!roots.empty() && !sorted.empty()) {
    const Memory memory = roots.back();
    roots.pop_back();
    for (char* const word : WordsOf(memory)) {
      if (word < sorted.front().first) continue;
      const auto [begin, block] =
          std::ranges::upper_bound(sorted, word, {}, [](auto each) { return each.first; })[-1];
      if (word <= begin + block->size && block->owner != Owner::kRetired &&
          !std::exchange(block->is_reached, true))
        roots.emplace_back(begin, block->size);
    }
  }
}

std::vector<Memory> ProgramHeap::MakeLasting(std::vector<Memory> roots) {
  MarkReachableBlocks(std::move(roots));
  std::vector<Memory> lasting;
  for (auto& [begin, block] : blocks_) {
    if (!block.is_reached || block.owner == Owner::kLinker) continue;
    block.owner = Owner::kLasting;
    lasting.emplace_back(static_cast<char*>(begin), block.size);
  }
  return lasting;
}

bool ProgramHeap::IsLasting(void* block) const {
  if (!IsThisThreadRecorded()) return false;
  const auto at = blocks_.find(block);
  return at != blocks_.end() && at->second.owner >= Owner::kLasting;
}

bool ProgramHeap::RetireIfLasting(void* block) {
  if (!IsLasting(block)) return false;
  Block& lasting = blocks_.at(block);
  if (std::exchange(lasting.owner, Owner::kRetired) == Owner::kRetired && InClient())
    RunningInput::Current()->Fail(
        "double-free: the client freed the same block twice; the block was allocated before "
        "`main`");
  __asan_poison_memory_region(block, lasting.size);
  retired_.push_back(block);
  return true;
}

void ProgramHeap::Free(void* block) {
  if (!Get().RetireIfLasting(block)) std::free(block);
}

void* ProgramHeap::Reallocate(void* block, size_t size) {
  if (!Get().IsLasting(block)) return std::realloc(block, size);
  void* const fresh = std::malloc(size);
  if (fresh == nullptr) return nullptr;  // the old block stays valid
  Get().RetireIfLasting(block);
  return std::memcpy(fresh, block, std::min(size, Get().blocks_.at(block).size));
}

void ProgramHeap::BeginInput() {
  for (void* const begin : retired_) {
    Block& block = blocks_.at(begin);
    block.owner = Owner::kLasting;
    __asan_unpoison_memory_region(begin, block.size);
  }
  retired_.clear();
  first_of_input_ = next_number_;
}

bool ProgramHeap::IsOfThisInput(void* block) const {
  const auto at = blocks_.find(block);
  return at != blocks_.end() && at->second.owner == Owner::kInput &&
         at->second.number >= first_of_input_;
}

void ProgramHeap::ExemptInputBlocksFromFreeing() {
  for (auto& [begin, block] : blocks_) {
    if (IsOfThisInput(begin)) block.owner = Owner::kOthers;
  }
}

bool ProgramHeap::HasMuchGarbage() const { return weight_ > collected_weight_ + kMostGarbage; }

void ProgramHeap::FreeUnreachableBlocks(std::vector<Memory> roots) {
  MarkReachableBlocks(std::move(roots));
  std::vector<void*> garbage;
  for (const auto& [begin, block] : blocks_) {
    if (block.owner == Owner::kInput && !block.is_reached) garbage.push_back(begin);
  }
  for (void* const block : garbage) FreeBlockOfMallocOrNew(block);
  collected_weight_ = weight_;
}

ProgramHeap::Lost ProgramHeap::FindUnreachableBlocks(std::vector<Memory> roots) {
  MarkReachableBlocks(std::move(roots));
  Lost lost;
  uint64_t newest = 0;
  for (const auto& [begin, block] : blocks_) {
    if (block.is_reached || !IsOfThisInput(begin)) continue;
    ++lost.count;
    if (block.number < newest) continue;
    newest = block.number;
    lost.newest = begin;
  }
  return lost;
}

}  // namespace fuzz
}  // namespace cmapsim
