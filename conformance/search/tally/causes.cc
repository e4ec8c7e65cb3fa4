#include "conformance/search/tally/causes.h"

#include <algorithm>
#include <map>
#include <set>
#include <string_view>
#include <tuple>
#include <utility>

#include "conformance/search/tally/fault_blame.h"
#include "conformance/spec/clause.h"
#include "conformance/spec/situations.h"
#include "sim/core/lists.h"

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

bool IsOfDocumentedClause(const CheckCause& cause) {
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
  if (IsOfDocumentedClause(a) != IsOfDocumentedClause(b)) return IsOfDocumentedClause(a);
  return WeightOf(a) > WeightOf(b);
}

// Differences from corosync come last, whatever their number of cases: beside a broken promise they
// are mostly its effects.
bool IsShownBefore(const CheckCause& a, const CheckCause& b) {
  return std::pair(IsOfDocumentedClause(a), a.cases) > std::pair(IsOfDocumentedClause(b), b.cases);
}

// Answers questions about a clause from the situations that were met.
class Met {
 public:
  explicit Met(const std::vector<SituationSummary>& situations) : situations_(situations) {}

  // Returns the number of cases that judged the clause in this situation. The judge names some
  // situations only when a case fails, so their passing cases are unknown. For those situations,
  // all cases of the clause count.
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
  [[nodiscard]] int64_t CountCasesLike(const Result& result) const {
    return CasesWith(situations_, result.clause, result.situation, result.outcome);
  }

