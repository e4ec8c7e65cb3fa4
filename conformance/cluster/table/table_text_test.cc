#include "conformance/cluster/table/table_text.h"

#include <gtest/gtest.h>

namespace cmapsim {
inline namespace cluster {
namespace {

FailureRow DeathRow(const std::string& node, const std::string& course,
                    Severity severity = Severity::kOk) {
  return {.kind = "{} dies", .node = node, .course = course, .severity = severity, .number = 1};
}

TEST(TableText, MergesRowsThatSayTheSame) {
  const std::vector<FailureRow> rows =
      MergedRows({DeathRow("a", "c fences a; ab"), DeathRow("b", "c fences b; ab"),
                  DeathRow("c", "a fences c"), DeathRow("d", "c fences d; ab"),
                  DeathRow("e", "c fences e; ab", Severity::kDown), DeathRow("f", "quorate: f g"),
                  DeathRow("g", "quorate: f g")});
  ASSERT_EQ(rows.size(), 4);
  EXPECT_EQ(rows[0].failure() + ": " + rows[0].course, "a, b or d dies: c fences that node; ab");
  EXPECT_EQ(rows[3].failure() + ": " + rows[3].course, "f or g dies: quorate: f g");
}

TEST(TableText, NeverCallsDownNothingFound) {
  const FailureTable table = {{DeathRow("a", "x"), DeathRow("b", "x", Severity::kDown)}};
  EXPECT_EQ(LastLineOfTable(table), "no finding in 2 failures; down: 1 (b dies)");
  EXPECT_EQ(RowsOfRemedy(table, ""), "b dies");
}

TEST(TableText, HasTheRowsThatAreOkInBrief) {
  std::vector rows = {DeathRow("a", "x"), DeathRow("b", "y"), DeathRow("c", "z", Severity::kDown)};
  rows[1].longest_outage_ms = 2000;
  rows[2].outage_lasts = true;
  rows[2].advice = "act";
  EXPECT_EQ(
      FormatBriefTable(rows),
      "\nok (longest outage): a or b dies (2.0 s)\n\nc dies: down; outage: lasts\n  z\n  act\n");
}

TEST(TableText, EndsWithTheWorstProblemAndItsRemedy) {
  FailureTable table = {{DeathRow("a", "x", Severity::kFinding),
                         DeathRow("b", "y", Severity::kDown),
                         DeathRow("c", "z", Severity::kFinding)}};
  table.rows[0].clauses = {"resource.nowhere", "fencing.all-off"};
  table.rows[0].remedies = {"first"};
  table.rows[1].remedies = {"second"};
  table.rows[1].outage_lasts = true;
  table.rows[2].clauses = {"resource.once"};
  table.rows[2].needs_strict = true;
  table.remedies = {{"first", "cause", {"pcs 1", "pcs 2"}, {"crm 1"}}, {"second", "other"}};
  const auto text = [&] {
    return FormatRemediesAndWorstProblem(table, [](const std::string& lines) { return lines; });
  };
  EXPECT_EQ(text(),
            "\nsecond (b dies): other\n  not tried\n\nno remedy is known for: c dies\n\n"
            "worst problem: if a dies, all nodes are off, and a resource runs nowhere\n"
            "  what happened: x\n\nfirst (a dies): cause\n  with pcs, run:\n    pcs 1\n    pcs 2\n"
            "  or with crm:\n    crm 1\n  not tried\n");
  table.rows[0] = DeathRow("a", "x");
  EXPECT_NE(text().find("worst problem: if b dies, the service stays down\n"), std::string::npos);
  table = {{DeathRow("a", "x")}};
  EXPECT_EQ(text(), "");
}

}  // namespace
}  // namespace cluster
}  // namespace cmapsim
