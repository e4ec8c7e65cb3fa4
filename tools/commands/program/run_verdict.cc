#include "tools/commands/program/run_verdict.h"

#include <algorithm>
#include <string>
#include <string_view>
#include <vector>

#include "conformance/programs/judges/judges.h"
#include "conformance/programs/judges/library_fault.h"
#include "sim/core/text.h"
#include "sim/runtime/defects/library_defects.h"
#include "sim/runtime/sanitizers/reports.h"
#include "tools/commands/core/exit_status.h"
#include "tools/commands/program/run_bounds.h"

namespace cmapsim {
inline namespace tools {
namespace {

std::string_view FileOfCrash(const CallStack& crash) {
  const auto place = std::ranges::find_if_not(crash.frames, &IsRuntimeFrame);
  return place == crash.frames.end() ? std::string_view() : BaseNameOf(place->module);
}

}  // namespace

CrashStackKeeper::CrashStackKeeper()
    : CrashKeeper([](const WorldStop& stop) { return StackOf(stop, stop.subject()); }) {}

CallStack CrashStackKeeper::StackOfCrash(const RunResult& run) const {
  if (run.crash == 0 && run.ending.kind != EndingKind::kCrash) return {};
  const CallStack seen = kept().value_or(CallStack());
  return seen.frames.empty() ? StackOf(run.frames) : seen;
}

ProgramOutcome OutcomeInNotes(const RunResult& run) {
  ProgramOutcome outcome;
  ReadNotes(run.notes, /*end_ns=*/-1, outcome);
  return outcome;
}

RunVerdict VerdictOnRun(const RunResult& run, const ProgramOutcome& noted, const RunBounds& bounds,
                        const CallStack& crash) {
  RunVerdict verdict = {.status = StatusOfEnding(run, bounds)};
  // The report itself may be in a log file, and the program may have continued after it.
  const std::vector<SanitizerReport>& reports = noted.sanitizer_reports;
  if (!reports.empty()) {
    verdict.status = kFinding;
    verdict.report = "a sanitizer reports " + reports.front().summary;
  }
  // A library's defect can explain the report of its own crash, but no other report.
  if (verdict.status != kFinding || !std::ranges::all_of(reports, &IsReportOfSignal))
    return verdict;
  if (const LibraryDefect* const defect = DefectBehindEnding(noted, FileOfCrash(crash))) {
    verdict.unjudged = "the program cannot be judged, because a library has a known defect: " +
                       std::string(defect->text);
  }
  return verdict;
}

}  // namespace tools
}  // namespace cmapsim
