#include "conformance/search/tally/causes.h"

#include <algorithm>
#include <set>
#include <string_view>
#include <tuple>
#include <utility>

#include "conformance/search/lists.h"
#include "conformance/spec/clause.h"
#include "conformance/spec/situations.h"

namespace cmapsim {
inline namespace search {
namespace {

// Clients read statistics through the functions. So a defect of a function also breaks clauses
// about statistics.
constexpr std::string_view kStatistics = "cmap_keys.";
constexpr double kOfStatistics = 0.6;
// From this share of its cases on, a clause fails nearly always.
constexpr double kNearlyAlways = 0.95;
// A clause fails clearly less often than another from this ratio on.
constexpr double kClearlyLess = 0.8;

bool IsPromised(const CheckCause& cause) {
  const Clause* clause = ClauseRegister::Get().Find(cause.clause);
  return clause == nullptr || clause->level != ClauseLevel::kUndocumented;
}

double WeightOf(const CheckCause& cause) {
  if (cause.of == 0) return 0;
  const auto cases = static_cast<double>(cause.cases);
  const double weight = cases * cases / static_cast<double>(cause.of);
  return cause.clause.starts_with(kStatistics) ? weight * kOfStatistics : weight;
}

bool IsLikelier(const CheckCause& a, const CheckCause& b) {
  if (IsPromised(a) != IsPromised(b)) return IsPromised(a);
  return WeightOf(a) > WeightOf(b);
}

// Answers questions about a clause from the situations that were met.
class Met {
 public:
  explicit Met(const std::vector<SituationSummary>& situations) : situations_(situations) {}

  // Some situations are named only by departures, so nobody knows how many cases kept the promise
  // there. For them all cases of the clause count.
  [[nodiscard]] int64_t CasesOf(std::string_view clause, const Situation& situation) const {
    const bool any = situation.row().of_departures;
    const std::string id = situation.Id();
    int64_t cases = 0;
    for (const SituationSummary& met : situations_) {
      if (met.clause == clause && (any || met.situation == id)) cases += met.cases;
    }
    return cases;
  }

  // Returns the number of cases with the result's clause, situation and outcome.
  [[nodiscard]] int64_t CasesLike(const Result& result) const {
    return CasesWith(situations_, result.clause, result.situation, result.outcome);
  }

  // Returns the share of the clause's cases in which it fails.
  [[nodiscard]] double FailingShare(std::string_view clause) const {
    int64_t failing = 0;
    int64_t cases = 0;
    for (const SituationSummary& met : situations_) {
      if (met.clause != clause) continue;
      failing += met.failing;
      cases += met.cases;
    }
    return cases == 0 ? 0.0 : static_cast<double>(failing) / static_cast<double>(cases);
  }

  // Returns the function for which the clause fails, if it holds for all others. Otherwise empty.
  [[nodiscard]] std::string OnlyFunction(std::string_view clause) const {
    std::string only;
    bool holds = false;
    for (const SituationSummary& met : situations_) {
      if (met.clause != clause) continue;
      holds = holds || met.failing == 0;
      if (met.failing == 0) continue;
      const Situation situation = ParseSituation(met.situation).value_or(Situation());
      if (situation.id() != SituationId::kFunction || !only.empty()) return {};
      only = situation.parameter();
    }
    return holds ? only : "";
  }

 private:
  const std::vector<SituationSummary>& situations_;
};

// The clause that names a cause: the one that went wrong first. If a value comes back different, no
// case shows whether cmap_get was wrong or cmap_set. If the clause of cmap_set fails nearly always,
// and that of cmap_get mostly holds, it was cmap_set.
std::string_view NameOf(const CauseTally& tally, const std::set<std::string_view>& asked,
                        const Met& met) {
  if (!tally.clause.starts_with("cmap_get.")) return tally.clause;
  std::string_view name = tally.clause;
  double share = met.FailingShare(name);
  for (const auto& [clause, cases] : tally.clauses) {
    if (!clause.starts_with("cmap_set.") || !asked.contains(clause) || 2 * cases < tally.cases) {
      continue;
    }
    const double other = met.FailingShare(clause);
    if (other < kNearlyAlways || share >= other * kClearlyLess) continue;
    name = clause;
    share = other;
  }
  return name;
}

// The example is the way in which the clause fails most often. Of such results it takes one in the
// cause's own situation, with the shortest plan.
void ChooseExample(const std::vector<const Result*>& failing, const Met& met, CheckCause& cause) {
  const auto rank = [&](const Result& result) {
    return std::tuple(met.CasesLike(result), result.situation == cause.situation, result.steps > 0,
                      -static_cast<int64_t>(result.steps));
  };
  const Result* best = nullptr;
  for (const Result* result : failing) {
    if (result->clause != cause.clause) continue;
    if (best == nullptr || rank(*result) > rank(*best)) best = result;
  }
  if (best == nullptr) return;
  if (!best->outcome.empty()) cause.situation = best->situation;
  cause.detail = best->detail;
  cause.plan = best->plan;
  cause.property = best->property;
}

// One defect may show first in several situations of a clause. This merges them into one group,
// described by the likeliest.
std::vector<CheckCause> OneOfEachClause(std::vector<CheckCause> causes) {
  std::stable_sort(causes.begin(), causes.end(), IsLikelier);
  std::vector<CheckCause> merged;
  for (CheckCause& cause : causes) {
    const auto same = std::ranges::find(merged, cause.clause, &CheckCause::clause);
    if (same == merged.end()) {
      merged.push_back(std::move(cause));
      continue;
    }
    same->cases += cause.cases;
    same->of += cause.of;
    for (const std::string& clause : cause.also) AddIfNew(clause, same->also);
  }
  return merged;
}

// If only one function accepts a finalized handle, that function is wrong, not cmap_finalize.
void PutItsFunctionFirst(const Met& met, std::vector<CheckCause>& causes) {
  if (causes.empty()) return;
  const std::string function = met.OnlyFunction(causes.front().clause);
  if (function.empty()) return;
  const auto its = std::ranges::find_if(causes, [&function](const CheckCause& cause) {
    return cause.clause.starts_with(function + ".");
  });
  if (its != causes.end()) std::rotate(causes.begin(), its, its + 1);
}

}  // namespace

int64_t CasesWith(const std::vector<SituationSummary>& situations, std::string_view clause,
                  std::string_view situation, std::string_view outcome) {
  for (const SituationSummary& met : situations) {
    if (met.clause != clause || met.situation != situation) continue;
    for (const auto& [seen, cases] : met.outcomes) {
      if (seen == outcome) return cases;
    }
  }
  return 0;
}

std::vector<CheckCause> CausesOf(const std::vector<SearchJob>& jobs,
                                 const std::vector<const Result*>& failing,
                                 const std::vector<SituationSummary>& situations) {
  const Met met(situations);
  std::vector<CauseTally> tallies;
  for (const SearchJob& job : jobs) {
    for (const CauseTally& cause : job.tally.causes()) AddCause(cause, tallies);
  }
  std::set<std::string_view> asked;
  for (const Result* result : failing) asked.insert(result->clause);
  std::vector<CheckCause> causes;
  std::set<std::string_view> told;
  for (const CauseTally& tally : tallies) {
    if (!asked.contains(tally.clause)) continue;
    const std::string_view name = NameOf(tally, asked, met);
    CheckCause cause = {std::string(name), tally.situation.Id(), tally.cases};
    cause.of = std::max(met.CasesOf(name, tally.situation), cause.cases);
    for (const auto& [clause, cases] : tally.clauses) {
      if (!asked.contains(clause)) continue;
      told.insert(clause);
      if (clause != name) cause.also.emplace_back(clause);
    }
    causes.push_back(std::move(cause));
  }
  std::vector<CheckCause> merged = OneOfEachClause(std::move(causes));
  for (CheckCause& cause : merged) ChooseExample(failing, met, cause);
  for (const Result* result : failing) {
    if (!told.insert(result->clause).second) continue;
    if (asked.contains(result->judged_as)) continue;
    merged.push_back({.clause = result->clause,
                      .situation = result->situation,
                      .cases = result->cases,
                      .of = result->cases,
                      .detail = result->detail,
                      .plan = result->plan,
                      .property = result->property});
  }
  std::stable_sort(merged.begin(), merged.end(), IsLikelier);
  PutItsFunctionFirst(met, merged);
  return merged;
}

}  // namespace search
}  // namespace cmapsim
