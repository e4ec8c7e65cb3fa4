#include "tools/commands/core/target/library.h"

#include <gtest/gtest.h>

#include <filesystem>

#include "sim/core/machine/runfiles.h"

namespace cmapsim {
inline namespace tools {
namespace {

TEST(UpstreamVersion, IsWithoutEpochAndRevision) {
  EXPECT_EQ(UpstreamVersion("3.1.7-1+deb12u2"), "3.1.7");
  EXPECT_EQ(UpstreamVersion("2:3.1.7-rc1-2"), "3.1.7-rc1");
  EXPECT_EQ(UpstreamVersion("3.1.7"), "3.1.7");
  EXPECT_EQ(UpstreamVersion(""), "");
}

TEST(InspectLibrary, KnowsNoVersionOfALibraryWithoutAPackage) {
  const auto path = FindLibcmap();
  if (!path) GTEST_SKIP() << path.error();
  const std::string copy = std::filesystem::path(testing::TempDir()) / "copy.so";
  std::filesystem::copy_file(*path, copy, std::filesystem::copy_options::overwrite_existing);
  const auto library = InspectLibrary(copy);
  ASSERT_TRUE(library) << library.error();
  EXPECT_EQ(library->version, "");
  EXPECT_EQ(library->sha256, FileSha256(*path));
}

TEST(FindWorker, SaysHowToBuildAMissingWorker) {
  const auto worker = FindWorker("no/such/worker");
  ASSERT_FALSE(worker);
  EXPECT_NE(worker.error().find("bazel build //tools:cmapsim"), std::string::npos)
      << worker.error();
}

}  // namespace
}  // namespace tools
}  // namespace cmapsim
