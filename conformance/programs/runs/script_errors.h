// Reads the tracebacks of Python, Ruby, Node.js, Go and Rust. Their runtime prints an uncaught
// error and exits with 1, 2 or 101, which otherwise looks like a correct report of a failure.
#pragma once

#include <string>
#include <vector>

#include "conformance/programs/runs/outcome.h"

namespace cmapsim {
inline namespace programs {

struct ScriptError {
  std::string text;             // "IndexError: list index out of range"
  std::string place;            // "check.py:17": the innermost line of the script itself
  bool of_programming = false;  // it is a mistake in the code, unlike a missing file
  bool is_caught = false;       // the script itself has printed the traceback
};

// Returns the errors in the run's standard error and standard output. Of a chain of errors, it
// returns only the one that was raised last.
[[nodiscard]] std::vector<ScriptError> ScriptErrorsIn(const ProgramOutcome& run);

}  // namespace programs
}  // namespace cmapsim
