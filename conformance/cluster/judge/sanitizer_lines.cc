#include "conformance/cluster/judge/sanitizer_lines.h"

#include <algorithm>
#include <string_view>
#include <utility>

#include "conformance/cluster/judge/verdicts.h"
#include "sim/core/match/sanitizer_report.h"
#include "sim/core/text.h"

namespace cmapsim {
inline namespace cluster {
namespace {

constexpr std::string_view kSanitizer = "Sanitizer: ";
constexpr std::string_view kSummaryHead = "SUMMARY: ";
constexpr size_t kMostReportLines = 100;

// "==7==ERROR: AddressSanitizer: heap-use-after-free on address ..." has "heap-use-after-free".
std::string KindIn(std::string_view line) {
  if (BeginsLeakReport(line)) return "leak";
  std::string_view kind = line.substr(line.find(kSanitizer) + kSanitizer.size());
  for (const std::string_view end : {" on ", " (", ":"}) kind = kind.substr(0, kind.find(end));
  return WordForId(kind);
}

// The first function of the stack that is not the sanitizer's own. Its frames are like
// "#1 0x4005d4 in deliver exec/cpg.c:7".
std::string FunctionIn(const std::vector<std::string>& lines) {
  for (const std::string_view line : lines) {
    const size_t in = line.find(" in ");
    if (!Trimmed(line).starts_with('#') || in == line.npos) continue;
    if (line.find("sanitizer") != line.npos || line.find("san.so") != line.npos) continue;
    std::string_view rest = line.substr(in + 4);
    return "-in-" + WordForId(TakeTo(rest, " ("));
  }
  return {};
}

}  // namespace

std::optional<SanitizerFinding> SanitizerLines::TakeLine(TimeAndNode where,
                                                         const std::string& text) {
  if (open_) {
    const bool ends = text.starts_with(kSummaryHead);
    if (ends || open_->lines.size() < kMostReportLines) open_->lines.push_back(text);
    if (!ends) return std::nullopt;
    open_->summary = text.substr(kSummaryHead.size());
    return Finish();
  }
  // UBSan reports in one line: "exec/cpg.c:7:3: runtime error: ...". The id has only the file's
  // name, because the numbers differ between builds.
  if (HasUbsanReport(text)) {
    const std::string file = text.substr(0, std::min(text.find(':'), text.find("+0x")));
    return SanitizerFinding{where,
                            "undefined-in-" + WordForId(BaseNameOf(file)),
                            "UndefinedBehaviorSanitizer: " + text,
                            {}};
  }
  if (const std::string_view headline = SanitizerHeadlineIn(text); !headline.empty())
    open_ = {where, KindIn(text), std::string(headline), {text}};
  return std::nullopt;
}

std::optional<SanitizerFinding> SanitizerLines::Finish() {
  if (open_) open_->kind += FunctionIn(open_->lines);
  return std::exchange(open_, std::nullopt);
}

}  // namespace cluster
}  // namespace cmapsim
