// Looks a path up in the table of mounts (shared/config.h). It makes no system call.
//
//   MountOf(TheConfig().mounts, "/run/x").kind == Mount::kVolatile
#pragma once

#include <span>
#include <string_view>

#include "sim/world/kernel/shared/config.h"

namespace cmapsim {
inline namespace kernel {

// Whether the path `name` is `directory` itself, or lies below it.
[[nodiscard]] inline bool IsBelow(std::string_view name, std::string_view directory) {
  return name.starts_with(directory) &&
         (name.size() == directory.size() || name[directory.size()] == '/');
}

// The first mount that covers `path`, or else the machine's. `path` has no link, "." or "..".
[[nodiscard]] inline const Mount& MountOf(std::span<const Mount> mounts, std::string_view path) {
  static constexpr Mount kOfMachine = {Mount::kMachine, {}, {}};
  for (const Mount& mount : mounts) {
    if (mount.kind == Mount::kNone) break;
    // Compare bytes without measuring the row's length first, because most rows differ early.
    size_t same = 0;
    while (same < path.size() && mount.path.bytes[same] == path[same]) ++same;
    if (mount.path.bytes[same] != '\0') continue;
    if (mount.kind == Mount::kMachineFiles) {
      const bool ends_with_digit = !path.empty() && path.back() >= '0' && path.back() <= '9';
      if (mount.source.empty() ? ends_with_digit : path.ends_with(mount.source.view()))
        return mount;
      continue;
    }
    if (same == path.size() || path[same] == '/' || mount.kind == Mount::kHidden) return mount;
  }
  return kOfMachine;
}

}  // namespace kernel
}  // namespace cmapsim
