// Reads a command line, and carries out its command.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "tools/commands/core/command.h"

namespace cmapsim {
inline namespace tools {

// A function that adds the subcommands to `line`, like AddCommands in tools/commands/commands.h.
using AddCommandsFn = std::vector<Command> (*)(CommandLine& line,
                                               const std::string& findings_directory,
                                               std::string_view word);

// Parses the arguments, runs the subcommand that they name, and returns the exit status.
[[nodiscard]] int RunCommandLine(int argc, char** argv, AddCommandsFn add_commands);

}  // namespace tools
}  // namespace cmapsim
