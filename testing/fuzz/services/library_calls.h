// Stands between the client and its libraries. It binds the wrapper of library calls
// (sim/runtime/calls/wrapper.h), and it avoids the defects with which libcmap, libqb or GLib
// would crash whatever the client does (docs/reference/fuzzing.md).
#pragma once

#include <vector>

#include "sim/runtime/calls/handle_record.h"
#include "sim/runtime/elf/loaded_file.h"

namespace cmapsim {
inline namespace fuzz {

// Redirects the imports of these files to the wrappers. Call this when the program is loaded.
void WrapLibraryCalls(const std::vector<LoadedFile>& files);
// Lets GLib do now what it does only once in a process or thread, so that no input's trace has it.
// Call this in each thread that outlasts an input.
void PrepareThreadForLibraries();
// How often the client has called the wrappers of libcmap in this input.
[[nodiscard]] int64_t CountLibcmapCalls();
[[nodiscard]] HandleRecord& HandlesOfInput();
// Notes a pointer of the client that cmapsim keeps in place of a library, so that it is not lost.
void AddLeakCheckRoot(const void* pointer);
[[nodiscard]] Memory LeakCheckRoots();
// Whether GLib has opened the eventfd of a GMainContext in this input, and not closed it.
[[nodiscard]] bool HasOpenMainContext();
// Resets the wrappers for a new input: the trace numbers handles from 1, calls from `first_call`.
void BeginLibraryCalls(int64_t first_call);

}  // namespace fuzz
}  // namespace cmapsim
