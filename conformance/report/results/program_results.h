// Formats the findings of a sweep or a fuzzing of a program as JSON and as JUnit XML.
//
//   ProgramResults results = {.search = "sweep", .program = {"corosync-cmapctl"}, ...};
//   std::string json = FormatProgramJson(results);      // docs/schemas/programs.schema.json
//   std::string xml = FormatProgramJunit(results);
//
// The XML has one suite with a test case for each kind of finding, so that the names stay the same
// from run to run. The case "complete" is an error if a part of the search is missing.
#pragma once

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "conformance/programs/findings/program_report.h"
#include "conformance/report/identity.h"

namespace cmapsim {
inline namespace report {

struct ProgramResults {
  std::string search;                // "sweep" or "fuzz"
  std::vector<std::string> program;  // the program and its arguments
  ProgramCommand command;            // the same, for commands that repeat findings
  Identity identity;
  std::vector<std::pair<std::string, int64_t>> counts;  // "runs" and others
  std::vector<std::string> notes;                       // remarks about the program
  std::string trouble;                                  // why the search is incomplete, or empty
  std::string outcome;                                  // the last line: "2 findings"
  int status = 0;                                       // the exit status
  double seconds = 0;
  std::vector<ProgramCause> findings;
  std::vector<ProgramCause> of_libraries;  // defects of the client libraries, which do not count
};

[[nodiscard]] std::string FormatProgramJson(const ProgramResults& results);
[[nodiscard]] std::string FormatProgramJunit(const ProgramResults& results);

}  // namespace report
}  // namespace cmapsim
