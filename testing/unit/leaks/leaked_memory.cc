#include "testing/unit/leaks/leaked_memory.h"

#include <dlfcn.h>
#include <pthread.h>
#include <sched.h>

#include <array>
#include <atomic>
#include <cstdint>
#include <cstdlib>
#include <cstring>
#include <unordered_set>

#include "sim/injection/counted/world_client.h"
#include "testing/unit/engines/test_engine.h"
#include "testing/unit/refusal.h"

namespace cmapsim {
inline namespace unit {
namespace {

const cmapsim_program* g_watched_program = nullptr;

// Their addresses are inverted, so that the sanitizer does not take them for references.
using Blocks = std::unordered_set<uintptr_t>;
uintptr_t Inverted(const volatile void* block) { return ~reinterpret_cast<uintptr_t>(block); }

// The blocks from before the fork. In the body's process they may seem leaked, because that has
// none of the other threads of the test program. Its own leaks are not the body's either.
Blocks* g_program_allocations = nullptr;
std::atomic_flag g_program_allocations_lock;
// Changing the set allocates too, and so may the other handlers of a fork.
[[gnu::tls_model("initial-exec")]] thread_local constinit bool t_holds_lock = false;

// The blocks that the body has allocated and not freed. Null outside the body's process.
Blocks* g_body_allocations = nullptr;
// If not, that set is incomplete. The realloc of -fsanitize=leak calls no hook.
bool g_sees_realloc = false;

// A mutex would pass through the functions that cmapsim and the sanitizer interpose.
void LockProgramAllocations() {
  while (g_program_allocations_lock.test_and_set(std::memory_order_acquire)) sched_yield();
  t_holds_lock = true;
}

void UnlockProgramAllocations() {
  t_holds_lock = false;
  g_program_allocations_lock.clear(std::memory_order_release);
}

template <bool kIsAllocated>
void RecordBlock(const volatile void* block) {
  const auto record = [block](Blocks& blocks) {
    kIsAllocated ? void(blocks.insert(Inverted(block))) : void(blocks.erase(Inverted(block)));
  };
  if (g_body_allocations == nullptr) {
    if (t_holds_lock || g_test_engine != nullptr) return;  // the second: with CMAPSIM_NO_FORK
    LockProgramAllocations();
    record(*g_program_allocations);
    UnlockProgramAllocations();
  } else if (CallerInBody() == Caller::kClient) {
    const EngineScope harness;
    const UntimedCalls unnoticed;
    if (kIsAllocated && g_test_engine->IsAllocatingForLibcmap()) {
      g_watched_program->lsan_ignore(const_cast<const void*>(block));  // not the client's leak
    } else {
      record(*g_body_allocations);
      g_program_allocations->erase(Inverted(block));
    }
  }
}

bool DoesReallocCallHooks() {
  // The compiler would turn a direct call into one of malloc.
  const auto reallocate = reinterpret_cast<decltype(&realloc)>(dlsym(RTLD_DEFAULT, "realloc"));
  void* const block = reallocate(nullptr, 1);
  LockProgramAllocations();
  const bool is_recorded = g_program_allocations->contains(Inverted(block));
  UnlockProgramAllocations();
  std::free(block);
  return is_recorded;
}

// A pointer that the body's dead frames have left there would hide its leak.
[[gnu::noinline]] void ClearStackBelow() {
  std::array<char, 32 << 10> stack;
  explicit_bzero(stack.data(), stack.size());
}

}  // namespace

void WatchAllocationsOfProgram(const cmapsim_program* program) {
  if (program->lsan_check == nullptr) return;
  g_watched_program = program;
  g_program_allocations = new Blocks;
  pthread_atfork(&LockProgramAllocations, &UnlockProgramAllocations, &UnlockProgramAllocations);
  const auto on_allocation = [](const volatile void* block, size_t) { RecordBlock<true>(block); };
  if (program->install_hooks(on_allocation, &RecordBlock<false>) == 0)
    RefuseTests("cannot install allocation hooks: LeakSanitizer's limit on hooks has been reached");
  g_sees_realloc = DoesReallocCallHooks();
}

void WatchAllocationsOfBody() {
  if (g_watched_program != nullptr) g_body_allocations = new Blocks;
}

bool HasLeakedMemory() {
  // The check takes longer than most tests.
  if (g_body_allocations == nullptr || (g_sees_realloc && g_body_allocations->empty()))
    return false;
  const UntimedCalls unnoticed;
  for (const uintptr_t inverted : *g_program_allocations) {
    // NOLINTNEXTLINE(performance-no-int-to-ptr)
    g_watched_program->lsan_ignore(reinterpret_cast<const void*>(~inverted));
  }
  ClearStackBelow();
  return g_watched_program->lsan_check() != 0;
}

}  // namespace unit
}  // namespace cmapsim
