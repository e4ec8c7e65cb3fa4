// Loads the libraries of a build of corosync, which may have been made with ASan or UBSan.
//
// A sanitizer's runtime that is loaded so late replaces no function of the C library, so faults are
// injected as usual. ASan then checks only the library's own accesses to its stack and globals. So
// the string functions of the library and of libqb are bound to ASan's, and the workers' allocators
// mark their blocks in ASan's shadow memory.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace client {

// As dlopen. The process needs the variables of sim/world/corosync/build_environment.h.
[[nodiscard]] ErrorOr<void*> OpenLibraryOfBuild(const std::string& name);

// Tells whether the file with this path is the runtime of a sanitizer.
[[nodiscard]] bool IsSanitizerRuntime(std::string_view path);
// Tells whether this process has loaded ASan, whose shadow memory is larger than any limit.
[[nodiscard]] bool HasAddressSanitizer();

using CopyFunction = void* (*)(void*, const void*, size_t);
// ASan's memmove, for a worker that defines memcpy itself. Null unless a library has loaded ASan.
// Without it, the functions below must not be called.
[[gnu::visibility("hidden")]] inline constinit CopyFunction g_memmove_of_asan = nullptr;
[[nodiscard]] inline bool MarksShadow() { return g_memmove_of_asan != nullptr; }

// Makes ASan report accesses to the `before` bytes before a new block, and to those from its end up
// to `capacity`. The block must have no marks. All addresses and numbers but `size` are multiples
// of 8.
void MarkAllocated(const void* block, size_t size, size_t capacity, size_t before);
// Makes ASan report accesses to a freed block.
void MarkFreed(const void* block, size_t size);
[[nodiscard]] bool IsMarkedFreed(const void* block);
// Removes all marks, also those that abandoned frames have left on a stack.
void Unmark(const void* begin, size_t size);

}  // namespace client
}  // namespace cmapsim
