#include "sim/core/files/encoding.h"

#include <gtest/gtest.h>

#include <string>
#include <string_view>

namespace cmapsim {
inline namespace core {
namespace {

using std::string_view_literals::operator""sv;

TEST(Encoding, GivesTheSameTextForEachWayToSaveIt) {
  for (const std::string_view bytes :
       {"K\xc3\xb6\n"sv, "\xef\xbb\xbfK\xc3\xb6\n"sv, "K\xc3\xb6\r"sv, "\xff\xfeK\0\xf6\0\n\0"sv,
        "\xfe\xff\0K\0\xf6\0\n"sv}) {
    EXPECT_EQ(DecodeText(bytes), "K\xc3\xb6\n") << bytes;
  }
}

TEST(Encoding, KeepsCrlfAndInvalidBytes) { EXPECT_EQ(DecodeText("K\xf6\r\n"), "K\xf6\r\n"); }

TEST(Encoding, NamesDamagedUtf16) {
  for (const std::string_view bytes : {"\xff\xfeK"sv, "\xff\xfe\0\xd8K\0"sv})
    EXPECT_TRUE(DecodeText(bytes).error().starts_with("is UTF-16"));
}

TEST(Encoding, ReadsOneCharacter) {
  EXPECT_EQ(FirstCharacterOf("a\xff")->size, 1U);
  EXPECT_EQ(FirstCharacterOf("\xe2\x82\xac!")->code, U'\u20ac');
  EXPECT_EQ(FirstCharacterOf("\xef\xbb\xbf!")->code, U'\ufeff');
  EXPECT_EQ(FirstCharacterOf("\xf0\x9f\x98\x80")->size, 4U);
  for (const char* const invalid :
       {"", "\x80", "\xe2\x82", "\xc0\x80", "\xed\xa0\x80", "\xf4\x90\x80\x80", "\xf6ln"})
    EXPECT_FALSE(FirstCharacterOf(invalid)) << invalid;
}

}  // namespace
}  // namespace core
}  // namespace cmapsim
