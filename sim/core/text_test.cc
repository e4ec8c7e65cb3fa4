#include "sim/core/text.h"

#include <gtest/gtest.h>

namespace cmapsim {
inline namespace core {
namespace {

TEST(Text, CountsHaveTheirNoun) {
  EXPECT_EQ(Count(1, "point"), "1 point");
  EXPECT_EQ(Count(0, "point"), "0 points");
  EXPECT_EQ(Count(2, "property"), "2 properties");
  EXPECT_EQ(Count(2, "process"), "2 processes");
}

TEST(Text, NumbersAreReadWholeOrNotAtAll) {
  EXPECT_EQ(ParseNumber<int32_t>("-7"), -7);
  EXPECT_EQ(ParseNumber<uint8_t>("255"), 255);
  EXPECT_EQ(ParseNumber<uint64_t>("ff", 16), 255u);
  for (const char* text : {"", "-", "+1", " 1", "1 ", "1x", "0x1", "256"}) {
    EXPECT_FALSE(ParseNumber<uint8_t>(text)) << text;
  }
  EXPECT_FALSE(ParseNumber<uint8_t>("-1"));
}

TEST(Text, EscapedBytesContainNoSeparatorsOfPlansAndTraces) {
  std::string bytes;
  for (int byte = 0; byte < 256; ++byte) bytes += static_cast<char>(byte);
  std::string text;
  AppendEscaped(bytes, text);
  EXPECT_EQ(text.find_first_of(" \",[]{}#?\n"), text.npos);
  EXPECT_EQ(Unescape(text), bytes);
}

TEST(Text, ABackslashThatDoesNotBeginAByteIsRefused) {
  for (const char* text : {"\\", "\\x", "\\x1", "\\xg0", "\\n", "a\\\\"}) {
    EXPECT_FALSE(Unescape(text)) << text;
  }
}

TEST(Text, HexadecimalNeedsPairsOfDigits) {
  EXPECT_EQ(ParseHex("00fF"), std::string("\x00\xff", 2));
  EXPECT_FALSE(ParseHex("0"));
  EXPECT_FALSE(ParseHex("0g"));
}

TEST(Text, SplitWordsLeavesOutEmptyParts) {
  EXPECT_EQ(SplitWords(" a\t\tb c\n"), (std::vector<std::string>{"a", "b", "c"}));
  EXPECT_EQ(SplitWords("a b,;c", ",;"), (std::vector<std::string>{"a b", "c"}));
  EXPECT_TRUE(SplitWords(" ").empty());
}

TEST(Text, LowerCaseChangesOnlyAscii) { EXPECT_EQ(LowerCase("@AZ[\xc4"), "@az[\xc4"); }

}  // namespace
}  // namespace core
}  // namespace cmapsim
