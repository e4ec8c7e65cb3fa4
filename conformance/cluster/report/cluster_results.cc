#include "conformance/cluster/report/cluster_results.h"

#include <fmt/format.h>

#include <algorithm>
#include <functional>

#include "conformance/cluster/judge/spec/clauses.h"
#include "conformance/cluster/report/cluster_layout.h"
#include "conformance/cluster/table/table_text.h"
#include "conformance/report/junit.h"
#include "sim/core/lists.h"
#include "sim/core/text.h"

namespace cmapsim {
inline namespace report {
namespace {

std::string LineOfSearch(const RecordedTarget& results) {
  const ClusterTally& tally = results.clusters;
  const int64_t counting = std::ranges::count_if(tally.findings, &ClusterFinding::counts);
  const int64_t expected = std::ranges::count_if(tally.findings, &ClusterFinding::is_expected);
  std::string line = Count(counting, "finding");
  if (counting == 0) line = tally.findings.empty() ? "nothing found" : "nothing new found";
  line += " in " + Count(results.cases, "run") + (tally.is_real ? " in real time" : "");
  if (expected > 0) line += "; " + Count(expected, "known defect") + " occurred";
  int64_t shared = 0;
  int64_t rare = 0;
  int64_t once = 0;
  for (const ClusterFinding& finding : tally.findings) {
    if (!finding.is_by_chance) continue;
    ++(finding.repeats.on_reference.showing > 0 ? shared
       : finding.repeats.on_build.showing > 0   ? rare
                                                : once);
  }
  if (shared > 0) line += "; " + Count(shared, "finding") + " also occurred on the reference build";
  if (rare > 0)
    line += "; " + Count(rare, "rare finding") + " did not recur often enough to be counted";
  if (once > 0) line += "; " + Count(once, "rare finding") + " could not be reproduced";
  if (tally.partial > 0)
    line += "; the final state of " + Count(tally.partial, "run") + " is not judged";
  if (tally.lacks_memory) line += "; the daemons' memory use is not judged";
  if (!tally.skipped_plans.empty())
    line += fmt::format("; skipped: {}", fmt::join(tally.skipped_plans, ", "));
  if (tally.lacks_reference) {
    line += tally.reference.empty() ? "; there is no reference build"
                                    : "; the reference build could not run one of the plans";
    line += ", so every reproducible finding is counted";
  }
  return line;
}

// Empty: the repeats have not decided whether the finding counts.
std::string VerdictOfRepeats(const ClusterFinding& finding) {
  const auto& [own, reference] = finding.repeats;
  if (finding.repeats.are_compared() && !finding.is_expected) {
    return fmt::format(
        "{}: reproduced in {} of {} variations of the plan, and in {} of {} on the reference build",
        finding.counts()        ? "new"
        : reference.showing > 0 ? "not new"
                                : "rare",
        own.showing, own.runs, reference.showing, reference.runs);
  }
  if (!finding.is_by_chance) return {};
  return fmt::format(
      "rare: not counted, because {} with different network delays did not reproduce it",
      Count(own.runs, "run"));
}

// Whether a row is not judged. A table is complete only with a verdict for each of its rows.
bool LacksRows(const FailureTable& table) {
  return std::ranges::count(table.rows, Severity::kNotJudged, &FailureRow::severity) > 0;
}

}  // namespace

RecordedTarget NewClusterRecord(uint64_t seed, const std::string& glob) {
  RecordedTarget results;
  results.target.name = results.target.service = "cluster";
  results.seed = seed;
  results.scope.clause_glob = glob;
  return results;
}

void AddClusterRun(const ClusterTrace& trace, RecordedTarget& results) {
  ClusterTally& tally = results.clusters;
  const std::vector<ClauseResult> clauses = ResultsOfClauses(trace, results.scope.clause_glob);
  const bool is_skipped = VerdictOfRun(clauses) == Verdict::kSkipped;
  ++results.cases;
  tally.is_real = trace.is_real();
  tally.partial += ResultsOfClauses(trace, "members.return").at(0).is_judged() ? 0 : 1;
  tally.skipped += is_skipped ? 1 : 0;
  for (const ClauseResult& one : clauses) {
    tally.Add(std::string(one.clause), one.is_judged()
                                           ? ClauseRuns{1, one.verdict == Verdict::kFail ? 1 : 0}
                                           : ClauseRuns{.why = one.why});
  }
  if (!tally.is_real || tally.skipped == 0 || is_skipped)
    tally.omitted = FormatOmissions(trace, clauses);
}

bool AddOmissionsOfWrittenPlan(const std::string& name, const ClusterTrace& trace,
                               RecordedTarget& results) {
  if (!trace.findings().empty()) return true;
  bool is_judged = true;
  for (const ClauseResult& one : ResultsOfClauses(trace, results.scope.clause_glob)) {
    results.clusters.lacks_memory |=
        one.clause == "daemon.growth" && one.verdict == Verdict::kInconclusive;
    if (one.verdict != Verdict::kSkipped) continue;
    is_judged = false;
    results.problem = fmt::format("{} is not judged in {}: {}", one.clause, name, one.why);
  }
  return is_judged;
}

std::vector<ClusterFinding> FindingsOfRun(const ClusterTrace& trace, const std::string& glob,
                                          const std::string& plan, const std::string& replay) {
  std::vector<ClusterFinding> findings;
  for (const ev::Finding& event : trace.findings(glob)) {
    if (std::ranges::count(findings, event.id, &ClusterFinding::id) != 0) continue;
    ClusterFinding& finding = findings.emplace_back();
    finding.id = event.id;
    finding.detail = event.text;
    finding.runs = 1;
    finding.plan = plan;
    finding.trace = SplitLines(FormatClusterTrace(trace));
    finding.replay = replay;
  }
  return findings;
}

ClauseRuns RunsOfClause(const RecordedTarget& results, std::string_view clause) {
  const auto at = results.clusters.clauses.find(std::string(clause));
  return at == results.clusters.clauses.end() ? ClauseRuns{.why = results.problem} : at->second;
}

std::string WhyNotComplete(const RecordedTarget& results) {
  const ClusterTally& tally = results.clusters;
  if (results.problem.empty() && results.cases == 0 && !tally.skipped_plans.empty())
    return "all plans were skipped";
  if (!results.problem.empty() || tally.skipped == 0) return results.problem;
  // In real time, one skipped run makes the search incomplete, because no other run repeats it.
  if (tally.is_real) return "in " + Count(tally.skipped, "run") + ", " + tally.omitted;
  return tally.skipped < results.cases || !tally.table.rows.empty()
             ? ""
             : "in each run, " + tally.omitted;
}

Outcome OutcomeOfClusters(const RecordedTarget& results) {
  const FailureTable& table = results.clusters.table;
  const bool has_finding =
      std::ranges::any_of(results.clusters.findings, &ClusterFinding::counts) ||
      (table.is_strict && std::ranges::any_of(table.rows, &FailureRow::fails_if_strict));
  const std::string why = WhyNotComplete(results);
  return {ExitStatusOf(has_finding, why.empty() && !LacksRows(table)),
          (table.rows.empty() ? LineOfSearch(results) : LastLineOfTable(table)) +
              (why.empty() ? "" : "; not complete: " + why)};
}

RecordedTarget Concluded(RecordedTarget record) {
  if (!IsClusterRecord(record)) return {Concluded(RecordedCheck(std::move(record)))};
  record.identity.shard.unfinished = record.unfinished();
  FillClusterLayout(record);
  record.outcome = OutcomeOfClusters(record);
  record.problem = WhyNotComplete(record);
  return record;
}

std::string SuiteOfClusters(const RecordedTarget& results) {
  JunitSuite suite("cluster", "cluster");
  suite.AddIdentity(results.identity);
  for (const ClusterClause& clause : ClausesMatching(results.scope.clause_glob)) {
    const ClauseRuns runs = RunsOfClause(results, clause.id);
    std::string elements =
        runs.judged > 0 ? "" : JunitElement("skipped", {{"message", "not judged: " + runs.why}});
    std::string output;
    for (const ClusterFinding& finding : results.clusters.findings) {
      if (ClauseOfId(finding.id) != clause.id || !(finding.counts() || finding.needs_strict))
        continue;
      std::string evidence = "# replay: " + finding.replay + "\n" + finding.plan;
      if (!finding.written_plan.empty()) evidence.insert(0, "# " + PromiseOf(finding) + "\n");
      for (const std::string& line : finding.report) evidence += "# " + line + "\n";
      const std::string message = finding.id + ": " + finding.detail;
      if (finding.counts()) {
        elements += JunitElement("failure", {{"message", message}, {"type", "finding"}}, evidence);
      } else {
        output.append(message).append("\n").append(evidence);
      }
    }
    if (!output.empty()) elements += JunitElement("system-out", {}, output);
    suite.AddCase(SelectedId(clause.id, results.scope.clause_glob), elements);
  }
  for (const FailureRow& row : results.clusters.table.rows) {
    if (!results.clusters.table.is_strict || !row.fails_if_strict()) continue;
    suite.AddCase(row.id(),
                  JunitElement("failure", {{"message", row.course}, {"type", row.verdict()}},
                               "# replay: " + row.replay + "\n" + row.plan));
  }
  suite.AddCompleteness(LacksRows(results.clusters.table) ? results.outcome.line : results.problem);
  return suite.Text();
}

std::vector<std::string> FormatSelectedClauses(const RecordedTarget& results) {
  std::vector<std::string> lines;
  if (results.scope.clause_glob == "*") return lines;
  for (const auto& [clause, runs] : results.clusters.clauses) {
    lines.push_back(fmt::format("{}: violated in {} of {}",
                                SelectedId(clause, results.scope.clause_glob), runs.failing,
                                Count(runs.judged, "run")));
    if (runs.judged < results.cases)
      lines.back() += fmt::format("; not judged in {} more, for example because {}",
                                  results.cases - runs.judged, runs.why);
  }
  return lines;
}

std::string PromiseOf(const ClusterFinding& finding) {
  return "description of the shipped plan " + finding.written_plan + ": " + finding.promise;
}

std::string FormatClusterFindings(const RecordedTarget& results, bool verbose) {
  std::string text;
  // The findings that count are printed last, next to the outcome.
  std::vector<ClusterFinding> findings = results.clusters.findings;
  std::ranges::stable_sort(findings, std::less(), [](const ClusterFinding& one) {
    return std::pair(one.counts(), !one.is_expected);
  });
  for (const ClusterFinding& finding : findings) {
    const std::string runs = results.clusters.is_real ? fmt::format("{} of {}", finding.runs,
                                                                    Count(results.cases, "run"))
                                                      : Count(finding.runs, "run");
    if (finding.is_expected && !verbose) {
      text += fmt::format("known: {}, in {}: {}\n", finding.id, runs, finding.known);
      continue;
    }
    text += fmt::format("\n{}, in {}\n  {}\n", finding.id, runs, finding.detail);
    if (!finding.known.empty()) text += "  known: " + finding.known + "\n";
    if (!finding.written_plan.empty()) text += "  " + PromiseOf(finding) + "\n";
    std::vector<std::string> others = finding.written_plans;
    std::erase(others, finding.written_plan);
    if (!others.empty()) text += "  also in " + Few(others, 5) + "\n";
    if (const std::string verdict = VerdictOfRepeats(finding); !verdict.empty())
      text += "  " + verdict + "\n";
    for (const std::string& line : finding.report) text += "  > " + line + "\n";
    if (finding.path.empty()) {
      text += "  the plan could not be saved, so it is printed here:\n" + finding.plan;
      continue;
    }
    text += "  replay: " + finding.replay + "\n";
    if (finding.counts() && !finding.debug.empty()) text += "  debug: " + finding.debug + "\n";
    if (finding.counts() && !finding.real_time.empty())
      text += "  in real time: " + finding.real_time + "\n";
  }
  return text;
}

}  // namespace report
}  // namespace cmapsim
