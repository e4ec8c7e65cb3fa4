#include "conformance/search/tally/situations_met.h"

#include <gtest/gtest.h>

namespace cmapsim {
inline namespace search {
namespace {

constexpr std::string_view kClause = "cmap_dec.decreases";

// Tells whether a known departure with these accepted outcomes counts as mended after ten cases
// kept the promise with the outcome "kept".
bool IsMendedAfterTenKept(std::vector<std::string> accepted) {
  Expectations expectations;
  Expectation known;
  known.clause = kClause;
  known.accept = std::move(accepted);
  expectations.Add(std::move(known));
  FixedCase kept;
  kept.clause = kClause;
  kept.seen = Observation{};
  kept.seen->clause = kClause;
  kept.seen->outcome = "kept";
  const auto met = SituationsMet({}, std::vector(10, kept), Weighing(expectations, {}), {});
  return met.size() == 1 && met[0].mended;
}

TEST(SituationsMet, CallsADepartureMendedThatNeverShows) {
  EXPECT_TRUE(IsMendedAfterTenKept({"broken"}));
}

// The genuine library breaks the promise only in some cases, and another seed may have none of
// them.
TEST(SituationsMet, CallsNoDepartureMendedThatShowsSometimes) {
  EXPECT_FALSE(IsMendedAfterTenKept({"broken", "kept"}));
}

}  // namespace
}  // namespace search
}  // namespace cmapsim
