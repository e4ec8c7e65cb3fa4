#include <algorithm>
#include <array>
#include <string>
#include <vector>

#include "conformance/programs/judges/judges.h"
#include "conformance/programs/runs/call_site.h"
#include "conformance/programs/runs/lines.h"
#include "conformance/programs/runs/script_errors.h"
#include "conformance/programs/runs/subject.h"
#include "conformance/programs/trials/disturbance.h"
#include "sim/core/lists.h"
#include "sim/core/text.h"
#include "sim/plan/trace/line.h"

namespace cmapsim {
inline namespace programs {
namespace {

bool IsLineOfTraceback(const std::string& line) {
  return line.starts_with(' ') || line.starts_with("Traceback");
}

bool ReportsExceptionInCallback(const std::string& line) {
  return line.starts_with("Exception ignored on calling ctypes callback function") ||
         line.starts_with("From cffi callback");
}

// Makes "libqb.so.100:qb_thread_lock" of "#0 0x7e90 in qb_thread_lock (/lib/libqb.so.100+0x8214)".
// Empty: the frame belongs to the sanitizer.
std::string FrameInReport(std::string_view line) {
  TakeWord(line);
  // Linux maps libraries near the top of the address space, and programs far below.
  const bool is_in_library = TakeWord(line).starts_with("0x7");
  std::string_view function;
  line = Trimmed(line);  // without a symbolizer, two blanks stand in place of the function
  if (line.starts_with("in ")) {
    TakeWord(line);
    function = TakeWord(line);
  }
  std::string_view file = line.starts_with('(') ? TakeTo(line, "+") : std::string_view();
  file.remove_prefix(file.rfind('/') + 1);
  // With debugging information the line names no library, so infer it from the function's prefix.
  if (file.empty() && is_in_library && function.starts_with("qb_")) file = "libqb.so";
  if (file.empty() && is_in_library && function.starts_with("cmap_")) file = "libcmap.so";
  if (function.starts_with("__") || file.find("san.so") != file.npos) return {};
  return std::string(file) + (function.empty() ? "+0" : ":" + std::string(function));
}

}  // namespace

const SanitizerReport* SanitizerErrorOf(const ProgramOutcome& run, const ProgramOutcome& usual) {
  const SanitizerReport* first = nullptr;
  for (const SanitizerReport& report : run.sanitizer_reports) {
    if (report.is_leak) continue;
    if (std::ranges::count(usual.sanitizer_reports, report.summary, &SanitizerReport::summary) == 0)
      return &report;
    if (first == nullptr) first = &report;
  }
  return first;
}

MaybeFinding JudgeCallback(const Baseline& baseline, const Trial& trial,
                           const ProgramOutcome& run) {
  const DisturbanceMeaning meaning = MeaningOf(trial);
  if (meaning.exhausts || meaning.signals) return {};
  const std::vector<std::string> usual = SplitLines(baseline.run.errors);
  const std::vector<std::string> errors = SplitLines(run.errors);
  const auto lost = std::ranges::find_if(errors, &ReportsExceptionInCallback);
  if (lost == errors.end() || std::ranges::any_of(usual, &ReportsExceptionInCallback)) return {};
  const auto what = std::find_if_not(lost + 1, errors.end(), &IsLineOfTraceback);
  return ProgramFinding{FindingKind::kStopped,
                        "an exception escapes from the callback, so the change is lost: " +
                            QuotedLine(what == errors.end() ? *lost : *what),
                        "exception"};
}

MaybeFinding JudgeHarmfulChange(const Baseline& baseline, const Trial& trial,
                                const ProgramOutcome& run) {
  const auto is_trial = [&trial](const Step& change) {
    return trial.size() == 1 && trial.steps.size() == 1 && trial.steps[0].key == change.key &&
           trial.steps[0].value == change.value;
  };
  if (std::ranges::none_of(baseline.harmful, is_trial)) return {};
  const std::string when = " when " + *trial.steps[0].key + " changes";
  if (HangsInCallback(run) || !HangingFunctionIn(run).empty())
    return ProgramFinding{FindingKind::kWaits, "the program hangs" + when, "hangs at change"};
  return JudgeTraceback(baseline, run, when);
}

MaybeFinding JudgeUncaught(const ProgramOutcome& usual, const ProgramOutcome& run,
                           const std::string& when) {
  for (const ScriptError& error : ScriptErrorsIn(run)) {
    if (error.is_caught || !error.of_programming ||
        std::ranges::count(ScriptErrorsIn(usual), error.place, &ScriptError::place) > 0)
      continue;
    return ProgramFinding{FindingKind::kCrash,
                          "the program prints a traceback" + when + ": " + QuotedLine(error.text) +
                              ", from " + error.place,
                          "traceback from " + error.place};
  }
  return {};
}

MaybeFinding JudgeTraceback(const Baseline& baseline, const ProgramOutcome& run,
                            const std::string& when) {
  if (auto finding = JudgeUncaught(baseline.run, run, when)) return finding;
  if (TracebackIn(run).empty() || !TracebackIn(baseline.run).empty()) return {};
  // Python names the exception below its traceback.
  const std::vector<std::string> errors = SplitLines(run.errors);
  const auto first = std::ranges::find(errors, TracebackIn(run));
  const auto what = std::find_if_not(first, errors.end(), &IsLineOfTraceback);
  return ProgramFinding{FindingKind::kCrash,
                        "the program prints a traceback" + when + ": " +
                            QuotedLine(what == errors.end() ? *first : *what),
                        "traceback"};
}

bool IsReportOfSignal(const SanitizerReport& report) {
  constexpr std::array<std::string_view, 5> kSignals = {"SEGV", "BUS", "FPE", "ILL", "ABRT"};
  std::string_view words = report.summary;
  TakeWord(words);
  return std::ranges::count(kSignals, TakeWord(words)) > 0;
}

std::string StackOfReport(const SanitizerReport& report, const ProgramOutcome& run) {
  std::string stack;
  for (const std::string& text : SplitLines(report.text)) {
    const std::string_view line = Trimmed(text);
    const bool is_frame = text.starts_with(' ') && line.starts_with('#');
    if (!is_frame && !stack.empty()) break;
    // Return no stack for a call of a null pointer, just as in a run without a sanitizer.
    if (is_frame && stack.empty() && line.ends_with("(<unknown module>)")) return {};
    const std::string frame = is_frame ? FrameInReport(line) : "";
    if (!frame.empty()) stack += (stack.empty() ? "" : " ") + frame;
  }
  // With debugging information, the report lacks the program's offsets. If the call that got the
  // fault never returned, take them from the stack of the injection.
  const CallSite site = SiteOf(stack);
  const std::vector<Call>& calls = run.history().calls;
  if (site.in_library && !site.program.empty() && !calls.empty() &&
      calls.back().end_ns == INT64_MAX && calls.back().begin_ns <= run.first_injection() &&
      InjectionSite(run).function == site.function) {
    stack.replace(stack.find(" " + site.program) + 1, std::string::npos,
                  InjectionSite(run).program);
  }
  return stack;
}

}  // namespace programs
}  // namespace cmapsim
