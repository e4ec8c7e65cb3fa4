#include "conformance/cluster/output/table_text.h"

#include <gtest/gtest.h>

namespace cmapsim {
inline namespace cluster {
namespace {

FailureRow Dies(const std::string& node, const std::string& course,
                Severity severity = Severity::kOk) {
  return {.kind = "{} dies", .node = node, .course = course, .severity = severity, .number = 1};
}

TEST(TableText, MergesRowsThatSayTheSame) {
  const std::vector<FailureRow> rows =
      MergedRows({Dies("a", "c fences a; ab"), Dies("b", "c fences b; ab"), Dies("c", "a fences c"),
                  Dies("d", "c fences d; ab"), Dies("e", "c fences e; ab", Severity::kDown),
                  Dies("f", "quorate: f g"), Dies("g", "quorate: f g")});
  ASSERT_EQ(rows.size(), 4);
  EXPECT_EQ(rows[0].failure() + ": " + rows[0].course, "a, b or d dies: c fences that node; ab");
  EXPECT_EQ(rows[3].failure() + ": " + rows[3].course, "f or g dies: quorate: f g");
}

TEST(TableText, NeverCallsDownNothingFound) {
  const FailureTable table = {{Dies("a", "x"), Dies("b", "x", Severity::kDown)}};
  EXPECT_EQ(LastLineOfTable(table), "no finding in 2 failures; down: 1 (b dies)");
  EXPECT_EQ(RowsOfRemedy(table, ""), "b dies");
}

TEST(TableText, HasTheRowsThatAreOkInBrief) {
  std::vector rows = {Dies("a", "x"), Dies("b", "y"), Dies("c", "z", Severity::kDown)};
  rows[1].longest_outage_ms = 2000;
  rows[2].outage_lasts = true;
  rows[2].advice = "act";
  EXPECT_EQ(FormatBriefTable(rows),
            "ok (longest outage): a or b dies (2.0 s)\nc dies: down; outage: lasts\n  z\n  act\n");
}

}  // namespace
}  // namespace cluster
}  // namespace cmapsim
