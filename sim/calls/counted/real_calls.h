// The C library's own functions for the rows of counted.inc.
//
//   Real().read(fd, out, size);     // the kernel's read, whoever calls
#pragma once

#include "sim/calls/c_library.h"

namespace cmapsim {
inline namespace calls {

struct RealCalls {
#define COUNTED(how, name, ...) decltype(&::name) name = NextFunction{#name};
#include "sim/calls/counted/counted.inc"
#undef COUNTED
};

// A driver's process puts others in their place (g_real_calls).
[[nodiscard]] inline const RealCalls& Real() { return RealOf<RealCalls>(); }

}  // namespace calls
}  // namespace cmapsim
