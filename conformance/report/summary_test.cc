#include "conformance/report/summary.h"

#include <gtest/gtest.h>

#include <algorithm>

#include "conformance/judge/observations.h"
#include "conformance/report/made_up_reports.h"
#include "conformance/report/terminal/wrap.h"
#include "sim/core/text.h"

namespace cmapsim {
inline namespace report {
namespace made_up {
namespace {

TargetReport Named(std::string name) {
  TargetReport report = Report(
      {Of("cmap_dispatch.one", "p/a", kKnown, kPass), Of("cmap_get.value", "p/b", kPass, kPass)},
      {{"cmap_dispatch.one", "usual", kPass, kPass, 10},
       {"cmap_dispatch.one", "deleted_tracker.only", kKnown, kPass, 10}});
  report.target.name = std::move(name);
  return report;
}

std::string SummaryOf(std::vector<TargetReport> reports) {
  return FormatSummary({std::move(reports)});
}

// The words of the table's row, with single spaces between them.
std::string RowOfTable(const std::string& text, const std::string& title) {
  const size_t begin = text.find("\n" + title + " ");
  if (begin == text.npos) return "no such row";
  std::string row = text.substr(begin + 1, text.find('\n', begin + 1) - begin - 1);
  const auto are_blanks = [](char a, char b) { return a == ' ' && b == a; };
  row.erase(std::unique(row.begin(), row.end(), are_blanks), row.end());
  return row;
}

TEST(Summary, NamesFunctionsByTheirVerdictsAndHasNoEmptyTable) {
  const std::string text =
      SummaryOf({Named("libcmap, simulated, shm"), Named("libcmap, live, shm")});
  EXPECT_FALSE(Has(text, "ONE_NONBLOCKING"));
  EXPECT_FALSE(Has(text, "\npass: ") || Has(text, "\nknown departure: "));
  EXPECT_TRUE(text.ends_with("\nconforms\n"));
  EXPECT_TRUE(Has(SummaryOf({Report({Of("cmap_get.value", "p/b", kPass, kPass)}, {})}),
                  "\npass: cmap_get\n"));
}

TEST(Summary, SaysWhatEachKnownDepartureDoesAndHowManyCasesWereEnumerated) {
  TargetReport shm = Named("libcmap, simulated, shm");
  shm.dispatch_modes = {{.mode = "ONE", .cells = {{"error", kKnown, kPass, 3}}}};
  shm.dispatch_departures = {"An event is lost."};
  shm.cases_enumerated = 20;
  TargetReport socket = shm;
  socket.dispatch_departures.emplace_back("A wait never ends.");
  const std::string text = SummaryOf({shm, socket});
  EXPECT_TRUE(Has(text, "\nknown: A wait never ends.\nknown: An event is lost.\n")) << text;
  EXPECT_TRUE(Has(text, "\n40 of these cases are enumerated"));
}

TEST(Summary, HasACellForEachServiceFromTheCasesThatWereJudgedThere) {
  TargetReport simulated = Named("libcmap, simulated, shm");
  TargetReport live = Named("libcmap, live, shm");
  simulated.target.service = "sim";
  live.target.service = "corosync";
  simulated.dispatch_modes = {{.mode = "ONE", .cells = {{"signal", kPass, kPass, 3}}},
                              {.mode = "ALL", .cells = {{"CS_ERR_TRY_AGAIN", kKnown, kPass, 1}}}};
  live.dispatch_modes = {{.mode = "ONE", .cells = {{"signal", kFail, kFail, 1}}}};
  const std::string text = SummaryOf({simulated, live});
  EXPECT_TRUE(Has(text, "cmap_dispatch with the simulated / real service\n"));
  EXPECT_TRUE(RowOfTable(text, "signal").starts_with("signal pass / fail not seen / not seen "));
  EXPECT_EQ(RowOfTable(text, "TRY_AGAIN"),
            "TRY_AGAIN impossible known / not seen impossible not seen / not seen");
}

TEST(Summary, SaysAboveTheTableWhetherAllIsWell) {
  TargetReport report = Named("libcmap, simulated, shm");
  report.dispatch_modes.resize(4);
  for (auto& mode : report.dispatch_modes) {
    for (size_t row = 0; row < kDispatchRowCount; ++row)
      mode.cells.push_back({std::string(DispatchRowName(row)), kPass, kPass, 1});
  }
  EXPECT_TRUE(Has(SummaryOf({report}), "\nNo failures in this table.\ncmap_dispatch with"));
  report.dispatch_modes[0].cells[0].verdict = kKnown;
  EXPECT_TRUE(
      Has(SummaryOf({report}), "\nNo failures in this table; `known` marks recorded defects"));
  report.dispatch_modes[1].cells.erase(report.dispatch_modes[1].cells.begin());
  EXPECT_TRUE(
      Has(SummaryOf({report}), "\nNo failures in this table, but some cells have no evidence;"));
  report.dispatch_modes[2].cells[0].verdict = kFail;
  EXPECT_TRUE(Has(SummaryOf({report}), "\nSome cells in this table fail;"));
}

TEST(Summary, CallsAForgedErrnoByItsName) {
  TargetReport report = Named("libcmap, simulated, shm");
  report.dispatch_modes = {
      {.mode = "ONE",
       .cells = {{"signal", kPass, kPass, 3}, {"CS_ERR_INTERRUPT", kPass, kPass, 2, 2}}}};
  EXPECT_TRUE(RowOfTable(SummaryOf({report}), "INTERRUPT").starts_with("INTERRUPT pass* "));
  EXPECT_TRUE(Has(SummaryOf({report}), "only for an injected EINTR"));
  report.dispatch_modes[0].cells[1].forged = 1;
  EXPECT_FALSE(Has(SummaryOf({report}), "forged"));
}

TEST(Summary, SaysHowManyCasesWereLeftOut) {
  TargetReport report = Named("t, live, shm");
  EXPECT_FALSE(Has(SummaryOf({report}), "omitted"));
  report.cases_left_out = 900;
  EXPECT_TRUE(Has(
      SummaryOf({report}),
      "\n              900 more cases omitted after too many crashes, hangs or daemon restarts\n"));
}

TEST(Summary, NamesFunctionsThatAreNotOffered) {
  TargetReport report = Named("libcmap, simulated, shm");
  report.target.lacking_functions = {"cmap_inc", "cmap_dec"};
  EXPECT_TRUE(Has(SummaryOf({report}),
                  "\nnot reached: all clauses for these functions, which the library does not "
                  "offer: cmap_dec, cmap_inc\n"));
}

TEST(Summary, ShowsEachCauseOnceWithWhatElseFailed) {
  TargetReport report = Named("libcmap, simulated, shm");
  report.results.push_back(Of("cmap_dec.decreases", "p/c", kFail, kFail));
  report.causes = {{.clause = "cmap_dec.decreases",
                    .cases = 9,
                    .of = 10,
                    .detail = "expected 1, got 2",
                    .plan = "p.yaml",
                    .also = {"a", "b", "c", "d", "e", "f", "g"}}};
  TargetReport other = report;
  other.target.name = "libcmap, simulated, socket";
  const std::string text = SummaryOf({report, other});
  EXPECT_TRUE(Has(text,
                  "\n1. expected 1, got 2\n   cmap_dec.decreases: fails in 9 of 10 cases "
                  "(simulated, shm; simulated, "
                  "socket)\n"));
  EXPECT_TRUE(Has(text,
                  "\n   plan: p.yaml\n"
                  "   debug: cmapsim replay --gdb=clause=cmap_dec.decreases --library="));
  EXPECT_TRUE(Has(text, "   also fails: a, b, c, d, e, f and 1 more\n"));
  EXPECT_FALSE(Has(text, "\n2. "));
  EXPECT_TRUE(text.ends_with("\ndoes not conform: 1 clause: cmap_dec.decreases\n"));
}

TEST(Summary, NamesKnownDeparturesThatAreMended) {
  TargetReport report = Named("libcmap, simulated, shm");
  report.situations[1].mended = true;
  EXPECT_TRUE(Has(SummaryOf({report}),
                  "\nfixed in this build: known departure cmap_dispatch.one [deleted_tracker.only] "
                  "no longer occurs\n"));
}

TEST(Summary, SaysThatADispatchBlocksAfterAReadyPoll) {
  TargetReport report = Named("libcmap, simulated, shm");
  EXPECT_FALSE(Has(SummaryOf({report}), "cmap_fd_get(3)"));
  report.situations[1].outcomes = {{std::string(kBlockedAfterReadyPoll), 3}};
  const std::string text = SummaryOf({report});
  EXPECT_TRUE(Has(text, "cmap_fd_get(3)")) << text;
}

TEST(Summary, BeginsWithTheIdentity) {
  const std::string text = FormatSummary(
      {.reports = {Named("t, simulated, shm")},
       .identity = {.files = {{.role = "libcmap", .path = "/l", .version = "", .sha256 = "ab"}},
                    .kernel = "Linux 6",
                    .version = "1.0",
                    .commit = "abc",
                    .command = "cmapsim check --seed=1"}});
  EXPECT_TRUE(text.starts_with("libcmap  unknown  sha256 ab")) << text;
  EXPECT_TRUE(Has(text, "\ncmapsim 1.0 (abc), Linux 6\nagain: cmapsim check --seed=1\n"));
}

TEST(Summary, NamesSituationsThatNoCaseMet) {
  const std::vector<TargetReport> reports = {Named("t, simulated, shm")};
  const std::string text = SummaryOf(reports);
  EXPECT_TRUE(Has(text, "\nNo case reached these situations: "));
  const auto unmet = CoverageOf(reports).unmet;
  EXPECT_EQ(std::count(unmet.begin(), unmet.end(), "deleted_tracker.only"), 0);
  EXPECT_EQ(std::count(unmet.begin(), unmet.end(), "deleted_tracker.first"), 1);
}

TEST(Summary, ExcusesUnreachedClausesOnlyIfNoEvidenceIsMissing) {
  TargetReport report = Named("t, simulated, shm");
  report.results = {{.clause = "cmap_get.header"}};
  EXPECT_TRUE(Has(SummaryOf({report}), "clauses cannot be tested on that target"));
  report.lacking = {{"cmap_get.value", 0, {}}};
  EXPECT_FALSE(Has(SummaryOf({report}), "clauses cannot be tested on that target"));
}

TEST(Summary, IgnoresSituationsThatOnlyDeparturesName) {
  const auto unmet = CoverageOf({Named("t, simulated, shm")}).unmet;
  EXPECT_EQ(std::count(unmet.begin(), unmet.end(), "search.gave_up"), 0);
  EXPECT_EQ(std::count(unmet.begin(), unmet.end(), "service.gone_socket"), 0);
}

TEST(Summary, NamesNoUnmetSituationsIfTheCheckWasCutShort) {
  TargetReport report = Named("t, simulated, shm");
  report.problem = "interrupted";
  EXPECT_FALSE(Has(SummaryOf({report}), "No case reached these situations: "));
  const CheckResults few = {.reports = {Named("t, simulated, shm")}, .scope = {.few_cases = 20}};
  EXPECT_FALSE(Has(FormatSummary(few), "No case reached these situations: "));
}

TEST(WrapLines, BreaksBetweenWords) {
  EXPECT_EQ(WrapLines("aaa bbb ccc\n", 7), "aaa bbb\n  ccc\n");
  EXPECT_EQ(WrapLines("  aaa bbb ccc\n", 9), "  aaa bbb\n    ccc\n");
  EXPECT_EQ(WrapLines("short\n", 80), "short\n");
  EXPECT_EQ(WrapLines("aaa bbb\n", 0), "aaa bbb\n");
  EXPECT_EQ(WrapLines("\n\n", 10), "\n\n");
  EXPECT_EQ(WrapLines("a/long/path/that/does/not/fit b\n", 10),
            "a/long/\\\npath/\\\nthat/\\\ndoes/not/\\\nfit b\n");
  EXPECT_EQ(WrapLines("-x   a bbbbbbbbbb\n", 12), "-x   a\n  bbbbbbbbbb\n");
}

TEST(WrapLines, GoesOnBelowTheText) {
  EXPECT_EQ(WrapLines("-x   aaa bbb ccc\n", 12), "-x   aaa bbb\n     ccc\n");
}

TEST(WrapLines, LetsAShellJoinTheLinesOfACommand) {
  EXPECT_EQ(WrapLines("replay: cmapsim replay 'a b c.yaml'\n", 20),
            "replay: cmapsim \\\n    replay \\\n    'a b c.yaml'\n");
}

TEST(WrapLines, GivesColoursNoWidth) {
  EXPECT_EQ(WrapLines("\x1b[32mpass\x1b[0m ok\n", 7), "\x1b[32mpass\x1b[0m ok\n");
}

TEST(Summary, FitsANarrowTerminal) {
  TargetReport other = Named("libcmap, simulated, socket");
  other.situations.clear();
  other.dispatch_modes = {{.mode = "ONE", .cells = {{"signal", kPass, kPass, 3}}}};
  const std::string text =
      FormatSummary({{Named("libcmap, simulated, shm"), other}}, {.width = 80});
  for (const std::string_view line : SplitAt(text, '\n')) EXPECT_LE(line.size(), 80U) << line;
  EXPECT_TRUE(Has(text, " ONE_NONBLOCKING\n"));
}

}  // namespace
}  // namespace made_up
}  // namespace report
}  // namespace cmapsim
