#include <algorithm>
#include <map>
#include <utility>

#include "conformance/judge/parts.h"
#include "conformance/report/shards/merge.h"
#include "conformance/search/evidence.h"
#include "conformance/search/tally/causes.h"

namespace cmapsim {
inline namespace report {
namespace {

// Returns the entry of `all` with the same clause and name. If there is none, inserts `entry`
// behind the others of its clause, and returns null.
template <typename Entry>
Entry* FindOrInsert(const Entry& entry, std::string Entry::*name, std::vector<Entry>& all) {
  auto at = std::ranges::find(all, entry.clause, &Entry::clause);
  for (; at != all.end() && at->clause == entry.clause; ++at) {
    if ((*at).*name == entry.*name) return &*at;
  }
  all.insert(at, entry);
  return nullptr;
}

void AddSituation(const SituationSummary& met, SituationSummary& sum) {
  sum.verdict = Worse(sum.verdict, met.verdict);
  sum.compatible = Worse(sum.compatible, met.compatible);
  sum.cases += met.cases;
  sum.failing += met.failing;
  AddCounts(met.outcomes, sum.outcomes);
  if (sum.known.empty()) sum.known = met.known;
  sum.mended = (sum.mended || met.mended) && sum.verdict == Verdict::kPass;
}

void AddMode(const DispatchModeSummary& met, DispatchModeSummary& sum) {
  AddCounts(met.generated, sum.generated);
  for (const DispatchCellSummary& cell : met.cells) {
    const auto same = std::ranges::find(sum.cells, cell.row, &DispatchCellSummary::row);
    same != sum.cells.end() ? same->Add(cell) : sum.cells.push_back(cell);
  }
}

void AddShard(const RecordedCheck& shard, RecordedCheck& sum) {
  sum.cases += shard.cases;
  sum.cases_enumerated += shard.cases_enumerated;
  sum.cases_written += shard.cases_written;
  sum.cases_not_asked += shard.cases_not_asked;
  sum.cases_injected += shard.cases_injected;
  sum.cases_left_out += shard.cases_left_out;
  if (sum.unprepared.empty()) sum.unprepared = shard.unprepared;
  for (const Result& result : shard.results) {
    Result* const same = FindOrInsert(result, &Result::property, sum.results);
    if (same == nullptr) continue;
    if (IsGraver(WorstOf(result), WorstOf(*same))) same->outcome = result.outcome;
    AddResult(result, *same);
  }
  for (const SituationSummary& met : shard.situations) {
    if (auto* const same = FindOrInsert(met, &SituationSummary::situation, sum.situations))
      AddSituation(met, *same);
  }
  for (const CheckCause& cause : shard.causes) {
    // Match causes by key, because shards may name one fault's cause after different functions.
    const auto same = std::ranges::find(sum.causes, cause.Key(), &CheckCause::Key);
    same != sum.causes.end() ? MergeCause(cause, *same) : sum.causes.push_back(cause);
  }
  for (size_t i = 0; i < std::min(shard.dispatch_modes.size(), sum.dispatch_modes.size()); ++i)
    AddMode(shard.dispatch_modes[i], sum.dispatch_modes[i]);
  for (const std::string& effect : shard.dispatch_departures)
    AddIfNew(effect, sum.dispatch_departures);
  std::ranges::sort(sum.dispatch_departures);
}

// Each clause keeps the plan of the first shard in which it has its gravest verdict.
std::vector<ExamplePlan> PlansOf(const std::vector<RecordedCheck>& shards) {
  std::map<std::string, std::pair<Verdict, const RecordedCheck*>> gravest;
  for (const RecordedCheck& shard : shards) {
    for (const auto& [sum, all] : ClausesOf(shard)) {
      const auto [at, is_new] = gravest.try_emplace(sum.clause, WorstOf(sum), &shard);
      if (IsGraver(WorstOf(sum), at->second.first)) at->second = {WorstOf(sum), &shard};
    }
  }
  std::vector<ExamplePlan> plans;
  for (const RecordedCheck& shard : shards) {
    for (ExamplePlan plan : shard.plans) {
      std::erase_if(plan.clauses, [&](auto& clause) { return gravest[clause].second != &shard; });
      if (!plan.clauses.empty()) plans.push_back(std::move(plan));
    }
  }
  return plans;
}

// Only the first shard lists what it lacks. The others may have seen the parts of a clause.
void DropPartsThatOtherShardsSaw(RecordedCheck& sum) {
  std::map<std::string, std::vector<int64_t>> seen;
  for (const auto& [clause, all] : ClausesOf(sum)) seen[clause.clause] = clause.parts;
  std::vector<search::ClauseLackingEvidence> left;
  for (search::ClauseLackingEvidence& lacking : sum.lacking) {
    const bool lacks_cases = lacking.parts.empty();
    const std::vector<std::string>& parts = PartsOf(lacking.clause);
    const std::vector<int64_t>& counts = seen[lacking.clause];
    for (size_t i = 0; i < std::min(parts.size(), counts.size()); ++i) {
      if (counts[i] >= kShownWanted) std::erase(lacking.parts, parts[i]);
    }
    if (lacks_cases || !lacking.parts.empty()) left.push_back(std::move(lacking));
  }
  sum.lacking = std::move(left);
}

}  // namespace

RecordedCheck SumOfShards(std::vector<RecordedCheck> shards) {
  std::vector<ExamplePlan> plans = PlansOf(shards);
  RecordedCheck sum = std::move(shards.front());
  for (size_t i = 1; i < shards.size(); ++i) AddShard(shards[i], sum);
  sum.plans = std::move(plans);
  DropPartsThatOtherShardsSaw(sum);
  return sum;
}

}  // namespace report
}  // namespace cmapsim
