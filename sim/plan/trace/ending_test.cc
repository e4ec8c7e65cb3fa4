#include "sim/plan/trace/ending.h"

#include <gtest/gtest.h>

namespace cmapsim {
inline namespace trace {
namespace {

TEST(Ending, IsFoundByItsName) {
  for (int i = 0; i <= static_cast<int>(EndingKind::kLimit); ++i) {
    const auto kind = static_cast<EndingKind>(i);
    EXPECT_EQ(ParseEnding(EndingName(kind)), kind);
  }
  EXPECT_EQ(EndingName(EndingKind::kCrash), "crash");
  EXPECT_EQ(ParseEnding("crash SIGSEGV"), EndingKind::kCrash);
  for (const char* name : {"Crash", "crashes", "cras", "", " crash"}) {
    EXPECT_FALSE(ParseEnding(name)) << name;
  }
}

TEST(Ending, IsTheLastLine) {
  const auto ending = EndingOf("5 = exit 3\n7 = crash signal 11, in a callback\n");
  ASSERT_TRUE(ending);
  EXPECT_EQ(ending->at_ns, 7);
  EXPECT_EQ(ending->kind, EndingKind::kCrash);
  EXPECT_EQ(ending->words, "crash signal 11, in a callback");
  EXPECT_EQ(ending->detail, "signal 11, in a callback");
  EXPECT_EQ(ending->service_ended, "");
  EXPECT_EQ(EndingOf("- = hang").value().kind, EndingKind::kHang);
}

TEST(Ending, TellsHowTheDaemonEnded) {
  const auto crash = EndingOf("7 = crash SIGKILL service-ended exit 1\n");
  ASSERT_TRUE(crash);
  EXPECT_EQ(crash->words, "crash SIGKILL service-ended exit 1");
  EXPECT_EQ(crash->detail, "SIGKILL");
  EXPECT_EQ(crash->service_ended, "exit 1");
  const auto finished = EndingOf("7 = finished service-ended signal SIGABRT\n");
  ASSERT_TRUE(finished);
  EXPECT_EQ(finished->kind, EndingKind::kFinished);
  EXPECT_EQ(finished->detail, "");
  EXPECT_EQ(finished->service_ended, "signal SIGABRT");
}

TEST(Ending, IsNotFoundElsewhere) {
  for (const char* trace : {"", "\n", "0 = finished\n0 < 1 CS_OK\n", "0 < 1 a = finished\n",
                            "0 = endless\n", "0 =\n", "= finished\n", "0 = finished\n\n"}) {
    EXPECT_FALSE(EndingOf(trace)) << '"' << trace << '"';
  }
}

TEST(Ending, IsReplaced) {
  EXPECT_EQ(WithoutEnding("0 ~ 1\n5 = exit 3\n"), "0 ~ 1\n");
  EXPECT_EQ(WithoutEnding("5 = exit 3\n"), "");
  EXPECT_EQ(WithoutEnding("0 ~ 1\n"), "0 ~ 1\n");
  EXPECT_EQ(WithoutEnding(""), "");
  EXPECT_EQ(EndingLine(5, "exit 3"), "5 = exit 3\n");
}

}  // namespace
}  // namespace trace
}  // namespace cmapsim
