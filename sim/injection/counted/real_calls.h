// The C library's own functions for the rows of counted.inc.
//
//   Real().read(fd, out, size);     // Linux's read, whoever calls
#pragma once

#include "sim/injection/c_library.h"

namespace cmapsim {
inline namespace injection {

// A pointer to the C library's own function for each interposed call.
struct RealCalls {
#define COUNTED(how, name, ...) decltype(&::name) name = NextFunction{#name};
#include "sim/injection/counted/counted.inc"
#undef COUNTED
};

// The functions that bypass counting and faults. A driver's process replaces them (g_real_calls).
[[nodiscard]] inline const RealCalls& Real() { return RealOf<RealCalls>(); }

}  // namespace injection
}  // namespace cmapsim
