// Lazy zeros: a large calloc, or memset with 0, gives its pages back to Linux and writes nothing.
//
// libqb clears 3 MiB for each connection, and knet 2 MiB for each other node. Both use a few pages
// of it. So without this the memory of a world grows as the square of its nodes.
//
// The kernel puts its own functions in the table of each library, when the dynamic linker has
// filled that and is about to protect it. A preloaded library would cost the program calls, and so
// virtual time. Libraries that are bound lazily keep their functions, and so do those that have a
// sanitizer's. All this needs WorldConfig::lazy_zeros.
#pragma once

#include <cstdint>

namespace cmapsim {
inline namespace kernel {

// A program or a library was mapped here, beginning with its header.
void NoteLoadedObject(uint64_t begin, uint64_t size);
// Before mprotect makes this address read-only: patches the library that it belongs to, if any.
void BindLazyZeros(uint64_t address);

}  // namespace kernel
}  // namespace cmapsim
