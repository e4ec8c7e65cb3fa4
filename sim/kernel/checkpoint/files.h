// The files of a checkpoint (checkpoint.h) that are open or mapped.
#pragma once

#include <cstdint>
#include <string_view>

#include "sim/kernel/checkpoint/image.h"

namespace cmapsim {
inline namespace kernel {

// Before all others: the descriptors that the world has inherited.
void SaveGivenFiles();
// Null: the file is not one of these.
[[nodiscard]] SavedFile* FindGivenFile(uint64_t identity);
// `name` is what /proc has for the descriptor.
[[nodiscard]] SavedFile& SaveOpenFile(int fd, std::string_view name);
// After those of all descriptors. `identity` and `name` are what /proc has for the region.
[[nodiscard]] SavedFile& SaveMappedFile(const SavedRegion& region, uint64_t identity,
                                        std::string_view name);

// In the first process, before it begins the others.
void RestoreFiles();
// Returns a new descriptor.
[[nodiscard]] int OpenSavedFile(const SavedFile& file, int flags);
// Closes it, and returns one from Image::first_spare on.
[[nodiscard]] int MoveToSpare(long fd);

}  // namespace kernel
}  // namespace cmapsim
