#include "conformance/report/departures.h"

#include <gtest/gtest.h>

#include "sim/core/match/glob.h"

namespace cmapsim {
inline namespace report {
namespace {

constexpr char kFile[] =
    "target: mine\n"
    "expectations:\n"
    "  - {clause: cmap_inc.returns, situation: handle.never_issued, accept: [CS_OK, an error], "
    "versions: "
    "1.2,\n"
    "     reason: It does not look., evidence: fixtures/plans/long.yaml, shows: [shm, socket, live "
    "shm]}\n"
    "  - {clause: cmap_dec.returns, situation: handle.unchecked, accept: CS_OK, versions: 1.2,\n"
    "     reason: It does not look., evidence: fixtures/plans/short.yaml}\n"
    "  - {clause: undocumented.order.changes, accept: a | b, versions: 1.2,\n"
    "     reason: There is one queue., evidence: fixtures/plans/order.yaml}\n";

std::string Text() {
  const auto expectations = LoadExpectations(kFile, "e.yaml");
  EXPECT_TRUE(expectations.has_value()) << expectations.error();
  return FormatDepartures(*expectations, [](const std::string& path) {
    return path.find("long") == path.npos ? "# Short.\ntransport: socket\n"
                                          : "# Long.\nsteps: many of them\ntransport: shm\n";
  });
}

void Has(const std::string& text, const std::string& part) {
  EXPECT_NE(text.find(part), std::string::npos) << part << "\nin\n" << text;
}

TEST(DeparturesTest, SayTheClauseWhatHappensWhereAndWhy) {
  const std::string text = Text();
  Has(text,
      "2 departures from clauses, with 1 cause.\n\n"
      "### a handle never issued; a handle whose upper half is all ones\n\n");
  Has(text,
      "- **`cmap_inc.returns`** (cmap_inc(3), RETURN VALUE) promises: It returns CS_OK if it "
      "succeeds, and an error if it fails.\n"
      "  mine 1.2 gives one of `CS_OK`, or `an error` (a handle never issued): "
      "simulated over shm and socket; live over shm; "
      "[long.yaml](../../fixtures/plans/long.yaml).\n");
  Has(text, "\nWhy: It does not look.\n");
}

TEST(DeparturesTest, OfOneCauseHaveTheShortestPlan) {
  const std::string text = Text();
  Has(text, "```yaml\n# Short.\ntransport: socket\n```\n");
  EXPECT_EQ(text.find("# Long."), std::string::npos);
}

TEST(DeparturesTest, WithoutARecordNameTheTransportOfTheirPlan) {
  Has(Text(), "all ones): simulated over socket; elsewhere not recorded; [short.yaml]");
}

TEST(DeparturesTest, StandBeforeUndocumentedBehaviour) {
  const std::string text = Text();
  const size_t silent =
      text.find("## Where the pages are silent\n\n### `undocumented.order.changes`\n");
  ASSERT_NE(silent, std::string::npos) << text;
  EXPECT_EQ(text.find("undocumented."), text.find("undocumented.", silent));
  Has(text,
      "| always | `a \\| b` | There is one queue. | [order.yaml](../../fixtures/plans/order.yaml) "
      "|\n");
}

TEST(DeparturesTest, UnderFaultsAreOneRowForEachEntry) {
  const KnownFindings known = {{{Glob::Checked("waits: f: host.poll.ready IN: *"), "It waits.",
                                 "fixtures/plans/sweep/waits.yaml"}}};
  Has(FormatUnderFaults(known),
      "\n| `waits: f: host.poll.ready IN: *` | It waits. | "
      "[waits.yaml](../../fixtures/plans/sweep/waits.yaml) |\n");
}

}  // namespace
}  // namespace report
}  // namespace cmapsim
