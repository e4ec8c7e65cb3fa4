// Maps the kernel into this process, so that a world can adopt it (sim/world/kernel/adoption.h).
#pragma once

#include <string>

#include "sim/core/error_or.h"
#include "sim/world/kernel/shared/adopted_process.h"

namespace cmapsim {
inline namespace world {

// Maps the kernel's ELF file, unless this process has it already, perhaps from its parent.
[[nodiscard]] ErrorOr<void> MapKernel(const std::string& path);
// Calls the mapped kernel, so that this process enters or leaves its world. Returns 0 or -errno.
[[nodiscard]] long CallKernelForAdoption(Visit visit);

}  // namespace world
}  // namespace cmapsim
