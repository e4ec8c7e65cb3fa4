#include "conformance/search/tally/tally.h"

#include <gtest/gtest.h>

#include "conformance/search/made_up_observations.h"

namespace cmapsim {
inline namespace search {
namespace {

constexpr std::string_view kClause = "cmap_dispatch.one";

Expectations Known() {
  Expectations known;
  known.target = "test";
  known.Add(Accepting(kClause, {"CS_ERR_BUSY"}, SituationId::kAfterFault));
  return known;
}

class Tallies : public testing::Test {
 protected:
  Tally Of(int64_t first_case, const std::vector<Observation>& observations) const {
    Tally tally;
    for (const Observation& seen : observations) tally.Add(first_case++, seen, observation_judge_);
    return tally;
  }

  const Expectations known_ = Known();
  const ObservationJudge observation_judge_{known_, {}};
  const Observation pass_ = Seen(kClause, Conformity::kConforms, "CS_OK");
  const Observation fail_ = Seen(kClause, Conformity::kDeparts, "CS_ERR_LIBRARY");
  const Observation other_fail_ = Seen(kClause, Conformity::kDeparts, "CS_ERR_ACCESS");
  const Observation expected_ =
      Seen(kClause, Conformity::kDeparts, "CS_ERR_BUSY", SituationId::kAfterFault);
};

TEST_F(Tallies, CarryReasonAndEvidenceOfExpectedFailures) {
  const Tally tally = Of(0, {pass_, expected_});
  const ClauseTally& clause = tally.clauses().at(kClause);
  EXPECT_EQ(clause.evidence, "evidence.yaml");
  EXPECT_NE(clause.result.detail.find("a fault was injected earlier in the run: "),
            std::string::npos)
      << clause.result.detail;
  EXPECT_EQ(clause.result.situation, Situation(SituationId::kAfterFault).Id());
  EXPECT_EQ(clause.result.reason, "it is so");
}

TEST_F(Tallies, RememberTheFirstFailure) {
  const Tally tally = Of(10, {pass_, fail_, other_fail_});
  const ClauseTally& clause = tally.clauses().at(kClause);
  ASSERT_TRUE(clause.first_failing);
  EXPECT_EQ(clause.first_failing->case_index, 11);
  EXPECT_EQ(clause.first_failing->seen.outcome, "CS_ERR_LIBRARY");
  EXPECT_EQ(clause.result.detail, "CS_ERR_LIBRARY");
}

TEST_F(Tallies, MergedEqualOneTallyOfAllCases) {
  const std::vector<Observation> all = {pass_, expected_, fail_, pass_, other_fail_, expected_};
  const Tally whole = Of(0, all);
  for (size_t cut = 0; cut <= all.size(); ++cut) {
    const auto middle = all.begin() + static_cast<ptrdiff_t>(cut);
    Tally merged = Of(0, {all.begin(), middle});
    merged.Merge(Of(static_cast<int64_t>(cut), {middle, all.end()}));
    const ClauseTally& a = whole.clauses().at(kClause);
    const ClauseTally& b = merged.clauses().at(kClause);
    EXPECT_EQ(a.result.cases, b.result.cases);
    EXPECT_EQ(a.result.verdict, b.result.verdict);
    EXPECT_EQ(a.result.compatible, b.result.compatible);
    EXPECT_EQ(a.result.detail, b.result.detail);
    EXPECT_EQ(a.result.reason, b.result.reason);
    EXPECT_EQ(a.evidence, b.evidence);
    EXPECT_EQ(a.first_failing->case_index, b.first_failing->case_index);
  }
}

TEST_F(Tallies, CountTheCasesOfEachSituationAndNotItsObservations) {
  Tally tally;
  for (const Observation& seen : {pass_, pass_, expected_}) tally.Add(1, seen, observation_judge_);
  Tally later;
  for (const Observation& seen : {fail_, fail_, pass_}) later.Add(2, seen, observation_judge_);
  tally.Merge(later);
  const std::vector<SituationTally>& met = tally.clauses().at(kClause).situations;
  ASSERT_EQ(met.size(), 2U);
  EXPECT_EQ(met[0].cases.count, 2);
  EXPECT_EQ(met[0].failing.count, 1);
  EXPECT_EQ(met[0].worst.documented, Verdict::kFail);
  EXPECT_EQ(met[1].worst.documented, Verdict::kExpectedFail);
  ASSERT_EQ(met[0].outcomes.size(), 2U);
  EXPECT_EQ(met[0].outcomes[0].outcome, "CS_OK");
  EXPECT_EQ(met[0].outcomes[0].cases.count, 2);
}

TEST_F(Tallies, KeepTheFirstOutcomesOnly) {
  Tally tally;
  for (int i = 0; i < 100; ++i)
    tally.Add(i, Seen(kClause, Conformity::kConforms, std::to_string(i)), observation_judge_);
  const SituationTally& met = tally.clauses().at(kClause).situations.at(0);
  EXPECT_EQ(met.outcomes.size(), SituationSummary::kOutcomes);
  EXPECT_EQ(met.outcomes.front().outcome, "0");
  EXPECT_EQ(met.cases.count, 100);
  tally.Add(100, Seen(kClause, Conformity::kDeparts, "wrong"), observation_judge_);
  EXPECT_EQ(met.outcomes.back().outcome, "wrong") << "but each finding";
  EXPECT_EQ(met.outcomes.back().cases.count, 1);
}

TEST_F(Tallies, ATargetWithoutAClaimOfCompatibilityMayDiffer) {
  const Judgement only_incompatible = {Verdict::kPass, Verdict::kFail};
  EXPECT_TRUE(observation_judge_.Fails(only_incompatible));
  Expectations modest = known_;
  modest.compatible = false;
  EXPECT_FALSE(ObservationJudge(modest, {}).Fails(only_incompatible));
  EXPECT_TRUE(ObservationJudge(modest, {}).Fails({Verdict::kUnexpectedPass, Verdict::kPass}));
}

}  // namespace
}  // namespace search
}  // namespace cmapsim
