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
#include "sim/core/text.h"

namespace cmapsim {
inline namespace programs {
namespace {

constexpr int64_t kOften = 2;  // at most this many repetitions of a line are owed

// Tells whether the program prints this line if a change does not come.
bool IsPrintedWithoutChange(const Baseline& baseline, const std::string& line) {
  return std::ranges::any_of(baseline.responses,
                             [&line](const Response& one) { return one.instead.count(line) != 0; });
}

// The function that has allocated the block and its caller, which tells the users of a wrapper such
// as xmalloc apart. The C library may allocate for them.
std::vector<std::string> AllocatorsOf(const MemoryLeak& leak) {
  std::vector<std::string> places;
  for (const CallFrame& frame : leak.stack.frames) {
    if (places.size() < 2 && !IsRuntimeFrame(frame)) places.push_back(PlaceOf(frame));
  }
  if (places.empty() && !leak.stack.frames.empty()) places.push_back(PlaceOf(leak.stack.frames[0]));
  return places;
}

// Tells whether corosync's libraries have allocated the block for a connection, so that the program
// never had its address. The strings of cmap_get_string have the program's stack (leak_check.h).
bool IsBlockOfConnection(const MemoryLeak& leak) {
  constexpr std::string_view kOfConnections[] = {"qb_ipc", "qb_rb_", "qb_hdb_", "qb_array_",
                                                 "qb_thread_lock_"};
  const auto frame = std::ranges::find_if_not(leak.stack.frames, &IsRuntimeFrame);
  if (frame == leak.stack.frames.end() ||
      !BeginsWithOneOf(BaseNameOf(frame->module), kClientLibraries))
    return false;
  // A program may use libqb's maps, loops and timers itself.
  if (frame->function.starts_with("qb_")) return BeginsWithOneOf(frame->function, kOfConnections);
  return frame->function != "cmap_get_string";
}

// A process whose environment lacks LSAN_OPTIONS prints its report itself.
std::string PrintedSummaryOfLeaks(const ProgramOutcome& run) {
  const auto found = std::ranges::find_if(run.sanitizer_reports, &SanitizerReport::is_leak);
  return found == run.sanitizer_reports.end() ? "" : "SUMMARY: " + found->summary;
}

}  // namespace

MaybeFinding JudgeLeaks(const Baseline& baseline, const ProgramOutcome& run) {
  MaybeFinding of_library;
  for (const MemoryLeak& leak : run.leaks) {
    const std::vector<std::string> places = AllocatorsOf(leak);
    if (std::ranges::count(baseline.run.leaks, places, &AllocatorsOf) > 0) continue;
    ProgramFinding finding = {FindingKind::kLeaks, "LeakSanitizer reports " +
                                                       Count(leak.bytes, "byte") + " in " +
                                                       Count(leak.blocks, "block")};
    for (const std::string& place : places) {
      finding.detail += (finding.place.empty() ? ", allocated in " : ", called from ") + place;
      finding.place += (finding.place.empty() ? "" : " ") + place;
    }
    if (!IsBlockOfConnection(leak)) return finding;
    finding.library = "leak of a block allocated by " + places.front();
    if (!of_library) of_library = finding;
  }
  const std::string printed = PrintedSummaryOfLeaks(run);
  if (!run.leaks.empty() || printed.empty() || !PrintedSummaryOfLeaks(baseline.run).empty())
    return of_library;
  return ProgramFinding{FindingKind::kLeaks, "the program prints " + QuotedLine(printed)};
}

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
      "when an allocation fails during event handling, the program reports no error, but " +
          TextOfOmission(baseline, lacking),
      "dropped");
}

MaybeFinding JudgeMemoryGrowth(const Baseline& baseline, const Trial& trial,
                               const ProgramOutcome& run) {
  const int64_t times = Repetitions(trial);
  const int64_t more = run.blocks - baseline.run.blocks;
  if (run.ending != baseline.run.ending || more < times) return {};
  return ProgramFinding{FindingKind::kGrows,
                        "the program ends with " + std::to_string(more) +
                            " more allocated memory blocks than in the baseline run"};
}

}  // namespace programs
}  // namespace cmapsim
