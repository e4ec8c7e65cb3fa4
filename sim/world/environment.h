// The environment of a program under `run`. It has the variables of --env, and none of the caller's
// that could make two runs differ.
//
//   const auto variable = ReadVariable("PCMK_debug=yes");    // or "PCMK_debug"
//   ProgramEnvironment({*variable});
#pragma once

#include <string>
#include <vector>

#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace world {

// Parses the text of an --env and returns "NAME=value".
[[nodiscard]] ErrorOr<std::string> ReadVariable(const std::string& text);

// The whole environment, as "NAME=value": fixed defaults, a few of the caller's variables such as
// PATH, and `added`. If a name comes twice, the last one counts.
[[nodiscard]] std::vector<std::string> ProgramEnvironment(const std::vector<std::string>& added);

}  // namespace world
}  // namespace cmapsim
