// The subcommands. AddCheck adds `cmapsim check` and its options to the command line, and so on.
// Each returns a Command, whose function carries it out and gives the exit status.
//
//   CommandLine line(description, "cmapsim");
//   std::vector<Command> commands = {AddReplay(line), AddRun(line), AddExplain(line)};
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "tools/commands/core/command.h"

namespace cmapsim {
inline namespace tools {

// `findings_directory`: where the plans of findings are written.
[[nodiscard]] Command AddCheck(CommandLine& line, const std::string& findings_directory);
[[nodiscard]] Command AddCluster(CommandLine& line, const std::string& findings_directory);
[[nodiscard]] Command AddCompare(CommandLine& line, const std::string& findings_directory);
[[nodiscard]] Command AddReport(CommandLine& line, const std::string& findings_directory);
[[nodiscard]] Command AddReplay(CommandLine& line);
[[nodiscard]] Command AddDriverTest(CommandLine& line);
[[nodiscard]] Command AddExplain(CommandLine& line);
[[nodiscard]] Command AddRun(CommandLine& line);
[[nodiscard]] Command AddSweep(CommandLine& line, const std::string& findings_directory);
[[nodiscard]] Command AddShrink(CommandLine& line);
[[nodiscard]] Command AddFuzz(CommandLine& line, const std::string& findings_directory);
[[nodiscard]] Command AddServe(CommandLine& line);

// Adds all subcommands, or only the one that `word` names: the options of all take longer to make
// than a short run takes.
[[nodiscard]] std::vector<Command> AddCommands(CommandLine& line,
                                               const std::string& findings_directory,
                                               std::string_view word = {});

}  // namespace tools
}  // namespace cmapsim
