#include "conformance/report/outcome.h"

#include <gtest/gtest.h>

#include "conformance/report/made_up_reports.h"

namespace cmapsim {
inline namespace report {
namespace made_up {
namespace {

TargetReport ReportWithVerdict(Verdict verdict, int64_t cases,
                               std::vector<search::ClauseLackingEvidence> lacking = {}) {
  TargetReport report = Report({Of("cmap_set.stores", "p/a", verdict, verdict)});
  report.results[0].cases = cases;
  report.lacking = std::move(lacking);
  return report;
}

Outcome OutcomeOfReports(const std::vector<TargetReport>& reports, const CheckScope& scope = {}) {
  return OutcomeOf(reports, scope);
}

const search::ClauseLackingEvidence kFew = {"cmap_get.value", 1, {}};
const search::ClauseLackingEvidence kParts = {
    "cmap_set.key_limits", 9, {"3 characters", "255 characters"}};

TEST(Outcome, SaysConformsIfEvidenceIsEnough) {
  const Outcome outcome =
      OutcomeOfReports({ReportWithVerdict(kPass, 9), ReportWithVerdict(kKnown, 9)});
  EXPECT_EQ(outcome.line, "conforms");
  EXPECT_EQ(outcome.status, 0);
}

TEST(Outcome, IsInconclusiveIfATargetLacksEvidence) {
  const Outcome outcome = OutcomeOfReports(
      {ReportWithVerdict(kPass, 9, {kFew, kParts}), ReportWithVerdict(kPass, 9, {kFew})});
  EXPECT_EQ(outcome.line, "inconclusive: 2 clauses with too little evidence");
  EXPECT_EQ(outcome.status, 2);
}

TEST(Outcome, NamesClausesThatWereSkippedEverywhereWithTheReason) {
  TargetReport report = ReportWithVerdict(kPass, 9);
  for (const char* clause : {"cmap_set.stores", "cmap_set.returns", "cmap_get.value"}) {
    report.results.push_back(Of(clause, "p/b", kSkipped, kSkipped, "need x"));
  }
  EXPECT_EQ(OutcomeOfReports({report, report}).line,
            "conforms; skipped: cmap_set.returns, cmap_get.value (need x)");
  const Outcome few = OutcomeOfReports({report}, {.few_cases = 5});
  EXPECT_TRUE(few.line.ends_with("(--cases=5); skipped: cmap_set.returns, cmap_get.value (need x)"))
      << few.line;
}

TEST(Outcome, NamesClausesThatOnlySomeTargetsSkipped) {
  TargetReport tested = ReportWithVerdict(kPass, 9);
  TargetReport skipped = tested;
  tested.results.push_back(Of("cmap_get.value", "p/b", kPass, kPass));
  skipped.results.push_back(Of("cmap_get.value", "p/b", kSkipped, kSkipped, "need x"));
  EXPECT_EQ(OutcomeOfReports({tested, skipped}).line,
            "conforms; skipped on some targets: cmap_get.value");
}

TEST(Outcome, NamesFailuresBeforeLackingEvidence) {
  const Outcome outcome =
      OutcomeOfReports({ReportWithVerdict(kPass, 9, {kFew}), ReportWithVerdict(kFail, 9)});
  EXPECT_EQ(outcome.line, "does not conform: 1 clause: cmap_set.stores");
  EXPECT_EQ(outcome.status, 1);
}

TEST(Outcome, SaysHowManyCasesWereLeftOutOfAllTargets) {
  TargetReport report = ReportWithVerdict(kFail, 9);
  report.cases_left_out = 900;
  EXPECT_EQ(OutcomeOfReports({report, ReportWithVerdict(kPass, 9), report}).line,
            "does not conform: 1 clause: cmap_set.stores; 1800 cases omitted after too many "
            "crashes, hangs or daemon restarts");
}

TEST(Outcome, NeedsEvidenceIfCrashesHaveCutTheCasesShort) {
  TargetReport report = ReportWithVerdict(kPass, 1, {kFew});
  report.evidence_owed = false;
  report.cases_left_out = 24;
  EXPECT_EQ(OutcomeOfReports({report}).status, 2);
}

TEST(Outcome, NeedsNoEvidenceIfFewCasesWereAskedFor) {
  TargetReport report = ReportWithVerdict(kPass, 1, {kFew});
  report.evidence_owed = false;
  const Outcome outcome = OutcomeOfReports({report}, {.few_cases = 5});
  EXPECT_EQ(outcome.line, "no difference in 5 cases; 1 clause needs more evidence");
  EXPECT_EQ(outcome.status, 0);
  const Outcome both =
      OutcomeOfReports({report, report}, {.clause_glob = "cmap_get.*", .few_cases = 1});
  EXPECT_EQ(both.line,
            "no difference in 1 case per target; 1 clause needs more evidence (--clause=cmap_get.* "
            "--cases=1)");
}

TEST(Outcome, IsInconclusiveOnlyForTargetsThatOweEvidence) {
  TargetReport few = ReportWithVerdict(kPass, 1, {kFew, kParts});
  few.evidence_owed = false;
  const Outcome outcome =
      OutcomeOfReports({few, ReportWithVerdict(kPass, 9, {kFew})}, {.few_cases = 2000});
  EXPECT_EQ(outcome.line, "inconclusive: 1 clause with too little evidence");
  EXPECT_EQ(outcome.status, 2);
}

TEST(Outcome, NamesFailuresAlsoIfACheckIsNotComplete) {
  TargetReport report = ReportWithVerdict(kFail, 9);
  report.problem = "no space left\nthe log";
  const Outcome failing = OutcomeOfReports({report});
  EXPECT_EQ(failing.line,
            "does not conform: 1 clause: cmap_set.stores; not complete: no space left");
  EXPECT_EQ(failing.status, 1);
  report.results[0].verdict = report.results[0].compatible = kPass;
  EXPECT_EQ(OutcomeOfReports({report}).line, "not complete: no failures so far; no space left");
  EXPECT_EQ(OutcomeOfReports({report}).status, 2);
}

TEST(Outcome, NeverSaysConformsIfATargetOrACaseDidNotRun) {
  TargetReport report = ReportWithVerdict(kPass, 9);
  const Outcome target = OutcomeOfReports({report}, {.undone = "no daemon"});
  EXPECT_EQ(target.line, "not complete: no failures so far; no daemon");
  EXPECT_EQ(target.status, 2);
  report.unprepared = "p/a, case 1: refused";
  const Outcome one_case = OutcomeOfReports({report});
  EXPECT_TRUE(one_case.line.ends_with("; a case could not be prepared: p/a, case 1: refused"))
      << one_case.line;
  EXPECT_EQ(one_case.status, 2);
}

TEST(Outcome, CountsClausesThatWereNotAskedFor) {
  const Outcome outcome =
      OutcomeOfReports({ReportWithVerdict(kPass, 9)}, {.clause_glob = "cmap_set.stores"});
  EXPECT_TRUE(
      outcome.line.starts_with("conforms in what was asked: 1 of 1 selected clause tested, "))
      << outcome.line;
  EXPECT_TRUE(outcome.line.ends_with(" untested in total (--clause=cmap_set.stores)"))
      << outcome.line;
  EXPECT_EQ(outcome.status, 0);
  const Outcome lacking =
      OutcomeOfReports({ReportWithVerdict(kPass, 1, {kFew})}, {.clause_glob = "cmap_get.value"});
  EXPECT_EQ(lacking.line, "inconclusive: 1 clause with too little evidence");
  EXPECT_EQ(lacking.status, 2) << "the clause that was asked for is what lacks it";
}

TEST(Outcome, NeverSaysConformsIfNothingWasJudged) {
  TargetReport report = ReportWithVerdict(kNotReached, 0);
  report.results[0].clause = "cmap_overview.name";
  report.results[0].detail = "needs a real daemon";
  const Outcome outcome = OutcomeOfReports({report, report}, {.clause_glob = "cmap_overview.name"});
  EXPECT_EQ(outcome.line,
            "nothing was judged (--clause=cmap_overview.name): "
            "cmap_overview.name (needs a real daemon)");
  EXPECT_EQ(outcome.status, 2);
}

TEST(Outcome, OfALaterShardNeedsNoEvidence) {
  const Outcome outcome =
      OutcomeOfReports({ReportWithVerdict(kPass, 9)}, {.shard = {.index = 2, .total = 4}});
  EXPECT_TRUE(outcome.line.starts_with("conforms in this share of the cases (shard 3 of 4)"))
      << outcome.line;
  EXPECT_EQ(outcome.status, 0);
}

}  // namespace
}  // namespace made_up
}  // namespace report
}  // namespace cmapsim
