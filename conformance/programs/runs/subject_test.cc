#include "conformance/programs/runs/subject.h"

#include <gtest/gtest.h>

#include <string>

namespace cmapsim {
inline namespace programs {
namespace {

TEST(AdviceOnSystemd, IsAddedToTheOtherAdvice) {
  ProgramOutcome run;
  run.seeks_systemd = true;
  run.ending = RunEnding::Parse("exit 2");
  const auto expect = [](const std::string& advice, const char* other, bool has_keys) {
    EXPECT_NE(advice.find("systemctl stub"), advice.npos) << advice;
    EXPECT_NE(advice.find(other), advice.npos) << advice;
    EXPECT_EQ(advice.find("keys") != advice.npos, has_keys) << advice;
  };
  expect(WhyUnused(run), "check its arguments", false);
  expect(WhyUnfit(run, {0}), "exits with status 2 without a message; it may need arguments", false);
  run.errors = "stdin is not a tty\n";
  expect(WhyUnfit(run, {0}), "it needs a terminal", false);
  run.errors = "usage: check NODE\n";
  expect(WhyUnfit(run, {0}), "the arguments that it needs, or use --expect-exit=N", false);
  run.trace = "0 > 0 initialize\n0 < 0 CS_OK\n";
  expect(WhyUnfit(run, {0}), "--expect-exit=N", true);
}

}  // namespace
}  // namespace programs
}  // namespace cmapsim
