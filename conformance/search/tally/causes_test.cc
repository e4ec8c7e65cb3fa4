#include "conformance/search/tally/causes.h"

#include <gtest/gtest.h>

#include "conformance/search/made_up_observations.h"

namespace cmapsim {
inline namespace search {
namespace {

Result Failing(const std::string& clause) {
  return {clause,  "property/of/" + clause,  Verdict::kFail, Verdict::kFail, 1,
          "usual", "expected this, got that"};
}

SituationSummary Met(std::string clause, int64_t cases) {
  return {.clause = std::move(clause), .cases = cases};
}

class Causes : public testing::Test {
 protected:
  // Adds a case that breaks these clauses, in this order.
  void Case(std::initializer_list<std::string_view> clauses) {
    std::vector<Observation> seen;
    for (const std::string_view clause : clauses) {
      seen.push_back(Seen(clause, Conformity::kDeparts, "wrong", situation_));
    }
    std::vector<const Observation*> findings;
    for (const Observation& one : seen) {
      if (job_.tally.Add(next_, one, observation_judge_)) findings.push_back(&one);
    }
    job_.tally.NoteCause(findings);
    ++next_;
  }

  std::vector<CheckCause> Of(const std::vector<Result>& failing,
                             const std::vector<SituationSummary>& met = {}) {
    std::vector<const Result*> results;
    results.reserve(failing.size());
    for (const Result& result : failing) results.push_back(&result);
    return CausesOf({job_}, results, met);
  }

  const Expectations known_{};
  const ObservationJudge observation_judge_{known_, {}};
  SearchJob job_;
  int64_t next_ = 0;
  Situation situation_;  // the situation of the next cases
};

TEST_F(Causes, HaveTheUsualOutcomeAsTheirExample) {
  Case({"cmap_dispatch.all"});
  SituationSummary met = Met("cmap_dispatch.all", 100);
  met.outcomes = {{"rare", 3}, {"usual", 40}};
  std::vector<Result> failing;
  for (const auto& [outcome, steps] : {std::pair("rare", 2), {"usual", 9}, {"usual", 5}}) {
    Result& result = failing.emplace_back(Failing("cmap_dispatch.all"));
    result.outcome = outcome;
    result.steps = static_cast<size_t>(steps);
    result.plan = result.outcome + std::to_string(steps);
  }
  EXPECT_EQ(Of(failing, {met}).at(0).plan, "usual5");
}

TEST_F(Causes, AreOneIfSeveralFunctionsBreakOnePromiseAlike) {
  std::vector<Result> failing;
  std::vector<SituationSummary> met;
  for (const char* const clause :
       {"cmap_dec.not_exist", "cmap_inc.not_exist", "cmap_dec.returns", "cmap_inc.returns"}) {
    Case({clause});
    failing.push_back(Failing(clause));
    met.push_back(
        {.clause = clause, .outcomes = {{"wrong", 1}}, .findings = {{"wrong", Verdict::kFail}}});
  }
  const auto causes = Of(failing, met);
  ASSERT_EQ(causes.size(), 3u);
  EXPECT_EQ(causes[0].also, std::vector<std::string>{"cmap_inc.not_exist"});
}

TEST_F(Causes, AreTheFirstFailureOfACase) {
  Case({"cmap_dec.decreases", "cmap_get.value"});
  Case({"cmap_dec.decreases", "cmap_dec.types"});
  const auto causes =
      Of({Failing("cmap_dec.decreases"), Failing("cmap_get.value"), Failing("cmap_dec.types")});
  ASSERT_EQ(causes.size(), 1u);
  EXPECT_EQ(causes[0].clause, "cmap_dec.decreases");
  EXPECT_EQ(causes[0].cases, 2);
  EXPECT_EQ(causes[0].detail, "expected this, got that");
  EXPECT_EQ(causes[0].also, (std::vector<std::string>{"cmap_dec.types", "cmap_get.value"}));
}

TEST_F(Causes, WithTheMostCasesComeFirstWhateverTheirShare) {
  Case({"cmap_get.value"});
  Case({"cmap_get.value"});
  Case({"cmap_dec.decreases"});
  const auto causes = Of({Failing("cmap_get.value"), Failing("cmap_dec.decreases")},
                         {Met("cmap_get.value", 100), Met("cmap_dec.decreases", 1)});
  ASSERT_EQ(causes.size(), 2u);
  EXPECT_EQ(causes[0].clause, "cmap_get.value");
  EXPECT_EQ(causes[0].of, 100);
}

TEST_F(Causes, AreLikelierWhereMoreCasesFail) {
  Case({"cmap_get.value"});
  for (int i = 0; i < 9; ++i) Case({"cmap_dec.decreases"});
  const auto causes = Of({Failing("cmap_get.value"), Failing("cmap_dec.decreases")},
                         {Met("cmap_get.value", 1), Met("cmap_dec.decreases", 12)});
  ASSERT_EQ(causes.size(), 2u);
  EXPECT_EQ(causes[0].clause, "cmap_dec.decreases");
}

TEST_F(Causes, ThatBreakAPromiseComeFirst) {
  Case({"undocumented.memory_left"});
  Case({"undocumented.memory_left"});
  Case({"cmap_dec.decreases"});
  const auto causes = Of({Failing("undocumented.memory_left"), Failing("cmap_dec.decreases")},
                         {Met("undocumented.memory_left", 2), Met("cmap_dec.decreases", 100)});
  ASSERT_EQ(causes.size(), 2u);
  EXPECT_EQ(causes[0].clause, "cmap_dec.decreases");
}

// If a value comes back different, cmap_get or cmap_set can be wrong. The wrong one fails in other
// cases too.
TEST_F(Causes, AreNamedByTheSuspectThatNearlyAlwaysFails) {
  const std::vector<Result> failing = {Failing("cmap_get.types.int8"),
                                       Failing("cmap_set.types.int8")};
  for (int i = 0; i < 4; ++i) Case({"cmap_get.types.int8", "cmap_set.types.int8"});
  const auto named = [&](int64_t gets, int64_t sets) {
    std::vector<SituationSummary> met = {Met("cmap_get.types.int8", gets),
                                         Met("cmap_set.types.int8", sets)};
    for (SituationSummary& one : met) one.failing = 4;
    return Of(failing, met).at(0).clause;
  };
  EXPECT_EQ(named(40, 4), "cmap_set.types.int8");
  EXPECT_EQ(named(4, 4), "cmap_get.types.int8");
  EXPECT_EQ(named(40, 20), "cmap_get.types.int8");
}

TEST_F(Causes, OfFunctionsWeighMoreThanThoseOfStatistics) {
  for (int i = 0; i < 9; ++i) Case({"cmap_keys.stats.clear"});
  for (int i = 0; i < 12; ++i) Case({"cmap_get.value"});
  const auto causes = Of({Failing("cmap_keys.stats.clear"), Failing("cmap_get.value")},
                         {Met("cmap_keys.stats.clear", 9), Met("cmap_get.value", 19)});
  ASSERT_EQ(causes.size(), 2u);
  EXPECT_EQ(causes[0].clause, "cmap_get.value");
}

// The judge names the situation kSeveralTasks only for failing cases, so all of its cases fail.
TEST_F(Causes, InASituationThatOnlyDeparturesNameAreJudgedByAllCases) {
  situation_ = SituationId::kSeveralTasks;
  for (int i = 0; i < 8; ++i) Case({"cmap_track_add.notify_fn"});
  situation_ = {};
  for (int i = 0; i < 9; ++i) Case({"cmap_dec.decreases"});
  std::vector<SituationSummary> met = {Met("cmap_track_add.notify_fn", 8),
                                       Met("cmap_track_add.notify_fn", 900),
                                       Met("cmap_dec.decreases", 24)};
  met[0].situation = Situation(SituationId::kSeveralTasks).Id();
  EXPECT_EQ(
      Of({Failing("cmap_track_add.notify_fn"), Failing("cmap_dec.decreases")}, met).at(0).clause,
      "cmap_dec.decreases");
}

// If only one function accepts a finalized handle, cmap_finalize is not to blame.
TEST_F(Causes, OfOneFunctionAreNamedByIt) {
  const std::string reused = "cmap_finalize.handle_not_reused";
  for (int i = 0; i < 3; ++i) Case({reused});
  Case({"cmap_context_get.returns"});
  const std::vector<Result> failing = {Failing(reused), Failing("cmap_context_get.returns")};
  std::vector<SituationSummary> met = {Met(reused, 3), Met(reused, 50),
                                       Met("cmap_context_get.returns", 100)};
  met[0].situation = Situation(SituationId::kFunction, "cmap_context_get").Id();
  met[0].failing = 3;
  met[1].situation = Situation(SituationId::kFunction, "cmap_get").Id();
  EXPECT_EQ(Of(failing, met).at(0).clause, "cmap_context_get.returns");
  met[1].failing = 50;
  EXPECT_EQ(Of(failing, met).at(0).clause, reused);
}

TEST_F(Causes, WithoutACaseHaveAGroupOfTheirOwn) {
  Result derived = Failing("cmap.h.cmap_dec");
  derived.property.clear();
  derived.judged_as = "cmap_dec.decreases";
  Case({"cmap_dec.decreases"});
  const auto causes =
      Of({Failing("cmap_dec.decreases"), derived, Failing("cmap_set.errors.CS_ERR_ACCESS")});
  ASSERT_EQ(causes.size(), 2u);
  EXPECT_EQ(causes[0].clause, "cmap_dec.decreases");
  EXPECT_EQ(causes[1].clause, "cmap_set.errors.CS_ERR_ACCESS");
}

TEST_F(Causes, OfClausesThatDoNotFailInTheReportAreLeftOut) {
  Case({"cmap_get.value"});
  EXPECT_TRUE(Of({}).empty());
}

}  // namespace
}  // namespace search
}  // namespace cmapsim
