// Which files a world has for itself, which are the machine's, and which of these it can change.
//
//   MountsOf({.entry = ClusterEntry(), .files = {.changes = FileSpec::kNodes}}, "/home/me");
#pragma once

#include <string>
#include <vector>

#include "sim/core/error_or.h"
#include "sim/world/kernel/shared/config.h"
#include "sim/world/world_spec.h"

namespace cmapsim {
inline namespace world {

// The world's mounts, in the order in which the kernel tries them. `directory`: the working one.
[[nodiscard]] ErrorOr<std::vector<Mount>> MountsOf(const WorldSpec& spec,
                                                   const std::string& directory);

// Whether a change of this file would reach the machine.
[[nodiscard]] bool IsMachinesToChange(const WorldSpec& spec, const std::string& path);

}  // namespace world
}  // namespace cmapsim
