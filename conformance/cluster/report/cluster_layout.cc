#include "conformance/cluster/report/cluster_layout.h"

#include <algorithm>
#include <string>

#include "conformance/cluster/judge/spec/clauses.h"
#include "conformance/cluster/report/cluster_results.h"
#include "sim/core/lists.h"

namespace cmapsim {
inline namespace report {
namespace {

void ListClause(std::string_view id, RecordedTarget& record) {
  const ClauseRuns runs = RunsOfClause(record, id);
  const ClusterFinding* finding = nullptr;
  for (const ClusterFinding& one : record.clusters.findings) {
    if (ClauseOfId(one.id) == id && (finding == nullptr || !finding->counts())) finding = &one;
  }
  const bool counts = finding != nullptr && finding->counts();
  const Verdict compatible = counts            ? Verdict::kFail
                             : runs.judged > 0 ? Verdict::kPass
                                               : Verdict::kNotReached;
  const Verdict verdict = finding != nullptr && !counts ? Verdict::kExpectedFail : compatible;
  const std::string clause(id);
  record.results.push_back({.clause = clause,
                            .property = "cluster",
                            .verdict = verdict,
                            .compatible = compatible,
                            .cases = runs.judged,
                            .detail = finding != nullptr ? finding->detail : runs.why,
                            .plan = finding != nullptr ? finding->path : ""});
  record.situations.push_back({clause, "cluster", verdict, compatible, runs.judged, runs.failing});
}

}  // namespace

void FillClusterLayout(RecordedTarget& record) {
  if (!record.identity.files.empty()) {
    const FileIdentity& daemon = record.identity.files.front();
    record.target.library = daemon.path;
    record.target.library_sha256 = daemon.sha256;
    record.target.version = daemon.version;
  }
  for (const ClusterClause& clause : ClausesMatching(record.scope.clause_glob))
    ListClause(clause.id, record);
  for (const ClusterFinding& one : record.clusters.findings) {
    record.causes.push_back(
        {std::string(ClauseOfId(one.id)), one.id, one.runs, record.cases, one.detail});
    record.plans.push_back({one.path, {one.id}, one.plan, one.replay, one.trace, {}});
  }
}

std::vector<ClusterFinding> ListOfIds(const ClusterTally& tally) {
  std::vector<ClusterFinding> ids = tally.findings;
  for (const auto& [id, repeats] : tally.absent)
    ids.emplace_back(ClusterFinding{{id}}).repeats = repeats;
  return ids;
}

void ReadClusterLayout(const std::vector<ClusterFinding>& ids, RecordedTarget& record) {
  ClusterTally& tally = record.clusters;
  for (const SituationSummary& met : record.situations)
    tally.clauses[met.clause] = {met.cases, met.failing};
  for (const Result& result : record.results) {
    ClauseRuns& runs = tally.clauses[result.clause];
    if (runs.failing == 0 && runs.judged < record.cases) runs.why = result.detail;
  }
  for (const ClusterFinding& one : ids) tally.absent[one.id] = one.repeats;
  for (const CheckCause& cause : record.causes) {
    const std::string& id = cause.situation;
    tally.absent.erase(id);
    const auto listed = std::ranges::find(ids, id, &Finding::id);
    ClusterFinding& finding =
        tally.findings.emplace_back(listed == ids.end() ? ClusterFinding{{id}} : *listed);
    finding.runs = cause.cases;
    finding.detail = cause.detail;
    for (const ExamplePlan& plan : record.plans) {
      if (!IsListed(id, plan.clauses)) continue;
      finding.path = plan.plan;
      finding.plan = plan.text;
      finding.replay = plan.replay;
      finding.trace = plan.trace;
    }
  }
}

}  // namespace report
}  // namespace cmapsim
