// Runs LeakSanitizer for a search, whose runs have leak_check_at_exit=0. The sanitizer's own check
// would replace the program's exit status, drop its buffered output, and write to a standard error
// that the judges read as the program's.
//
//   WriteLeaks(write);    // "leaked 24 1\t0x11a9 /path/program\t0x12c0 /path/program\n"
#pragma once

#include <string_view>

namespace cmapsim {
inline namespace preload {

// Calls `write` with a line for each leak: its bytes, its blocks, and the stack of its allocation
// without the sanitizer and cmapsim. Does nothing in a program without the sanitizer.
void WriteLeaks(void (*write)(std::string_view line));

// With a sanitizer, replaces the string by a copy. The sanitizer follows frame pointers, which
// libcmap does not have, so only for the copy does it find the caller of cmap_get_string.
void ReallocateForSanitizer(char*& text);

}  // namespace preload
}  // namespace cmapsim
