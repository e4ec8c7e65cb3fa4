// Reads a command line, and carries out its command.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "tools/commands/core/command.h"

namespace cmapsim {
inline namespace tools {

// As AddCommands of tools/commands/commands.h.
using AddCommandsFn = std::vector<Command> (*)(CommandLine& line,
                                               const std::string& findings_directory,
                                               std::string_view word);

// Returns the exit status.
[[nodiscard]] int RunCommandLine(int argc, char** argv, AddCommandsFn add_commands);

}  // namespace tools
}  // namespace cmapsim
