#include "conformance/cluster/run/node_environment.h"

#include <algorithm>
#include <filesystem>
#include <string_view>

#include "sim/core/lists.h"
#include "sim/core/process/process.h"
#include "sim/core/text.h"
#include "sim/world/corosync/build_environment.h"
#include "sim/world/environment.h"

namespace cmapsim {
inline namespace cluster {

namespace {

// The programs that services, agents and the rows of a table start by their names.
constexpr std::string_view kPacemakerPrograms[] = {
    "pacemakerd",     "attrd_updater", "cibadmin",   "crm_attribute", "crm_mon",
    "crm_resource",   "crm_simulate",  "crm_ticket", "sbd",           "corosync-qdevice",
    "corosync-qnetd", "certutil",      "pkill"};

// Whether the command is more than one call of a program of pacemaker.
bool MayStartOtherProgram(std::string_view command) {
  return !command.empty() && (command.find_first_of(";&|`$~\n") != command.npos ||
                              !IsListed(command.substr(0, command.find(' ')), kPacemakerPrograms));
}

bool HasOwnCommands(const ClusterPlan& plan) {
  return !plan.oracles.empty() || !plan.files.empty() ||
         std::ranges::any_of(plan.resources, &PlannedResource::is_real) ||
         std::ranges::any_of(plan.steps, &MayStartOtherProgram, &ClusterStep::command) ||
         plan.has_programs();
}

// Whether the first program of this name in the directories is the file `wanted`.
bool IsFirstMatchInPath(std::string_view directories, std::string_view name,
                        const std::string& wanted) {
  const auto first = FindInDirectories(name, directories);
  std::error_code error;
  return first && std::filesystem::equivalent(*first, wanted, error);
}

// Returns systemd's PATH, preceded by each directory of the caller's PATH that supplies a program
// of pacemaker which would otherwise be missing or a different file. These keep their order.
std::string PathForPacemaker() {
  std::string path;
  for (const std::string& directory : SplitWords(OwnVariable("PATH"), ":")) {
    const auto supplies = [&](std::string_view name) {
      const std::string program = (directory + "/").append(name);
      return FindInPath(std::string(name), "") == program &&
             !IsFirstMatchInPath(path + std::string(kPathOfSystemd), name, program);
    };
    if (std::ranges::any_of(kPacemakerPrograms, supplies)) path += directory + ":";
  }
  return path.append(kPathOfSystemd);
}

}  // namespace

std::vector<std::string> VariablesOfNodes(const ClusterPlan& plan, const CorosyncBuild& corosync,
                                          bool is_sanitized) {
  // Only a sanitized build gets cmapsim's options for sanitizers. With any other build they would
  // affect nothing but the user's programs.
  std::vector<std::string> own;
  if (is_sanitized) own = VariablesOfBuild(corosync.libraries, BuildUser::kNodes);
  if (!HasOwnCommands(plan))
    own.insert(own.end(), {"PATH=" + PathForPacemaker(), "HOME=/nonexistent"});
  std::vector<std::string> variables = ProgramEnvironment(own);
  std::erase_if(variables, [](const std::string& variable) {
    return variable.starts_with("LD_LIBRARY_PATH=");
  });
  if (!corosync.libraries.empty()) variables.push_back("LD_LIBRARY_PATH=" + corosync.libraries);
  return variables;
}

}  // namespace cluster
}  // namespace cmapsim
