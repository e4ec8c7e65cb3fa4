#include "sim/core/match/pattern.h"

#include <gtest/gtest.h>

namespace cmapsim {
inline namespace core {
namespace {

TEST(Pattern, IsFoundAnywhereInAText) {
  const auto pattern = Pattern::Parse("limit [0-9]+|^ready$");
  ASSERT_TRUE(pattern.has_value());
  EXPECT_TRUE(pattern->IsIn("the limit 7 is reached"));
  EXPECT_TRUE(pattern->IsIn("ready"));
  EXPECT_FALSE(pattern->IsIn("ready now"));
  EXPECT_FALSE(pattern->IsIn(""));
  EXPECT_EQ(pattern->FirstIn("the limit 7, the limit 8"), "limit 7");
  EXPECT_EQ(pattern->FirstIn("none"), "");
}

TEST(Pattern, MayIgnoreTheCaseOfLetters) {
  EXPECT_FALSE(Pattern::Parse("error")->IsIn("ERROR 5"));
  EXPECT_TRUE(Pattern::Parse("error", Pattern::Case::kIgnored)->IsIn("ERROR 5"));
}

TEST(Pattern, SearchesBeyondANul) {
  EXPECT_TRUE(Pattern::Parse("b")->IsIn(std::string("a\0b", 3)));
}

TEST(Pattern, SaysWhyItIsWrong) { EXPECT_NE(Pattern::Parse("(").error(), ""); }

}  // namespace
}  // namespace core
}  // namespace cmapsim
