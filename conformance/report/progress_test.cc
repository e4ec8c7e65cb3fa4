#include "conformance/report/progress.h"

#include <gtest/gtest.h>

namespace cmapsim {
inline namespace report {
namespace {

using std::chrono::milliseconds;

TEST(ProgressLine, HasCasesRateTimeLeftAndFindings) {
  EXPECT_EQ(
      ProgressLine({.done = 1200, .total = 3000, .findings = 2, .passed = milliseconds(2000)}),
      "1200 of 3000 cases, 600 per second, 3 s left, 2 findings");
  EXPECT_EQ(
      ProgressLine({.done = 1200, .total = 3000, .findings = 1, .passed = milliseconds(2000)}),
      "1200 of 3000 cases, 600 per second, 3 s left, 1 finding");
}

TEST(ProgressLine, HasNoRateBelowOne) {
  EXPECT_EQ(ProgressLine({.done = 1, .total = 3, .passed = milliseconds(4000)}),
            "1 of 3 cases, 8 s left");
}

TEST(ProgressLine, HasNoRateAtFirst) {
  EXPECT_EQ(ProgressLine({.done = 0, .total = 10, .passed = milliseconds(5)}), "0 of 10 cases");
  EXPECT_EQ(ProgressLine({.done = 1, .total = 10}), "1 of 10 cases");
}

TEST(Progress, PrintsNothingAboutShortWorkWithoutATerminal) {
  std::FILE* out = std::tmpfile();
  {
    Progress progress(out);
    progress.BeginPhase("libcmap, simulated, shm");
    progress.Update(1, 10);
    progress.Update(2, 10);
    progress.SayFinding("finding: x");
  }
  std::rewind(out);
  std::string text;
  for (int c = std::fgetc(out); c != EOF; c = std::fgetc(out)) text += static_cast<char>(c);
  std::fclose(out);
  EXPECT_EQ(text, "finding: x\n");
}

}  // namespace
}  // namespace report
}  // namespace cmapsim
