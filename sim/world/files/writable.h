// The directories of the machine that runs really write to, though they have a layer: --writable.
// They are the same for all worlds of a command, also for those of its workers.
#pragma once

#include <string>
#include <vector>

#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace world {

// At first those that the parent has given this process by WritableVariable.
[[nodiscard]] std::vector<std::string>& WritableDirectories();
[[nodiscard]] ErrorOr<void> CheckWritable();

// "NAME=value", for the environment of a worker.
[[nodiscard]] std::string WritableVariable();
// As options of a printed command, each after a blank.
[[nodiscard]] std::string WritableWords();

}  // namespace world
}  // namespace cmapsim
