// --gdb for a library's plan: on the virtual host, or against a real service in a world.
#pragma once

#include <string>

#include "conformance/targets/target.h"

namespace cmapsim {
inline namespace tools {

// Runs the plan and opens gdb at `place`, the value of --gdb. Returns the trace of the last run.
[[nodiscard]] ErrorOr<std::string> RunPlanInGdb(Target& target, const Plan& plan, TraceLevel level,
                                                const std::string& place);

}  // namespace tools
}  // namespace cmapsim
