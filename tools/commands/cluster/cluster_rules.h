// What the options of the commands about clusters need or exclude.
//
//   AddClusterRules(line);
//   line.CheckRules({{kTableOfFailures, is_table}, ...});   // when the plan is read
#pragma once

#include <string_view>

#include "tools/commands/core/command_line.h"

namespace cmapsim {
inline namespace tools {

// The facts of the rules.
inline constexpr std::string_view kTableOfFailures = "the table of failures";
inline constexpr std::string_view kSeveralRuns = "several runs";
inline constexpr std::string_view kSeveralRealRuns = "several runs in real time";
inline constexpr std::string_view kOtherBuildInPlan = "`build: other` in the plan";

// Adds the rules of those forms that the line has.
void AddClusterRules(CommandLine& line);

}  // namespace tools
}  // namespace cmapsim
