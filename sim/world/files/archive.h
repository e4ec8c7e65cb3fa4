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

// Writes the tree `directory` to the descriptor `archive`, from its offset on. The archive extends
// to the end of that file.
[[nodiscard]] ErrorOr<void> WriteArchive(const std::string& directory, int archive);

// The inode that each file has now, by the one that it had.
using NewInodes = std::map<uint64_t, uint64_t>;
// Unpacks the archive that begins at the offset `at` into `directory`. It does not move the file's
// offset, which other processes may share.
[[nodiscard]] ErrorOr<NewInodes> ReadArchive(int archive, off_t at, const std::string& directory);

// Calls `visit(offset, bytes)` for each run of pages below `end` of a file that are not all zeros.
[[nodiscard]] ErrorOr<void> ForEachData(int fd, off_t end,
                                        const std::function<void(off_t, std::string_view)>& visit);

}  // namespace world
}  // namespace cmapsim
