// Reads what a world that has ended has left in its memory.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "sim/core/error_or.h"
#include "sim/world/kernel/shared/memory.h"
#include "sim/world/run_result.h"
#include "sim/world/world_spec.h"

namespace cmapsim {
inline namespace world {

// Returns the name of the system call with this number.
using CallNamer = std::string (*)(int number);

// Builds the result of the run. `status`: the program's, as from wait. `stopped`: the ending of a
// world that the outside has ended, or empty.
[[nodiscard]] ErrorOr<RunResult> ReadResult(const WorldMemory& world, const WorldSpec& spec,
                                            int status, const std::string& stopped, CallNamer name);
// Formats the log, a line for each system call. `bytes`: earlier LogRecords, from the log's file.
[[nodiscard]] std::string LogOf(const WorldMemory& world, std::string bytes, CallNamer name);

// The function of the C library that the thread is in, or else its system call.
[[nodiscard]] std::string NameOfCallOf(const Thread& thread);
// Whether a thread of the program waits for what others could do: an event, a signal, a request.
// One that waits for a lock, or for another's end, does not.
[[nodiscard]] bool IsIdle(const Thread& thread);

// A message that says why a world without a program has ended before its first process did.
[[nodiscard]] std::string WhyEnded(const WorldMemory& world);

// Explains why execve(2) failed for a file that exists and may be executed.
[[nodiscard]] std::string WhyNotExecuted(int error);

}  // namespace world
}  // namespace cmapsim
