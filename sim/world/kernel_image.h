// Maps the kernel into this process, so that a world can adopt it (sim/kernel/adoption.h).
#pragma once

#include <string>

#include "sim/core/error_or.h"
#include "sim/kernel/shared/adopted_process.h"

namespace cmapsim {
inline namespace world {

// Once for a process and its children.
[[nodiscard]] ErrorOr<void> MapKernel(const std::string& path);
// Calls the kernel that is mapped. Returns 0 or -errno.
[[nodiscard]] long VisitKernel(Visit visit);

}  // namespace world
}  // namespace cmapsim
