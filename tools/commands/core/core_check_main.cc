// The command with nothing but `check` of a library. It builds much sooner than the whole command,
// so tools/run uses it where it is enough.

#include <string>
#include <string_view>
#include <vector>

#include "tools/commands/core/check_command.h"
#include "tools/commands/core/start/command_main.h"

namespace cmapsim {
inline namespace tools {
namespace {

auto ErrorOfMissingPart(const std::string& option) {
  return Error(option +
               ": not supported by this partial build of cmapsim; use tools/check or the full "
               "cmapsim command");
}

std::vector<Command> AddOnlyCheckCommand(CommandLine& line, const std::string& findings_directory,
                                         std::string_view /*word*/) {
  const CheckExtensions none = {
      .add_cluster_rules = [](CommandLine&) {},
      .check_clusters = [](SearchOptions&, const std::string&) -> ErrorOr<int> {
        return ErrorOfMissingPart("--cluster");
      },
      .comparison_with_old_results = [](const SearchOptions&) -> ErrorOr<CompareCheck> {
        return ErrorOfMissingPart("--baseline");
      }};
  return {AddCheck(line, findings_directory, none)};
}

}  // namespace
}  // namespace tools
}  // namespace cmapsim

int main(int argc, char** argv) {
  return cmapsim::RunCommandLine(argc, argv, &cmapsim::AddOnlyCheckCommand);
}
