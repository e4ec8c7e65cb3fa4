#include "sim/world/configure.h"

#include <gtest/gtest.h>

namespace cmapsim {
inline namespace world {
namespace {

TEST(Configure, TheSimulatedServiceTakesNoTimeAndARealDaemonDoes) {
  WorldSpec spec = {.entry = ExecEntry()};
  EXPECT_EQ(PolicyOf(spec).calls_per_slice, 0);
  spec.corosync = CorosyncSetup();
  EXPECT_GT(PolicyOf(spec).calls_per_slice, 0);
}

TEST(Configure, OnlyAnAdoptedProcessFindsTheServiceIdleAfterEachCall) {
  EXPECT_TRUE(PolicyOf({.entry = AdoptEntry()}).service_runs_first);
  EXPECT_FALSE(PolicyOf({.entry = ExecEntry()}).service_runs_first);
  EXPECT_FALSE(PolicyOf({.entry = ClusterEntry()}).service_runs_first);
}

}  // namespace
}  // namespace world
}  // namespace cmapsim
