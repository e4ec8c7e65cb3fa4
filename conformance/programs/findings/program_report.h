// Writes the results of a sweep or a fuzzing of a program: a directory for each finding, and a
// summary.
//
//   const ProgramCommand command = {"/usr/sbin/corosync-cmapctl", {"-g", "totem.token"}};
//   NameCauses(report.causes, known);
//   auto written = WriteProgramFindings(command, directory, report.causes, true);
//   std::string text = FormatCauses(report.causes, command);
//
// A directory has
//   plan.yaml      the shortest plan that shows the finding
//   trial.yaml     what goes wrong in it, for `sweep --again`
//   finding.txt    what happens, where, and the commands that repeat it
//   output.diff    what the program printed, beside what it prints without the fault
//   trace.txt      the run, with the interposed calls
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "conformance/programs/findings/causes.h"
#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace programs {

// The command line of the tested program, and what else the commands that repeat a finding need.
struct ProgramCommand {
  std::string program;
  std::vector<std::string> arguments;
  std::string cmapsim = "cmapsim";  // the word by which a shell calls this command
  // Options, each after a blank, with which `run` and a search repeat a finding.
  std::string run_words = {};
  std::string expectation_words = {};  // the same, but only for a search

  [[nodiscard]] std::string Text() const;  // quoted for a shell
  // Like Text, but finds the program from any directory.
  [[nodiscard]] std::string TextAnywhere() const;
  // The name of the program or script, and not of what only starts it, such as env or python3. For
  // `sh -c`, a trace of it tells which program uses CMAP.
  [[nodiscard]] std::string Name(std::string_view trace = {}) const;
};

// Gives each cause an id that stays the same in each build of the program, and marks the known
// ones: "wrong-answer-cmap_iter_next-error". The second cause with an id ends with "-2", and so on.
// That of a crash then gets "-in-FUNCTION", if the build has symbols.
void NameCauses(std::vector<ProgramCause>& causes, const KnownFindings& known);

// The command that opens the finding in gdb. `directory`: the finding's own.
[[nodiscard]] std::string DebugCommandFor(const ProgramCause& cause, const ProgramCommand& command,
                                          const std::string& directory);

// Writes a directory for each cause not marked as known. `whole`: the search was complete, so the
// files of findings that it did not find are removed. After an error, such as a full disk,
// the written files stay.
[[nodiscard]] ErrorOr<void> WriteProgramFindings(const ProgramCommand& command,
                                                 const std::string& directory,
                                                 std::vector<ProgramCause>& causes, bool whole);
inline constexpr std::string_view kTrialFile = "trial.yaml";
// Returns the ids of the findings in a directory that WriteProgramFindings wrote.
[[nodiscard]] ErrorOr<std::set<std::string>> ReadFindingIds(const std::string& directory);
// Returns ProgramCause::calling_function for the directory of one finding.
[[nodiscard]] std::string ReadCallingFunction(const std::string& directory);
// Returns EarlierFinding::function for the directory of one finding.
[[nodiscard]] std::optional<std::string> ReadFaultyFunction(const std::string& directory);

// Formats the causes that are not marked as known. One without a directory is shown with its plan.
[[nodiscard]] std::string FormatCauses(const std::vector<ProgramCause>& causes,
                                       const ProgramCommand& command);
// Formats the defects of the client libraries and of corosync's tools, with a line for each cause.
[[nodiscard]] std::string FormatLibraryCauses(const std::vector<ProgramCause>& causes);

// A run in a degraded cluster. Only its author can tell whether the program's answer is right.
struct DegradedRun {
  Plan plan;
  ProgramOutcome run;
};
using DegradedRuns = std::map<std::string, DegradedRun>;  // by DegradationOf
// Writes two files for each run: what the program printed, and the plan.
[[nodiscard]] ErrorOr<void> WriteDegradedRuns(const std::string& directory,
                                              const DegradedRuns& runs);

}  // namespace programs
}  // namespace cmapsim
