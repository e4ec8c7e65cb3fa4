// The verdict on one run of a program. `cmapsim run` and `cmapsim replay` share it.
#pragma once

#include <string>

#include "conformance/debug/unwind.h"
#include "sim/world/bounds.h"
#include "sim/world/run_result.h"

namespace cmapsim {
inline namespace tools {

struct RunVerdict {
  int status = 0;             // that of the ending, or 1 after a sanitizer's report
  std::string report = {};    // a sentence on the first sanitizer report; empty if there is none
  std::string unjudged = {};  // the reason if a library's known defect explains the finding
};

// Returns the stack of the run's crash. It prefers `seen`, which a watcher has read, because
// RunResult::frames has nothing for a child or a static program.
[[nodiscard]] CallStack StackOfCrash(const RunResult& run, const CallStack& seen = {});

[[nodiscard]] RunVerdict VerdictOnRun(const RunResult& run, const RunBounds& bounds,
                                      const CallStack& crash);

}  // namespace tools
}  // namespace cmapsim
