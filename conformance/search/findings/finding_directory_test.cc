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
  const std::string ours = "target/counter.cmap_dec.decreases";
  std::ofstream(directory_ / (ours + ".yaml")) << FindingHead({{"clause", "cmap_dec.decreases"}});
  Touch(ours + ".trace");
  Touch(ours + ".c");
  fs::copy_file(directory_ / (ours + ".yaml"), directory_ / "target/copy.yaml");
  for (const char* const name : {"target/mine.txt", "target/mine.c", "mine.yaml"}) Touch(name);
  ASSERT_TRUE(WriteFindingIndex(directory_, "head", {"cmap_dec: " + ours + ".yaml"}));
  ASSERT_TRUE(ClearFindings(directory_));
  for (const char* const extension : {".yaml", ".trace", ".c"}) EXPECT_FALSE(Has(ours + extension));
  EXPECT_FALSE(Has("index.txt"));
  for (const char* const name :
       {"target/mine.txt", "target/mine.c", "mine.yaml", "target/copy.yaml"})
    EXPECT_TRUE(Has(name)) << name;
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
