// The files of a checkpoint (checkpoint.h) that are open or mapped.
#pragma once

#include <cstdint>
#include <string_view>

#include "sim/world/kernel/checkpoint/image.h"

namespace cmapsim {
inline namespace kernel {

// Saves the files of the descriptors that the world has inherited. Call before saving any other.
void SaveGivenFiles();
// The saved entry of a file that the world has inherited, by its IdentityOf. Null for other files.
[[nodiscard]] SavedFile* FindGivenFile(uint64_t identity);
// Finds or adds the checkpoint's entry for the file behind `fd`. `name` is its link in /proc.
[[nodiscard]] SavedFile& SaveOpenFile(int fd, std::string_view name);
// Finds or adds the checkpoint's entry for the file that `region` maps. Call after all open files
// are saved. `identity` and `name` are what /proc has for the region.
[[nodiscard]] SavedFile& SaveMappedFile(const SavedRegion& region, uint64_t identity,
                                        std::string_view name);

// Recreates the saved files that have no name, and checks that the machine's are unchanged. Runs in
// the first process, before it forks the others.
void RestoreFiles();
// Opens a saved file in the restored world, and returns the new descriptor.
[[nodiscard]] int OpenSavedFile(const SavedFile& file, int flags);
// Moves `fd` to a number from Image::first_spare on, where it collides with no saved descriptor.
[[nodiscard]] int MoveToSpareDescriptor(long fd);

}  // namespace kernel
}  // namespace cmapsim
