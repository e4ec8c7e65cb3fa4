// Files in /proc with process numbers, or values that would not repeat. ps and pidof read them.
//
// They show a CPU time of 0, and count every accessible page as resident.
#pragma once

#include <string_view>

namespace cmapsim {
inline namespace kernel {

// Opens the world's version of such a file, or of one of machine_files.h. `name` is Linux's.
// Returns a descriptor, -errno, or 0 for any other file.
[[nodiscard]] long OpenProcFile(std::string_view name);

}  // namespace kernel
}  // namespace cmapsim
