// Finds the errors of programming that a script in Python or Ruby has not caught. The interpreter
// prints such an error and exits with 1, which otherwise looks like a correct report of a failure.
#pragma once

#include <string>
#include <vector>

#include "conformance/programs/runs/outcome.h"

namespace cmapsim {
inline namespace programs {

struct UncaughtError {
  std::string text;   // "IndexError: list index out of range"
  std::string place;  // "check.py:17": the innermost line of the script itself
};

// Returns those errors in the run's standard error and standard output.
[[nodiscard]] std::vector<UncaughtError> UncaughtErrorsIn(const ProgramOutcome& run);

}  // namespace programs
}  // namespace cmapsim
