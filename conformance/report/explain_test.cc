#include "conformance/report/explain.h"

#include <gtest/gtest.h>

#include "conformance/spec/clause.h"
#include "sim/core/text.h"

namespace cmapsim {
inline namespace report {
namespace {

std::string ExplanationOfClause(const std::string& id) {
  Property property;
  property.name = "dispatch/one/deleted";
  property.clauses = {"cmap_dispatch.one"};
  property.sentence = "ONE after a tracker was deleted";
  const Clause* const clause = ClauseRegister::Get().Find(id);
  return clause == nullptr ? "there is no clause " + id : ExplainClause(*clause, {property});
}

void ExpectContainsAll(const std::string& text, std::initializer_list<std::string_view> parts) {
  for (const std::string_view part : parts) {
    EXPECT_NE(text.find(part), std::string::npos) << part << "\n" << text;
  }
}

TEST(ExplainTest, AClauseHasItsPageLevelPropertiesAndExpectations) {
  ExpectContainsAll(
      ExplanationOfClause("cmap_dispatch.one"),
      {"cmap_dispatch.one\n", "page: cmap_dispatch(3)\n", "place: DESCRIPTION, CS_DISPATCH_ONE\n",
       "level: must\n", "dispatch/one/deleted: ONE after a tracker was deleted\n",
       "corosync 3.0.0 to 3.2.0, all pending events belong to deleted trackers: "
       "CS_ERR_BAD_HANDLE, 0",
       "evidence: fixtures/plans/expectations/one-deleted-tracker.yaml\n",
       "  shows: shm, socket, live shm, live socket\n"});
}

TEST(ExplainTest, AnErrorOfDispatchSaysWhyAModeCannotReturnIt) {
  ExpectContainsAll(
      ExplanationOfClause("cmap_dispatch.errors.CS_ERR_TRY_AGAIN"),
      {"\n  ONE: impossible\n    The call must block until",
       "\n  ALL: impossible\n    The call is complete when",
       "\n  BLOCKING: impossible\n    The call must block while", "\n  ONE_NONBLOCKING: possible"});
}

TEST(ExplainTest, AClauseThatNothingTestsSaysSo) {
  ExpectContainsAll(ExplanationOfClause("cmap_dispatch.all"),
                    {"no property tests this clause yet\n"});
}

TEST(ExplainTest, AClauseJudgedAsOthersNamesThemAndTheirProperties) {
  const std::string text = ExplanationOfClause("cmap_dispatch.values");
  ExpectContainsAll(text, {"\ntested through: cmap_dispatch.one\n  The call runs at least one ",
                           "dispatch/one/deleted: ONE after a tracker was deleted\n",
                           "\ntested through: cmap_dispatch.one_nonblocking\n"});
  EXPECT_EQ(text.find("no property"), std::string::npos) << text;
}

TEST(ExplainTest, ADeclaredFunctionIsJudgedByItsCalls) {
  ExpectContainsAll(ExplanationOfClause("cmap.h.cmap_set_int8.declared"),
                    {"passes if the library defines cmap_set_int8 and a case calls it\n"});
}

TEST(ExplainTest, AClauseThatNoRunCanShowSaysWhy) {
  ExpectContainsAll(ExplanationOfClause("cmap_set.header"),
                    {"\nnot tested:\n  Whether a header declares a function is"});
}

TEST(ExplainTest, AnErrorCodeNamesThePlansThatShowIt) {
  ExpectContainsAll(
      ExplanationOfClause("cmap_dispatch.errors.CS_ERR_INTERRUPT"),
      {"\nplans that cause this code:\n",
       "  fixtures/plans/errors/cmap_dispatch.CS_ERR_INTERRUPT.shm.yaml (shm only)\n",
       "  fixtures/plans/errors/cmap_dispatch.CS_ERR_INTERRUPT.socket.yaml (socket only)\n    "});
}

TEST(ExplainTest, AnErrorCodeWithoutAPlanSaysWhy) {
  ExpectContainsAll(ExplanationOfClause("cmap_context_get.errors.CS_ERR_ACCESS"),
                    {"\nno plan can make the function return this code:\n  The function only looks "
                     "up the handle"});
}

TEST(ExplainTest, AGlobAndAPageListTheirClauses) {
  EXPECT_EQ(ListClauses("cmap_dispatch.on?"),
            "cmap_dispatch.one, must\n"
            "  The call runs at least one callback and then succeeds. If none is pending, it "
            "waits for one.\n");
  ExpectContainsAll(ListClauses("cmap_fd_get"),
                    {"cmap_fd_get.name, should\n", "cmap_fd_get.errors.CS_ERR_ACCESS, must\n"});
  EXPECT_EQ(ListClauses("cmap_fd_gett"), "");
}

TEST(ExplainTest, EveryClauseIsExplained) {
  for (const Clause& clause : ClauseRegister::Get().clauses()) {
    EXPECT_TRUE(ExplanationOfClause(clause.id).starts_with(clause.id + "\n")) << clause.id;
  }
}

TEST(ExplainTest, LinesFitAScreen) {
  for (const char* id : {"cmap_dispatch.possible_types", "undocumented.order.trackers",
                         "cmap_set.errors.CS_ERR_TRY_AGAIN"}) {
    const std::string text = ExplanationOfClause(id);
    for (const std::string_view line : SplitAt(text, '\n')) EXPECT_LE(line.size(), 120U) << line;
  }
}

TEST(ExplainTest, ASituationNamesItsClausesAndWhatIsExpected) {
  const std::string text = ExplainSituation(SituationId::kOnlyDeletedTrackers);
  ExpectContainsAll(
      text,
      {"deleted_tracker.only\n", "sentence: all pending events belong to deleted trackers\n",
       "clauses that can be tested in this situation:\n  cmap_dispatch.*\n  cmap_fd_get.poll\n",
       "expectations of corosync:\n",
       "  cmap_dispatch.one [deleted_tracker.only]: CS_ERR_BAD_HANDLE, 0 callbacks\n"});
}

// A situation without its parameter stands for all of its parameters.
TEST(ExplainTest, ASituationWithAParameterHasOnlyItsOwnExpectations) {
  const auto all = ExplainSituation(SituationId::kMode);
  EXPECT_NE(all.find("parameter: mode(MODE)\n"), std::string::npos) << all;
  EXPECT_NE(all.find("[mode(ALL)]"), std::string::npos) << all;
  const auto one = ExplainSituation({SituationId::kMode, "ONE"});
  EXPECT_NE(one.find("[mode(ONE)]"), std::string::npos) << one;
  EXPECT_EQ(one.find("[mode(ALL)]"), std::string::npos) << one;
}

TEST(ExplainTest, SituationsAreListed) {
  ExpectContainsAll(ListSituations(),
                    {"\nhandle.finalized(FUNCTION): the handle has been finalized\n",
                     "\ndeleted_tracker.only: all pending events belong to deleted trackers\n"});
}

}  // namespace
}  // namespace report
}  // namespace cmapsim
