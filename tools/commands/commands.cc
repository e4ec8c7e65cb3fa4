#include "tools/commands/commands.h"

#include <algorithm>
#include <utility>

namespace cmapsim {
inline namespace tools {

std::vector<Command> AddCommands(CommandLine& line, const std::string& findings_directory,
                                 std::string_view word) {
  const std::string& findings = findings_directory;
  const std::pair<std::string_view, std::function<Command()>> all[] = {
      {"check", [&] { return AddCheck(line, findings); }},
      {"compare", [&] { return AddCompare(line, findings); }},
      {"report", [&] { return AddReport(line, findings); }},
      {"replay", [&] { return AddReplay(line); }},
      {"run", [&] { return AddRun(line); }},
      {"sweep", [&] { return AddSweep(line, findings); }},
      {"fuzz", [&] { return AddFuzz(line, findings); }},
      {"serve", [&] { return AddServe(line); }},
      {"shrink", [&] { return AddShrink(line); }},
      {"driver-test", [&] { return AddDriverTest(line); }},
      {"explain", [&] { return AddExplain(line); }},
      {"cluster", [&] { return AddCluster(line, findings); }},
  };
  const bool named = std::ranges::any_of(all, [&](const auto& one) { return one.first == word; });
  std::vector<Command> commands;
  for (const auto& [name, add] : all) {
    if (!named || name == word) commands.push_back(add());
  }
  return commands;
}

}  // namespace tools
}  // namespace cmapsim
