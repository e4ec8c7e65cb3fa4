// What the options of the commands about clusters need or exclude.
//
//   AddClusterRules(line);
//   line.CheckRules({{kTableOfFailures, is_table}, ...});   // when the plan is read
#pragma once

#include <string_view>

#include "tools/commands/core/command_line.h"

namespace cmapsim {
inline namespace tools {

// Conditions that the rules name beside options (CommandFact in core/command_line.h).
inline constexpr std::string_view kTableOfFailures = "the failure table";
inline constexpr std::string_view kSeveralRuns = "several runs";
inline constexpr std::string_view kSeveralRealRuns = "several runs in real time";
inline constexpr std::string_view kOtherBuildInPlan = "`build: other` in the plan";

// Declares which options need or exclude each other, for the cluster forms of this subcommand.
void AddClusterRules(CommandLine& line);

}  // namespace tools
}  // namespace cmapsim
