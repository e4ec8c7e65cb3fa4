#include "testing/unit/test_result.h"

#include <sys/wait.h>

#include <algorithm>
#include <string_view>
#include <utility>

#include "sim/core/files/encoding.h"
#include "sim/core/lists.h"
#include "sim/core/machine/sizes.h"
#include "sim/core/text.h"
#include "sim/plan/trace/ending.h"
#include "sim/plan/trace/line.h"
#include "sim/plan/trace/trace.h"
#include "sim/runtime/calls/traced_handles.h"
#include "sim/runtime/report/failure_report.h"
#include "sim/runtime/report/plan_record.h"
#include "sim/world/bounds.h"
#include "sim/world/memory/memory_limit.h"
#include "testing/unit/engines/body_process.h"

namespace cmapsim {
inline namespace unit {
namespace {

constexpr size_t kMostShownErrors = 4096;
constexpr size_t kMostShownOfSanitizer = 64 << 10;
constexpr std::string_view kLongjmp = "longjmp";  // body.cc

// What an ending means for a body, which should return.
std::string MeaningOfEnding(const TraceEnding& ending) {
  switch (ending.kind) {
    case EndingKind::kFinished:
      return {};
    case EndingKind::kDeadlock:
      return "The test is blocked, and no event is scheduled that could wake it";
    case EndingKind::kStall:
      return "The test kept waiting, but nothing happened within the time limit (the plan's "
             "`horizon`; by default 30 virtual days, or with the real corosync 2 virtual hours, "
             "and about 2 minutes if no thread waits with a timeout)";
    case EndingKind::kLivelock:
      return "The test is in a busy loop that makes calls but never waits";
    case EndingKind::kHang:
      return std::string("The test ran for too long without making a system call (set ") +
             kCpuLimitVariable + "=DURATION to change the limit, or 0 to disable it)";
    case EndingKind::kCrash:
      return "The test was killed by a signal";
    case EndingKind::kUntil:
    case EndingKind::kLimit:
      if (RunEnding::Parse(ending.words).limit == RunLimit::kMemory) {
        return "The test used more than " + FormatSize(MemoryLimitOfTests()) + " of memory (set " +
               kMemoryLimitVariable + "=SIZE to change the limit, or 0 to disable it)";
      }
      return "The test exceeded a limit";
    case EndingKind::kExit:
      if (ending.detail == kLongjmp) {
        return "The test was ended by longjmp, probably from a failed assertion of the test "
               "framework";
      }
      return "The test exited instead of returning";
  }
  return {};
}

// The text in which a sanitizer or an assertion explains what is wrong.
std::string ExplanationOf(const BodyEnd& end) {
  std::string text;
  for (const SanitizerReport& report : end.sanitizer_reports) text += report.text;
  const std::string& errors = end.errors;
  if (text.empty()) {
    text = errors.substr(errors.size() - std::min(errors.size(), kMostShownErrors));
  } else if (const size_t at = errors.find(text.substr(0, text.find('\n'))); at != errors.npos) {
    // Standard error also has the later messages, such as that of a failed assertion.
    if (errors.size() - at > text.size()) text = errors.substr(at);
  }
  text.resize(std::min(text.size(), kMostShownOfSanitizer));
  while (text.ends_with('\n')) text.pop_back();
  return text;
}

std::string MessageWithLocation(const Report& report) {
  if (report.file.empty()) return report.message;
  return report.file + ":" + std::to_string(report.line) + ": " + report.message;
}

}  // namespace

void TestResult::AddEnding() {
  const auto ending = EndingOf(end_.trace);
  if (!ending) return;
  const bool has_finished = ending->kind == EndingKind::kFinished;
  const bool has_report = !end_.sanitizer_reports.empty();
  // The status is 0 after a report of a child process, or of a sanitizer that recovers like UBSan.
  if (has_finished && end_.status == 0 && !has_report) return;
  const auto status = ParseNumber<uint8_t>(ending->detail);
  if (ending->kind == EndingKind::kExit && status && end_.allowed_exits[*status] && !has_report)
    return;
  const bool skipped = !end_.reports.empty() && end_.reports.back().kind == CMAPSIM_SKIPPED;
  if (skipped && ending->detail == kLongjmp && !has_report) return;
  if (end_.reports.empty() && !has_report && !end_.has_copy) {
    view_.exit_status = end_.ending.status.value_or(-1);
    if (ending->kind == EndingKind::kCrash && WIFSIGNALED(end_.status))
      view_.signal = WTERMSIG(end_.status);
  }
  std::string message = ExplanationOf(end_);
  quoted_errors_ = std::exchange(end_.errors, {});
  if (!message.empty()) message += '\n';
  const bool is_by_sanitizer = has_finished || (ending->kind == EndingKind::kExit && has_report);
  message += is_by_sanitizer ? "A sanitizer reported an error."
                             : MeaningOfEnding(*ending) + ": " + std::string(ending->words);
  for (const std::string& place : end_.places) message += "\n  " + place;
  for (const std::string& line : end_.stuck_threads) message += "\n  " + line;
  end_.reports.push_back({CMAPSIM_FAILED, "", 0, std::move(message)});
}

void TestResult::Fill(BodyEnd end) {
  end_ = std::move(end);
  failures_.clear();
  quoted_errors_.clear();
  view_.exit_status = -1;
  view_.signal = 0;
  AddEnding();
  if (end_.reports.empty() && end_.has_copy) {
    end_.reports.push_back({CMAPSIM_FAILED, "", 0,
                            "A child process forked by the test returned from the test body. End "
                            "the child with _exit()."});
  }

  const auto skips = std::ranges::count(end_.reports, CMAPSIM_SKIPPED, &Report::kind);
  view_.skipped = skips > 0 ? 1 : 0;
  view_.passed = skips == std::ssize(end_.reports) ? 1 : 0;
  std::string excerpt;
  if (view_.passed == 0) {
    if (const std::string closed = SentenceOnClosedHandle(end_.trace); !closed.empty())
      end_.reports.back().message += "\n" + closed;
    const auto [plan, beyond_plan] = PlanOfRecord(end_.notes[CMAPSIM_NOTE_STEPS], end_.trace);
    excerpt = "\n" + WithValidCharacters(FailureReport(end_.trace, plan, beyond_plan));
  }
  summary_.clear();
  for (Report& report : end_.reports) {
    // Frameworks copy these texts into their XML. A test may print any bytes, and a text that is
    // too long may have been cut within a character.
    report.file = WithValidCharacters(report.file);
    report.message = WithValidCharacters(report.message);
    AddListed(summary_, MessageWithLocation(report), "\n");
    if (&report == &end_.reports.back()) report.message += excerpt;
    failures_.push_back({report.kind, report.file.c_str(), report.line, report.message.c_str()});
  }
  end_.notes[CMAPSIM_NOTE_LOG] = WithValidCharacters(end_.notes[CMAPSIM_NOTE_LOG]);
  message_ = summary_ + excerpt;
  view_.summary = summary_.c_str();
  view_.errors = quoted_errors_.c_str();
  view_.message = message_.c_str();
  view_.ending = end_.ending.text.c_str();
  view_.trace = end_.trace.c_str();
  view_.failure_count = failures_.size();
  view_.failures = failures_.data();
}

}  // namespace unit
}  // namespace cmapsim