  // Returns the outcome with which the clause fails most often there, or nothing.
  [[nodiscard]] std::string UsualFinding(std::string_view clause,
                                         std::string_view situation) const {
    std::pair<int64_t, std::string> most;
    for (const SituationSummary& met : situations_) {
      if (met.clause != clause || met.situation != situation) continue;
      for (const auto& [outcome, cases] : met.outcomes) {
        if (met.findings.contains(outcome) && cases > most.first) most = {cases, outcome};
      }
    }
    return most.second;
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
  [[nodiscard]] std::string OnlyFailingFunction(std::string_view clause) const {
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

std::string FaultOf(const Result& result, const FaultBlame& blame) {
  return blame.GroupFor(result.clause, result.situation, result.outcome, result.suspects);
}

// The example is the way in which the clause fails most often. Of such results it takes one in the
// cause's own situation, with the shortest plan. Above all it must have the cause's fault.
void ChooseExample(const std::vector<const Result*>& failing, const Met& met,
                   const FaultBlame& blame, CheckCause& cause) {
  const auto rank = [&](const Result& result) {
    return std::tuple(!result.outcome.empty() && FaultOf(result, blame) == cause.fault,
                      met.CountCasesLike(result), result.situation == cause.situation,
                      result.steps > 0, -static_cast<int64_t>(result.steps));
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

// Merges the causes with the same key into one, which the likeliest describes.
std::vector<CheckCause> MergeCausesByKey(std::vector<CheckCause> causes, const auto& key_of) {
  std::stable_sort(causes.begin(), causes.end(), IsLikelier);
  std::vector<CheckCause> merged;
  for (CheckCause& cause : causes) {
    const auto same = std::ranges::find(merged, key_of(cause), key_of);
    if (same == merged.end()) {
      merged.push_back(std::move(cause));
      continue;
    }
    MergeCause(cause, *same);
  }
  return merged;
}

// Functions that break the same promise in the same way share a defect, such as a missing test of
// the handle. That each merely fails or crashes says too little.
std::string KeyWithoutFunction(const CheckCause& cause, const Met& met) {
  std::string topic = cause.clause.substr(std::min(cause.clause.find('.'), cause.clause.size()));
  if (topic.starts_with(".types.") || topic.starts_with(".shortcuts."))
    topic.resize(topic.rfind('.'));
  const std::string outcome = met.UsualFinding(cause.clause, cause.situation);
  const bool is_vague =
      outcome.empty() || (topic == ".returns" && cause.situation == kUsualSituation);
  if (!cause.fault.empty() || is_vague) return cause.Key();
  return topic + " " + cause.situation.substr(0, cause.situation.find('(')) + " " + outcome;
}

// Tells whether the cause accounts for most written cases in which the clause fails: it also shows
// in their plans, or has that outcome in the same function.
bool Explains(const CheckCause& cause, std::string_view clause,
              const std::vector<const Result*>& failing, const Met& met) {
  std::set<std::string_view> plans;
  for (const Result* result : failing) {
    if (result->clause == cause.clause && !result->plan.empty()) plans.insert(result->plan);
  }
  const bool is_same_page = clause.starts_with(cause.clause.substr(0, cause.clause.find('.') + 1));
  const std::string outcome = met.UsualFinding(cause.clause, cause.situation);
  int majority = 0;
  for (const Result* written : failing) {
    if (written->clause != clause) continue;
    const bool is_alike =
        plans.contains(written->plan) || (is_same_page && written->outcome == outcome);
    majority += is_alike && !written->plan.empty() && !written->outcome.empty() ? 1 : -1;
  }
  return majority > 0;
}

// If only one function accepts a finalized handle, that function is wrong, not cmap_finalize.
void PutOnlyFailingFunctionFirst(const Met& met, std::vector<CheckCause>& causes) {
  if (causes.empty()) return;
  const std::string function = met.OnlyFailingFunction(causes.front().clause);
  if (function.empty()) return;
  const auto its = std::ranges::find_if(causes, [&function](const CheckCause& cause) {
    return cause.clause.starts_with(function + ".");
  });
  if (its != causes.end()) std::rotate(causes.begin(), its, its + 1);
}

}  // namespace

void MergeCause(const CheckCause& cause, CheckCause& into) {
  into.cases += cause.cases;
  into.of += cause.of;
  for (const std::string& clause : cause.also) AddIfNew(clause, into.also);
  AddIfNew(cause.clause, into.also);
  std::erase(into.also, into.clause);
  for (const std::string& call : cause.failed_calls) AddIfNew(call, into.failed_calls);
}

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
  const FaultBlame blame(situations);
  // In these tallies, `outcome` holds the group of the blamed fault.
  std::vector<CauseTally> tallies;
  std::map<std::string, std::vector<std::string>> failed_calls;  // by group
  for (const SearchJob& job : jobs) {
    for (CauseTally cause : job.tally.causes()) {
      const FaultEffect* const effect =
          blame.Of(cause.clause, cause.situation.Id(), cause.outcome, cause.suspects);
      cause.outcome = effect == nullptr ? "" : GroupOf(*effect);
      if (effect != nullptr)
        AddIfNew(std::string(FailedCallOf(*effect)), failed_calls[cause.outcome]);
      cause.suspects.clear();
      AddCause(cause, tallies);
    }
  }
  std::set<std::string_view> asked;
  for (const Result* result : failing) asked.insert(result->clause);
  std::vector<CheckCause> causes;
  std::set<std::string_view> told;
  for (const CauseTally& tally : tallies) {
    if (!asked.contains(tally.clause)) continue;
    const std::string_view name = NameOf(tally, asked, met);
    CheckCause cause = {std::string(name), tally.situation.Id(), tally.cases};
    cause.fault = tally.outcome;
    cause.of = std::max(met.CasesOf(name, tally.situation), cause.cases);
    for (const auto& [clause, cases] : tally.clauses) {
      if (!asked.contains(clause)) continue;
      told.insert(clause);
      if (clause != name) cause.also.emplace_back(clause);
    }
    causes.push_back(std::move(cause));
  }
  for (const Result* result : failing) {
    if (!told.insert(result->clause).second) continue;
    if (asked.contains(result->judged_as)) continue;
    // Prefer the cause of a generated case with the same defect, because its plan is shrunk.
    const std::string fault = FaultOf(*result, blame);
    const auto same = std::ranges::find_if(causes, [&](const CheckCause& cause) {
      return fault.empty() ? Explains(cause, result->clause, failing, met) : cause.fault == fault;
    });
    if (same != causes.end()) {
      same->also.push_back(result->clause);
      continue;
    }
    causes.push_back({.clause = result->clause,
                      .situation = result->situation,
                      .cases = result->cases,
                      .of = result->cases,
                      .fault = fault});
  }
  // Merge causes, because one defect may show in several situations and in several functions.
  std::vector<CheckCause> merged = MergeCausesByKey(
      MergeCausesByKey(std::move(causes), [](const CheckCause& cause) { return cause.Key(); }),
      [&met](const CheckCause& cause) { return KeyWithoutFunction(cause, met); });
  for (CheckCause& cause : merged) {
    ChooseExample(failing, met, blame, cause);
    cause.failed_calls = failed_calls[cause.fault];
  }
  // Merge causes with the same plan: a wrong result under a fault and its effects on later calls
  // may shrink to one plan.
  merged = MergeCausesByKey(std::move(merged), [](const CheckCause& cause) {
    return cause.plan.empty() ? cause.Key() : cause.clause + " " + cause.plan;
  });
  std::stable_sort(merged.begin(), merged.end(), IsShownBefore);
  PutOnlyFailingFunctionFirst(met, merged);
  return merged;
}

}  // namespace search
}  // namespace cmapsim
