#include "conformance/search/tally/situations_met.h"

#include <gtest/gtest.h>

#include "conformance/judge/observations.h"
#include "conformance/search/made_up_observations.h"

namespace cmapsim {
inline namespace search {
namespace {

constexpr std::string_view kClause = "cmap_dec.decreases";

// Tells whether a known departure with these accepted outcomes counts as mended after ten cases
// kept the promise with the outcome "kept".
bool IsMendedAfterTenKept(std::vector<std::string> accepted) {
  Expectations expectations;
  expectations.Add(Accepting(kClause, std::move(accepted)));
  WrittenCase kept;
  kept.clause = kClause;
  kept.seen = Seen(kClause, Conformity::kConforms, "kept");
  const auto met = SituationsMet({}, std::vector(10, kept), ObservationJudge(expectations, {}), {});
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

TEST(SituationsMet, CallsNoDispatchMendedThatBlocksAfterAReadyPoll) {
  const auto is_mended = [](std::string_view outcome) {
    WrittenCase kept;
    kept.clause = "cmap_dispatch.one";
    kept.seen = Seen("cmap_dispatch.one", Conformity::kConforms, std::string(outcome));
    kept.seen->situation = SituationId::kOnlyDeletedTrackers;
    return SituationsMet({}, std::vector(10, kept), ObservationJudge(CorosyncExpectations(), {}),
                         {})
        .at(0)
        .mended;
  };
  EXPECT_TRUE(is_mended("kept"));
  EXPECT_FALSE(is_mended(kBlockedAfterReadyPoll));
}

}  // namespace
}  // namespace search
}  // namespace cmapsim
