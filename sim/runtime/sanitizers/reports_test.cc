#include "sim/runtime/sanitizers/reports.h"

#include <gtest/gtest.h>

#include <string>
#include <string_view>
#include <vector>

namespace cmapsim {
inline namespace sanitizers {
namespace {

using Texts = std::vector<std::string>;

Texts SummariesIn(std::string_view output) {
  Texts summaries;
  for (const SanitizerReport& report : SanitizerReportsIn(output))
    summaries.push_back((report.is_leak ? "leak " : "") + report.summary);
  return summaries;
}

TEST(SanitizerReports, HaveNoColours) {
  const auto reports = SanitizerReportsIn(
      "\033[1ma.c:7:3:\033[1m\033[31m runtime error: \033[1m\033[0m\033[1moverflow\033[1m\033[0m\n"
      "SUMMARY: UndefinedBehaviorSanitizer: undefined-behavior a.c:7:3 in\n");
  ASSERT_EQ(reports.size(), 1U);
  EXPECT_EQ(reports[0].summary, "a.c:7:3: runtime error: overflow");
  EXPECT_EQ(reports[0].text.find('\033'), std::string::npos);
  EXPECT_TRUE(reports[0].text.ends_with("a.c:7:3 in\n"));
}

TEST(SanitizerReports, AreSummarisedByTheirFirstLineIfTheSummaryIsSwitchedOff) {
  EXPECT_EQ(SummariesIn("==7==ERROR: AddressSanitizer: heap-use-after-free on address 0x60\n"
                        "WARNING: ThreadSanitizer: data race (pid=7)\n"
                        "==7==ERROR: LeakSanitizer: detected memory leaks\n"
                        "SUMMARY: AddressSanitizer: 8 byte(s) leaked in 1 allocation(s).\n"),
            (Texts{"AddressSanitizer: heap-use-after-free", "ThreadSanitizer: data race",
                   "leak AddressSanitizer: 8 byte(s) leaked in 1 allocation(s)."}));
}

TEST(SanitizerReports, OfACrashUnderLeakSanitizerAreNoLeaks) {
  EXPECT_EQ(SummariesIn("==7==ERROR: LeakSanitizer: SEGV on unknown address 0x0\n"
                        "SUMMARY: LeakSanitizer: SEGV in main\n"),
            Texts{"LeakSanitizer: SEGV in main"});
}

TEST(SanitizerReports, IncludeOneThatCouldNotBeWrittenToItsLog) {
  EXPECT_EQ(SummariesIn("ERROR: Can't open file: logs/ubsan.7 (reason: 2)\n").size(), 1U);
}

TEST(SanitizerReports, DoNotIncludeWarnings) {
  EXPECT_EQ(SummariesIn("==7==WARNING: AddressSanitizer failed to allocate 0x100 bytes\n"
                        "==7==WARNING: ASan doesn't fully support makecontext\n"
                        "==7==AddressSanitizer: libc interceptors initialized\n"),
            Texts());
}

TEST(SanitizerOutput, JoinsTheWritesAmongOtherNotes) {
  EXPECT_EQ(SanitizerOutputIn("sanitizer one\rtw\nlogged sanitizer x\nsanitizer o\r\n"),
            "one\ntwo\n");
}

}  // namespace
}  // namespace sanitizers
}  // namespace cmapsim
