#include "sim/world/sandbox/isolation/record.h"

#include <gtest/gtest.h>

#include <string>

namespace cmapsim {
inline namespace sandbox {
namespace {

using Lines = std::vector<std::string>;

TEST(IsolationRecordTest, NothingHappened) { EXPECT_EQ(IsolationRecord().Sentences(), Lines()); }

TEST(IsolationRecordTest, Refusals) {
  IsolationRecord record;
  record.Refuse(RefusedAction::kConnection, "cmap", "/usr/sbin/cmapctl");
  record.Refuse(RefusedAction::kConnection, "cmap", "/usr/sbin/cmapctl");
  record.Refuse(RefusedAction::kFile, "/dev/shm/qb-1", "/bin/rm");
  EXPECT_EQ(record.Sentences(),
            Lines({"refused 2 connections to corosync services: cmap, by /usr/sbin/cmapctl",
                   "refused 1 access to another process's libqb file: /dev/shm/qb-1, by /bin/rm"}));
  EXPECT_EQ(record.refused(), 3U);
}

TEST(IsolationRecordTest, MemoryIsBounded) {
  IsolationRecord record;
  for (int i = 0; i < 1000; ++i) {
    const std::string path = "/" + std::to_string(i);
    record.Refuse(RefusedAction::kConnection, path, path);
  }
  const Lines lines = record.Sentences();
  ASSERT_EQ(lines.size(), 1U);
  EXPECT_TRUE(lines[0].ends_with(" and at least 60 more")) << lines[0];
  EXPECT_TRUE(lines[0].starts_with("refused 1000 connections ")) << lines[0];
}

}  // namespace
}  // namespace sandbox
}  // namespace cmapsim
