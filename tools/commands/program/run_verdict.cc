#include "tools/commands/program/run_verdict.h"

#include <algorithm>
#include <string>
#include <vector>

#include "conformance/programs/runs/outcome.h"
#include "sim/core/text.h"
#include "sim/runtime/defects/library_defects.h"
#include "sim/runtime/sanitizers/reports.h"
#include "tools/commands/core/exit_status.h"
#include "tools/commands/program/run_bounds.h"

namespace cmapsim {
inline namespace tools {
namespace {

// Returns the known defect of a library that has ended the run, or null.
const LibraryDefect* DefectBehindEnding(const RunResult& run, const CallStack& crash) {
  ProgramOutcome outcome;
  ReadNotes(run.notes, /*end_ns=*/-1, outcome);
  const auto place = std::ranges::find_if_not(crash.frames, &IsRuntimeFrame);
  for (const DefectId id : outcome.library_defects) {
    const LibraryDefect& defect = RowOf(id);
    const bool crashes_there =
        place != crash.frames.end() && BaseNameOf(place->module).starts_with(defect.library);
    if (defect.effect == DefectEffect::kSpin || crashes_there) return &defect;
  }
  return nullptr;
}

}  // namespace

CallStack StackOfCrash(const RunResult& run, const CallStack& seen) {
  if (run.crash == 0 && run.ending.kind != EndingKind::kCrash) return {};
  return seen.frames.empty() ? StackOf(run.frames) : seen;
}

RunVerdict VerdictOnRun(const RunResult& run, const RunBounds& bounds, const CallStack& crash) {
  RunVerdict verdict = {.status = StatusOfEnding(run, bounds)};
  // The report itself may be in a log file, and the program may have continued after it.
  const std::vector<SanitizerReport> reports = SanitizerReportsIn(SanitizerOutputIn(run.notes));
  if (!reports.empty()) {
    verdict.status = kFinding;
    verdict.report = "a sanitizer reports " + reports.front().summary;
  }
  if (verdict.status != kFinding) return verdict;
  if (const LibraryDefect* const defect = DefectBehindEnding(run, crash)) {
    verdict.unjudged = "the program cannot be judged, because a library has a known defect: " +
                       std::string(defect->text);
  }
  return verdict;
}

}  // namespace tools
}  // namespace cmapsim
