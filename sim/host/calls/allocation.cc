// Memory: client code allocates from the arena, and all other code from the C library. See
// interposed.inc.
//
// Under the address sanitizer this file defines nothing, because the process must use the
// sanitizer's malloc. Memory that a case leaks is then not freed.
#if !defined(__SANITIZE_ADDRESS__)
#include <cerrno>
#include <cstdint>
#include <cstring>

#include "sim/host/machine/virtual_host.h"
#include "sim/host/memory/arena.h"
#include "sim/host/memory/target_memory.h"
#include "sim/injection/c_library.h"
#include "sim/runtime/elf/loaded_file.h"

namespace cmapsim {
inline namespace host {
namespace {

void* SetErrnoIfNull(void* block) {
  if (block == nullptr) errno = ENOMEM;
  return block;
}

// Passes on the result of an allocation from the arena. If even a block of ordinary size did not
// fit, the client must be allocating without end, so the run ends as out of memory.
void* EndRunIfArenaIsExhausted(void* block, size_t size) {
  constexpr size_t kOrdinary = size_t{16} << 20;
  if (block == nullptr && size <= kOrdinary) {
    g_host->End(EndingKind::kCrash, "out-of-memory");
  }
  return SetErrnoIfNull(block);
}

// Counts an allocation of client code, and injects its faults. Returns whether it fails. The
// handler of an injected signal runs before the arena is touched, so that handler may allocate too.
bool InjectsAllocationFault(LibcCall id) {
  if (!InClient() || !g_host->injector().Count(id)) return false;
  const HarnessScope harness;
  const int client_errno = errno;
  InjectedFaults injected;
  g_host->InjectFaults(id, injected);
  if (injected.signal != 0) g_host->OnReturn();
  errno = client_errno;
  return injected.error != 0;
}

bool UsesArena() { return InClient() && TargetArena() != nullptr; }

// Whether the address is in the code or data of a loaded file, and so was never allocated.
bool IsInLoadedFile(const void* block) { return LoadedFile::Containing(block).has_value(); }

bool IsArenaBlock(const void* block) {
  return TargetArena() != nullptr && TargetArena()->Owns(block);
}

}  // namespace
}  // namespace host
}  // namespace cmapsim

using namespace cmapsim;  // NOLINT(google-build-using-namespace): the C library's names follow

extern "C" {

void* malloc(size_t size) noexcept {
  if (InjectsAllocationFault(LibcCall::malloc)) return SetErrnoIfNull(nullptr);
  if (!UsesArena()) return __libc_malloc(size);
  return EndRunIfArenaIsExhausted(TargetArena()->Allocate(size), size);
}

void* calloc(size_t count, size_t size) noexcept {
  if (InjectsAllocationFault(LibcCall::calloc)) return SetErrnoIfNull(nullptr);
  if (!UsesArena()) return __libc_calloc(count, size);
  size_t bytes = 0;
  if (__builtin_mul_overflow(count, size, &bytes)) return SetErrnoIfNull(nullptr);
  return EndRunIfArenaIsExhausted(TargetArena()->AllocateZeroed(bytes), bytes);
}

void free(void* block) noexcept {
  if (block == nullptr) return;
  if (IsArenaBlock(block)) return TargetArena()->Free(block);
  // Do not free memory that the target allocated while it was being loaded, because every case
  // starts from that state.
  if (!UsesArena()) return __libc_free(block);
  if (IsInLoadedFile(block)) AbortOnInvalidFree();
}

void* realloc(void* block, size_t size) noexcept {
  if (InjectsAllocationFault(LibcCall::realloc)) return SetErrnoIfNull(nullptr);
  if (IsArenaBlock(block)) return SetErrnoIfNull(TargetArena()->Reallocate(block, size));
  if (!UsesArena()) return __libc_realloc(block, size);
  void* fresh = TargetArena()->Allocate(size);
  if (fresh != nullptr && block != nullptr) {
    const size_t old = malloc_usable_size(block);
    std::memcpy(fresh, block, old < size ? old : size);
  }
  return SetErrnoIfNull(fresh);
}

void* memalign(size_t alignment, size_t size) noexcept {
  if (InjectsAllocationFault(LibcCall::posix_memalign)) return SetErrnoIfNull(nullptr);
  if (!UsesArena()) return __libc_memalign(alignment, size);
  return EndRunIfArenaIsExhausted(TargetArena()->Allocate(size, alignment), size);
}

size_t malloc_usable_size(void* block) noexcept {
  if (block == nullptr) return 0;
  if (IsArenaBlock(block)) return TargetArena()->SizeOf(block);
  // The C library stores the chunk's size before the block, with three bits of flags. The user
  // cannot use all of the chunk: one word is lost, or two if the chunk was mapped.
  const size_t chunk = static_cast<const size_t*>(block)[-1];
  return (chunk & ~size_t{7}) - ((chunk & 2) != 0 ? 2 : 1) * sizeof(size_t);
}

}  // extern "C"

#endif  // !defined(__SANITIZE_ADDRESS__)
