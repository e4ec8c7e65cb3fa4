// What a user must do to get files and lines for a program or library.
#pragma once

#include <string>

namespace cmapsim {
inline namespace debug {

// A sentence that names the -dbgsym package, if the file is of a Debian package.
[[nodiscard]] std::string AdviceOnLines(const std::string& path);

}  // namespace debug
}  // namespace cmapsim
