// The files of a checkpoint (checkpoint.h) that are open or mapped.
#pragma once

#include <cstdint>
#include <string_view>

#include "sim/kernel/checkpoint/image.h"

namespace cmapsim {
inline namespace kernel {

// Saves the files of the descriptors that the world has inherited. Call before saving any other.
void SaveGivenFiles();
// Null if the world has not inherited the file.
[[nodiscard]] SavedFile* FindGivenFile(uint64_t identity);
// `name` is what /proc has for the descriptor.
[[nodiscard]] SavedFile& SaveOpenFile(int fd, std::string_view name);
// Call after all open files are saved. `identity` and `name` are what /proc has for the region.
[[nodiscard]] SavedFile& SaveMappedFile(const SavedRegion& region, uint64_t identity,
                                        std::string_view name);

// Runs in the first process, before it forks the others.
void RestoreFiles();
// Returns a new descriptor.
[[nodiscard]] int OpenSavedFile(const SavedFile& file, int flags);
// Moves `fd` to a number from Image::first_spare on, where it collides with no saved descriptor.
[[nodiscard]] int MoveToSpare(long fd);

}  // namespace kernel
}  // namespace cmapsim
