// A write to a shared mapping changes its file without any system call, so no watch sees it.
#pragma once

#include <vector>

#include "testing/fuzz/memory/snapshot.h"

namespace cmapsim {
inline namespace fuzz {

// Replaces each shared mapping of a real file, such as one of a constructor, by a private one.
// Returns the writable ones, to which MADV_DONTNEED gives the file's content back.
std::vector<Memory> MakeFileMappingsPrivate();

}  // namespace fuzz
}  // namespace cmapsim
