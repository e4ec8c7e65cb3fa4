// The paths on which calls are counted: /dev/shm with libqb's files, and the directory of the file
// that would make libqb use sockets in the file system. The virtual host has them for itself.
//
//   VirtualPath path;
//   if (path.Append(directory) && path.Append("qb-request-cmap-data") && path.IsVirtual()) ...
//
// Paths are resolved as text: this removes ".", ".." and repeated slashes. The virtual host has no
// links.
#pragma once

#include <climits>
#include <cstddef>
#include <string_view>

namespace cmapsim {
inline namespace injection {

// A normalised absolute path. It allocates nothing, because it is made while client code runs.
struct VirtualPath {
  VirtualPath() { text[0] = '\0'; }  // clears only one byte: this runs at each call on a path

  char text[PATH_MAX];
  size_t size = 0;
  bool as_directory = false;  // the path ended with a slash
  bool ends_in_dot = false;

  [[nodiscard]] std::string_view view() const { return {text, size}; }
  // Returns false if the path becomes too long.
  [[nodiscard]] bool Append(std::string_view more);
  [[nodiscard]] bool IsVirtual() const {
    const std::string_view path = view();
    return path == "/dev/shm" || path.starts_with("/dev/shm/qb-") ||
           path.starts_with("/etc/libqb/");
  }
};

// Whether the path is null, or an array in a struct at null. Linux fails such a call with EFAULT,
// and libqb relies on that when it cleans up a ring that it could not create.
[[nodiscard]] bool IsNullPath(const char* path);
// Whether the path is null or "". With AT_EMPTY_PATH such a path stands for the descriptor itself.
[[nodiscard]] bool IsEmptyPath(const char* path);

}  // namespace injection
}  // namespace cmapsim
