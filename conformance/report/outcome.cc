#include "conformance/report/outcome.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>
#include <string_view>

#include "conformance/search/evidence.h"
#include "conformance/spec/clause.h"
#include "conformance/spec/situations.h"
#include "sim/core/lists.h"

namespace cmapsim {
inline namespace report {
namespace {

using Reports = std::span<const TargetReport>;

constexpr size_t kClausesNamed = 3;

// Returns each failing clause once. Clauses that name a cause come first, the likeliest before the
// others. The rest keeps the order of the reports.
std::vector<std::string> FailingClauses(Reports reports) {
  std::vector<std::string> clauses;
  for (const TargetReport& report : reports) {
    for (const CheckCause& cause : report.causes) AddIfNew(cause.clause, clauses);
  }
  for (const TargetReport& report : reports) {
    for (const Result& result : report.results) {
      if (IsBad(report, result)) AddIfNew(result.clause, clauses);
    }
  }
  return clauses;
}

// Returns the clauses of the results that `fits`. Each is there once, whatever the targets.
std::set<std::string_view> ClausesWith(Reports reports, const auto& fits) {
  std::set<std::string_view> clauses;
  for (const TargetReport& report : reports) {
    for (const Result& result : report.results) {
      if (fits(report, result)) clauses.insert(result.clause);
    }
  }
  return clauses;
}

bool IsJudged(const TargetReport& /*report*/, const Result& result) { return result.cases > 0; }

bool IsNotSkipped(const TargetReport& /*report*/, const Result& result) {
  return result.verdict != Verdict::kSkipped;
}

bool IsFlaky(const TargetReport& report, const Result& result) {
  return VerdictFor(report, result) == Verdict::kFlaky;
}

// Counts the clauses that lack evidence on targets that owe it (`owed`), or on the others.
size_t CountClausesLackingEvidence(Reports reports, bool owed) {
  std::set<std::string_view> lacking;
  for (const TargetReport& report : reports) {
    if (report.evidence_owed != owed) continue;
    for (const search::ClauseLackingEvidence& one : report.lacking) lacking.insert(one.clause);
  }
  return lacking.size();
}

// Names the clauses that are not among `others`, behind `title` and grouped by the reason:
// "cmap_x.y (needs z)". Empty: there are none.
std::string ListOtherClauses(std::string_view title, Reports reports,
                             std::set<std::string_view> others) {
  std::map<std::string_view, std::vector<std::string>> by_reason;
  for (const TargetReport& report : reports) {
    for (const Result& result : report.results) {
      if (others.insert(result.clause).second) by_reason[result.detail].push_back(result.clause);
    }
  }
  std::string text;
  for (const auto& [reason, clauses] : by_reason) {
    AddListed(text, fmt::format("{} ({})", Few(clauses, kClausesNamed), reason));
  }
  return text.empty() ? text : text.insert(0, title);
}

std::string ListSkippedClauses(Reports reports) {
  const std::set<std::string_view> tested = ClausesWith(reports, IsNotSkipped);
  std::vector<std::string> on_some;
  for (const TargetReport& report : reports) {
    for (const ClauseResults& clause : ClausesOf(report)) {
      if (clause.sum.verdict == Verdict::kSkipped && tested.contains(clause.sum.clause))
        AddIfNew(clause.sum.clause, on_some);
    }
  }
  return ListOtherClauses("; skipped: ", reports, tested) +
         (on_some.empty() ? "" : "; skipped on some targets: " + Few(on_some, kClausesNamed));
}

// Returns the options that make the check smaller than usual: "--clause=cmap_set.* --cases=5".
std::string LimitingOptions(const CheckScope& scope) {
  std::string text;
  if (scope.clause_glob != "*") text = "--clause=" + scope.clause_glob;
  if (scope.few_cases > 0) AddListed(text, "--cases=" + std::to_string(scope.few_cases), " ");
  return text;
}

// Says how many cases were left out after a target broke down too often.
std::string CasesLeftOut(Reports reports) {
  int64_t cases = 0;
  for (const TargetReport& report : reports) cases += report.cases_left_out;
  return cases == 0 ? "" : fmt::format("; {} {}", Count(cases, "case"), kLeftOut);
}

// The functions that a library or a driver lacks.
std::vector<std::string> LackingFunctions(Reports reports) {
  std::vector<std::string> functions;
  for (const TargetReport& report : reports) {
    for (const std::string& name : report.target.lacking_functions) AddIfNew(name, functions);
  }
  return functions;
}

// Returns the first line of why the check is not complete. Empty: it is.
std::string WhyCheckIsIncomplete(Reports reports, const CheckScope& scope) {
  std::string why;
  for (const TargetReport& report : reports) {
    if (why.empty()) why = report.problem;
  }
  if (why.empty()) why = scope.undone;
  for (const TargetReport& report : reports) {
    if (why.empty() && !report.unprepared.empty())
      why = "a case could not be prepared: " + report.unprepared;
  }
  return why.substr(0, why.find('\n'));
}

// The result of a check with fewer cases than evidence needs, because the user asked for few.
Outcome OutcomeOfFewCases(Reports reports, const CheckScope& scope, size_t lacking) {
  const std::string_view each = reports.size() > 1 ? " per target" : "";
  return {
      0, fmt::format("no difference in {}{}; {} {} more evidence{}", Count(scope.few_cases, "case"),
                     each, Count(lacking, "clause"), lacking == 1 ? "needs" : "need",
                     scope.clause_glob == "*" ? "" : " (" + LimitingOptions(scope) + ")")};
}

Outcome DecideOutcome(Reports reports, const CheckScope& scope) {
  const std::vector<std::string> failing = FailingClauses(reports);
  const std::string undone = WhyCheckIsIncomplete(reports, scope);
  if (!failing.empty()) {
    return {1, fmt::format("does not conform: {}: {}{}", Count(failing.size(), "clause"),
                           Few(failing, kClausesNamed),
                           undone.empty() ? "" : "; not complete: " + undone)};
  }
  if (!undone.empty()) return {2, "not complete: no failures so far; " + undone};
  if (const size_t flaky = ClausesWith(reports, IsFlaky).size(); flaky > 0) {
    return {2, fmt::format("flaky: {} failed, but passed when rerun; {}", Count(flaky, "clause"),
                           kNotTheTargets)};
  }
  if (std::ranges::count(LackingFunctions(reports), "cmap_initialize") > 0) {
    return {2, "not complete: almost every case needs cmap_initialize"};
  }
  const size_t judged = ClausesWith(reports, IsJudged).size();
  const std::string few = LimitingOptions(scope);
  if (judged == 0 && scope.shard.index == 0 && !few.empty()) {
    // This happens if each selected clause needs a real daemon, say, or promises nothing.
    return {2, "nothing was judged (" + few + ")" + ListOtherClauses(": ", reports, {})};
  }
  if (const size_t lacking = CountClausesLackingEvidence(reports, /*owed=*/true); lacking > 0) {
    return {2, fmt::format("inconclusive: {} with too little evidence", Count(lacking, "clause"))};
  }
  if (const size_t lacking = CountClausesLackingEvidence(reports, /*owed=*/false); lacking > 0) {
    if (CasesLeftOut(reports).empty()) return OutcomeOfFewCases(reports, scope, lacking);
    return {2, fmt::format("inconclusive: {} with too little evidence", Count(lacking, "clause"))};
  }
  if (scope.shard.index > 0) {
    return {0, fmt::format("conforms in this share of the cases (shard {} of {}); only the first "
                           "shard checks that there is enough evidence",
                           scope.shard.index + 1, scope.shard.total)};
  }
  if (!few.empty()) {
    const size_t asked = ClauseRegister::Get().Select(scope.clause_glob).size();
    return {0,
            fmt::format("conforms in what was asked: {} of {} tested, {} untested in total ({}){}",
                        judged, Count(asked, "selected clause"),
                        ClauseRegister::Get().clauses().size() - judged, few,
                        ListSkippedClauses(reports))};
  }
  return {0, "conforms" + ListSkippedClauses(reports)};
}

}  // namespace

Outcome OutcomeOf(Reports reports, const CheckScope& scope) {
  Outcome outcome = DecideOutcome(reports, scope);
  outcome.line += CasesLeftOut(reports);
  if (const auto functions = LackingFunctions(reports); !functions.empty()) {
    outcome.line += "; not offered: " + Few(functions, kClausesNamed);
  }
  return outcome;
}

std::string NoteOnShortenedWaits(const TargetReport& report) {
  std::string waits;
  if (report.longest_wait_ms > 0)
    waits = FormatDuration(report.longest_wait_ms * kMillisecond) + " for an event";
  if (report.longest_reply_ms > 0) {
    AddListed(waits, FormatDuration(report.longest_reply_ms * kMillisecond) + " for a reply",
              " and ");
  }
  return waits.empty() ? ""
                       : "The library wakes up periodically, so waits were shortened to at most " +
                             waits + ".\n";
}

std::vector<std::string> DescribeOmittedCases(const TargetReport& report) {
  std::vector<std::string> lines;
  if (report.cases_left_out > 0)
    lines.push_back(Count(report.cases_left_out, "more case") + " " + kLeftOut);
  if (report.cases_not_asked > 0)
    lines.push_back(Count(report.cases_not_asked, "shipped plan") + " " + kNotAsked);
  return lines;
}

std::string DescribeMissingEvidence(const search::ClauseLackingEvidence& lacking, size_t parts) {
  if (lacking.parts.empty()) {
    return fmt::format("{}: tested in {}, but needs at least {}", lacking.clause,
                       Count(lacking.cases, "case"), kCasesWanted);
  }
  return lacking.clause + ": too few cases for these parts: " +
         Few(lacking.parts, parts == 0 ? lacking.parts.size() : parts);
}

std::string ListMissingEvidence(const TargetReport& report, std::string_view indent, size_t clauses,
                                size_t parts) {
  const std::vector<search::ClauseLackingEvidence>& all = report.lacking;
  std::string text;
  for (size_t i = 0; i < std::min(all.size(), clauses); ++i) {
    text += fmt::format("{}{}\n", indent, DescribeMissingEvidence(all[i], parts));
  }
  if (all.size() > clauses)
    text += fmt::format("{}and {} more (use -v to list them)\n", indent, all.size() - clauses);
  return text;
}

SituationCoverage CoverageOf(const std::vector<TargetReport>& reports) {
  std::set<std::string> met;
  bool sockets = false;
  for (const TargetReport& report : reports) {
    sockets = sockets || report.target.transport == Transport::kSocket;
    for (const SituationSummary& one : report.situations) {
      met.insert(one.situation.substr(0, one.situation.find('(')));
    }
  }
  SituationCoverage coverage;
  for (const SituationRow& row : SituationTable()) {
    if (row.of_departures) continue;
    if (row.situation == SituationId::kServiceGoneOverSockets && !sockets) continue;
    ++coverage.all;
    if (!met.contains(std::string(row.id))) coverage.unmet.push_back(row.id);
  }
  return coverage;
}

}  // namespace report
}  // namespace cmapsim
