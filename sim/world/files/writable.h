// The directories of the machine that runs really write to, though they have a layer: --writable.
// They are the same for all worlds of a command, also for those of its workers.
#pragma once

#include <string>
#include <vector>

#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace world {

// This process's list of them. It begins with those that the parent has passed by WritableVariable.
[[nodiscard]] std::vector<std::string>& WritableDirectories();
// Fails unless each of these paths is an existing directory.
[[nodiscard]] ErrorOr<void> CheckWritable();

// The list as an environment variable, "NAME=value", for a worker.
[[nodiscard]] std::string WritableVariable();
// The list as " --writable=PATH" options, for a command line that is printed.
[[nodiscard]] std::string WritableWords();

}  // namespace world
}  // namespace cmapsim
