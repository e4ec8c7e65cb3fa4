// Lazy zeros: a large calloc, or memset with 0, gives its pages back to Linux and writes nothing.
//
// libqb clears 3 MiB for each connection, and knet 2 MiB for each other node. Both use a few pages
// of it. So without this the memory of a world grows as the square of its nodes.
//
// Libraries that are bound lazily keep their functions, and so do those that have a sanitizer's.
#pragma once

#include <cstdint>
#include <string_view>

namespace cmapsim {
inline namespace kernel {

// Points `slot`, a library's import of `function`, to the lazy version if it is memset or calloc.
void BindLazyZeros(std::string_view function, uint64_t& slot);

}  // namespace kernel
}  // namespace cmapsim
