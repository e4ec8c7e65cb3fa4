#include "conformance/programs/judges/sanitizer_stack.h"

#include <algorithm>
#include <array>

#include "conformance/programs/runs/call_site.h"
#include "sim/core/lists.h"
#include "sim/core/text.h"
#include "sim/plan/trace/line.h"

namespace cmapsim {
inline namespace programs {
namespace {

// Makes "libqb.so.100:qb_thread_lock" of "#0 0x7e90 in qb_thread_lock (/lib/libqb.so.100+0x8214)".
// Empty: the frame belongs to the sanitizer.
std::string FrameInReport(std::string_view line) {
  TakeWord(line);
  // Linux maps libraries near the top, and programs far below.
  const bool is_in_library = TakeWord(line).starts_with("0x7");
  std::string_view function;
  line = Trimmed(line);  // without a symbolizer, two blanks stand in place of the function
  if (line.starts_with("in ")) {
    TakeWord(line);
    function = TakeWord(line);
  }
  std::string_view file = line.starts_with('(') ? TakeTo(line, "+") : std::string_view();
  file.remove_prefix(file.rfind('/') + 1);
  // With debugging information the line names a source, and not the library.
  if (file.empty() && is_in_library && function.starts_with("qb_")) file = "libqb.so";
  if (file.empty() && is_in_library && function.starts_with("cmap_")) file = "libcmap.so";
  if (function.starts_with("__") || file.find("san.so") != file.npos) return {};
  return std::string(file) + (function.empty() ? "+0" : ":" + std::string(function));
}

}  // namespace

bool IsReportOfSignal(std::string_view report) {
  constexpr std::array<std::string_view, 5> kSignals = {"SEGV", "BUS", "FPE", "ILL", "ABRT"};
  TakeWord(report);
  return std::ranges::count(kSignals, TakeWord(report)) > 0;
}

std::string StackOfReport(const ProgramOutcome& run) {
  std::string stack;
  for (const std::string& text : SplitLines(run.errors)) {
    const std::string_view line = Trimmed(text);
    const bool is_frame = text.starts_with(' ') && line.starts_with('#');
    if (!is_frame && !stack.empty()) break;
    // A call of a null pointer has no stack, as without a sanitizer.
    if (is_frame && stack.empty() && line.ends_with("(<unknown module>)")) return {};
    const std::string frame = is_frame ? FrameInReport(line) : "";
    if (!frame.empty()) stack += (stack.empty() ? "" : " ") + frame;
  }
  // The report has no offsets in a program with debugging information. But if the call that a fault
  // has hit never returns, the program is where it was then.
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
