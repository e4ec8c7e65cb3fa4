#include "conformance/programs/runs/lines.h"

#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "conformance/programs/runs/statements.h"

namespace cmapsim {
inline namespace programs {
namespace {

TEST(VaryingNumbers, AreMaskedAndOthersAreNot) {
  VaryingNumbers numbers;
  const std::vector<std::string> learned =
      numbers.Learn("ready\nTue Nov 14 22:13:20 limit 7\n", "ready\nWed Dec 19 09:30:44 limit 7\n");
  EXPECT_EQ(learned, std::vector<std::string>{"Tue Nov 14 22:13:20 limit 7"});
  EXPECT_EQ(numbers.Masked("Fri Jan 2 10:00:00 limit 8"), "# # # #:#:# limit 8");
  EXPECT_EQ(numbers.Masked("ready 5"), "ready 5");
}

TEST(VaryingNumbers, AreNotLearnedFromLinesWithOtherWords) {
  VaryingNumbers numbers;
  EXPECT_TRUE(numbers.Learn("limit 7\n", "no limit 8\n").empty());
  EXPECT_EQ(numbers.Masked("limit 7"), "limit 7");
}

TEST(VaryingNumbers, AreNotLearnedWhereTheMapChangesThem) {
  VaryingNumbers values;
  values.Learn("after 15 s: limit 7", "after 15 s: limit 6");
  VaryingNumbers times;
  times.Learn("after 15 s: limit 7", "after 21 s: limit 20", &values);
  EXPECT_EQ(times.Masked("after 16 s: limit 0"), "after # s: limit 0");
}

TEST(VaryingNumbers, HexadecimalIsOneNumber) {
  VaryingNumbers numbers;
  (void)numbers.Learn("at 0x55aa, march 3", "at 0x77bb, march 3");
  EXPECT_EQ(numbers.Masked("at 0xffff, march 4"), "at #, march 4");
}

TEST(MapDependentLines, AreLinesThatAnotherMapChanges) {
  const auto count = [](const char* text) { return CountLines(text, {}); };
  MapDependentLines statements(count("connecting\nup 1\nlimit 7 after 1 tries\nname prod\n"));
  statements.Compare(count("connecting\nup 1\nlimit 6 after 1 tries\nname qspe\n"));
  statements.Compare(count("connecting\nup 1\nno limit\n"));
  for (const char* const line :
       {"limit 7 after 1 tries", "limit 0 after 2 tries", "no limit", "name (null)"}) {
    EXPECT_TRUE(statements.DependsOnMap(line)) << line;
  }
  for (const char* const line : {"connecting", "up 0", "limit 7 after 2 tries", "out of order"}) {
    EXPECT_FALSE(statements.DependsOnMap(line)) << line;
  }
  EXPECT_EQ(statements.Counters().Masked("limit 7 after 2 tries"), "limit 7 after # tries");
}

TEST(MapDependentLines, KeepNumbersThatTellLinesApart) {
  const MapDependentLines statements(CountLines("1 nodes\n2 nodes\n", {}));
  EXPECT_EQ(statements.Counters().Masked("2 nodes"), "2 nodes");
}

}  // namespace
}  // namespace programs
}  // namespace cmapsim
