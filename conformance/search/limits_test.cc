#include "conformance/search/limits.h"

#include <gtest/gtest.h>

#include <vector>

#include "conformance/search/findings/finding.h"

namespace cmapsim {
inline namespace search {
namespace {

TEST(Shard, AllTogetherHaveEachRunOnce) {
  for (const int64_t block : {1, 8}) {
    for (const int64_t runs : {0, 2, 24, 50}) {
      std::vector<int> taken(static_cast<size_t>(runs));
      for (int64_t index = 0; index < 3; ++index) {
        const Shard shard = {index, 3, block};
        for (int64_t i = 0; i < shard.Count(0, runs); ++i) {
          ASSERT_TRUE(shard.Has(shard.Nth(i)));
          ++taken.at(static_cast<size_t>(shard.Nth(i)));
        }
      }
      EXPECT_EQ(taken, std::vector<int>(taken.size(), 1)) << runs << " in blocks of " << block;
    }
  }
}

TEST(FileNames, DifferForDifferentTexts) {
  FileNames names;
  EXPECT_EQ(names.Of("a/b"), "a-b");
  EXPECT_NE(names.Of("a b"), "a-b");
  EXPECT_EQ(names.Of("a/b"), "a-b");
  // Each shard has its own FileNames, so texts that differ only outside ASCII must get different
  // names from separate objects too.
  EXPECT_NE(FileNames().Of("vip.ö fails"), FileNames().Of("vip.ü fails"));
  EXPECT_LT(names.Of(std::string(300, 'a')).size(), 240U);
}

}  // namespace
}  // namespace search
}  // namespace cmapsim
