#include "sim/world/kernel/shared/mounts.h"

#include <gtest/gtest.h>

#include <vector>

namespace cmapsim {
inline namespace kernel {
namespace {

Mount::Kind KindOf(std::string_view path) {
  std::vector<Mount> mounts;
  const auto add = [&](Mount::Kind kind, std::string_view own) {
    mounts.emplace_back().kind = kind;
    mounts.back().path = own;
  };
  add(Mount::kPersistent, "/run/kept");
  add(Mount::kHidden, "/dev/watchdog");
  add(Mount::kVolatile, "/run");
  add(Mount::kNone, "");
  add(Mount::kLayer, "");
  return MountOf(mounts, path).kind;
}

TEST(Mounts, ADirectoryFitsAtTheBeginningAndUpToASlash) {
  EXPECT_EQ(KindOf("/run"), Mount::kVolatile);
  EXPECT_EQ(KindOf("/run/a/b"), Mount::kVolatile);
  EXPECT_EQ(KindOf("/running"), Mount::kMachine);
  EXPECT_EQ(KindOf("/ru"), Mount::kMachine);
  EXPECT_EQ(KindOf("/backup/run/a"), Mount::kMachine);
}

TEST(Mounts, TheFirstRowThatFitsCounts) {
  EXPECT_EQ(KindOf("/run/kept/x"), Mount::kPersistent);
  EXPECT_EQ(KindOf("/dev/watchdog0"), Mount::kHidden);
}

}  // namespace
}  // namespace kernel
}  // namespace cmapsim
