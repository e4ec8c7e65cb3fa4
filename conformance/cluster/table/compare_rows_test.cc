#include "conformance/cluster/table/compare_rows.h"

#include <gtest/gtest.h>

namespace cmapsim {
inline namespace cluster {
namespace {

using enum Severity;

FailureRow RowWith(Severity severity, int64_t outage_ms = 0) {
  return {.kind = "{} dies", .node = "a", .severity = severity, .longest_outage_ms = outage_ms};
}
FailureRow RowBreaking(const std::vector<std::string>& clauses) {
  return {.kind = "{} dies", .node = "a", .severity = kFinding, .clauses = clauses};
}

// Nothing: the comparison reports no change.
std::optional<Change::Kind> ChangeOfRow(const FailureRow& before, const FailureRow& after) {
  RecordedTarget old;
  RecordedTarget now;
  old.clusters.table.rows = {before};
  now.clusters.table.rows = {after};
  Comparison comparison;
  CompareRows(old, now, comparison);
  return comparison.changes.empty() ? std::nullopt : std::optional(comparison.changes[0].kind);
}

TEST(CompareRows, FindsARenamedRowByItsId) {
  const FailureRow renamed = {.kind = "new words", .severity = kDown, .other_id = "a dies"};
  EXPECT_EQ(ChangeOfRow(RowWith(kDown), renamed), std::nullopt);
}

TEST(CompareRows, TellsWhichBecameWorse) {
  using enum Change::Kind;
  EXPECT_EQ(ChangeOfRow(RowWith(kOk), RowWith(kDown)), kNewlyFailing);
  EXPECT_EQ(ChangeOfRow(RowBreaking({"fencing.loop"}), RowBreaking({"fencing.loop", "run.ends"})),
            kNewlyFailing);
  EXPECT_EQ(ChangeOfRow(RowBreaking({"fencing.loop"}), RowWith(kDown)), kFixed);
  EXPECT_EQ(ChangeOfRow(RowWith(kOk), RowWith(kNotJudged)), kNotReached);
  EXPECT_EQ(ChangeOfRow(RowWith(kOk, 8000), RowWith(kOk, 18'000)), kOutcomeChanged);
  EXPECT_EQ(ChangeOfRow(RowWith(kOk, 8000), RowWith(kOk, 8300)), std::nullopt);
  FailureRow race = RowBreaking({"fencing.all-off"});
  race.runs = 10;
  EXPECT_EQ(ChangeOfRow(race, RowWith(kOk)), kByChance);
  const FailureRow of_a = RowWith(kDown);
  FailureRow of_b = of_a;
  of_b.node = "b";
  EXPECT_EQ(ChangeOfRow(of_a, of_b), std::nullopt);
}

TEST(CompareRows, FailsNoRowThatOnlyWarns) {
  using enum Change::Kind;
  FailureRow advisory = RowWith(kDown);
  advisory.is_advisory = true;
  EXPECT_EQ(ChangeOfRow(RowWith(kOk), advisory), kOutcomeChanged);
  EXPECT_EQ(ChangeOfRow(advisory, RowWith(kDown)), kNewlyFailing);
  FailureRow guessed = RowBreaking({"fencing.all-off"});
  guessed.needs_guess = true;
  EXPECT_EQ(ChangeOfRow(RowWith(kDown), guessed), kOutcomeChanged);
}

}  // namespace
}  // namespace cluster
}  // namespace cmapsim
