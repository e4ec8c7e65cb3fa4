#include "conformance/search/derived_results.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "conformance/spec/clause.h"
#include "sim/core/lists.h"

namespace cmapsim {
inline namespace search {
namespace {

// A detail names this many of the clauses that a result comes from, and then the number of the
// others.
constexpr size_t kBasesNamed = 3;

using ByClause = std::map<std::string_view, std::vector<const Result*>>;

// Returns the worst result of the clauses in `judged_as`. Nothing if none of them has a result.
std::optional<Result> WorstResultOfBaseClauses(const Clause& clause, const ByClause& known) {
  Result derived = {
      .clause = clause.id, .verdict = Verdict::kSkipped, .compatible = Verdict::kSkipped};
  const Result* gravest = nullptr;
  for (const std::string& base : clause.judged_as) {
    const auto at = known.find(base);
    if (at == known.end()) continue;
    for (const Result* result : at->second) {
      if (gravest == nullptr || IsGraver(WorstOf(*result), WorstOf(*gravest))) gravest = result;
      AddResult(*result, derived);
    }
  }
  if (gravest == nullptr) return {};
  derived.judged_as = gravest->clause;
  const bool plain = gravest->detail.empty() || derived.verdict == Verdict::kPass;
  derived.detail = "as for " + (plain ? Few(clause.judged_as, kBasesNamed)
                                      : gravest->clause + ": " + gravest->detail);
  derived.situation = plain ? kUsualSituation : gravest->situation;
  derived.plan = gravest->plan;
  derived.parts.clear();
  return derived;
}

// Passes if a case called the function. Nothing if no case did.
std::optional<Result> ResultOfCalls(const Clause& clause, const ByClause& known) {
  int64_t cases = 0;
  for (const auto& [id, results] : known) {
    if (!ShowsCallOf(clause.offered, id)) continue;
    for (const Result* result : results) cases += result->cases;
  }
  if (cases == 0) return {};
  return Result{.clause = clause.id,
                .verdict = Verdict::kPass,
                .compatible = Verdict::kPass,
                .cases = cases,
                .detail = "the library defines " + clause.offered + ", and a case called it"};
}

std::optional<Result> DerivedResult(const Clause& clause, const ByClause& known) {
  if (!clause.judged_as.empty()) return WorstResultOfBaseClauses(clause, known);
  return clause.offered.empty() ? std::nullopt : ResultOfCalls(clause, known);
}

std::string WhyNotDerived(const Clause& clause) {
  if (!clause.judged_as.empty())
    return "no case tested the clauses from which this verdict is derived";
  if (!clause.offered.empty()) return "no case called " + clause.offered;
  return clause.not_judged.empty() ? "no property in this version of cmapsim tests it"
                                   : clause.not_judged;
}

// Returns the detail for a clause whose function the library lacks. Empty: it has the function.
std::string WhyNotOffered(const TargetInfo& target, std::string_view clause) {
  const std::string function(LackingFunction(target.lacking_functions, clause));
  return function.empty() ? "" : "not offered: " + function;
}

// Sorts numbers and moves each result once, because `cmap_test` does this for each of its tests.
void SortByClause(std::vector<Result>& results) {
  const ClauseRegister& all = ClauseRegister::Get();
  std::vector<std::pair<ptrdiff_t, size_t>> order;  // the clause's position, and the result's
  for (const Result& result : results) {
    const Clause* const clause = all.Find(result.clause);
    order.emplace_back(
        clause == nullptr ? std::ssize(all.clauses()) : clause - all.clauses().data(),
        order.size());
  }
  std::ranges::sort(order);
  std::vector<Result> sorted;
  sorted.reserve(results.size());
  for (const auto& [clause, index] : order) sorted.push_back(std::move(results[index]));
  results = std::move(sorted);
}

}  // namespace

void CompleteResults(const TargetInfo& target, const ClauseFilter& asked, bool first_shard,
                     std::vector<Result>& results) {
  ByClause known;
  for (Result& result : results) {
    known[result.clause].push_back(&result);
    const std::string lacking = WhyNotOffered(target, result.clause);
    if (lacking.empty() || result.cases > 0) continue;
    result.verdict = result.compatible = Verdict::kNotReached;
    result.detail = lacking;
  }
  std::vector<Result> derived;
  for (const Clause& clause : ClauseRegister::Get().clauses()) {
    // Skip the clauses about the harness, because they say nothing about the target.
    const bool own = clause.id.starts_with("harness.");
    if (own || known.contains(clause.id) || !asked.Fits(clause.id)) continue;
    const std::string lacking = WhyNotOffered(target, clause.id);
    if (auto result = lacking.empty() ? DerivedResult(clause, known) : std::nullopt) {
      derived.push_back(std::move(*result));
    } else if (first_shard) {
      derived.push_back(
          {.clause = clause.id, .detail = lacking.empty() ? WhyNotDerived(clause) : lacking});
    }
  }
  std::ranges::move(derived, std::back_inserter(results));
  // Drop results that were computed only to derive a requested clause.
  std::erase_if(results, [&asked](const Result& result) { return !asked.Fits(result.clause); });
  SortByClause(results);
}

}  // namespace search
}  // namespace cmapsim
