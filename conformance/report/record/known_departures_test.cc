#include "conformance/report/record/known_departures.h"

#include <gtest/gtest.h>

#include "conformance/report/made_up_reports.h"

namespace cmapsim {
inline namespace report {
namespace made_up {
namespace {

SituationSummary Known(std::string clause, std::string situation, std::string outcome) {
  return {.clause = std::move(clause),
          .situation = std::move(situation),
          .verdict = kKnown,
          .compatible = kPass,
          .outcomes = {{outcome, 1}},
          .known = "because of " + outcome};
}

TEST(KnownDepartures, AreRankedByTheWorstOutcomeOnAnyTarget) {
  const std::vector<Result> results = {
      Of("cmap_dispatch.one", "p/a", kKnown, kPass), Of("cmap_set.returns", "p/a", kKnown, kPass),
      Of("cmap_get.returns", "p/a", kKnown, kPass), Of("cmap_get.value", "p/a", kPass, kPass)};
  const TargetReport shm =
      Report(results, {Known("cmap_dispatch.one", "deleted_tracker.only", "CS_ERR_BAD_HANDLE"),
                       Known("cmap_set.returns", "signal.within_call", "blocked"),
                       Known("cmap_get.returns", "buffer.mebibyte", "blocked")});
  const TargetReport socket =
      Report(results, {Known("cmap_get.returns", "buffer.empty", "crash SIGSEGV")});
  const auto departures = KnownDeparturesOf(std::vector{&shm, &socket});
  ASSERT_EQ(departures.size(), 3U);
  EXPECT_EQ(departures[0].clause, "cmap_get.returns");
  EXPECT_EQ(departures[0].harm, Harm::kCrash);
  EXPECT_EQ(departures[0].reason, "because of crash SIGSEGV");
  EXPECT_EQ(departures[0].patches, std::vector<std::string>{"libcmap-empty-buffer"});
  EXPECT_EQ(departures[1].harm, Harm::kHang);
  EXPECT_EQ(departures[2].harm, Harm::kOther);
  EXPECT_TRUE(Has(DescribeHarm(departures), "1 with a crash, 2 with a hang, 0 with a lost event"));
  EXPECT_TRUE(Has(DescribePatches(departures), "in cmap_get.returns. "));
  EXPECT_EQ(DescribePatches(KnownDeparturesOf(std::vector{&shm})), "");
}

}  // namespace
}  // namespace made_up
}  // namespace report
}  // namespace cmapsim
