// Files in /proc that have numbers of processes, or what is chance: ps, pgrep and pidof read them.
#pragma once

#include <string_view>

namespace cmapsim {
inline namespace kernel {

// Opens such a file with what the world's programs see, or one of machine_files.h. `name` is
// Linux's. 0: it is another.
[[nodiscard]] long OpenProcFile(std::string_view name);

}  // namespace kernel
}  // namespace cmapsim
