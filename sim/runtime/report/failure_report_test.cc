#include "sim/runtime/report/failure_report.h"

#include <gtest/gtest.h>

#include <string>

namespace cmapsim {
inline namespace runtime {
namespace {

std::string CallThatSets(int number) {
  const std::string call = std::to_string(number);
  return "1 > " + call + " set_uint8 handle=h1 key=k" + call + "\n1 | send 3 result=1\n1 < " +
         call + " CS_OK\n";
}

TEST(FailureReport, ShowsTheHostLevelOnlyAtTheVeryEnd) {
  const std::string report = FailureReport("0 | socket 1 result=3\n" + CallThatSets(1) +
                                               CallThatSets(2) + "2 | left fds=1\n2 = exit 1\n",
                                           {}, {"a guess"});
  EXPECT_EQ(report.find("socket"), report.npos) << report;
  EXPECT_EQ(report.find("left"), report.npos) << report;
  EXPECT_NE(report.find("key=k2\n  1 | send 3"), report.npos) << report;
  EXPECT_TRUE(report.ends_with("# Not in the plan: a guess.\n...\n")) << report;
}

TEST(FailureReport, KeepsEachFaultOfALongTrace) {
  std::string trace;
  for (int i = 0; i < 1000; ++i)
    trace += CallThatSets(i) + (i == 500 ? "1 * 0 service.process.pause nth=501\n" : "");
  const std::string report = FailureReport(trace, {}, {});
  for (const char* const text : {"key=k0\n", "pause nth=501", "more events without a fault"})
    EXPECT_LT(report.find(text), report.find("The end of the trace:")) << text;
  EXPECT_EQ(report.find("key=k500\n"), report.npos);
  EXPECT_LT(report.size(), 10'000);
}

}  // namespace
}  // namespace runtime
}  // namespace cmapsim
