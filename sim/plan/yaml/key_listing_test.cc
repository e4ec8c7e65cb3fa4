#include "sim/plan/yaml/key_listing.h"

#include <gtest/gtest.h>

#include <string>
#include <string_view>
#include <vector>

#include "sim/plan/yaml/plan_yaml.h"

namespace cmapsim {
inline namespace plan {
namespace {

// Returns a line "KEY VALUE" for each key, or the error.
std::string KeysOfListing(std::string_view text) {
  const auto plan = ParsePlan(text, "l");
  if (!plan) return plan.error();
  std::string lines;
  for (const FirstKey& first : plan->keys.value()) {
    lines += first.key + " " + FormatValue(first.value) + (first.read_only ? " read-only" : "") +
             (first.map == kStatsMap ? " statistic\n" : "\n");
  }
  return lines;
}

TEST(KeyListing, GivesEachTypeItsValue) {
  EXPECT_EQ(KeysOfListing("a.a (i8) = -128\na.b (u64) = 18446744073709551615\n"
                          "a.c (flt) = 1.000000\na.d (dbl) = -inf\n"
                          "a.e (bin) = a\\\\\\x00F\\xFFFFFF80\\xFE\n"
                          "stats.srp.mcast_rx (u64) = 7\ntotem.version (u32) = 2\n"),
            "a.a int8:-128\na.b uint64:18446744073709551615\n"
            "a.c float:0x3f800000\na.d double:0xfff0000000000000\na.e binary:615c004680fe\n"
            "stats.srp.mcast_rx uint64:7 statistic\ntotem.version uint32:2 read-only\n");
}

TEST(KeyListing, KeepsStringsExactly) {
  const std::vector<std::string> texts = {
      "",    " r(0) ip(10.0.0.1) ", "b (u8) = 1", "\"a\\", "# a: [b]", "cmapsim: 1", "caf\xe9",
      "'7'", std::string(500, 'x')};
  for (const std::string& text : texts) {
    const auto plan = ParsePlan("app.text (str) = " + text + "\n", "l");
    ASSERT_TRUE(plan) << plan.error();
    EXPECT_EQ(plan->keys.value().at(0).value, Value::String(text));
    EXPECT_EQ(ParsePlan(FormatPlan(*plan), "again").value(), *plan);
  }
}

TEST(KeyListing, MayBeSavedFromATerminal) {
  for (const char* const text :
       {"\xef\xbb\xbf"
        "a.a (u8) = 1\r\na.b (str) = \r\n",
        "root@east:~# corosync-cmapctl a.\na.a (u8) = 1\na.b (str) =\nroot@east:~# ",
        "# east\n\n    a.a (u8) = 1 \n    a.b (str) = \n[me@east ~]$\na.a (u8) = 1"}) {
    EXPECT_EQ(KeysOfListing(text), "a.a uint8:1\na.b string:\"\"\n") << text;
  }
}

TEST(KeyListing, DoesNotTakeTheRestOfAStringForAPrompt) {
  for (const std::string rest :
       {" <b/>\n</a>", "</a>", "x ->", "<b to='me@east'/>", "<b run='corosync-cmapctl'/>"}) {
    EXPECT_TRUE(KeysOfListing("a.a (str) = <a>\n" + rest).starts_with("l:2:1: ")) << rest;
  }
  const std::string error = KeysOfListing("a.a (str) = <a>\n\n</a>\n");
  EXPECT_TRUE(error.starts_with("l:3:1: ") && error.ends_with("multi-line strings)")) << error;
  EXPECT_EQ(KeysOfListing("east>\na.a (str) = x\nme@east:~> \na.b (u8) = 1\neast>"),
            "a.a string:\"x\"\na.b uint8:1\n");
}

TEST(KeyListing, NamesEachLineThatItCannotLoad) {
  const auto second = [](const std::string& line) {
    return KeysOfListing("a.a (u8) = 1\n" + line);
  };
  EXPECT_TRUE(second("a.b (u8) = 256").starts_with("l:2:1: invalid value for a.b"));
  EXPECT_TRUE(second("a.b (bin) = \\x4").starts_with("l:2:1: invalid value for a.b"));
  EXPECT_TRUE(
      second("a.b (u3").starts_with("l:2:1: \"a.b (u3\" is not a line of corosync-cmapctl"));
  EXPECT_TRUE(
      second("a.a (u8) = 2").starts_with("l:2:1: duplicate key \"a.a\", first defined on line 1"));
  EXPECT_EQ(second("a.b (bin)"), "a.a uint8:1\n");
  const auto notes = NotesOnKeyListing("a.a (u8) = 1\na.b (bin)\n", "l");
  ASSERT_EQ(notes.size(), 1);
  EXPECT_TRUE(notes[0].starts_with("l:2:1: a.b is ignored")) << notes[0];
  EXPECT_FALSE(IsKeyListing("cmapsim: 1\nkeys:\n  a.a (u8) = 1\n"));
}

}  // namespace
}  // namespace plan
}  // namespace cmapsim
