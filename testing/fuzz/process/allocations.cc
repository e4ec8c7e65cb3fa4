#include "testing/fuzz/process/allocations.h"

#include <dlfcn.h>

#include <algorithm>
#include <cstdlib>
#include <cstring>

#include "testing/fuzz/engine/user_variables.h"
#include "testing/fuzz/process/fresh_process.h"
#include "testing/fuzz/process/program_heap.h"
#include "testing/fuzz/search/running_input.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

constinit std::span<const int64_t> g_failing;
constinit int64_t g_allocations = 0;
constinit bool g_has_failed = false;

bool AllocationFails(std::string_view function) {
  if (!InClient()) return false;
  ++g_allocations;
  if (std::ranges::count(g_failing, g_allocations) == 0 || !RunningInput::Current()->MayInject())
    return false;
  const HarnessScope harness;
  g_has_failed = true;
  RunningInput::Current()->RecordFactOutsidePlan(
      "allocation " + std::to_string(g_allocations) + " in the program's own code failed; set " +
      SettingWithoutFaultKind(RunningInput::Current()->target(), CMAPSIM_ALLOCATIONS) +
      " to search without allocation failures");
  RunningInput::Current()->NoteInjection();
  g_host->lines()
      .Line(function)
      ->Field("nth", g_allocations)
      .Field("result", int64_t{-ENOMEM})
      .End();
  errno = ENOMEM;
  return true;
}

}  // namespace

// NOLINTBEGIN(bugprone-reserved-identifier): the linker chooses the names
extern "C" {
void* __wrap_malloc(size_t size) { return AllocationFails("malloc") ? nullptr : std::malloc(size); }
void* __wrap_calloc(size_t count, size_t size) {
  return AllocationFails("calloc") ? nullptr : std::calloc(count, size);
}
void* __wrap_realloc(void* block, size_t size) {
  return size > 0 && AllocationFails("realloc") ? nullptr : ProgramHeap::Reallocate(block, size);
}
void* __wrap_reallocarray(void* block, size_t count, size_t size) {
  if (!__builtin_mul_overflow(count, size, &size)) return __wrap_realloc(block, size);
  errno = ENOMEM;
  return nullptr;
}
char* __wrap_strdup(const char* text) { return AllocationFails("strdup") ? nullptr : strdup(text); }
char* __wrap_strndup(const char* text, size_t most) {
  return AllocationFails("strndup") ? nullptr : strndup(text, most);
}
void __wrap_free(void* block) { ProgramHeap::Free(block); }

// operator delete, with or without [], a size and an alignment.
// clang-format off
#define CMAPSIM_DELETES(each) \
  each(_ZdlPv) each(_ZdlPvm) each(_ZdlPvSt11align_val_t) each(_ZdlPvmSt11align_val_t) \
  each(_ZdaPv) each(_ZdaPvm) each(_ZdaPvSt11align_val_t) each(_ZdaPvmSt11align_val_t)
// clang-format on
#define CMAPSIM_WRAP_DELETE(name)                                               \
  void __wrap_##name(void* block, size_t second, size_t third) {                \
    static const auto real =                                                    \
        reinterpret_cast<decltype(&__wrap_##name)>(dlsym(RTLD_DEFAULT, #name)); \
    if (!ProgramHeap::Get().RetireIfLasting(block)) real(block, second, third); \
  }
CMAPSIM_DELETES(CMAPSIM_WRAP_DELETE)
}
// NOLINTEND(bugprone-reserved-identifier)

void WrapAllocations(const LoadedFile& file) {
#define CMAPSIM_WRAPPED(name) {#name, Address(&__wrap_##name)},
  file.Rebind({{"realloc", Address(&ProgramHeap::Reallocate)},
               {"free", Address(&ProgramHeap::Free)},
               CMAPSIM_DELETES(CMAPSIM_WRAPPED)},
              LoadedFile::Calls::kOwnToo);
  if (!IsOwnCode(file)) return;
  file.Rebind({CMAPSIM_WRAPPED(malloc) CMAPSIM_WRAPPED(calloc) CMAPSIM_WRAPPED(realloc)
                   CMAPSIM_WRAPPED(reallocarray) CMAPSIM_WRAPPED(strdup) CMAPSIM_WRAPPED(strndup)});
}

void BeginAllocations(std::span<const int64_t> failing) {
  g_failing = failing;
  g_allocations = 0;
  g_has_failed = false;
}

bool HasAllocationFailed() { return g_has_failed; }

}  // namespace fuzz
}  // namespace cmapsim
