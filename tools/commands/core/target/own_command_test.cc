#include "tools/commands/core/target/own_command.h"

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>

namespace cmapsim {
inline namespace tools {
namespace {

std::string NewFile(const std::string& place, const std::string& text = "") {
  const std::filesystem::path path = std::filesystem::path(testing::TempDir()) / place;
  std::filesystem::create_directories(path.parent_path());
  std::ofstream(path) << text;
  return path;
}

std::string DirectoryOf(const std::string& path) {
  return std::filesystem::path(path).parent_path();
}

TEST(ShellWordForCommandTest, IsTheNameWhereAShellFindsIt) {
  const std::string command = NewFile("found/cmapsim");
  EXPECT_EQ(ShellWordForCommand("cmapsim", ""), "cmapsim");
  EXPECT_EQ(ShellWordForCommand(command, "/none:" + DirectoryOf(command)), "cmapsim");
}

TEST(ShellWordForCommandTest, IsThePathWhereAShellFindsAnotherOrNone) {
  const std::string command = NewFile("a directory/cmapsim");
  const std::string other = NewFile("other/cmapsim");
  EXPECT_EQ(ShellWordForCommand(command, "/none"), "'" + command + "'");
  EXPECT_EQ(ShellWordForCommand(command, DirectoryOf(other) + ":" + DirectoryOf(command)),
            "'" + command + "'");
}

TEST(SourceDirectoryTest, AreNamedByBazelsOutputDirectory) {
  const std::string base = DirectoryOf(NewFile("base/DO_NOT_BUILD_HERE", "/home/ann/cmapsim"));
  const std::string bin = base + "/execroot/cmapsim/bazel-out/k8-fastbuild/bin/";
  EXPECT_EQ(SourceDirectoryOf(bin + "tools/cmapsim"), "/home/ann/cmapsim");
  EXPECT_EQ(SourceDirectoryOf(bin + "external/cmapsim/tools/cmapsim"), "");
  EXPECT_EQ(SourceDirectoryOf("/usr/bin/cmapsim"), "");
}

}  // namespace
}  // namespace tools
}  // namespace cmapsim
