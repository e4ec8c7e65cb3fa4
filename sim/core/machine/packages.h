// Finds the Debian package that has installed a file.
//
//   PackageOf("/usr/lib/x86_64-linux-gnu/libcmap.so.4") == "libcmap4:amd64"
#pragma once

#include <string>

namespace cmapsim {
inline namespace core {

// Returns the name as dpkg-query takes it. Empty: no package has the file, or there is no dpkg.
[[nodiscard]] std::string PackageOf(const std::string& path);

}  // namespace core
}  // namespace cmapsim
