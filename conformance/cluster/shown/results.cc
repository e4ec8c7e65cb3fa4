#include "conformance/cluster/shown/results.h"

#include <fmt/format.h>

#include <algorithm>
#include <functional>

#include "conformance/cluster/clauses.h"
#include "conformance/cluster/shown/table_text.h"
#include "conformance/search/lists.h"

namespace cmapsim {
inline namespace cluster {
namespace {

std::string LineOfSearch(const ClusterResults& results) {
  const int64_t expected = std::ranges::count(results.causes, true, &ClusterCause::is_expected);
  const int64_t rare = std::ranges::count(results.causes, true, &ClusterCause::is_by_chance);
  std::string found = Count(results.findings(), "finding");
  if (results.findings() == 0) found = expected + rare == 0 ? "nothing found" : "nothing new found";
  const std::string partial =
      fmt::format("; the end of {} is not judged", Count(results.partial, "run"));
  return found + " in " + Count(results.runs, "run") + (results.is_real ? " in real time" : "") +

         (expected == 0 ? "" : ", beside " + Count(expected, "known defect")) +
         (rare == 0 ? "" : "; " + Count(rare, "rare finding") + " did not come again") +
         (results.partial == 0 ? "" : partial);
}

}  // namespace

std::vector<ClauseResult> ClusterResults::AddRun(const ClusterTrace& trace) {
  std::vector<ClauseResult> results = ResultsOfClauses(trace, glob);
  ++runs;
  is_real = trace.is_real();
  partial += ResultsOfClauses(trace, "members.return").at(0).is_judged() ? 0 : 1;
  skipped += VerdictOfRun(results) == Verdict::kSkipped ? 1 : 0;
  for (const ClauseResult& result : results) {
    ClauseRuns& sum = clauses[result.clause];
    sum.failing += result.verdict == Verdict::kFail ? 1 : 0;
    sum.judged += result.is_judged() ? 1 : 0;
    if (!result.is_judged()) sum.why = result.why;
  }
  if (!is_real || skipped == 0 || VerdictOfRun(results) == Verdict::kSkipped)
    omitted = FormatOmissions(trace, results);
  return results;
}

ClauseRuns ClusterResults::RunsOf(std::string_view clause) const {
  return clauses.contains(clause) ? clauses.at(clause) : ClauseRuns{.why = problem};
}

int64_t ClusterResults::findings() const {
  return std::ranges::count_if(causes, &ClusterCause::counts);
}

std::string ClusterResults::WhyNotComplete() const {
  // Such a run may have had a finding, and no other run repeats it.
  if (is_real && skipped > 0 && problem.empty())
    return "in " + Count(skipped, "run") + ", " + omitted;
  if (!problem.empty() || runs == 0 || skipped < runs || !table.rows.empty()) return problem;
  return "in each run, " + omitted;
}

bool ClusterResults::lacks_rows() const {
  return std::ranges::count(table.rows, Severity::kNotJudged, &FailureRow::severity) > 0;
}

int ClusterResults::status() const {
  const std::vector<FailureRow>& rows = table.rows;
  if (findings() > 0 ||
      (table.is_strict && std::ranges::any_of(rows, &FailureRow::fails_if_strict)))
    return 1;
  return !WhyNotComplete().empty() || lacks_rows() ? 2 : 0;
}

std::string ClusterResults::LastLine() const {
  const std::string why = WhyNotComplete();
  return (table.rows.empty() ? LineOfSearch(*this) : LastLineOfTable(table)) +
         (why.empty() ? "" : "; not complete: " + why);
}

std::vector<ClusterCause> CausesOfRun(const ClusterTrace& trace, const std::string& glob,
                                      const std::string& plan, const std::string& replay) {
  std::vector<ClusterCause> causes;
  for (const ev::Finding& finding : trace.findings(glob)) {
    if (std::ranges::count(causes, finding.id, &ClusterCause::id) != 0) continue;
    ClusterCause& cause = causes.emplace_back();
    cause.id = finding.id;
    cause.detail = finding.text;
    cause.runs = 1;
    cause.plan = plan;
    cause.trace = FormatClusterTrace(trace);
    cause.replay = replay;
  }
  return causes;
}

std::vector<std::string> FormatSelectedClauses(const ClusterResults& results) {
  std::vector<std::string> lines;
  if (results.glob == "*") return lines;
  for (const auto& [clause, runs] : results.clauses) {
    lines.push_back(fmt::format("{}: broken in {} of {}", SelectedId(clause, results.glob),
                                runs.failing, Count(runs.judged, "run")));
    if (runs.judged < results.runs)
      lines.back() +=
          fmt::format("; not judged in {} more, as when {}", results.runs - runs.judged, runs.why);
  }
  return lines;
}

std::string FormatClusterCauses(const ClusterResults& results) {
  std::string text;
  // The causes that count are printed last, next to the outcome.
  std::vector<ClusterCause> causes = results.causes;
  std::ranges::stable_sort(causes, std::less(), &ClusterCause::counts);
  for (const ClusterCause& cause : causes) {
    const std::string runs = results.is_real
                                 ? fmt::format("{} of {}", cause.runs, Count(results.runs, "run"))
                                 : Count(cause.runs, "run");
    text += fmt::format("\n{}, in {}\n  {}\n", cause.id, runs, cause.detail);
    if (!cause.known.empty()) text += "  known: " + cause.known + "\n";
    if (cause.is_by_chance) {
      text +=
          fmt::format("  rare: it does not count, since none of {} with other delays shows it\n",
                      Count(cause.repeats.runs, "run"));
    }
    for (const std::string& line : cause.report) text += "  > " + line + "\n";
    if (cause.path.empty()) {
      text += "  its plan, which could not be written:\n" + cause.plan;
      continue;
    }
    text += "  replay: " + cause.replay + "\n";
    if (cause.counts() && !cause.debug.empty()) text += "  debug: " + cause.debug + "\n";
    if (cause.counts() && !cause.real_time.empty())
      text += "  in real time: " + cause.real_time + "\n";
  }
  return text;
}

}  // namespace cluster
}  // namespace cmapsim
