// The parts that sweeps and fuzzing of a program share: options, the program, and the report of
// findings.
//
//   ProgramLine line;
//   AddProgramOptions(sweep, line);
//   auto search = PrepareProgramSearch("sweep", line, jobs);   // while the command has one thread
//   auto found = SweepProgram(search->plan, search->runners(), ...);
//   return TellFindings(*search, std::move(found), folder);
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "conformance/programs/baseline.h"
#include "conformance/programs/findings/program_report.h"
#include "conformance/programs/runner/world_program.h"
#include "sim/core/error_or.h"
#include "tools/commands/command_line.h"
#include "tools/commands/program/corosync_options.h"
#include "tools/commands/search/expectation_options.h"

namespace cmapsim {
inline namespace tools {

// The options as they were given.
struct ProgramLine {
  std::vector<std::string> program;  // and its arguments
  std::string plan;
  std::vector<std::string> variables;  // of --env
  std::string known;                   // a folder of findings
  ExpectationOptions expectations;
  std::string cpu_limit = "2s";
  std::string memory_limit = "2GiB";
  std::string output_limit = "16MiB";
  std::string snapshot = kFirstCmapCall;
  std::string duration;  // real time; empty: no bound, or the command's own
  std::string format = "text";
  std::string junit;  // files
  std::string json;
  RealCorosyncOptions corosync;
  bool unfair = false;
};

void AddProgramOptions(CommandLine& line, ProgramLine& options);

struct ProgramSearch {
  std::string name;   // "sweep" or "fuzz"
  std::string words;  // the command's own options: " --seed=3 --runs=500"
  ProgramLine options;
  ProgramCommand command;
  std::string path;  // of the program's file
  Plan plan;
  BaselineOptions baseline;
  KnownFindings known;
  std::vector<std::unique_ptr<WorldProgram>> worlds;
  Nanos for_ns = 0;  // real time for all; 0: no bound

  [[nodiscard]] std::vector<ProgramRunner*> runners() const;
};

// `change` gets the plan before anything is made for it.
using PlanChange = std::function<ErrorOr<void>(Plan& plan)>;
[[nodiscard]] ErrorOr<ProgramSearch> PrepareProgramSearch(const std::string& name,
                                                          const ProgramLine& options, int jobs,
                                                          const PlanChange& change = {});

struct ProgramFindings {
  std::string head;  // the first lines of the report
  const Baseline& baseline;
  std::vector<ProgramCause>& causes;
  std::vector<ProgramCause>& of_libraries;
  std::vector<std::pair<std::string, int64_t>> counts;
  std::string trouble;       // why a part is missing
  bool complete = true;      // the whole search was done
  bool whole = false;        // no option left anything out
  bool interrupted = false;  // by the user
  double seconds = 0;
  std::string sample = {};  // for the last line, if only a sample of the faults was taken
};

// Writes a folder for each new finding, and the report. Returns the exit status, or an error.
[[nodiscard]] ErrorOr<int> TellFindings(const ProgramSearch& search, const ProgramFindings& found,
                                        const std::string& folder);

}  // namespace tools
}  // namespace cmapsim
