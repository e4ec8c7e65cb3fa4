#include "conformance/search/evidence.h"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <string_view>
#include <utility>

#include "conformance/judge/parts.h"
#include "conformance/spec/clause.h"
#include "conformance/spec/clause_ids.h"
#include "sim/core/lists.h"

namespace cmapsim {
inline namespace search {
namespace {

// This clause is judged by the last line of the host level, which live traces lack.
constexpr std::string_view kClauseOnlySimulated = id::cmap_finalize_closes;

using Part = std::optional<size_t>;  // an index of PartsOf; nothing: the clause as a whole

int64_t EvidenceIn(const ClauseTally& tally, Part part) {
  if (!part) return tally.decisive.count;
  return *part < tally.result.parts.size() ? tally.result.parts[*part] : 0;
}

// A clause that needs more evidence, or a part of it.
struct Want {
  std::string_view clause;
  Part part = {};
  int64_t met = 0;  // the evidence that all jobs together have for it

  [[nodiscard]] int64_t EvidenceFromJob(const SearchJob& job) const {
    const auto at = job.tally.clauses().find(clause);
    return at == job.tally.clauses().end() ? 0 : EvidenceIn(at->second, part);
  }
};

std::vector<Want> WantedEvidenceOf(const std::vector<ClauseLackingEvidence>& lacking,
                                   const std::vector<SearchJob>& jobs) {
  std::vector<Want> wants;
  for (const ClauseLackingEvidence& one : lacking) {
    if (one.parts.empty()) wants.push_back({one.clause});
    const std::vector<std::string>& parts = PartsOf(one.clause);
    for (size_t i = 0; i < parts.size(); ++i) {
      if (IsListed(parts[i], one.parts)) wants.push_back({one.clause, i});
    }
  }
  for (Want& want : wants) {
    for (const SearchJob& job : jobs) want.met += want.EvidenceFromJob(job);
  }
  std::ranges::stable_sort(wants, {}, &Want::met);
  return wants;
}

// Returns the job whose cases have given the wanted evidence at the highest rate. Nothing: no job
// with generated cases exercises the clause. `generated`: how many further cases each job has had.
// `takes_tables`: a fixed table may get cases too, if this shard has run only a part of it.
std::optional<size_t> JobFor(const Want& want, const std::vector<SearchJob>& jobs,
                             const std::vector<int64_t>& generated, bool takes_tables) {
  std::optional<size_t> chosen;
  double best = 0;
  for (size_t i = 0; i < jobs.size(); ++i) {
    const SearchJob& job = jobs[i];
    if (job.enumeration || !job.is_asked) continue;
    const int64_t table = job.property->table;
    if (table > 0 && (!takes_tables || job.cases_run + generated[i] >= table)) continue;
    const int64_t met = want.EvidenceFromJob(job);
    if (met == 0 && !IsListed(want.clause, job.property->clauses)) continue;
    const auto run = static_cast<double>(std::max<int64_t>(job.cases_run + generated[i], 1));
    const double rate = static_cast<double>(met) / run;
    if (chosen && (rate < best || (rate == best && generated[i] >= generated[*chosen]))) continue;
    chosen = i;
    best = rate;
  }
  return chosen;
}

}  // namespace

std::vector<ClauseLackingEvidence> FindClausesLackingEvidence(
    const std::vector<SearchJob>& jobs, const ClauseFilter& asked, const TargetInfo& target,
    bool live, const std::vector<WrittenCase>& written, bool includes_not_offered) {
  std::set<std::string_view> exercised;
  // The clauses of properties whose cases call only functions that the target has.
  std::set<std::string_view> offered;
  std::map<std::string_view, std::vector<const ClauseTally*>> tallies;
  for (const SearchJob& job : jobs) {
    for (const auto& [clause, tally] : job.tally.clauses()) tallies[clause].push_back(&tally);
    if (!job.is_asked) continue;
    exercised.insert(job.property->clauses.begin(), job.property->clauses.end());
    if (job.not_offered.empty() || includes_not_offered)
      offered.insert(job.property->clauses.begin(), job.property->clauses.end());
  }
  std::set<std::string_view> shown;
  for (const WrittenCase& one : written) {
    if (one.seen) shown.insert(one.clause);
  }
  std::vector<ClauseLackingEvidence> all;
  for (const Clause& clause : ClauseRegister::Get().clauses()) {
    if (!exercised.contains(clause.id) || !asked.Needs(clause.id)) continue;
    if (clause.level == ClauseLevel::kUndocumented) continue;
    if (live && clause.id == kClauseOnlySimulated) continue;
    if (!LackingFunction(target.lacking_functions, clause.id).empty()) continue;
    const auto evidence = [&of_clause = tallies[clause.id]](Part part) {
      int64_t sum = 0;
      for (const ClauseTally* tally : of_clause) sum += EvidenceIn(*tally, part);
      return sum;
    };
    ClauseLackingEvidence lacking = {clause.id, evidence({}), {}};
    const auto is_beyond = [&](Part part) {
      return !offered.contains(clause.id) && evidence(part) == 0;
    };
    if (is_beyond({})) continue;
    if (lacking.cases < kCasesWanted && !shown.contains(clause.id)) {
      all.push_back(std::move(lacking));
      continue;
    }
    const std::vector<std::string>& parts = PartsOf(clause.id);
    for (size_t i = 0; i < parts.size(); ++i) {
      // The service may lack the feature that the part is about.
      if (IsListed(parts[i], target.not_offered()) || is_beyond(i)) continue;
      if (evidence(i) < kShownWanted) lacking.parts.push_back(parts[i]);
    }
    if (!lacking.parts.empty()) all.push_back(std::move(lacking));
  }
  return all;
}

ErrorOr<int64_t> Steer(std::vector<SearchJob>& jobs, int64_t most, int64_t batch,
                       const std::function<std::vector<ClauseLackingEvidence>()>& lacking,
                       const std::function<ErrorOr<void>(std::vector<SearchJob>&)>& run,
                       const FindingFn& found) {
  std::vector<int64_t> generated(jobs.size());
  for (int64_t cases_run = 0;;) {
    const std::vector<ClauseLackingEvidence> now = lacking();
    std::vector<SearchJob> round;
    // For each job of the round, the index of the job in `jobs` that it continues.
    std::vector<size_t> places;
    for (const Want& want : WantedEvidenceOf(now, jobs)) {
      std::optional<size_t> place = JobFor(want, jobs, generated, /*takes_tables=*/false);
      if (!place) place = JobFor(want, jobs, generated, /*takes_tables=*/true);
      if (!place || most == 0 || !AddIfNew(*place, places)) continue;
      const SearchJob& job = jobs[*place];
      const int64_t count = std::min(batch, most);
      round.push_back({.property = job.property,
                       .cases = count,
                       .begin = job.cases + generated[*place],
                       .spread = job.Spread(),
                       .tally = {}});
      generated[*place] += count;
      most -= count;
    }
    if (round.empty()) return cases_run;
    if (auto ran = run(round); !ran) return Error(ran.error());
    for (size_t i = 0; i < round.size(); ++i) {
      SearchJob& job = jobs[places[i]];
      cases_run += round[i].cases_run;
      for (const auto clause : job.tally.Merge(std::move(round[i].tally))) found(job, clause);
    }
  }
}

}  // namespace search
}  // namespace cmapsim
