// The files that a program has below /run. They are in the world's folder, and end with it.
#pragma once

#include <string>

namespace cmapsim {
inline namespace programs {

// Returns their lines for ProgramOutcome::files. `folder`: that of a world whose run is over.
[[nodiscard]] std::string LinesBelowRun(const std::string& folder);

}  // namespace programs
}  // namespace cmapsim
