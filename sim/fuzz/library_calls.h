// Stands between the client and its libraries. It writes the calls of libcmap to the trace, as a
// world does for a program, and it avoids the defects with which libcmap, libqb or GLib
// would crash whatever the client does (docs/guides/fuzzing.md).
#pragma once

#include <vector>

#include "sim/fuzz/loaded_file.h"

namespace cmapsim {
inline namespace fuzz {

// Call this when the program is loaded.
void WrapLibraryCalls(const std::vector<LoadedFile>& files);
// Whether libcmap was among these files.
[[nodiscard]] bool WrapsLibcmap();
// Whether GLib has opened the eventfd of a GMainContext in this input, and not closed it.
[[nodiscard]] bool HasOpenMainContext();
// Numbers handles from 1 again, and calls from `first_call`.
void BeginLibraryCalls(int64_t first_call);

}  // namespace fuzz
}  // namespace cmapsim
