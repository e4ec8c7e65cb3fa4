#include "sim/preload/allocator.h"

#include <dlfcn.h>
#include <link.h>
#include <pthread.h>
#include <sys/auxv.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstddef>
#include <cstdint>
#include <iterator>
#include <new>
#include <string_view>
#include <utility>

#include "sim/injection/caller.h"
#include "sim/injection/counted/live_client.h"
#include "sim/plan/client/build_library.h"
#include "sim/plan/host_calls.h"
#include "sim/runtime/elf/loaded_file.h"

namespace cmapsim {
inline namespace preload {
namespace {

enum class AllocationFailure : uint8_t { kReturnsNull, kReturnsError, kThrows };

// A function that an allocator may define. It counts as the call that the usual function makes.
struct AllocatorRow {
  const char* name;
  LibcCall call;
  AllocationFailure failure = AllocationFailure::kReturnsNull;
};
constexpr AllocatorRow kAllocatorRows[] = {
    {"malloc", LibcCall::malloc},
    {"calloc", LibcCall::calloc},
    {"realloc", LibcCall::realloc},
    {"reallocarray", LibcCall::realloc},
    {"strdup", LibcCall::malloc},
    {"__strdup", LibcCall::malloc},
    {"strndup", LibcCall::malloc},
    {"__strndup", LibcCall::malloc},
    {"memalign", LibcCall::posix_memalign},
    {"aligned_alloc", LibcCall::posix_memalign},
    {"posix_memalign", LibcCall::posix_memalign, AllocationFailure::kReturnsError},
    {"_Znwm", LibcCall::malloc, AllocationFailure::kThrows},
    {"_Znam", LibcCall::malloc, AllocationFailure::kThrows},
    {"_ZnwmRKSt9nothrow_t", LibcCall::malloc},
    {"_ZnamRKSt9nothrow_t", LibcCall::malloc},
};
constexpr size_t kAllocatorRowCount = std::size(kAllocatorRows);

// On x86-64, this type passes the arguments and the result of each of these functions.
using AllocatorFunction = uintptr_t (*)(uintptr_t, uintptr_t, uintptr_t);
// Null: the allocator's library does not define the function.
std::array<AllocatorFunction, kAllocatorRowCount> g_allocator_functions = {};

// As operator new, but with the program's C++ library. Returns if the allocation is to be repeated.
void CallNewHandlerOrThrow() {
  const auto function = [](const char* name) {
    const HarnessScope harness;
    return dlsym(RTLD_DEFAULT, name);
  };
  const auto get = reinterpret_cast<std::new_handler (*)()>(function("_ZSt15get_new_handlerv"));
  if (get != nullptr && get() != nullptr) return get()();
  const auto raise = reinterpret_cast<void (*)()>(function("_ZSt17__throw_bad_allocv"));
  if (raise == nullptr) throw std::bad_alloc();
  raise();
}

[[gnu::noinline]] bool FailsAllocation(const AllocatorRow& row) {
  while (InClient() && CountRealCall(row.call).error != 0) {
    errno = ENOMEM;
    if (row.failure != AllocationFailure::kThrows) return true;
    CallNewHandlerOrThrow();
  }
  return false;
}

// It ends with a tail call, so that it stays out of the stacks that a sanitizer records.
template <size_t kRow>
uintptr_t AllocateOrFail(uintptr_t first, uintptr_t second, uintptr_t third) {
  constexpr const AllocatorRow& kOwn = kAllocatorRows[kRow];
  if (FailsAllocation(kOwn)) return kOwn.failure == AllocationFailure::kReturnsError ? ENOMEM : 0;
  return g_allocator_functions[kRow](first, second, third);
}

constexpr auto kAllocatorWrappers = []<size_t... kRows>(std::index_sequence<kRows...>) {
  return std::array<AllocatorFunction, kAllocatorRowCount>{&AllocateOrFail<kRows>...};
}
(std::make_index_sequence<kAllocatorRowCount>());

// A sanitizer calls this in each new thread. It allocates, and the sanitizer aborts if it fails.
int GetThreadAttributesAsHarness(pthread_t thread, pthread_attr_t* attributes) {
  const HarnessScope harness;
  return pthread_getattr_np(thread, attributes);
}

const link_map* LoadedFileAt(const void* address) {
  Dl_info unused = {};
  void* file = nullptr;
  return dladdr1(address, &unused, &file, RTLD_DL_LINKMAP) == 0 ? nullptr
                                                                : static_cast<link_map*>(file);
}

// If a program that is not position-independent takes the address of an imported function, dlsym
// returns the program's stub for it.
bool IsStubOfImport(const void* function) {
  Dl_info unused = {};
  void* symbol = nullptr;
  return dladdr1(function, &unused, &symbol, RTLD_DL_SYMENT) != 0 && symbol != nullptr &&
         static_cast<const ElfW(Sym)*>(symbol)->st_shndx == SHN_UNDEF;
}

// The function that a call of this name reaches.
void* FirstDefinitionOf(const char* name) {
  void* const found = dlsym(RTLD_DEFAULT, name);
  if (found == nullptr || !IsStubOfImport(found)) return found;
  for (const link_map* file = LoadedFileAt(found)->l_next; file != nullptr; file = file->l_next) {
    void* const library = dlopen(file->l_name, RTLD_LAZY | RTLD_NOLOAD);
    if (library == nullptr) continue;
    void* const function = dlsym(library, name);
    dlclose(library);
    if (LoadedFileAt(function) == file) return function;
  }
  return nullptr;
}

void* WrapIfOfAllocator(std::string_view name, void* function) {
  for (size_t i = 0; i < kAllocatorRowCount; ++i) {
    if (name == kAllocatorRows[i].name && g_allocator_functions[i] != nullptr)
      return reinterpret_cast<void*>(kAllocatorWrappers[i]);
  }
  return function;
}

void* WrapIfAllocatesForSanitizer(std::string_view name, void* function) {
  return name == "pthread_getattr_np" ? reinterpret_cast<void*>(&GetThreadAttributesAsHarness)
                                      : function;
}

}  // namespace

bool HasOwnAllocator() {
  const link_map* const file = LoadedFileAt(FirstDefinitionOf("malloc"));
  return file != nullptr && file->l_prev == nullptr;
}

void InterceptImportedAllocator() {
  const link_map* const allocator = LoadedFileAt(FirstDefinitionOf("malloc"));
  const link_map* const own = LoadedFileAt(&g_allocator_functions);
  if (allocator == nullptr || allocator == own || allocator->l_prev == nullptr) return;
  // Leave the other functions alone: they call malloc, and would be counted twice.
  for (size_t i = 0; i < kAllocatorRowCount; ++i) {
    void* const function = FirstDefinitionOf(kAllocatorRows[i].name);
    if (LoadedFileAt(function) == allocator)
      g_allocator_functions[i] = reinterpret_cast<AllocatorFunction>(function);
  }
  for (const LoadedFile& file : LoadedFile::All()) {
    if (file.base() == own->l_addr || file.base() == getauxval(AT_BASE)) continue;
    const bool is_runtime = file.base() == allocator->l_addr || IsSanitizerRuntime(file.path());
    file.RebindEach(is_runtime ? &WrapIfAllocatesForSanitizer : &WrapIfOfAllocator);
  }
}

}  // namespace preload
}  // namespace cmapsim
