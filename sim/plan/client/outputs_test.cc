#include "sim/plan/client/outputs.h"

#include <gtest/gtest.h>

#include <cstdint>
#include <cstring>

namespace cmapsim {
inline namespace client {
namespace {

TEST(Outputs, CountTheWrittenBytes) {
  Outputs outputs;
  OutputBytes bytes(outputs, 100);
  EXPECT_FALSE(bytes.Touched());
  bytes.Place()[99] = 0;
  bytes.Place()[40] = 1;
  EXPECT_TRUE(bytes.Touched());
  EXPECT_EQ(bytes.CountTouchedBytesFrom(0), 2U);
  EXPECT_EQ(bytes.CountTouchedBytesFrom(41), 1U);
  EXPECT_EQ(bytes.CountTouchedBytesFrom(100), 0U);
  EXPECT_EQ(bytes.CountTouchedBytesFrom(1000), 0U);
}

TEST(Outputs, ShareNoMemoryWhileTheyLive) {
  Outputs outputs;
  char* first = nullptr;
  {
    const OutputBytes one(outputs, 8);
    const OutputBytes other(outputs, 8);
    EXPECT_NE(one.Place(), other.Place());
    first = one.Place();
  }
  const OutputBytes again(outputs, 8);
  EXPECT_EQ(again.Place(), first);
}

// A call that never returned has not freed its place.
TEST(Outputs, AreAllFreeAfterAReset) {
  Outputs outputs;
  outputs.FindUnused().used = true;
  Outputs::Memory* const first = &outputs.FindUnused();
  outputs.Reset();
  EXPECT_NE(&outputs.FindUnused(), first);
}

TEST(GuardedBytes, HaveTheRequestedSizeAndAreUntouched) {
  GuardedBytes bytes;
  for (const size_t size : {size_t{4}, size_t{5000}, size_t{1}}) {
    char* begin = bytes.Take(size);
    EXPECT_EQ(bytes.size(), size);
    for (size_t i = 0; i < size; ++i) {
      ASSERT_EQ(static_cast<unsigned char>(begin[i]), kUntouched) << i << " of " << size;
    }
    std::memset(begin, 'x', size);
  }
}

TEST(GuardedBytesDeathTest, AWritePastTheirEndCrashes) {
  GuardedBytes bytes;
  volatile char* begin = bytes.Take(4);
  EXPECT_DEATH(begin[4] = 1, "");
}

}  // namespace
}  // namespace client
}  // namespace cmapsim
