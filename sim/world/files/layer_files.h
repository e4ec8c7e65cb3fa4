// The layer (sim/world/kernel/files/layer.h) of a program's world, from outside, after a run.
//
//   ReadWhole(PathAfterRun(host.facts().directory, "/home/me/state"));
#pragma once

#include <string>

#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace world {

// Where the file is that the program has left under this path. Empty: it has removed it.
// `directory` is the world's.
[[nodiscard]] std::string PathAfterRun(const std::string& directory, const std::string& path);

// Hard-links the files of the world's directory `from` into `to`, that of a world without files
// yet. Those of /dev/shm are left out.
[[nodiscard]] ErrorOr<void> LinkFiles(const std::string& from, const std::string& to);

}  // namespace world
}  // namespace cmapsim
