// Writes the directory of a world into a file, and makes another directory from that. Owners,
// modes, times, links and holes stay. A socket comes back as a file that leads nowhere.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>

#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace world {

// From the file's offset on, and up to its end.
[[nodiscard]] ErrorOr<void> WriteArchive(const std::string& directory, int archive);

// The inode that each file has now, by the one that it had.
using NewInodes = std::map<uint64_t, uint64_t>;
// It does not move the file's offset, which other processes may share.
[[nodiscard]] ErrorOr<NewInodes> ReadArchive(int archive, off_t at, const std::string& directory);

// Visits the pages of a file below `end` that are not all zeros, neighbouring ones together.
[[nodiscard]] ErrorOr<void> ForEachData(int fd, off_t end,
                                        const std::function<void(off_t, std::string_view)>& visit);

}  // namespace world
}  // namespace cmapsim
