// GoogleTest comes after cmapsim/test.hpp and without pkg-config's flags, so it has no adapter.
// With OWN_NAME, the program has no GoogleTest, and uses the name of its namespace.
#include <cmapsim/test.hpp>

#ifdef OWN_NAME
static bool testing = true;

int main() {
  return testing && cmapsim::Run("empty", [] {}).passed ? 0 : 1;
}
#else
#include <gtest/gtest.h>

TEST(Late, Passes) {
  cmapsim::Run("body", [] { EXPECT_EQ(1, 1); });
}
TEST(Late, Fails) {
  cmapsim::Run("body", [] { EXPECT_EQ(1, 2); });
}
TEST(Late, FailsFatally) {
  cmapsim::Run("body", [] { ASSERT_EQ(1, 2); });
  if (HasFatalFailure()) puts("the failure is fatal");
}
TEST(Late, Skips) {
  cmapsim::Run("body", [] { GTEST_SKIP(); });
}
TEST(Late, SetsTheStyleOfDeathTests) {
  cmapsim::Run("body", [] {
    testing::FLAGS_gtest_death_test_style = "threadsafe";
    EXPECT_DEATH(cmapsim::Now(), "");
  });
}
#endif
