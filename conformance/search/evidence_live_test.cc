// Runs the evidence of each known departure beside a real daemon. The departure must show over the
// transports that it names as live, and over no others.
#include <gtest/gtest.h>

#include <algorithm>
#include <string>

#include "conformance/search/observe_evidence.h"
#include "conformance/targets/live/live_test_support.h"

namespace cmapsim {
inline namespace search {
namespace {

class EvidenceLiveTest : public testing::TestWithParam<Transport> {};

TEST_P(EvidenceLiveTest, ShowsDeparturesWhereTheyAreNamed) {
  CMAPSIM_NEEDS_LIBCMAP();
  auto live = OpenLiveForTest(GetParam());
  if (!live) GTEST_SKIP() << live.error();
  const std::string place = "live " + std::string(TransportName(GetParam()));
  for (const Expectation& e : ExpectationsOfEachLibqb()) {
    if (!IsDeparture(e)) continue;
    const bool named = std::find(e.shows.begin(), e.shows.end(), place) != e.shows.end();
    const auto seen = ObserveEvidence(e.evidence, **live, {.live = true});
    EXPECT_EQ(Shows(e, seen), named) << place << ": " << Describe(e);
  }
}

INSTANTIATE_TEST_SUITE_P(Transports, EvidenceLiveTest, BothTransports(), NameOfTransport);

}  // namespace
}  // namespace search
}  // namespace cmapsim
