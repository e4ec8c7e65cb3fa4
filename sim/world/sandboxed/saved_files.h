// Undoes what a run of a search has done to the machine's files (sim/kernel/shared/saved_file.h).
//
//   MemoryFile saved("cmapsim-saved");       // the world has it as kSavedFd
//   if (HasSavedFiles(saved.fd())) restored = RestoreSavedFiles(saved.fd());
#pragma once

#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace world {

// Whether the program was about to change a file.
[[nodiscard]] bool HasSavedFiles(int saved);
// Empties `saved`. No process of the run may go on. The error names each file that could not be
// restored, and where its content is.
[[nodiscard]] ErrorOr<void> RestoreSavedFiles(int saved);

}  // namespace world
}  // namespace cmapsim
