#include "conformance/report/table.h"

#include <gtest/gtest.h>

#include "conformance/report/made_up_reports.h"

namespace cmapsim {
inline namespace report {
namespace made_up {
namespace {

std::string TableOf(std::vector<Result> results) {
  return FormatTable({{Report(std::move(results))}});
}

TEST(Table, DoesNotBlameTheTargetForFlakyClauses) {
  const std::string text = TableOf(
      {Of("c.one", "p/a", kFlaky, kFlaky, "blocked", "x.yaml"), Of("c.two", "p/a", kPass, kPass)});
  EXPECT_TRUE(Has(text, "c.one: flaky\n    p/a\n      blocked\n      plan: x.yaml\n"));
  EXPECT_TRUE(Has(text,
                  "libcmap, simulated, shm: flaky: 1 clause failed, but passed when rerun; the "
                  "likely cause is machine load or a bug in cmapsim, not the target\n"));
  EXPECT_FALSE(Has(text, "conforms"));
  // A real failure takes precedence over a flaky clause.
  EXPECT_TRUE(Has(TableOf({Of("c.one", "p/a", kFlaky, kPass), Of("c.two", "p/a", kFail, kPass)}),
                  ": does not conform\n"));
}

TEST(Table, HasOneRowForEachClauseWithTheWorstOfItsProperties) {
  const std::string text =
      TableOf({Of("c.one", "p/a", kPass, kPass), Of("c.one", "p/b", kFail, kPass, "why", "x.yaml"),
               Of("c.two", "p/a", kPass, kPass)});
  EXPECT_TRUE(Has(text, "  c.one   fail            pass                   20\n"));
  EXPECT_TRUE(Has(text, "  c.two   pass            pass                   10\n"));
}

TEST(Table, ExplainsEverythingThatIsNoPass) {
  const std::string text = TableOf({Of("c.one", "p/a", kPass, kPass),
                                    Of("c.one", "p/b", kFail, kFail, "expected this", "x.yaml")});
  EXPECT_TRUE(Has(text, "c.one: fail\n    p/b\n      expected this\n      plan: x.yaml\n"));
  EXPECT_FALSE(Has(text, "    p/a\n"));
}

TEST(Table, ShowsEachDetailOfAClauseOnceAndHowManyMore) {
  std::vector<Result> results;
  for (int i = 0; i < 20; ++i) {
    results.push_back(Of("c.one", "p/" + std::to_string(i), kFail, kFail, "the same"));
  }
  const std::string text = TableOf(std::move(results));
  EXPECT_TRUE(Has(text, "p/0\n"));
  EXPECT_FALSE(Has(text, "p/1\n"));
  EXPECT_TRUE(Has(text, "and 19 more properties\n"));
}

TEST(Table, SumsUpVerdictsAndSaysWhetherTheTargetConforms) {
  const std::string bad =
      TableOf({Of("c.one", "p/a", kFail, kPass), Of("c.two", "p/a", kPass, kPass)});
  EXPECT_TRUE(Has(bad, "clauses, documented: 1 pass, 1 fail\n"));
  EXPECT_TRUE(Has(bad, "clauses, compatible: 2 pass\n"));
  EXPECT_TRUE(Has(bad, "libcmap, simulated, shm: does not conform\n"));
  const std::string good = TableOf({Of("c.one", "p/a", kPass, kPass)});
  EXPECT_TRUE(Has(good, "libcmap, simulated, shm: conforms\n"));
}

TEST(Table, NamesSkippedPropertiesOnceAndUntestedClausesTogether) {
  TargetReport report =
      Report({Of("c.one", "p/a", kPass, kPass), Of("c.one", "p/b", kSkipped, kSkipped, "no way"),
              Of("c.two", "p/b", kSkipped, kSkipped, "no way"),
              Of("c.three", "", kNotReached, kNotReached, "who"),
              Of("c.four", "", kNotReached, kNotReached, "who")});
  const std::string text = FormatTable({{report}});
  EXPECT_TRUE(Has(text, "skipped: 1 property: no way\n"));
  EXPECT_TRUE(Has(text, "not reached: 2 clauses: who\n    c.three, c.four\n"));
  EXPECT_TRUE(Has(text, "clauses, documented: 1 pass, 2 not reached, 1 skipped\n"));
}

Result ResultJudgedAs(std::string clause, std::string base, Verdict verdict) {
  Result result = Of(std::move(clause), "", verdict, verdict, "as " + base + ": why");
  result.judged_as = std::move(base);
  return result;
}

TEST(Table, ListsDerivedClausesBelowTheirBase) {
  const std::string text =
      TableOf({ResultJudgedAs("c.before", "c.one", kFail), Of("c.one", "p/a", kFail, kFail, "why"),
               Of("c.two", "p/a", kPass, kPass), ResultJudgedAs("c.behind", "c.one", kFail),
               ResultJudgedAs("c.fine", "c.two", kPass)});
  EXPECT_TRUE(
      Has(text, "c.one: fail\n    p/a\n      why\n    also applies to: c.before, c.behind\n\n"));
  EXPECT_FALSE(Has(text, "  c.before ")) << "no row of its own\n" << text;
  EXPECT_FALSE(Has(text, "c.fine"));
  EXPECT_TRUE(Has(text, "clauses, documented: 2 pass, 3 fail\n"));
}

TEST(Table, ListsDerivedClausesOnlyIfTheyDoNotPass) {
  const std::string text = TableOf({Of("c.one", "p/a", kPass, kPass),
                                    Of("c.one", "p/b", kNotReached, kNotReached, "did not arise"),
                                    ResultJudgedAs("c.two", "c.one", kPass)});
  EXPECT_TRUE(Has(text, "did not arise"));
  EXPECT_FALSE(Has(text, "also applies to:"));
}

TEST(Table, ShowsADerivedClauseAloneIfItsBaseIsMissing) {
  const std::string text = TableOf({ResultJudgedAs("c.one", "d.one", kFail)});
  EXPECT_TRUE(Has(text, "  c.one   fail            fail                   10\n"));
  EXPECT_TRUE(Has(text, "  c.one: fail\n      as d.one: why\n"));
  EXPECT_TRUE(Has(text, "clauses, documented: 1 fail\n"));
}

TEST(Table, CountsFunctionsThatAreOffered) {
  const std::string text = TableOf({Of("c.one", "", kPass, kPass, "it is there")});
  EXPECT_TRUE(Has(text, "pass: 1 clause requires only that a function exists\n"));
  EXPECT_TRUE(Has(text, "clauses, documented: 1 pass\n"));
}

TEST(Table, NamesFunctionsThatAreNotOfferedInsteadOfTheirClauses) {
  TargetReport report = Report({Of("c.one", "p/a", kPass, kPass),
                                Of("cmap_inc.returns", "p/b", kNotReached, kNotReached),
                                Of("cmap_inc.errors.X", "", kNotReached, kNotReached)});
  report.target.lacking_functions = {"cmap_inc"};
  const std::string text = FormatTable({{report}});
  EXPECT_TRUE(Has(text, "not reached: 2 clauses of functions that are not offered: cmap_inc\n"));
  EXPECT_FALSE(Has(text, "cmap_inc.returns"));
  EXPECT_TRUE(Has(text, "clauses, documented: 1 pass, 2 not reached\n"));
}

TEST(Table, NamesSkippedTargets) {
  const std::string text = FormatTable({{Report({})}, {"live: skipped: no corosync"}});
  EXPECT_TRUE(text.ends_with("\nlive: skipped: no corosync\n\nconforms\n")) << text;
}

TEST(Table, NamesClausesThatLackEvidenceAndSaysSoInTheLastLine) {
  TargetReport report = Report({Of("c.one", "p/a", kPass, kPass)});
  for (int i = 0; i < 14; ++i) report.lacking.push_back({"c." + std::to_string(i), 1, {}});
  report.lacking[0].parts = {"a", "b", "c", "d", "e"};
  const std::string text = FormatTable({{report}});
  EXPECT_TRUE(Has(text,
                  "  too little evidence for 14 clauses\n    c.0: too few cases for these parts: "
                  "a, b, c, d and 1 more\n    c.1: tested in 1 case, but needs at least 3\n"));
  EXPECT_TRUE(Has(text, "    and 2 more (use -v to list them)\n"));
  EXPECT_TRUE(text.ends_with("\ninconclusive: 14 clauses with too little evidence\n")) << text;
  const std::string all = FormatTable({{report}}, {.verbose = true});
  EXPECT_TRUE(Has(all, "    c.0: too few cases for these parts: a, b, c, d, e\n"));
  EXPECT_TRUE(Has(all, "    c.13: tested in 1 case, but needs at least 3\n"));
}

TEST(Table, IsPlainTextUnlessAskedForColours) {
  const std::vector<TargetReport> reports = {
      Report({Of("c.one", "p/a", kFail, kPass, "why"), Of("c.two", "p/a", kPass, kPass)})};
  const std::string plain = FormatTable({reports});
  std::string coloured = FormatTable({reports}, {.colour = true});
  EXPECT_FALSE(Has(plain, "\x1b"));
  EXPECT_TRUE(Has(coloured, "\x1b"));
  // Without the colour codes both texts are equal, so the columns do not move.
  for (size_t at = coloured.find('\x1b'); at != std::string::npos; at = coloured.find('\x1b')) {
    coloured.erase(at, coloured.find('m', at) - at + 1);
  }
  EXPECT_EQ(coloured, plain);
}

TEST(Table, ShowsErrorCodesInAMatrixAndWhatDepartsInFull) {
  const std::string text =
      TableOf({Of("f.errors.CS_ERR_LIBRARY", "errors/f/CS_ERR_LIBRARY", kPass, kPass),
               Of("f.errors.CS_ERR_ACCESS", "errors/f/CS_ERR_ACCESS", kFail, kFail, "got CS_OK"),
               Of("g.errors.CS_ERR_ACCESS", "errors/g/CS_ERR_ACCESS", kSkipped, kSkipped,
                  "needs a fault")});
  EXPECT_TRUE(Has(text, "  f                   observed       departs\n"));
  EXPECT_FALSE(Has(text, "  f.errors.CS_ERR_LIBRARY"));
  EXPECT_TRUE(Has(text,
                  "f.errors.CS_ERR_ACCESS: fail\n    errors/f/CS_ERR_ACCESS\n"
                  "      got CS_OK\n"));
  EXPECT_FALSE(Has(text, "  g.errors.CS_ERR_ACCESS"));
  EXPECT_TRUE(Has(text, "1 property: needs a fault"));
}

}  // namespace
}  // namespace made_up
}  // namespace report
}  // namespace cmapsim
