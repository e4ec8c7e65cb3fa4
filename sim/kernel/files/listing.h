// Lists a directory that has entries of the machine and of a layer (layer.h).
#pragma once

#include "sim/kernel/calls/calls.h"

namespace cmapsim {
inline namespace kernel {

// As getdents64(2). Any other directory is left to Linux.
[[nodiscard]] long ListWithLayer(const Call& call);

}  // namespace kernel
}  // namespace cmapsim
