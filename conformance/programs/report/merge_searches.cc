#include <algorithm>
#include <map>
#include <optional>
#include <utility>

#include "conformance/programs/report/program_results.h"
#include "conformance/report/shards/merge.h"

namespace cmapsim {
inline namespace report {
namespace {

// The runs of all shards with one key.
struct SummedPart {
  ProgramCause cause;                   // of the run with the lowest rank
  std::optional<ProgramCause> example;  // the finding that stands for it in the shard of that run
};
using PartKey = std::pair<std::string, bool>;  // true: of pairs
using SummedParts = std::map<PartKey, SummedPart>;

PartKey KeyOfPart(const ProgramCause& cause) { return {cause.key, !cause.shrunk_key.empty()}; }

SummedPart SummedPartOfShard(const RecordedSearch& shard, size_t index) {
  ProgramCause cause = shard.share.causes[index];
  if (!shard.share.examples.empty()) return {cause, shard.share.examples[index]};
  const auto example = std::ranges::find_if(shard.findings, [&](const ProgramCause& one) {
    return shard.concerns_library ? one.id == cause.key : IsListed(cause.key, one.keys);
  });
  if (example == shard.findings.end()) return {cause, {}};
  if (shard.concerns_library) {
    cause.runs = example->runs;
    cause.faults = example->faults;
  } else if (example->keys.front() == cause.key) {
    cause.function_in_id = example->function_in_id;
    cause.calling_function = example->calling_function;
  }
  return {cause, *example};
}

void AddPart(SummedPart more, SummedParts& parts) {
  const auto [at, is_new] = parts.try_emplace(KeyOfPart(more.cause), more);
  if (is_new) return;
  SummedPart& sum = at->second;
  if (more.cause.rank < sum.cause.rank) std::swap(more, sum);
  sum.cause.runs += more.cause.runs;
  sum.cause.needs_unsent_reply &= more.cause.needs_unsent_reply;
  for (const auto& [fault, runs] : more.cause.faults) sum.cause.faults[fault] += runs;
}

// Takes back the further trials (further_reaction.h) that the shards have run, but that the whole
// search would not. Adds the points of those that stay, because `of_whole` counts no further trial.
void DropSurplusFurtherRuns(SummedParts& parts, RecordedSearch& sum) {
  std::vector<LateChangeRun>& further = sum.share.further;
  if (further.empty()) return;
  const std::vector<LateChangeRun> surplus =
      sum.share.needs_further ? TakeSurplusRuns(further) : std::exchange(further, {});
  SweepResult change;
  change.singles.points = std::ranges::count(further, true, &LateChangeRun::is_own_point);
  change.singles.faults = change.singles.runs = change.singles.taken = -std::ssize(surplus);
  AddCounts(CountsOfSweep(change, /*not_in_sample=*/0), sum.counts);
  for (const LateChangeRun& run : surplus) {
    const auto at = parts.find({run.cause, false});
    if (at == parts.end()) continue;
    ProgramCause& cause = at->second.cause;
    if (--cause.faults[run.fault] <= 0) cause.faults.erase(run.fault);
    --cause.runs;
  }
}

ProgramCause WithRunsOf(const ProgramCause& sum, ProgramCause example) {
  example.runs = sum.runs;
  example.faults = sum.faults;
  example.needs_unsent_reply = sum.needs_unsent_reply;
  example.keys.clear();
  return example;
}

// Joins and names the causes as the whole search does. Each keeps the plan of its shard.
void JoinParts(const SummedParts& parts, RecordedSearch& sum) {
  std::vector<ProgramCause> causes = sum.share.causes;
  std::erase_if(causes, [](const ProgramCause& cause) { return cause.faults.empty(); });
  SortedCauses sorted = SortOut(std::move(causes));
  KnownFindings known;
  for (const RecordedKnown& entry : sum.share.known) {
    if (!entry.calling_function.empty()) {
      known.AddId(entry.glob, entry.reason, entry.calling_function);
    } else if (auto glob = Glob::Parse(entry.glob)) {
      known.list.push_back({*glob, entry.reason});
    }
  }
  NameCauses(sorted.causes, known);
  for (const ProgramCause& cause : sorted.causes) {
    ProgramCause& finding = sum.findings.emplace_back(
        WithRunsOf(cause, parts.at(KeyOfPart(cause)).example.value_or(cause)));
    finding.id = cause.id;
    finding.known = cause.known;
  }
  sum.of_libraries = std::move(sorted.of_libraries);
}

}  // namespace

RecordedSearch SumOfShards(const std::vector<RecordedSearch>& shards) {
  const RecordedSearch& first = shards.front();
  RecordedSearch sum = {first.identity, {}, first.search, first.program, {}, {}, {}};
  sum.concerns_library = first.concerns_library;
  sum.share = {{}, first.share.known, first.share.of_whole};
  RecordedShare& share = sum.share;
  SummedParts parts;
  for (const RecordedSearch& shard : shards) {
    AddCounts(shard.counts, sum.counts);
    for (const std::string& note : shard.notes) AddIfNew(note, sum.notes);
    sum.search_ms += shard.search_ms;
    sum.lacks_faults = sum.lacks_faults || shard.lacks_faults;
    for (size_t i = 0; i < shard.share.causes.size(); ++i)
      AddPart(SummedPartOfShard(shard, i), parts);
    share.further.insert(share.further.end(), shard.share.further.begin(),
                         shard.share.further.end());
    share.needs_further = share.needs_further && shard.share.needs_further;
  }
  for (const auto& [name, count] : share.of_whole)
    AddCounts({{name, count - CountIn(sum.counts, name)}}, sum.counts);
  DropSurplusFurtherRuns(parts, sum);
  for (const auto& [key, part] : parts) {
    share.causes.push_back(part.cause);
    share.examples.push_back(part.example);
    if (sum.concerns_library && part.example)
      sum.findings.push_back(WithRunsOf(part.cause, *part.example));
  }
  if (!sum.concerns_library) JoinParts(parts, sum);
  return sum;
}

}  // namespace report
}  // namespace cmapsim
