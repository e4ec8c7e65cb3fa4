#include <algorithm>
#include <cstdint>
#include <string>
#include <vector>

#include "conformance/programs/judges/judges.h"
#include "conformance/programs/runs/call_site.h"
#include "conformance/programs/runs/history.h"
#include "conformance/programs/runs/lines.h"
#include "conformance/programs/runs/responses.h"
#include "conformance/programs/trials/disturbance.h"
#include "conformance/programs/trials/trials.h"

namespace cmapsim {
inline namespace programs {
namespace {

constexpr int64_t kOften = 2;  // at most this many repetitions of a line are owed

// Tells whether the program prints this line if a change does not come.
bool IsPrintedWithoutChange(const Baseline& baseline, const std::string& line) {
  return std::ranges::any_of(baseline.responses,
                             [&line](const Response& one) { return one.instead.count(line) != 0; });
}

}  // namespace

MaybeFinding JudgeDroppedEvent(const Baseline& baseline, const Trial& trial,
                               const ProgramOutcome& run) {
  if (!MeaningOf(trial).exhausts || run.ending != baseline.run.ending || run.injected.empty()) {
    return {};
  }
  // If the allocation has failed in a library, such as in printf, the program is not to blame.
  const CallSite site = InjectionSite(run);
  if (site.in_library || site.calls_system) return {};
  const LineCounts output = baseline.OutputLines(run);
  LineCounts owed = baseline.lines;
  for (auto& [line, count] : owed) count = std::min(count, kOften);
  const std::vector<std::string> lacking = MissingLines(owed, output);
  if (lacking.empty() || CompareCalls(run.trace, baseline.run.trace) == CallComparison::kOther)
    return {};
  const std::vector<std::string> added = MissingLines(output, baseline.lines);
  // Accept a line that the program never prints without a fault: it may be the report of the error.
  if (!std::ranges::all_of(added, [&](const std::string& line) {
        return baseline.lines.count(line) != 0 || IsPrintedWithoutChange(baseline, line);
      })) {
    return {};
  }
  return WrongAnswer(
      "it has no memory for an event, reports no error, and " + TextOfOmission(baseline, lacking),
      "dropped");
}

MaybeFinding JudgeMemoryGrowth(const Baseline& baseline, const Trial& trial,
                               const ProgramOutcome& run) {
  const int64_t times = Repetitions(trial);
  const int64_t more = run.blocks - baseline.run.blocks;
  if (run.ending != baseline.run.ending || more < times) return {};
  return ProgramFinding{FindingKind::kGrows, "it ends with " + std::to_string(more) +
                                                 " more blocks of memory than without them"};
}

}  // namespace programs
}  // namespace cmapsim
