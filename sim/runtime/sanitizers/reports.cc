#include "sim/runtime/sanitizers/reports.h"

#include <algorithm>

#include "sim/core/match/sanitizer_report.h"
#include "sim/core/text.h"

namespace cmapsim {
inline namespace sanitizers {
namespace {

std::string WithoutColours(std::string_view text) {
  std::string plain(TakeTo(text, "\033"));
  while (!text.empty()) {
    TakeTo(text, "m");
    plain += TakeTo(text, "\033");
  }
  return plain;
}

// Leaves out addresses and the process id, which differ between runs with the same defect.
std::string_view SummaryOfFirstLine(std::string_view line) {
  std::string_view headline = SanitizerHeadlineIn(line);
  if (headline.empty()) return line;
  for (const std::string_view end : {" on ", " ("})
    headline = headline.substr(0, headline.find(end));
  return headline;
}

}  // namespace

std::string SanitizerOutputIn(std::string_view notes) {
  std::string output;
  if (notes.find(kSanitizerNote) == notes.npos) return output;
  while (!notes.empty()) {
    const std::string_view note = TakeTo(notes, "\n");
    if (note.starts_with(kSanitizerNote)) output += note.substr(kSanitizerNote.size());
  }
  std::ranges::replace(output, kNewlineInSanitizerNote, '\n');
  return output;
}

std::vector<SanitizerReport> SanitizerReportsIn(std::string_view output) {
  constexpr std::string_view kSummary = "SUMMARY: ";
  std::vector<SanitizerReport> reports;
  bool needs_summary = false;  // UBSan's first line says more than its summary
  const std::string plain = WithoutColours(output);
  for (std::string_view lines = plain; !lines.empty();) {
    const std::string_view line = TakeTo(lines, "\n");
    if (BeginsSanitizerReport(line)) {
      reports.push_back({{}, std::string(SummaryOfFirstLine(line)), BeginsLeakReport(line)});
      needs_summary = !SanitizerHeadlineIn(line).empty();
    } else if (needs_summary && line.starts_with(kSummary)) {
      reports.back().summary = line.substr(kSummary.size());
      needs_summary = false;
    }
    if (!reports.empty()) reports.back().text.append(line) += '\n';
  }
  return reports;
}

}  // namespace sanitizers
}  // namespace cmapsim
