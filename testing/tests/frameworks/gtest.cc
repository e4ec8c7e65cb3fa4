// GoogleTest with the header for C alone, which has no adapter.
#include <cmapsim/test.h>
#include <gtest/gtest.h>

TEST(Body, FailsByAnAssertion) {
  const auto passes = [](void (*body)(void*)) {
    return cmapsim_run("body", body, nullptr)->passed;
  };
  EXPECT_TRUE(passes([](void* /*unused*/) { EXPECT_EQ(1, 1); }));
  EXPECT_FALSE(passes([](void* /*unused*/) { EXPECT_EQ(1, 2); }));
  EXPECT_FALSE(passes([](void* /*unused*/) { ASSERT_EQ(1, 2); }));
}
