// What the user expects of every run of a program, whichever faults are injected.
//
//   ProgramExpectations expected;
//   expected.output.push_back({"limit [0-9]+", *Pattern::Parse("limit [0-9]+")});
//   expected.keys.push_back({"test.state", "ready"});
//   NotAsExpected(expected, run)        // "no line that it prints matches limit [0-9]+"
//
// The baseline run must meet the same expectations.
#pragma once

#include <string>
#include <vector>

#include "conformance/programs/runs/outcome.h"
#include "sim/core/match/pattern.h"

namespace cmapsim {
inline namespace programs {

// A pattern that some line of the program's output must match.
struct ExpectedLine {
  std::string text;  // as the user wrote it
  Pattern pattern;
};

// A CMAP key, and the value that it must have at the end of a run.
struct ExpectedKey {
  std::string key;
  std::string value;  // "uint32:7" as in a plan, or just "7"
};

struct ProgramExpectations {
  std::vector<ExpectedLine> output;  // each matches a line of standard output or error
  std::vector<ExpectedKey> keys;     // keys of the service's map at the end
  std::vector<int> exits;            // allowed exit statuses; empty: all
};

// Checks everything except `exits`, and returns what the run lacks, and what --check has found.
// Empty: nothing. If the service is gone at the end, there is no map, and keys are not checked.
[[nodiscard]] std::string NotAsExpected(const ProgramExpectations& expected,
                                        const ProgramOutcome& run);

// Formats exit statuses for a message: "status 0 or 3".
[[nodiscard]] std::string ExitsText(const std::vector<int>& exits);

}  // namespace programs
}  // namespace cmapsim
