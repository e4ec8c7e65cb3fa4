#include "sim/world/configure.h"

#include <gtest/gtest.h>

#include "sim/kernel/mounts.h"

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

TEST(Configure, EachKindOfWorldHasItsOwnStateAndNoWatchdog) {
  for (const WorldSpec& spec : {WorldSpec{ExecEntry()}, WorldSpec{AdoptEntry()},
                                WorldSpec{ClusterEntry()}, WorldSpec{OwnInitEntry()}}) {
    const std::vector<Mount> mounts = MountsOf(spec);
    EXPECT_LT(mounts.size(), kMostMounts);
    const auto kind = [&](std::string_view path) {
      const Mount* const mount = FindMount(mounts, path).mount;
      return mount == nullptr ? Mount::kNone : mount->kind;
    };
    EXPECT_EQ(kind("/var/lib/pacemaker/cib/cib.xml"), Mount::kPersistent);
    EXPECT_EQ(kind("/var/run/corosync.pid"), Mount::kVolatile);
    EXPECT_EQ(kind("/dev/watchdog0"), Mount::kHidden);
    EXPECT_EQ(kind("/tmp/x"), Mount::kNone);
  }
}

}  // namespace
}  // namespace world
}  // namespace cmapsim
