// The user's expectations of every run of a program, from options and from a file.
//
//   ExpectationOptions options;
//   AddExpectationOptions(sweep, options);       // --expect-output, --expect-key, --check, ...
//   const auto expectations = ReadExpectations(options);      // the error names the option
//
// The file has the same expectations in YAML, and also the known findings:
//
//   output: ["^limit [0-9]+"]
//   keys: [test.state=ready]
//   exit: [0]
//   check: sh check.sh
//   ignore: ["^debug:"]
//   known:
//     - {finding: left-open-cmap_initialize-error, reason: issue 42}
#pragma once

#include <string>
#include <vector>

#include "conformance/programs/judges/expected.h"
#include "conformance/programs/runs/lines.h"
#include "conformance/search/findings/finding.h"
#include "sim/core/error_or.h"
#include "tools/commands/core/command_line.h"

namespace cmapsim {
inline namespace tools {

// The command-line options that state expectations, as they were given.
struct ExpectationOptions {
  std::vector<std::string> output;
  std::vector<std::string> keys;
  std::vector<std::string> exits;
  std::vector<std::string> ignored;
  std::string check;
  std::string file;
};

void AddExpectationOptions(CommandLine& line, ExpectationOptions& options);

// The parsed expectations, from the options and from the file together.
struct GivenExpectations {
  std::string check;  // the command
  ProgramExpectations every_run;
  std::vector<Pattern> ignored;
  KnownFindings known;
  std::string words;  // all but `known` as options, each after a blank
  std::vector<std::string> known_ids;
};

[[nodiscard]] ErrorOr<GivenExpectations> ReadExpectations(ExpectationOptions options);

}  // namespace tools
}  // namespace cmapsim
