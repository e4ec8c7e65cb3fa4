#include "sim/injection/virtual_path.h"

#include <cstdint>
#include <cstring>

namespace cmapsim {
inline namespace injection {
namespace {

// Whether the path is absolute and needs no resolving: a name follows each slash, and no name
// begins with a dot.
bool IsPlain(std::string_view path) {
  if (!path.starts_with('/')) return false;
  for (size_t slash = 0; slash != path.npos; slash = path.find('/', slash + 1)) {
    if (slash + 1 == path.size() || path[slash + 1] == '/' || path[slash + 1] == '.') return false;
  }
  return true;
}

}  // namespace

bool IsNullPath(const char* path) {
  constexpr uintptr_t kPage = 4096;
  return reinterpret_cast<uintptr_t>(path) < kPage;
}

bool IsEmptyPath(const char* path) { return IsNullPath(path) || path[0] == '\0'; }

bool VirtualPath::Append(std::string_view more) {
  if (size == 0 && IsPlain(more)) {
    if (more.size() >= sizeof text) return false;
    std::memcpy(text, more.data(), more.size());
    size = more.size();
    text[size] = '\0';
    return true;
  }
  as_directory = more.ends_with('/');
  ends_in_dot = more == "." || more.ends_with("/.");
  while (!more.empty()) {
    const size_t end = more.find('/');
    const std::string_view part = more.substr(0, end);
    more.remove_prefix(end == more.npos ? more.size() : end + 1);
    if (part.empty() || part == ".") continue;
    if (part == "..") {
      const size_t slash = view().rfind('/');
      size = slash == std::string_view::npos ? 0 : slash;
    } else {
      if (size + 1 + part.size() >= sizeof text) return false;
      text[size++] = '/';
      std::memcpy(text + size, part.data(), part.size());
      size += part.size();
    }
    text[size] = '\0';
  }
  return true;
}

}  // namespace injection
}  // namespace cmapsim
