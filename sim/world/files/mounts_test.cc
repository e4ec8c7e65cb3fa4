#include "sim/world/files/mounts.h"

#include <gtest/gtest.h>

#include "sim/world/kernel/shared/mounts.h"

namespace cmapsim {
inline namespace world {
namespace {

Mount::Kind KindOf(const WorldSpec& spec, std::string_view path,
                   const std::string& directory = "/home/me") {
  return MountOf(MountsOf(spec, directory).value(), path).kind;
}

WorldSpec Cluster(FileSpec::Changes changes) {
  return {.entry = ClusterEntry(), .files = {.changes = changes, .shared = {"/srv/nfs"}}};
}

TEST(MountsOf, EachKindOfWorldHasItsOwnStateAndNotTheMachinesWatchdog) {
  for (const WorldSpec& spec : {WorldSpec{ExecEntry()}, WorldSpec{AdoptEntry()},
                                WorldSpec{OwnInitEntry()}, Cluster(FileSpec::kNodes)}) {
    EXPECT_EQ(KindOf(spec, "/var/lib/pacemaker/cib/cib.xml", "/var/lib/pacemaker/cib"),
              Mount::kPersistent);
    EXPECT_EQ(KindOf(spec, "/run/corosync.pid"), Mount::kVolatile);
    const bool is_cluster = std::holds_alternative<ClusterEntry>(spec.entry);
    EXPECT_EQ(KindOf(spec, "/dev/watchdog0"), is_cluster ? Mount::kWatchdog : Mount::kHidden);
    EXPECT_EQ(KindOf(spec, "/tmp/var/lib/pacemaker"), Mount::kMachine);
  }
}

TEST(MountsOf, ADirectoryFitsAtTheBeginningAndUpToASlash) {
  const WorldSpec spec = {ExecEntry()};
  EXPECT_EQ(KindOf(spec, "/run"), Mount::kVolatile);
  EXPECT_EQ(KindOf(spec, "/running"), Mount::kMachine);
  EXPECT_EQ(KindOf(spec, "/ru"), Mount::kMachine);
}

TEST(MountsOf, NodesShareOnlyTheUsersDirectories) {
  const WorldSpec single = Cluster(FileSpec::kNodes);
  EXPECT_EQ(KindOf(single, "/home/me/log"), Mount::kMachine);
  EXPECT_EQ(KindOf(single, "/home/other"), Mount::kLayer);
  EXPECT_EQ(KindOf(single, "/srv/nfs/x"), Mount::kSharedLayer);
  EXPECT_EQ(KindOf(single, "/etc/cron.d/x", "/"), Mount::kLayer);
  EXPECT_EQ(KindOf(single, "/etc/cron.d/x", "/etc"), Mount::kLayer);
}

TEST(MountsOf, ASearchHasNoRowOfTheMachine) {
  for (const WorldSpec& spec :
       {Cluster(FileSpec::kPrivate),
        WorldSpec{.entry = ExecEntry(), .files = {.changes = FileSpec::kPrivate}}}) {
    const std::vector<Mount> mounts = MountsOf(spec, "/dev/shm/work").value();
    for (const Mount& mount : mounts) EXPECT_NE(mount.kind, Mount::kMachine) << mount.path.view();
    EXPECT_TRUE(MountOf(mounts, "/dev/shm/work/x").is_layer());
    EXPECT_TRUE(MountOf(mounts, "/etc/x").is_layer());
  }
}

}  // namespace
}  // namespace world
}  // namespace cmapsim
