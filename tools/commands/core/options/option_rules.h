// Each function declares which options of one subcommand need or exclude each other (OptionRule in
// command_line.h). The rules for clusters are in cluster/.
//
//   DeclareReplayRules(replay);      // after its options
#pragma once

#include <string_view>

#include "tools/commands/core/command_line.h"

namespace cmapsim {
inline namespace tools {

// Facts for CommandLine::CheckRules.
inline constexpr std::string_view kInBazelTest = "a Bazel test";
inline constexpr std::string_view kOnlyEarlierFaults =
    "a sweep that only repeats earlier faults (--again)";
inline constexpr std::string_view kResultsOfShards = "sharded results";
inline constexpr std::string_view kWithTestProgram = "a cmapsim test program";

void DeclareCheckRules(CommandLine& line);
void DeclareFuzzRules(CommandLine& line);
void DeclareReplayRules(CommandLine& line);
void DeclareReportRules(CommandLine& line);
void DeclareRunRules(CommandLine& line);
void DeclareServeRules(CommandLine& line);
void DeclareShrinkRules(CommandLine& line);
void DeclareSweepRules(CommandLine& line);
// For the options of AddTargetOptions, beside a --service.
void DeclareTargetRules(CommandLine& line);

}  // namespace tools
}  // namespace cmapsim
