#include "sim/core/random.h"

#include <gtest/gtest.h>

#include <array>

namespace cmapsim {
inline namespace core {
namespace {

// These are SplitMix64's published numbers. Other numbers would change the meaning of existing
// plans.
TEST(Random, IsSplitMix64) {
  Random random(1234567);
  EXPECT_EQ(random.Next(), 6457827717110365317u);
  EXPECT_EQ(random.Next(), 3203168211198807973u);
  EXPECT_EQ(random.Next(), 9817491932198370423u);
}

TEST(Random, BelowReachesEveryNumberAndNoOther) {
  Random random(1);
  std::array<int, 7> seen{};
  for (int i = 0; i < 7000; ++i) ++seen.at(random.Below(7));
  for (const int count : seen) EXPECT_GT(count, 800);
}

TEST(Random, BelowOneIsZero) { EXPECT_EQ(Random(5).Below(1), 0u); }

}  // namespace
}  // namespace core
}  // namespace cmapsim
