#include "conformance/spec/clause_pattern.h"

#include <gtest/gtest.h>

#include "conformance/spec/clause.h"

namespace cmapsim {
inline namespace spec {
namespace {

std::string MatchesOf(std::string_view pattern) {
  std::string matches;
  for (const char* const id : {"a", "b", "c", "-", ":", "1"}) {
    if (ClausePattern::Parse(pattern).value().Matches(id)) matches += id;
  }
  return matches;
}

TEST(ClausePattern, JoinsAndExcludesGlobs) {
  EXPECT_EQ(MatchesOf("a:c"), "ac");
  EXPECT_EQ(MatchesOf("a:b:c-b:c"), "a");
  EXPECT_EQ(MatchesOf("-a:b"), "c-:1");
  EXPECT_EQ(MatchesOf("*:-a"), "bc-:1");
  EXPECT_EQ(MatchesOf(""), "");
}

TEST(ClausePattern, LeavesSetsAndEscapesToTheGlob) {
  EXPECT_EQ(MatchesOf("[a-c]-b"), "ac");
  EXPECT_EQ(MatchesOf("[[:digit:]]:[]:]"), ":1");
  EXPECT_EQ(MatchesOf(R"(\-:\:)"), "-:");
  EXPECT_FALSE(ClausePattern::Parse("a:[b"));
}

TEST(ClausePattern, SelectsEachClauseByItsId) {
  for (const Clause& clause : ClauseRegister::Get().clauses())
    EXPECT_TRUE(ClausePattern::Checked(clause.id).Matches(clause.id)) << clause.id;
}

}  // namespace
}  // namespace spec
}  // namespace cmapsim
