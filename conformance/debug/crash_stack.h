// Finds out where the library or the daemon of a target crashes in a plan, and where a library
// needs a world.
#pragma once

#include <string>
#include <vector>

#include "conformance/targets/worker_target.h"

namespace cmapsim {
inline namespace debug {

// Runs the plan, and if something crashes, once more to see where. Returns a sanitizer's report, or
// else a line for each of their own frames. Empty: nothing crashes, or the target does not show its
// stack.
[[nodiscard]] std::vector<std::string> CrashStackOf(Target& target, const Plan& plan);

// Runs a plan that needs a world on the virtual host, and says where it ends there: "dup, called by
// connect at client.c:19". Empty: that is not known.
[[nodiscard]] std::string CallThatNeedsWorld(WorkerTarget& target, const Plan& plan);

}  // namespace debug
}  // namespace cmapsim
