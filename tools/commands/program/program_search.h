// The parts that sweeps and fuzzing of a program share: options, the program, and the report of
// findings.
//
//   ProgramLine line;
//   AddProgramOptions(sweep, line);
//   auto search = PrepareProgramSearch(common, line);       // while the command has one thread
//   auto found = SweepProgram(search->plan, search->runners(), ...);
//   return ReportProgramFindings(common, *search, found);
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "conformance/programs/findings/causes.h"
#include "conformance/programs/findings/program_report.h"
#include "conformance/programs/runner/world_program.h"
#include "conformance/programs/runs/baseline.h"
#include "sim/core/error_or.h"
#include "tools/commands/core/command_line.h"
#include "tools/commands/program/corosync_options.h"
#include "tools/commands/search/expectation_options.h"
#include "tools/commands/search/record_report.h"

namespace cmapsim {
inline namespace tools {

// The command-line options about the program under test, as they were given.
struct ProgramLine {
  std::vector<std::string> program;  // and its arguments
  std::string plan;
  std::vector<std::string> variables;  // of --env
  std::string known;                   // a directory of findings
  ExpectationOptions expectations;
  std::string cpu_limit = "2s";
  std::string output_limit = "16MiB";
  std::string snapshot = kFirstCmapCall;
  RealCorosyncOptions corosync;
  bool unfair = false;
};

// Adds these to `sweep` or `fuzz`. --cluster allows only --corosync, --writable and --memory-limit.
void AddProgramOptions(CommandLine& line, ProgramLine& options);

// All that a search of a program needs: its command, its plan, the user's expectations, and the
// worlds that run it.
struct ProgramSearch {
  ProgramLine options;
  ProgramCommand command;
  std::string path;  // of the program's file
  Plan plan;
  // For PlanDirectory: a line each for the program's command, the plan, and the other options.
  std::string owner;
  BaselineOptions baseline;
  KnownFindings known;
  std::vector<std::string> expected_ids;  // those of `known` that --expectations names
  std::vector<std::unique_ptr<WorldProgram>> worlds;
  std::optional<CorosyncSetup> corosync;

  [[nodiscard]] std::vector<ProgramRunner*> runners() const;
};

// Returns the line of ProgramSearch::owner that identifies this plan.
[[nodiscard]] std::string PlanLineOfOwner(const Plan& plan);

// A function that edits the user's plan before the worlds are made.
using PlanChange = std::function<ErrorOr<void>(Plan& plan)>;
// Checks the options, finds the program, reads its plan and expectations, and makes the worlds.
[[nodiscard]] ErrorOr<ProgramSearch> PrepareProgramSearch(const SearchOptions& common,
                                                          const ProgramLine& options,
                                                          const PlanChange& change = {});

// What a finished search of a program has found and counted: the input of its report.
struct ProgramFindings {
  std::string head;  // the first lines of the report
  const Baseline& baseline;
  SortedCauses& sorted;
  const ProgramShare& share;
  NamedCounts counts;
  NamedCounts of_whole;  // those that are no sum of the counts of the shards
  std::string problem;   // why a part is missing
  bool complete = true;  // the whole search was done
  bool whole = false;    // no option left anything out
  bool is_sample = false;
  double seconds = 0;
  std::string directory_suffix = {};
};

// Writes a directory for each new finding, and the report. Returns the exit status, or an error.
[[nodiscard]] ErrorOr<int> ReportProgramFindings(const SearchOptions& common,
                                                 const ProgramSearch& search,
                                                 const ProgramFindings& found);

}  // namespace tools
}  // namespace cmapsim
