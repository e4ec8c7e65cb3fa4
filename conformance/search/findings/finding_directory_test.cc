#include "conformance/search/findings/finding_directory.h"

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>

namespace cmapsim {
inline namespace search {
namespace {

namespace fs = std::filesystem;

class FindingIndex : public testing::Test {
 protected:
  FindingIndex() {
    fs::remove_all(directory_);
    fs::create_directories(directory_ / "target");
  }

  void Touch(const std::string& name) const { std::ofstream(directory_ / name) << "x"; }
  [[nodiscard]] bool Has(const std::string& name) const { return fs::exists(directory_ / name); }

  const fs::path directory_ = fs::path(testing::TempDir()) / "finding_directory_test";
};

TEST_F(FindingIndex, NamesADirectoryByLibraryAndSeed) {
  EXPECT_EQ(FindingDirectoryOf("f", "641b48ef71de551d", 7), "f/641b48ef71de-seed-7");
}

TEST_F(FindingIndex, ClearsWhatAnEarlierCheckFound) {
  Touch("target/a.yaml");
  Touch("target/a.trace");
  Touch("target/a.c");
  Touch("target/mine.txt");
  ASSERT_TRUE(WriteFindingIndex(directory_, "head", {"cmap_dec: target/a.yaml"}));
  ASSERT_TRUE(ClearFindings(directory_));
  EXPECT_FALSE(Has("target/a.yaml"));
  EXPECT_FALSE(Has("target/a.trace"));
  EXPECT_FALSE(Has("target/a.c"));
  EXPECT_FALSE(Has("index.txt"));
  EXPECT_TRUE(Has("target/mine.txt"));
}

TEST_F(FindingIndex, TouchesNothingWithoutAnIndex) {
  Touch("target/a.yaml");
  ASSERT_TRUE(ClearFindings(directory_));
  EXPECT_TRUE(Has("target/a.yaml"));
  EXPECT_TRUE(ClearFindings(directory_ / "not there"));
}

TEST_F(FindingIndex, IsNotWrittenWithoutAFinding) {
  ASSERT_TRUE(WriteFindingIndex(directory_, "head", {}));
  EXPECT_FALSE(Has("index.txt"));
}

}  // namespace
}  // namespace search
}  // namespace cmapsim
