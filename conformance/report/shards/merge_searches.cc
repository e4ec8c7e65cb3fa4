#include <algorithm>
#include <map>
#include <utility>

#include "conformance/report/results/program_results.h"
#include "conformance/report/shards/merge.h"

namespace cmapsim {
inline namespace report {
namespace {

// The runs of all shards with one key.
struct SummedPart {
  RecordedPart part;                         // of the run with the lowest rank
  const RecordedFinding* finding = nullptr;  // that stands for it in the shard of that run
};
using SummedParts = std::map<std::pair<std::string, bool>, SummedPart>;  // true: of pairs

SummedParts SumOfParts(const std::vector<RecordedSearch>& shards) {
  SummedParts all;
  for (const RecordedSearch& shard : shards) {
    for (RecordedPart part : shard.share.parts) {
      const auto shown = std::ranges::find_if(shard.findings, [&](const RecordedFinding& one) {
        return shard.is_of_library ? one.id == part.key : IsListed(part.key, one.keys);
      });
      if (shard.is_of_library && shown != shard.findings.end()) part.cause = shown->cause;
      SummedPart one = {std::move(part), shown == shard.findings.end() ? nullptr : &*shown};
      const auto [at, is_new] = all.try_emplace({one.part.key, !one.part.shrunk_key.empty()}, one);
      if (is_new) continue;
      SummedPart& sum = at->second;
      if (one.part.rank < sum.part.rank) std::swap(one, sum);
      sum.part.cause.runs += one.part.cause.runs;
      AddCounts(one.part.cause.faults, sum.part.cause.faults);
    }
  }
  return all;
}

// Takes back the further trials that only shards have (further_reaction.h).
void DropSurplus(const std::vector<RecordedSearch>& shards, SummedParts& parts,
                 NamedCounts& counts) {
  std::vector<FurtherRun> further;
  bool is_needed = true;
  for (const RecordedSearch& shard : shards) {
    further.insert(further.end(), shard.share.further.begin(), shard.share.further.end());
    is_needed = is_needed && shard.share.needs_further;
  }
  if (further.empty()) return;
  AddCounts({{"points", std::ranges::count(further, true, &FurtherRun::is_own_point)}}, counts);
  for (const FurtherRun& run : is_needed ? SurplusOf(further) : further) {
    AddCounts({{"points", run.is_own_point ? -1 : 0}, {"faults", -1}, {"runs", -1}, {"struck", -1}},
              counts);
    const auto at = parts.find({run.cause, false});
    if (at == parts.end()) continue;
    RecordedCause& cause = at->second.part.cause;
    AddCounts({{run.fault, -1}}, cause.faults);
    std::erase_if(cause.faults, [](const auto& fault) { return fault.second <= 0; });
    --cause.runs;
  }
}

ProgramCause CauseOf(const SummedPart& sum) {
  const RecordedPart& part = sum.part;
  ProgramCause cause;
  cause.finding = {FindingKind::kCrash, part.cause.detail, part.place, part.library};
  for (const FindingKind kind : AllFindingKinds()) {
    if (FindingKindName(kind) == part.cause.kind) cause.finding.kind = kind;
  }
  cause.detail = part.cause.detail;
  cause.runs = part.cause.runs;
  cause.rank = static_cast<size_t>(part.rank);
  cause.site.function = part.cause.call;
  cause.site.program = part.cause.from;
  cause.faults.insert(part.cause.faults.begin(), part.cause.faults.end());
  cause.repeated = part.cause.repeated;
  cause.key = part.key;
  cause.shrunk_key = part.shrunk_key;
  cause.disturbance_kind = part.disturbance_kind;
  cause.is_race = part.is_race;
  if (sum.finding != nullptr && sum.finding->keys.front() == part.key)
    cause.function_in_id = sum.finding->function_in_id;
  return cause;
}

// Joins and names the causes as the whole search does. Each keeps the plan of its shard.
void TellCauses(const SummedParts& parts, const RecordedShare& share, RecordedSearch& sum) {
  std::vector<ProgramCause> causes;
  for (const auto& [key, one] : parts) {
    if (!one.part.cause.faults.empty()) causes.push_back(CauseOf(one));
  }
  SortedCauses sorted = SortOut(std::move(causes));
  KnownFindings known;
  for (const RecordedKnown& entry : share.known) {
    if (auto glob = Glob::Parse(entry.glob)) known.list.push_back({*glob, entry.reason});
  }
  NameCauses(sorted.causes, known);
  const auto record_of = [&](const ProgramCause& cause, RecordedCause recorded) {
    recorded.runs = cause.runs;
    recorded.faults.assign(cause.faults.begin(), cause.faults.end());
    return recorded;
  };
  for (const ProgramCause& cause : sorted.causes) {
    const SummedPart& lead = parts.at({cause.key, !cause.shrunk_key.empty()});
    RecordedFinding& finding =
        sum.findings.emplace_back(lead.finding == nullptr ? RecordedFinding() : *lead.finding);
    finding.cause = record_of(cause, lead.finding == nullptr ? lead.part.cause : finding.cause);
    finding.id = cause.id;
    finding.known = cause.known;
    finding.keys.clear();
  }
  for (const ProgramCause& cause : sorted.of_libraries) {
    const RecordedPart& part = parts.at({cause.key, !cause.shrunk_key.empty()}).part;
    sum.of_libraries.push_back({record_of(cause, part.cause), part.library});
  }
}

}  // namespace

RecordedSearch MergeSearches(const std::vector<RecordedSearch>& shards,
                             const std::string& incomplete) {
  const RecordedSearch& first = shards.front();
  RecordedSearch sum = {first.identity, {}, first.search, first.program, {}, {}, incomplete};
  sum.is_of_library = first.is_of_library;
  for (const RecordedSearch& shard : shards) {
    AddCounts(shard.counts, sum.counts);
    for (const std::string& note : shard.notes) AddIfNew(note, sum.notes);
    sum.search_ms += shard.search_ms;
    sum.lacks_faults = sum.lacks_faults || shard.lacks_faults;
  }
  for (const auto& [name, count] : first.share.of_whole)
    AddCounts({{name, count - CountIn(sum.counts, name)}}, sum.counts);
  SummedParts parts = SumOfParts(shards);
  if (sum.is_of_library) {
    for (const auto& [key, one] : parts) {
      if (one.finding != nullptr) sum.findings.emplace_back(*one.finding).cause = one.part.cause;
    }
  } else {
    DropSurplus(shards, parts, sum.counts);
    TellCauses(parts, first.share, sum);
  }
  sum.outcome = OutcomeOf(sum);
  return sum;
}

}  // namespace report
}  // namespace cmapsim
