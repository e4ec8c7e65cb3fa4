// Finds out where the library or the daemon of a target crashes in a plan, and where a library
// needs a world.
#pragma once

#include <string>
#include <vector>

#include "conformance/targets/worker_target.h"

namespace cmapsim {
inline namespace debug {

// Runs the plan, and if something crashes, once more to see where. Returns a sanitizer's report, or
// else a line for each of their own frames. Empty: nothing crashes, or the target does not show its stack.
[[nodiscard]] std::vector<std::string> CrashStackOf(Target& target, const Plan& plan);

}  // namespace debug
}  // namespace cmapsim
