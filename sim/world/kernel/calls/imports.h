// Replaces functions that libraries import: memset and calloc (zeros.h), libqb's spin lock, and
// the requests of libcpg.
//
// The kernel puts its own functions in the table of each library, when the dynamic linker has
// filled that and is about to protect it. A preloaded library would cost the program calls, and so
// virtual time. All this needs WorldConfig::lazy_zeros.
#pragma once

#include <cstdint>

namespace cmapsim {
inline namespace kernel {

// Records where an ELF program or library was mapped, so that ReplaceImports can find it.
void NoteLoadedObject(uint64_t begin, uint64_t size);
// Before mprotect makes this address read-only: patches the library that it belongs to, if any.
void ReplaceImports(uint64_t address);

}  // namespace kernel
}  // namespace cmapsim
