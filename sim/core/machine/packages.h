// Finds the Debian package that has installed a file.
//
//   PackageOf("/usr/lib/x86_64-linux-gnu/libcmap.so.4") == "libcmap4:amd64"
#pragma once

#include <string>
#include <string_view>

namespace cmapsim {
inline namespace core {

// Returns the name as dpkg-query takes it. Empty: no package has the file, or there is no dpkg.
[[nodiscard]] std::string PackageOf(const std::string& path);

// Returns the Debian version of a package that PackageOf has named. Empty: it is not installed.
[[nodiscard]] std::string VersionOfPackage(std::string_view package);

}  // namespace core
}  // namespace cmapsim
