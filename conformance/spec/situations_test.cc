#include "conformance/spec/situations.h"

#include <gtest/gtest.h>

#include <cctype>
#include <set>
#include <string>

#include "conformance/spec/clause.h"
#include "sim/core/text.h"
#include "sim/plan/fault.h"

namespace cmapsim {
inline namespace spec {
namespace {

TEST(SituationTest, HasAnIdAndASentence) {
  const Situation only = SituationId::kOnlyDeletedTrackers;
  EXPECT_EQ(only.Id(), "deleted_tracker.only");
  EXPECT_EQ(only.Sentence(), "all pending events belong to deleted trackers");
  const Situation of_set(SituationId::kFinalizedHandle, "cmap_set");
  EXPECT_EQ(of_set.Id(), "handle.finalized(cmap_set)");
  EXPECT_EQ(of_set.Sentence(), "the handle has been finalized (cmap_set)");
  EXPECT_EQ(Situation(SituationId::kFunction, "cmap_inc").Sentence(), "cmap_inc");
  EXPECT_EQ(Situation().Id(), "usual");
}

TEST(SituationTest, TakesTheSentenceOfAPlan) {
  const Situation plan(SituationId::kPlan, "cmap_iter_init.CS_ERR_NO_SECTIONS");
  EXPECT_EQ(plan.Sentence(), "No key has the prefix.");
}

TEST(SituationTest, MakesTheSentenceOfACell) {
  const Situation cell(SituationId::kDispatchCell, "ONE.nothing.recv.2.EINTR");
  EXPECT_EQ(cell.Sentence(),
            "recv call number 2 fails with EINTR while no event is pending (dispatch mode ONE)");
}

TEST(SituationTest, IsTheSameAfterWritingAndReading) {
  for (const char* const text :
       {"usual", "handle.unchecked", "handle.unchecked(cmap_iter_next)", "mode(ONE_NONBLOCKING)",
        "plan(cmap_initialize.CS_ERR_NO_MEMORY.first-calloc)",
        "dispatch_cell(ALL.pending.poll.1.EINVAL)"}) {
    const auto read = ParseSituation(text);
    ASSERT_TRUE(read.has_value()) << read.error();
    EXPECT_EQ(read->Id(), text);
  }
}

TEST(SituationTest, ExplainsMistakesAndSuggestsIds) {
  const auto error = [](const char* text) {
    const auto read = ParseSituation(text);
    return read ? "none" : read.error();
  };
  EXPECT_EQ(error("handle.finalised"),
            "unknown situation \"handle.finalised\"; did you mean \"handle.finalized\"?");
  EXPECT_EQ(error("several tasks of one client"),
            "unknown situation \"several tasks of one client\"; `cmapsim explain situations` lists "
            "the valid ones");
  EXPECT_EQ(error("mode"), "situation \"mode\" needs a parameter: mode(MODE)");
  EXPECT_EQ(error("mode(ONE"), "situation \"mode(ONE\": missing \")\" at the end");
  EXPECT_EQ(error("mode(ON)"),
            "situation \"mode\" has an invalid parameter \"ON\"; did you mean \"ONE\"?");
  EXPECT_EQ(error("value.new(cmap_set)"), "situation \"value.new\" takes no parameter");
  EXPECT_EQ(
      error("function(cmap_sett)"),
      "situation \"function\" has an invalid parameter \"cmap_sett\"; did you mean \"cmap_set\"?");
  EXPECT_EQ(
      error("dispatch_cell(ONE.pending.recv.0.EINTR)"),
      "situation \"dispatch_cell\" has an invalid parameter \"0\"; expected a positive integer");
}

// `cmapsim explain` takes ids of situations, clauses and faults, so all must differ.
TEST(SituationTableTest, HasUniqueIdsThatAreEasyToType) {
  std::set<std::string_view> seen;
  std::set<std::string_view> sentences;
  for (const SituationRow& row : SituationTable()) {
    EXPECT_TRUE(seen.insert(row.id).second) << row.id << " stands twice";
    EXPECT_TRUE(row.sentence.empty() || sentences.insert(row.sentence).second) << row.sentence;
    EXPECT_EQ(ClauseRegister::Get().Find(row.id), nullptr) << row.id;
    for (const char c : row.id) {
      EXPECT_TRUE(std::islower(static_cast<unsigned char>(c)) != 0 || c == '.' || c == '_')
          << row.id;
    }
  }
  for (const std::string_view fault : FaultNames()) EXPECT_FALSE(seen.contains(fault)) << fault;
}

TEST(SituationTableTest, NamesExistingClauses) {
  for (const SituationRow& row : SituationTable()) {
    for (const std::string_view glob : SplitAt(row.clauses, ' ')) {
      EXPECT_FALSE(ClauseRegister::Get().Match(glob).empty()) << row.id << ": " << glob;
    }
  }
}

// Each function with a page can be a parameter.
TEST(SituationTableTest, KnowsEveryFunctionWithAPage) {
  for (const Clause* clause : ClauseRegister::Get().Match("cmap_*.returns")) {
    const std::string function = clause->id.substr(0, clause->id.find('.'));
    EXPECT_TRUE(ParseSituation("function(" + function + ")").has_value()) << function;
  }
}

}  // namespace
}  // namespace spec
}  // namespace cmapsim
