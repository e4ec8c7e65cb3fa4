// Turns a WorldSpec into the data that the kernel reads: a scheduling policy, mounts, nodes and
// limits. Only this and mounts.h know how the kinds of worlds differ for the kernel.
#pragma once

#include "sim/core/error_or.h"
#include "sim/world/kernel/shared/memory.h"
#include "sim/world/world_host.h"
#include "sim/world/world_spec.h"

namespace cmapsim {
inline namespace world {

[[nodiscard]] SchedulingPolicy PolicyOf(const WorldSpec& spec);

// Fills the memory of a new world, and writes the files of its nodes.
[[nodiscard]] ErrorOr<void> Configure(const WorldSpec& spec, const HostFacts& host,
                                      WorldMemory& memory);

// Whether files are written into the world's directory before its first process starts.
[[nodiscard]] bool HasInitialFiles(const WorldSpec& spec);

}  // namespace world
}  // namespace cmapsim
