// Why a world has ended, as the last line of a trace says it.
//
//   EndingOf(memory, memory.init.status, /*stalls=*/false, nullptr) == "deadlock poll"
#pragma once

#include <string>

#include "sim/core/error_or.h"
#include "sim/world/kernel/shared/memory.h"

namespace cmapsim {
inline namespace world {

// Returns the name of the system call with this number.
using CallNamer = std::string (*)(int number);

// The name of a system call that the kernel knows, or else its number.
[[nodiscard]] std::string NameOfKnownCall(int number);

// The text of the run's ending, such as "deadlock poll". `status` is the program's, as from wait.
// `stalls`: it is a stall if virtual time has come to its bound. Fails if the world could not do
// its part, such as a system call that it does not know: `name` names that one.
[[nodiscard]] ErrorOr<std::string> EndingOf(const WorldMemory& world, int status, bool stalls,
                                            CallNamer name);
// A message that says why a world without a program has ended before its first process did.
[[nodiscard]] std::string WhyEnded(const WorldMemory& world);

}  // namespace world
}  // namespace cmapsim
