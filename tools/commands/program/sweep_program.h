// cmapsim sweep -- PROGRAM: which fault breaks a program.
//
//   ProgramSweepLine options;
//   AddProgramSweepOptions(sweep, options);
//   if (!options.program.program.empty()) return SweepProgramCommand(common, options);
#pragma once

#include <string>

#include "tools/commands/program/program_search.h"

namespace cmapsim {
inline namespace tools {

// The command-line options of a sweep of a program.
struct ProgramSweepLine {
  ProgramLine program;
  std::string again;  // a directory of findings: run only these again
  std::string faults = "*";
  bool pairs = false;
  bool every_point = false;        // no sample, and also the points that are like others
  std::string transport = "both";  // for a program: the plan's
};

void AddProgramSweepOptions(CommandLine& line, ProgramSweepLine& options);

// Runs the sweep, reports it, and returns the exit status. Findings go into a directory with the
// program's name.
[[nodiscard]] ErrorOr<int> SweepProgramCommand(const SearchOptions& common,
                                               const ProgramSweepLine& options);

}  // namespace tools
}  // namespace cmapsim
