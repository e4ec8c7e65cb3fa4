// Shortens the paths on a screen.
//
//   WithPathsFrom("/home/ann", "--library=/home/ann/lib/a.so /home/ann/a")
//       // "--library=lib/a.so ./a"
#pragma once

#include <string>
#include <string_view>

namespace cmapsim {
inline namespace report {

// Makes each path below the directory relative to it. Within a shell's quotes, which may hold a
// command of the user, only a path at their beginning changes. An empty directory changes nothing.
[[nodiscard]] std::string WithPathsFrom(const std::string& directory, std::string_view text);

// Empty: it has been removed.
[[nodiscard]] std::string WorkingDirectory();

}  // namespace report
}  // namespace cmapsim
