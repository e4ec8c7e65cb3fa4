#include "conformance/report/results/compare_rows.h"

#include <gtest/gtest.h>

namespace cmapsim {
inline namespace report {
namespace {

FailureRow RowWith(const char* verdict, int64_t outage_ms = 0) {
  return {"a dies", "", "", verdict, outage_ms};
}

// Nothing: it is the same.
std::optional<Change::Kind> ChangeOfRow(const FailureRow& before, const FailureRow& after) {
  RecordedTarget old;
  RecordedTarget now;
  old.table.rows = {before};
  now.table.rows = {after};
  const Comparison comparison = Compare({old}, {now});
  return comparison.changes.empty() ? std::nullopt : std::optional(comparison.changes[0].kind);
}

TEST(CompareRows, TellsWhichBecameWorse) {
  using enum Change::Kind;
  EXPECT_EQ(ChangeOfRow(RowWith("ok"), RowWith("down")), kNewlyFailing);
  EXPECT_EQ(ChangeOfRow(RowWith("fencing.loop"), RowWith("fencing.loop run.ends")), kNewlyFailing);
  EXPECT_EQ(ChangeOfRow(RowWith("fencing.loop"), RowWith("down")), kFixed);
  EXPECT_EQ(ChangeOfRow(RowWith("ok"), RowWith("not judged")), kNotReached);
  EXPECT_EQ(ChangeOfRow(RowWith("ok", 8000), RowWith("ok", 18'000)), kOutcomeChanged);
  EXPECT_EQ(ChangeOfRow(RowWith("ok", 8000), RowWith("ok", 8300)), std::nullopt);
  FailureRow race = RowWith("fencing.all-off");
  race.runs = 10;
  EXPECT_EQ(ChangeOfRow(race, RowWith("ok")), kByChance);
  FailureRow of_a = RowWith("down");
  FailureRow of_b = of_a;
  of_a.node = "a";
  of_b.node = "b";
  of_b.failure = "b dies";
  EXPECT_EQ(ChangeOfRow(of_a, of_b), std::nullopt);
}

}  // namespace
}  // namespace report
}  // namespace cmapsim
