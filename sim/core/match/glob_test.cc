#include "sim/core/match/glob.h"

#include <gtest/gtest.h>

#include <string>
#include <vector>

namespace cmapsim {
inline namespace core {
namespace {

struct Row {
  const char* glob;
  std::vector<const char*> matched;
  std::vector<const char*> others;
};

const Row kRows[] = {
    {"", {""}, {"a"}},
    {"abc", {"abc"}, {"", "ab", "abcd", "xabc"}},
    {"*", {"", "a", "a.b", "/a", ".a"}, {}},
    {"**", {"", "a"}, {}},
    {"a*", {"a", "ab", "a/b"}, {"", "ba"}},
    {"*a", {"a", "ba", "aa"}, {"", "ab"}},
    {"a*b*c", {"abc", "axbxc", "abcbc"}, {"ac", "abcd", "acb"}},
    {"*.errors.*", {"x.errors.y", ".errors.errors."}, {"errors", ".errors"}},
    {"*ab", {"aab", "abab"}, {"aba"}},
    {"?", {"a", ".", "\xff"}, {"", "ab"}},
    {"a?c", {"abc", "a?c"}, {"ac", "abbc"}},
    {"*?", {"a", "ab"}, {""}},
    {"[abc]", {"a", "b", "c"}, {"", "d", "ab", "[abc]"}},
    {"cmap_[gs]et", {"cmap_get", "cmap_set"}, {"cmap_et", "cmap_[gs]et"}},
    {"[a-c]", {"a", "b", "c"}, {"-", "d"}},
    {"[a-cx-z]", {"b", "y"}, {"m", "-"}},
    {"[-a]", {"-", "a"}, {"b"}},
    {"[a-]", {"-", "a"}, {"b"}},
    {"[!a]", {"b", "!", "\x80"}, {"a", ""}},
    {"[^a-c]", {"d", "^"}, {"a", "b"}},
    {"[a!]", {"a", "!"}, {"b"}},
    {"[]a]", {"]", "a"}, {"b"}},
    {"[!]a]", {"b"}, {"]", "a"}},
    {"[*?]", {"*", "?"}, {"a", ""}},
    {"[a\\]]", {"a", "]"}, {"\\"}},
    {"[a\\-c]", {"a", "-", "c"}, {"b"}},
    {"[[]", {"["}, {"]"}},
    {"[[.a.]]", {"[]", ".]", "a]"}, {"a"}},
    {"[[:digit:]x]", {"0", "9", "x"}, {"a", ":"}},
    {"[![:alpha:]]", {"1", "."}, {"a", "Z"}},
    {"[\x80-\xff]", {"\x80", "\xff"}, {"a"}},
    {"\\*", {"*"}, {"a", "\\*", ""}},
    {"\\[a]", {"[a]"}, {"a"}},
    {"\\\\", {"\\"}, {"\\\\"}},
    {"\\a", {"a"}, {"\\a"}},
    {"a]", {"a]"}, {"a"}},
};

TEST(Glob, MatchesLikeTheShell) {
  for (const Row& row : kRows) {
    const auto glob = Glob::Parse(row.glob);
    ASSERT_TRUE(glob) << row.glob << ": " << glob.error();
    EXPECT_EQ(glob->text(), row.glob);
    for (const char* text : row.matched)
      EXPECT_TRUE(glob->Matches(text)) << row.glob << " " << text;
    for (const char* text : row.others)
      EXPECT_FALSE(glob->Matches(text)) << row.glob << " " << text;
  }
}

TEST(Glob, WithBadSyntaxIsRefusedWithItsColumn) {
  struct Bad {
    const char* glob;
    const char* error;
  };
  for (const Bad& bad : {Bad{"cmap_[get", "bad glob at column 6: missing \"]\""},
                         Bad{"[", "bad glob at column 1: missing \"]\""},
                         Bad{"[]", "bad glob at column 1: missing \"]\""},
                         Bad{"[!]", "bad glob at column 1: missing \"]\""},
                         Bad{"[a\\", "bad glob at column 3: trailing \"\\\""},
                         Bad{"ab\\", "bad glob at column 3: trailing \"\\\""},
                         Bad{"x[c-a]", "bad glob at column 3: the range c-a is empty"},
                         Bad{"[[:digits:]]", "bad glob at column 2: invalid character class"},
                         Bad{"[[:digit", "bad glob at column 2: invalid character class"}}) {
    const auto glob = Glob::Parse(bad.glob);
    ASSERT_FALSE(glob) << bad.glob;
    EXPECT_TRUE(glob.error().starts_with(bad.error)) << bad.glob << ": " << glob.error();
    EXPECT_FALSE(Glob::Checked(bad.glob).Matches(bad.glob));
  }
  EXPECT_TRUE(Glob::Checked("a*").Matches("ab"));
}

// A matcher that retries every star would need 10,000^5 comparisons here.
TEST(Glob, WithManyStarsComesToAnEnd) {
  const std::string text(10'000, 'a');
  EXPECT_FALSE(Glob::Parse("a*a*a*a*a*b")->Matches(text));
  EXPECT_TRUE(Glob::Parse("a*a*a*a*a*b")->Matches(text + "b"));
}

}  // namespace
}  // namespace core
}  // namespace cmapsim
