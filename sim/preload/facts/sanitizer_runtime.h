// Recognises the code of a sanitizer's runtime, in a shared library or linked into the program.
#pragma once

namespace cmapsim {
inline namespace preload {

// This includes the interceptors, through which the program's own calls pass.
[[nodiscard]] bool IsInSanitizer(const char* instruction);

}  // namespace preload
}  // namespace cmapsim
