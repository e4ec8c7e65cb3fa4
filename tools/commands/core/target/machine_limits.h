// Compares the limits of this process (ulimit) with what a target needs.
//
//   if (auto enough = CheckLimits(); !enough) return FailWith(enough.error());   // before any case
//
// Without this check, a low limit would make the target crash in the middle of a case.
#pragma once

#include <string>

#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace tools {

// Raises the soft limits that are too low, for this process and its children. The error names the
// limit, its value, the least value, and the ulimit that sets it.
[[nodiscard]] ErrorOr<void> CheckLimits();

}  // namespace tools
}  // namespace cmapsim
