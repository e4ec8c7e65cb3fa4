#include "sim/core/words.h"

#include <gtest/gtest.h>

#include <array>
#include <vector>

namespace cmapsim {
inline namespace core {
namespace {

constexpr std::array<std::string_view, 4> kKnown = {"set", "sleep", "track_add", "dispatch"};

TEST(Words, ATypingMistakeFindsItsWord) {
  EXPECT_EQ(NearestWord("dispatsh", kKnown), "dispatch");
  EXPECT_EQ(NearestWord("trackadd", kKnown), "track_add");
  EXPECT_EQ(NearestWord("slep", kKnown), "sleep");
  EXPECT_EQ(NearestWord("ste", kKnown), "set");
  EXPECT_EQ(NearestWord("Set", kKnown), "set");
}

TEST(Words, AWordWithMissingPartsFindsTheWholeWord) {
  constexpr std::array<std::string_view, 4> kLong = {
      "service.process.kill", "service.process.kill.again", "CS_ERR_TRY_AGAIN", "--real-limit"};
  EXPECT_EQ(NearestWord("service.kill", kLong), "service.process.kill");
  EXPECT_EQ(NearestWord("TRY_AGAIN", kLong), "CS_ERR_TRY_AGAIN");
  EXPECT_EQ(NearestWord("--limit", kLong), "--real-limit");
  EXPECT_FALSE(NearestWord("kill.service", kLong));
}

TEST(Words, AWordWithoutASimilarOneFindsNone) {
  EXPECT_FALSE(NearestWord("finalize", kKnown));
  EXPECT_FALSE(NearestWord("", kKnown));
  EXPECT_FALSE(NearestWord("?", kKnown));
  EXPECT_FALSE(NearestWord(std::string(1'000'000, 's'), kKnown));
}

TEST(Words, WithoutASimilarWordAllAreListed) {
  EXPECT_EQ(Suggestion("slep", kKnown), "did you mean \"sleep\"?");
  EXPECT_EQ(Suggestion("x", kKnown), "expected one of set, sleep, track_add, dispatch");
}

TEST(Words, OnlySomeOfManyWordsAreListed) {
  const std::vector<std::string_view> many(100, "word");
  EXPECT_TRUE(Suggestion("?", many).ends_with("word and 88 more"));
}

TEST(Words, QuotedTextFitsOnOneLine) {
  EXPECT_EQ(Quoted("a b"), "\"a b\"");
  EXPECT_EQ(Quoted("a\nb\xff"), "\"a\\x0ab\\xff\"");
  EXPECT_EQ(Quoted(std::string(1000, 'a')), '"' + std::string(60, 'a') + "...\"");
}

}  // namespace
}  // namespace core
}  // namespace cmapsim
