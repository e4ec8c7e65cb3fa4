// Looks a path up in the table of mounts (shared/config.h). It makes no system call.
//
//   const auto found = FindMount(TheConfig().mounts, "/var/run/x");
//   found.mount->source == "/run";  found.rest == "/x";
#pragma once

#include <algorithm>
#include <span>
#include <string_view>

#include "sim/kernel/shared/config.h"
#include "sim/kernel/syscall.h"

namespace cmapsim {
inline namespace kernel {

[[nodiscard]] inline bool IsBelow(std::string_view name, std::string_view directory) {
  return name.starts_with(directory) &&
         (name.size() == directory.size() || name[directory.size()] == '/');
}

// An absolute name without "//", "." and "..", as if there were no symbolic links.
inline void Normalize(std::string_view name, Path& normal) {
  while (!name.empty()) {
    const size_t slash = std::min(name.find('/', 1), name.size());
    const std::string_view part = name.substr(1, slash - 1);
    name.remove_prefix(slash);
    if (part == "..") {
      normal.Cut(std::min(normal.view().rfind('/'), normal.size()));
    } else if (!part.empty() && part != ".") {
      normal << "/" << part;
    }
  }
}

struct FoundMount {
  const Mount* mount = nullptr;  // null: the path is the machine's
  std::string_view rest = {};    // of the path, after the mount's
};

[[nodiscard]] inline FoundMount FindMount(std::span<const Mount> mounts, std::string_view path) {
  for (const Mount& mount : mounts) {
    if (mount.kind == Mount::kNone) break;
    const std::string_view own = mount.path.view();
    const size_t at = mount.below_any_prefix ? path.find(own) : 0;
    if (at == path.npos) continue;
    const bool fits = mount.kind == Mount::kAlias    ? path == own
                      : mount.kind == Mount::kHidden ? path.starts_with(own)
                                                     : IsBelow(path.substr(at), own);
    if (fits) return {&mount, path.substr(at + own.size())};
  }
  return {};
}

}  // namespace kernel
}  // namespace cmapsim
