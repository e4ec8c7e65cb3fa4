#include "conformance/programs/report/program_results.h"

#include <gtest/gtest.h>

namespace cmapsim {
inline namespace report {
namespace {

TEST(OutcomeOfProgramSearch, CountsAFindingOfASearchThatWasCutShort) {
  RecordedSearch search;
  search.problem = "the time was over";
  EXPECT_EQ(OutcomeOf(search).status, 2);
  search.findings.emplace_back();
  EXPECT_EQ(OutcomeOf(search).status, 1);
  EXPECT_EQ(OutcomeOf(search).line, "1 finding; not complete: the time was over");
}

}  // namespace
}  // namespace report
}  // namespace cmapsim
