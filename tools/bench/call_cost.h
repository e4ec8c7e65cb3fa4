// Compares calls of client code on the virtual host, none of them faulted, with the C library's own
// calls, in one run. The difference is the cost of interposing.
//
//   PrintCallCosts();
//
//   interposed poll, timeout 0: 23 ns, the C library's own 1276 ns: -1253 ns, ...
#pragma once

#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace tools {

// Measures the calls, and prints a line for each.
[[nodiscard]] ErrorOr<void> PrintCallCosts();

}  // namespace tools
}  // namespace cmapsim
