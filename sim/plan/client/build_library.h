// Loads the libraries of a build of corosync, which may have been made with ASan or UBSan.
//
// A sanitizer's runtime that is loaded so late replaces no function of the C library. So faults are
// injected as usual, and ASan checks the stack and the globals of the library, but not the heap.
#pragma once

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

}  // namespace client
}  // namespace cmapsim
