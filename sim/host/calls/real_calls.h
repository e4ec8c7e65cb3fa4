// The C library's own functions for the rows of interposed.inc.
//
//   Real().read(fd, out, size);     // the kernel's read, whoever calls
#pragma once

#include "sim/calls/c_library.h"

namespace cmapsim {
inline namespace host {

struct LibraryCalls {
#define INTERPOSED(how, name, ...) decltype(&::name) name = NextFunction{#name};
#include "sim/host/calls/interposed.inc"
#undef INTERPOSED
};

[[nodiscard]] inline const LibraryCalls& Real() { return RealOf<LibraryCalls>(); }

}  // namespace host
}  // namespace cmapsim
