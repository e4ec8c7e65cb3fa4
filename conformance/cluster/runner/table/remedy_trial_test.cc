#include "conformance/cluster/runner/table/remedy_trial.h"

#include <gtest/gtest.h>

namespace cmapsim {
inline namespace cluster {
namespace {

TEST(RemedyTrial, FailsIfItDegradesARowThatWasSound) {
  const FailureRow sound = {.severity = Severity::kOk};
  const FailureRow degraded = {.severity = Severity::kDegraded};
  const auto fails = [](const FailureRow* control, Severity now) {
    return TrialRun{{}, {}, control}.Fails(now, {});
  };
  EXPECT_FALSE(fails(&sound, Severity::kOk));
  EXPECT_TRUE(fails(&sound, Severity::kDegraded));
  EXPECT_FALSE(fails(&degraded, Severity::kDegraded));
  EXPECT_FALSE(fails(nullptr, Severity::kDegraded));
  EXPECT_TRUE(fails(nullptr, Severity::kDown));
  EXPECT_TRUE(fails(nullptr, Severity::kFinding));
  EXPECT_FALSE(fails(nullptr, Severity::kNotJudged));
}

}  // namespace
}  // namespace cluster
}  // namespace cmapsim
