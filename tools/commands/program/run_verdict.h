// The verdict on one run of a program. `cmapsim run` and `cmapsim replay` share it.
//
//   CrashStackKeeper crash;
//   spec.watcher = &crash;
//   const RunResult run = *RunWorld(spec, plan);
//   VerdictOnRun(run, OutcomeInNotes(run), spec.bounds, crash.StackOfCrash(run));
#pragma once

#include <string>

#include "conformance/debug/crash_keeper.h"
#include "conformance/debug/unwind.h"
#include "conformance/programs/runs/outcome.h"
#include "sim/world/bounds.h"
#include "sim/world/run_result.h"

namespace cmapsim {
inline namespace tools {

struct RunVerdict {
  int status = 0;             // that of the ending, or 1 after a sanitizer's report
  std::string report = {};    // a sentence on the first sanitizer report; empty if there is none
  std::string unjudged = {};  // the reason if a library's known defect explains the finding
};

// Reads the stack at a crash, because RunResult::frames has none for a child or a static program.
class CrashStackKeeper : public CrashKeeper<CallStack> {
 public:
  CrashStackKeeper();

  // Uses RunResult::frames if this object has not watched the run, as under gdb.
  [[nodiscard]] CallStack StackOfCrash(const RunResult& run) const;
};

// Returns an outcome that has only what the run's notes say.
[[nodiscard]] ProgramOutcome OutcomeInNotes(const RunResult& run);

[[nodiscard]] RunVerdict VerdictOnRun(const RunResult& run, const ProgramOutcome& noted,
                                      const RunBounds& bounds, const CallStack& crash);

}  // namespace tools
}  // namespace cmapsim
