#include "conformance/cluster/runner/records.h"

#include <algorithm>
#include <map>
#include <utility>

#include "conformance/cluster/clauses.h"
#include "conformance/report/junit.h"
#include "conformance/report/results/compare_ids.h"
#include "conformance/search/lists.h"
#include "sim/core/text.h"

namespace cmapsim {
inline namespace cluster {
namespace {

constexpr size_t kRunsNamed = 100;  // of one id

void RecordClause(const ClusterResults& results, std::string_view id, RecordedTarget& target) {
  const ClauseRuns runs = results.RunsOf(id);
  const ClusterCause* cause = nullptr;
  for (const ClusterCause& one : results.causes) {
    if (ClauseOfId(one.id) == id && (cause == nullptr || !cause->counts())) cause = &one;
  }
  const bool counts = cause != nullptr && cause->counts();
  const Verdict compatible = counts            ? Verdict::kFail
                             : runs.judged > 0 ? Verdict::kPass
                                               : Verdict::kNotReached;
  const Verdict verdict = cause != nullptr && !counts ? Verdict::kExpectedFail : compatible;
  const std::string clause(id);
  target.results.push_back({.clause = clause,
                            .property = "cluster",
                            .verdict = verdict,
                            .compatible = compatible,
                            .cases = runs.judged,
                            .detail = cause != nullptr ? cause->detail : runs.why,
                            .plan = cause != nullptr ? cause->path : ""});
  target.situations.push_back({clause, "cluster", verdict, compatible, runs.judged, runs.failing});
}

void RecordCause(const ClusterCause& cause, RecordedTarget& target) {
  target.causes.push_back(
      {std::string(ClauseOfId(cause.id)), cause.id, cause.runs, target.cases, cause.detail});
  ShownPlan& plan = target.plans.emplace_back();
  plan.plan = cause.path;
  plan.clauses = {cause.id};
  plan.text = cause.plan;
  plan.replay = cause.replay;
  for (std::string_view rest = cause.trace; !rest.empty();)
    plan.trace.emplace_back(TakeTo(rest, "\n"));
  RecordedId& id = target.ids.emplace_back(RecordedId{cause.id, cause.known, cause.is_expected,
                                                      cause.fixed_plans, cause.repeats,
                                                      cause.on_baseline, cause.is_by_chance});
  for (size_t i = 0; i < std::min(cause.numbers.size(), kRunsNamed); ++i)
    id.runs.push_back(cause.numbers[i] + 1);
  id.example = cause.example + 1;
  id.rank = static_cast<int64_t>(cause.rank);
}

ClusterCause CauseIn(const RecordedTarget& shard, const RecordedId& id, const Cause& recorded) {
  ClusterCause cause;
  cause.id = id.id;
  cause.detail = recorded.detail;
  cause.known = id.known;
  cause.runs = recorded.cases;
  cause.rank = static_cast<size_t>(id.rank);
  for (const ShownPlan& plan : shard.plans) {
    if (!IsListed(id.id, plan.clauses)) continue;
    cause.path = plan.plan;
    cause.plan = plan.text;
    cause.replay = plan.replay;
    for (const std::string& line : plan.trace) cause.trace += line + "\n";
  }
  for (const int64_t run : id.runs) cause.numbers.push_back(run - 1);
  cause.example = id.example - 1;
  cause.fixed_plans = id.fixed_plans;
  cause.is_expected = id.is_expected;
  cause.repeats = id.repeats;
  cause.on_baseline = id.on_baseline;
  cause.is_by_chance = id.is_by_chance;
  return cause;
}

// The example is that of the whole search, and its shard has repeated it if it may be rare.
void AddCause(ClusterCause more, ClusterCause& sum) {
  if (std::pair(more.rank, more.example) < std::pair(sum.rank, sum.example)) std::swap(more, sum);
  sum.runs += more.runs;
  sum.numbers.insert(sum.numbers.end(), more.numbers.begin(), more.numbers.end());
  std::ranges::sort(sum.numbers);
  sum.fixed_plans.insert(sum.fixed_plans.end(), more.fixed_plans.begin(), more.fixed_plans.end());
  if (more.known.empty()) sum.known.clear();
  sum.is_expected = sum.is_expected && more.is_expected;
  sum.is_by_chance = sum.is_by_chance && sum.runs < kCommonRuns && sum.fixed_plans.empty();
}

void AddCounts(const RecordedTarget& shard, ClusterResults& sum) {
  sum.runs += shard.cases;
  sum.partial += shard.partial;
  sum.skipped += shard.skipped;
  if (shard.cases > 0) sum.omitted = shard.omitted;
  sum.fixed_plans.insert(sum.fixed_plans.end(), shard.fixed_plans.begin(), shard.fixed_plans.end());
  if (!shard.baseline_sha256.empty()) sum.baseline_sha256 = shard.baseline_sha256;
  for (const ClusterClause& clause : ClausesMatching(sum.glob)) {
    const auto met = std::ranges::find(shard.situations, clause.id, &SituationMet::clause);
    const auto result = std::ranges::find(shard.results, clause.id, &Result::clause);
    if (met == shard.situations.end() || result == shard.results.end()) continue;
    ClauseRuns& runs = sum.clauses[clause.id];
    runs.judged += met->cases;
    runs.failing += met->failing;
    if (met->failing == 0 && met->cases < shard.cases) runs.why = result->detail;
  }
}

void AddTable(const FailureTable& more, FailureTable& sum) {
  sum.rows.insert(sum.rows.end(), more.rows.begin(), more.rows.end());
  sum.margins.insert(sum.margins.end(), more.margins.begin(), more.margins.end());
  sum.notes = more.notes;
  sum.is_strict = more.is_strict;
  // Each shard has tried a remedy with its own rows. The one that helped least stands for all.
  const auto rank = [](const Remedy& one) { return std::pair(one.failing_runs, one.runs); };
  for (const Remedy& remedy : more.remedies) {
    const auto known = std::ranges::find(sum.remedies, remedy.id, &Remedy::id);
    if (known == sum.remedies.end()) {
      sum.remedies.push_back(remedy);
    } else if (rank(remedy) > rank(*known)) {
      *known = remedy;
    }
  }
}

}  // namespace

RecordedTarget RecordOfClusters(const ClusterResults& results, const Identity& identity) {
  RecordedTarget target;
  target.identity = identity;
  target.identity.shard.unfinished = results.problem;
  target.target.name = target.target.service = "cluster";
  if (!identity.files.empty()) {
    target.target.library = identity.files.front().path;
    target.target.library_sha256 = identity.files.front().sha256;
    target.target.version = identity.files.front().version;
  }
  target.seed = results.seed;
  target.cases = results.runs;
  target.problem = results.WhyNotComplete();
  target.outcome = {results.status(), results.LastLine()};
  target.asking.clause_glob = results.glob;
  target.fixed_plans = results.fixed_plans;
  target.baseline_sha256 = results.baseline_sha256;
  target.partial = results.partial;
  target.skipped = results.skipped;
  target.omitted = results.omitted;
  for (const ClusterClause& clause : ClausesMatching(results.glob))
    RecordClause(results, clause.id, target);
  for (const ClusterCause& cause : results.causes) RecordCause(cause, target);
  for (const auto& [id, repeats] : results.absent)
    target.ids.push_back({id, {}, false, {}, repeats, {}});
  target.table = results.table;
  return target;
}

RecordedTarget MergeClusters(const std::vector<RecordedTarget>& shards,
                             const std::string& incomplete) {
  const RecordedTarget& first = shards.front();
  ClusterResults sum = {
      .seed = first.seed, .glob = first.asking.clause_glob, .problem = incomplete};
  if (!CheckClauseGlob(sum.glob)) sum.glob = "*";
  std::map<std::string, ClusterCause> causes;
  for (const RecordedTarget& shard : shards) {
    // If the cluster has findings without any failure, each shard reports that row. It counts once.
    const std::vector<FailureRow>& rows = shard.table.rows;
    if (!sum.table.rows.empty() && !rows.empty() && rows.front().number == 0) continue;
    AddTable(shard.table, sum.table);
    AddCounts(shard, sum);
    for (const RecordedId& id : shard.ids) {
      const auto shown = std::ranges::find(shard.causes, id.id, &Cause::situation);
      if (shown == shard.causes.end()) {
        sum.absent[id.id] = id.repeats;
        continue;
      }
      ClusterCause cause = CauseIn(shard, id, *shown);
      const auto [at, is_new] = causes.try_emplace(id.id, cause);
      if (!is_new) AddCause(std::move(cause), at->second);
    }
  }
  for (auto& [id, cause] : causes) {
    sum.absent.erase(id);
    std::ranges::sort(cause.fixed_plans);
    sum.causes.push_back(std::move(cause));
  }
  std::ranges::sort(sum.fixed_plans);
  std::ranges::sort(sum.table.rows, {}, &FailureRow::number);
  return RecordOfClusters(sum, first.identity);
}

std::string JunitOfClusters(const ClusterResults& results, const Identity& identity) {
  JunitSuite suite("cluster", "cluster");
  suite.AddIdentity(identity);
  for (const ClusterClause& clause : ClausesMatching(results.glob)) {
    const ClauseRuns runs = results.RunsOf(clause.id);
    std::string elements =
        runs.judged > 0 ? "" : JunitElement("skipped", {{"message", "not judged: " + runs.why}});
    for (const ClusterCause& cause : results.causes) {
      if (ClauseOfId(cause.id) != clause.id || !cause.counts()) continue;
      std::string evidence = "# replay: " + cause.replay + "\n" + cause.plan;
      for (const std::string& line : cause.report) evidence += "# " + line + "\n";
      elements += JunitElement(
          "failure", {{"message", cause.id + ": " + cause.detail}, {"type", "finding"}}, evidence);
    }
    suite.AddCase(SelectedId(clause.id, results.glob), elements);
  }
  for (const FailureRow& row : results.table.rows) {
    if (!results.table.is_strict || !row.fails_if_strict()) continue;
    suite.AddCase(row.failure(),
                  JunitElement("failure", {{"message", row.course}, {"type", row.verdict()}},
                               "# replay: " + row.replay + "\n" + row.plan));
  }
  suite.AddCompleteness(results.lacks_rows() ? results.LastLine() : results.WhyNotComplete());
  return JunitDocument(suite.Text());
}

}  // namespace cluster
}  // namespace cmapsim
