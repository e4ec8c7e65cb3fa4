#include "sim/world/world_host.h"

#include <gtest/gtest.h>
#include <sys/stat.h>
#include <sys/wait.h>

#include <filesystem>
#include <fstream>

#include "sim/world/child_host.h"

namespace cmapsim {
inline namespace world {
namespace {

namespace fs = std::filesystem;

bool HasChild() { return waitpid(-1, nullptr, WNOHANG) >= 0; }

TEST(WorldHost, RemovesATreeWithoutPermissionsAndFollowsNoLink) {
  const fs::path root = fs::path(testing::TempDir()) / "removed";
  const fs::path kept = fs::path(testing::TempDir()) / "kept";
  fs::create_directories(root / "closed/read-only");
  fs::create_directories(kept / "inside");
  std::ofstream(root / "closed/read-only/file") << "text";
  fs::create_directory_symlink(kept, root / "link");
  ASSERT_EQ(chmod((root / "closed/read-only").c_str(), 0500), 0);
  ASSERT_EQ(chmod((root / "closed").c_str(), 0), 0);

  EmptyDirectory(root);
  EXPECT_TRUE(fs::is_empty(root));
  EXPECT_TRUE(fs::exists(kept / "inside"));
  EXPECT_TRUE(RemoveTree(kept));
  EXPECT_FALSE(fs::exists(kept));
  EXPECT_TRUE(RemoveTree(kept));
}

TEST(WorldHost, NeedsNoProcessAndNoDirectoryUntilTheKeeperStarts) {
  const auto host = ChildHost::WithKeeper({});
  ASSERT_TRUE(host->Prepare(/*writes_files=*/false));
  EXPECT_TRUE(host->facts().directory.starts_with("/dev/shm/cmapsim-"));
  EXPECT_FALSE(fs::exists(host->facts().directory));
  EXPECT_FALSE(HasChild());
}

TEST(WorldHost, HasARemoverForFilesThatAreWrittenBeforeTheKeeperStarts) {
  auto host = ChildHost::WithKeeper({});
  ASSERT_TRUE(host->Prepare(/*writes_files=*/true));
  const fs::path directory = host->facts().directory;
  EXPECT_TRUE(fs::is_directory(directory));
  EXPECT_TRUE(HasChild());
  host.reset();
  EXPECT_FALSE(fs::exists(directory));
}

}  // namespace
}  // namespace world
}  // namespace cmapsim
