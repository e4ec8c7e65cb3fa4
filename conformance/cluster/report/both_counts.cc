#include "conformance/cluster/report/both_counts.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

#include "conformance/cluster/judge/spec/clauses.h"
#include "conformance/cluster/report/cluster_results.h"
#include "sim/core/text.h"

namespace cmapsim {
inline namespace report {
namespace {

// Runs that have not judged the id's clause are no evidence.
RepeatedRuns RunsWithId(const RecordedTarget& results, const std::string& id) {
  const auto found = std::ranges::find(results.clusters.findings, id, &Finding::id);
  return {RunsOfClause(results, ClauseOfId(id)).judged,
          found == results.clusters.findings.end() ? 0 : found->runs};
}

}  // namespace

std::string FormatBothCounts(const RecordedTarget& build, const RecordedTarget& reference) {
  if (build.cases == 0 || reference.cases == 0) return "the builds could not be compared\n";
  std::map<std::string_view, std::set<std::string>> clauses;
  for (const RecordedTarget* const results : {&build, &reference}) {
    for (const Finding& one : results->clusters.findings)
      clauses[ClauseOfId(one.id)].insert(one.id);
  }
  std::string text;
  bool differ = false;
  const auto add = [&](std::string_view name, const RepeatedRuns& own, const RepeatedRuns& other) {
    differ = differ || own.Exceed(other) || other.Exceed(own);
    text += fmt::format("{}: in {} of {}, and in {} of {} on the reference: {} (p = {:.2g})\n",
                        name, own.showing, Count(own.runs, "run"), other.showing, other.runs,
                        own.Exceed(other)   ? "more often"
                        : other.Exceed(own) ? "less often"
                                            : "chance may explain it",
                        std::min(own.ChanceBeside(other), other.ChanceBeside(own)));
  };
  for (const auto& [clause, ids] : clauses) {
    for (const std::string& id : ids) add(id, RunsWithId(build, id), RunsWithId(reference, id));
    if (ids.size() == 1) continue;
    const ClauseRuns own = RunsOfClause(build, clause);
    const ClauseRuns other = RunsOfClause(reference, clause);
    add(fmt::format("all of {}", clause), {own.judged, own.failing}, {other.judged, other.failing});
  }
  if (clauses.empty()) {
    text = fmt::format("findings: in 0 of {}, and in 0 of {} on the reference\n",
                       Count(build.cases, "run"), reference.cases);
  }
  if (differ) return text + "the builds differ\n";
  return text + fmt::format("these runs show no difference, which needs p < {}\n", kSignificance);
}

void AddReferenceCounts(const RecordedTarget& reference, RecordedTarget& build) {
  const auto both = [&](const std::string& id) {
    return RunsOnBoth{RunsWithId(build, id), RunsWithId(reference, id)};
  };
  for (ClusterFinding& one : build.clusters.findings) one.repeats = both(one.id);
  for (const Finding& one : reference.clusters.findings) {
    if (RunsWithId(build, one.id).showing == 0) build.clusters.absent[one.id] = both(one.id);
  }
  const std::string why = WhyNotComplete(reference);
  if (!why.empty() && build.problem.empty()) build.problem = "on the reference, " + why;
}

}  // namespace report
}  // namespace cmapsim
