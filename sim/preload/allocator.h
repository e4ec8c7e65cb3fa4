// Injects allocation faults into a program whose malloc is not this library's.
//
// gcc's sanitizers have their malloc in a shared library, which must be loaded before this one. The
// program and its libraries import that function, so their imports are bound to wrappers. clang's
// sanitizers are linked into the program, whose calls of its own malloc cannot be intercepted.
#pragma once

namespace cmapsim {
inline namespace preload {

// Whether the program itself defines malloc. No allocation fault can then be injected.
[[nodiscard]] bool HasOwnAllocator();

// Counts the allocations of the files that are loaded now, if malloc is in an earlier library.
void InterceptImportedAllocator();

}  // namespace preload
}  // namespace cmapsim
