#include "conformance/cluster/run/real_time/refusals.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "conformance/cluster/plan/plan_text.h"

namespace cmapsim {
inline namespace cluster {
namespace {

using testing::StartsWith;

std::string RefusalOf(const std::string& fields) {
  PlanSource source;
  const auto plan = ParseClusterPlan("cmapsim: 1\nnodes: 2\n" + fields, "a.yaml", {}, &source);
  EXPECT_TRUE(plan) << plan.error();
  const auto checked = CheckRealTime(plan.value(), source);
  return checked ? "" : checked.error();
}

TEST(RealTime, RefusesAStepWithItsLineAndName) {
  EXPECT_EQ(RefusalOf("steps:\n- {kill: node1}\n- {freeze: node2, for: 1s}\n- {down: node1}"), "");
  EXPECT_THAT(RefusalOf("steps:\n- {kill: node1}\n- {clock: node2, by: 1h}"),
              StartsWith("a.yaml:5: `clock` cannot"));
  EXPECT_THAT(RefusalOf("steps:\n- {kill: node1, unsynced: lost}"),
              StartsWith("a.yaml:4: `unsynced` cannot"));
}

TEST(RealTime, RefusesWhatNeedsDevicesOrTheScheduler) {
  EXPECT_THAT(RefusalOf("watchdog: 60s"), StartsWith("a.yaml: `watchdog` cannot"));
  EXPECT_THAT(RefusalOf("sbd: true"), StartsWith("a.yaml: `sbd` cannot"));
  EXPECT_THAT(RefusalOf("disks: [/dev/sdb]"), StartsWith("a.yaml: `disks` cannot"));
  EXPECT_THAT(RefusalOf("turns: 2%"), StartsWith("a.yaml: `turns` cannot"));
}

}  // namespace
}  // namespace cluster
}  // namespace cmapsim
