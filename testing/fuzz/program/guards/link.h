// The check that a program's link has not hidden what cmapsim needs. cmapsim-cc leaves out the
// usual options that do so, but a linker script can do it too.
#pragma once

namespace cmapsim {
inline namespace fuzz {

// Refuses a program that does not export the functions of the sanitizer.
void RequireExports(bool is_fuzzer);

}  // namespace fuzz
}  // namespace cmapsim
