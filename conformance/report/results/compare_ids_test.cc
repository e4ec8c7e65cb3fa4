#include "conformance/report/results/compare_ids.h"

#include <gtest/gtest.h>

#include <optional>

namespace cmapsim {
inline namespace report {
namespace {

using enum Change::Kind;

// A search of 500 runs, of which so many have shown the id. All of them show another id of its
// clause, which must hide nothing.
RecordedTarget Search(int64_t runs, RecordedId record = {}) {
  RecordedTarget search;
  search.target.name = search.target.service = "cluster";
  search.target.library_sha256 = search.baseline_sha256 = "1";
  search.cases = 500;
  search.fixed_plans = {"a.yaml"};
  search.results.emplace_back().clause = "group.gap";
  search.causes = {{"group.gap", "group.gap/other", 500, 500}};
  if (runs > 0) search.causes.push_back({"group.gap", "group.gap/x", runs, 500});
  record.id = "group.gap/x";
  search.ids = {record};
  return search;
}

RecordedId With(RepeatedRuns repeats, RepeatedRuns on_baseline = {}, bool is_fixed = false,
                bool is_expected = false) {
  return {"", "", is_expected, std::vector<std::string>(is_fixed, "a.yaml"), repeats, on_baseline};
}

std::optional<Change::Kind> KindOf(const RecordedTarget& before, const RecordedTarget& after) {
  const std::vector<Change> changes = Compare({before}, {after}).changes;
  if (changes.empty()) return std::nullopt;
  EXPECT_EQ(changes.size(), 1U);
  EXPECT_EQ(changes[0].clause, "group.gap/x");
  return changes[0].kind;
}

TEST(CompareIds, CountsANewIdUnlessItIsRareAndDoesNotComeAgain) {
  EXPECT_EQ(KindOf(Search(0), Search(3)), kNewlyFailing);
  EXPECT_EQ(KindOf(Search(0), Search(1, With({8, 1}))), kNewlyFailing);
  EXPECT_EQ(KindOf(Search(0), Search(1, With({8, 0}))), kByChance);
  EXPECT_EQ(KindOf(Search(0), Search(1, With({8, 0}, {}, /*is_fixed=*/true))), kNewlyFailing);
}

TEST(CompareIds, AsksTheOldBuild) {
  EXPECT_EQ(KindOf(Search(0), Search(1, With({8, 0}, {8, 0}))), kNewlyFailing);
  RecordedTarget after = Search(3, With({}, {2, 1}));
  EXPECT_EQ(KindOf(Search(0), after), kByChance);
  after.baseline_sha256 = "of another baseline";
  EXPECT_EQ(KindOf(Search(0), after), kNewlyFailing);
}

TEST(CompareIds, CountsAnOldIdIfItComesFarMoreOftenOrInAFixedPlan) {
  EXPECT_EQ(KindOf(Search(20), Search(35)), std::nullopt);
  EXPECT_EQ(KindOf(Search(90), Search(20)), std::nullopt);
  EXPECT_EQ(KindOf(Search(20), Search(90, With({}, {}, false, true))), kNewlyFailing);
  EXPECT_EQ(KindOf(Search(20), Search(20, With({}, {}, /*is_fixed=*/true))), kNewlyFailing);
}

TEST(CompareIds, CountsAKnownDefectThatIsBackWithAllDelays) {
  EXPECT_EQ(KindOf(Search(0), Search(4, With({}, {}, false, true))), kByChance);
  EXPECT_EQ(KindOf(Search(0), Search(1, With({8, 3}, {8, 0}, true, true))), kNewDeparture);
  EXPECT_EQ(KindOf(Search(0), Search(1, With({8, 8}, {8, 0}, true, true))), kNewlyFailing);
}

TEST(CompareIds, SaysFixedOnlyOfAPlanThatHasRunAgain) {
  EXPECT_EQ(KindOf(Search(9), Search(0)), kByChance);
  EXPECT_EQ(KindOf(Search(9), Search(0, With({8, 0}))), kFixed);
  const RecordedTarget fixed = Search(1, With({}, {}, /*is_fixed=*/true));
  EXPECT_EQ(KindOf(fixed, Search(0)), kFixed);
  EXPECT_EQ(KindOf(fixed, Search(0, With({3, 1}))), kByChance);
}

}  // namespace
}  // namespace report
}  // namespace cmapsim
