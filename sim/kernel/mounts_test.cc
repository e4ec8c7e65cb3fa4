#include "sim/kernel/mounts.h"

#include <gtest/gtest.h>

#include <string>
#include <vector>

namespace cmapsim {
inline namespace kernel {
namespace {

std::string Normal(std::string_view name) {
  Path normal;
  Normalize(name, normal);
  return normal.c_str();
}

// The source and the rest, or "machine".
std::string Lookup(std::string_view path) {
  std::vector<Mount> mounts;
  const auto add = [&](Mount::Kind kind, std::string_view own, std::string_view source) {
    Mount& mount = mounts.emplace_back();
    mount.kind = kind;
    mount.path = own;
    mount.source = source;
  };
  add(Mount::kAlias, "/run/tool", "/bin/true");
  add(Mount::kHidden, "/dev/watchdog", "hidden");
  add(Mount::kVolatile, "/var/run", "/run");
  add(Mount::kVolatile, "/run", "/run");
  add(Mount::kNone, "", "");
  add(Mount::kPersistent, "/srv", "/srv");
  const auto [mount, rest] = FindMount(mounts, path);
  return mount == nullptr ? "machine" : std::string(mount->source.view()).append(rest);
}

TEST(Mounts, NamesLoseDotsAndSlashes) {
  EXPECT_EQ(Normal("//a/./b/../c/"), "/a/c");
  EXPECT_EQ(Normal("/../../a"), "/a");
}

TEST(Mounts, ADirectoryFitsOnlyAtASlash) {
  EXPECT_EQ(Lookup("/var/run"), "/run");
  EXPECT_EQ(Lookup("/var/run/a/b"), "/run/a/b");
  EXPECT_EQ(Lookup("/running"), "machine");
}

TEST(Mounts, TheFirstRowThatFitsCounts) {
  EXPECT_EQ(Lookup("/run/tool"), "/bin/true");
  EXPECT_EQ(Lookup("/run/tool/x"), "/run/tool/x");
  EXPECT_EQ(Lookup("/dev/watchdog0"), "hidden0");
  EXPECT_EQ(Lookup("/srv"), "machine");
}

}  // namespace
}  // namespace kernel
}  // namespace cmapsim
