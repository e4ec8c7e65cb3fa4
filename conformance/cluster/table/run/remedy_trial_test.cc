#include "conformance/cluster/table/run/remedy_trial.h"

#include <gtest/gtest.h>

#include "conformance/cluster/plan/plan_text.h"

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

TEST(RemedyTrial, QuotesACorosyncThatRefusesTheChange) {
  Changes changes = {"remedy.two-nodes"};
  changes.SetQuorum("device.model", "cmapsim");
  changes.SetQuorum("last_man_standing", "1");
  const ClusterPlan plan = ParseClusterPlan("{cmapsim: 1, nodes: 2}", "", {}).value();
  const Remedy remedy = TryRemedy(changes, {{plan}}, FindBuilds({}).value(), {});
  EXPECT_NE(remedy.outcome.find("not compatible with last_man_standing"), std::string::npos)
      << remedy.outcome;
  EXPECT_TRUE(remedy.lines.empty());
}

}  // namespace
}  // namespace cluster
}  // namespace cmapsim
