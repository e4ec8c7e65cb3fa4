#include "conformance/programs/findings/divergence.h"

#include <algorithm>
#include <span>
#include <string_view>
#include <vector>

#include "conformance/programs/runs/lines.h"
#include "sim/core/text.h"
#include "sim/plan/trace/line.h"

namespace cmapsim {
inline namespace programs {

namespace {

constexpr size_t kLinesBefore = 3;
constexpr size_t kLinesAfter = 10;
constexpr size_t kWidth = 200;

struct NumberedLine {
  int64_t number = 0;
  TraceLine line;
};

std::vector<NumberedLine> ApiLinesOf(std::string_view trace) {
  std::vector<NumberedLine> lines;
  for (int64_t number = 1; !trace.empty(); ++number) {
    if (const TraceLine line = TakeLine(trace); line.mark != '|') lines.push_back({number, line});
  }
  return lines;
}

// Calls are numbered after the plan's steps, so a further step shifts all numbers.
std::string_view WithoutNumber(std::string_view rest) {
  return rest.substr(std::min(rest.find_first_not_of("0123456789"), rest.size()));
}

size_t CountOfCommonLines(const std::vector<NumberedLine>& a, const std::vector<NumberedLine>& b) {
  const auto is_same = [](const NumberedLine& one, const NumberedLine& other) {
    return one.line.mark == other.line.mark &&
           WithoutNumber(one.line.rest) == WithoutNumber(other.line.rest);
  };
  return static_cast<size_t>(std::ranges::mismatch(a, b, is_same).in1 - a.begin());
}

std::string Shortened(std::string_view line) {
  return std::string(line.substr(0, kWidth)) + (line.size() > kWidth ? " ...\n" : "\n");
}

std::string Excerpt(std::span<const NumberedLine> lines, bool is_numbered) {
  std::string text;
  for (const NumberedLine& one : lines.first(std::min(lines.size(), kLinesAfter))) {
    const std::string number = is_numbered ? std::to_string(one.number) : "";
    text += std::string(8 - std::min<size_t>(number.size(), 8), ' ') + number + "  " +
            Shortened(one.line.text);
  }
  return text + (lines.size() > kLinesAfter ? "          ...\n" : "");
}

std::string DifferenceIn(const char* what, const std::string& usual, const std::string& now) {
  if (usual == now) return {};
  std::string text = std::string("  ") + what + " (- baseline, + this run):\n";
  const std::string difference = DiffOf(usual, now);
  std::string_view lines = difference;
  for (size_t i = 0; i < kLinesAfter && !lines.empty(); ++i)
    text += "    " + Shortened(TakeTo(lines, "\n"));
  return text + (lines.empty() ? "" : "    ... (see output.diff for the rest)\n");
}

}  // namespace

int64_t FirstOtherLine(const ProgramOutcome& baseline, const ProgramOutcome& run) {
  const std::vector<NumberedLine> lines = ApiLinesOf(run.trace);
  const size_t common = CountOfCommonLines(ApiLinesOf(baseline.trace), lines);
  return common < lines.size() ? lines[common].number : 0;
}

std::string FormatDivergence(const ProgramOutcome& baseline, const ProgramOutcome& run) {
  const std::vector<NumberedLine> usual = ApiLinesOf(baseline.trace);
  const std::vector<NumberedLine> lines = ApiLinesOf(run.trace);
  const size_t common = CountOfCommonLines(usual, lines);
  std::string text;
  if (common < lines.size()) {
    const size_t before = std::min(common, kLinesBefore);
    text +=
        "  Each line shows the virtual time in ns and a mark: > call, < return, ! callback,\n"
        "  ~ end of the callback, * injected fault, @ plan step, = end of the run.\n"
        "  Call numbers may differ between the runs, because they start after the plan's last "
        "step.\n";
    if (before > 0) {
      text += "  Common to both runs (line numbers refer to trace.txt):\n" +
              Excerpt(std::span(lines).subspan(common - before, before), true);
    }
    text += "  This run continues with:\n" + Excerpt(std::span(lines).subspan(common), true) +
            "  The baseline run continues with:\n" +
            Excerpt(std::span(usual).subspan(common), false);
  }
  return text + DifferenceIn("Standard output", baseline.output, run.output) +
         DifferenceIn("Standard error", baseline.errors, run.errors) +
         DifferenceIn("System log", baseline.log, run.log) +
         DifferenceIn("Files", baseline.files + baseline.removed, run.files + run.removed);
}

}  // namespace programs
}  // namespace cmapsim
