#include <algorithm>
#include <iterator>
#include <utility>

#include "conformance/cluster/judge/spec/clauses.h"
#include "conformance/cluster/report/cluster_results.h"
#include "conformance/report/shards/merge.h"

namespace cmapsim {
inline namespace report {
namespace {

void AddTable(const FailureTable& more, FailureTable& sum) {
  sum.rows.insert(sum.rows.end(), more.rows.begin(), more.rows.end());
  sum.margins.insert(sum.margins.end(), more.margins.begin(), more.margins.end());
  sum.notes = more.notes;
  sum.cluster = more.cluster;
  sum.spares = more.spares;
  sum.is_strict = more.is_strict;
  sum.lacks_cib |= more.lacks_cib;
  // Each shard has tried a remedy on its own rows. Keep the trial in which it helped least.
  const auto rank = [](const Remedy& one) { return std::pair(one.failing_runs, one.runs); };
  for (const Remedy& remedy : more.remedies) {
    const auto known = std::ranges::find_if(sum.remedies, [&](const Remedy& one) {
      return one.id == remedy.id && one.subjects == remedy.subjects;
    });
    if (known == sum.remedies.end()) {
      sum.remedies.push_back(remedy);
    } else if (rank(remedy) > rank(*known)) {
      *known = remedy;
    }
  }
}

void AddTally(const ClusterTally& more, ClusterTally& sum) {
  for (const auto& [clause, runs] : more.clauses) sum.Add(clause, runs);
  for (const ClusterFinding& finding : more.findings) sum.Add(finding);
  for (const auto& [id, repeats] : more.absent) sum.absent[id] = repeats;
  sum.partial += more.partial;
  sum.skipped += more.skipped;
  sum.written_plans.insert(sum.written_plans.end(), more.written_plans.begin(),
                           more.written_plans.end());
  if (!more.old_build_sha256.empty()) sum.old_build_sha256 = more.old_build_sha256;
  if (!more.reference.empty()) sum.reference = more.reference;
  sum.lacks_reference |= more.lacks_reference;
  sum.skipped_plans.insert(sum.skipped_plans.end(), more.skipped_plans.begin(),
                           more.skipped_plans.end());
  sum.lacks_memory |= more.lacks_memory;
  AddTable(more.table, sum.table);
}

RecordedTarget SumOfClusters(const std::vector<RecordedTarget>& shards) {
  const RecordedTarget& first = shards.front();
  const std::string& glob = first.scope.clause_glob;
  RecordedTarget sum = NewClusterRecord(first.seed, CheckClauseGlob(glob) ? glob : "*");
  sum.identity = first.identity;
  ClusterTally& tally = sum.clusters;
  for (const RecordedTarget& shard : shards) {
    // If the cluster has findings without any failure, each shard reports that row. It counts once.
    const std::vector<FailureRow>& rows = shard.clusters.table.rows;
    if (!tally.table.rows.empty() && !rows.empty() && rows.front().number == 0) continue;
    sum.cases += shard.cases;
    if (shard.cases > 0) tally.omitted = shard.clusters.omitted;
    AddTally(shard.clusters, tally);
  }
  for (ClusterFinding& finding : tally.findings) {
    tally.absent.erase(finding.id);
    std::ranges::sort(finding.written_plans);
  }
  std::ranges::sort(tally.written_plans);
  std::ranges::sort(tally.table.rows, {}, &FailureRow::number);
  return sum;
}

}  // namespace

RecordedTarget SumOfShards(std::vector<RecordedTarget> shards) {
  if (IsClusterRecord(shards.front())) return SumOfClusters(shards);
  return {SumOfShards(std::vector<RecordedCheck>(std::make_move_iterator(shards.begin()),
                                                 std::make_move_iterator(shards.end())))};
}

}  // namespace report
}  // namespace cmapsim
