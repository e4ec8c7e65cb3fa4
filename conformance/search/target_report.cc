#include "conformance/search/target_report.h"

#include <algorithm>

namespace cmapsim {
inline namespace search {

bool IsBad(const TargetReport& report) {
  return std::ranges::any_of(report.results, [&](const Result& one) { return IsBad(report, one); });
}

void AddResult(const Result& result, Result& sum) {
  if (IsGraver(WorstOf(result), WorstOf(sum))) {
    sum.situation = result.situation;
    sum.detail = result.detail;
    sum.note = result.note;
    sum.reason = result.reason;
    sum.plan = result.plan;
  }
  sum.verdict = Worse(sum.verdict, result.verdict);
  sum.compatible = Worse(sum.compatible, result.compatible);
  sum.cases += result.cases;
  sum.unknown += result.unknown;
  sum.parts.resize(std::max(sum.parts.size(), result.parts.size()));
  for (size_t i = 0; i < result.parts.size(); ++i) sum.parts[i] += result.parts[i];
}

std::vector<ClauseResults> ClausesOf(const TargetReport& report) {
  std::vector<ClauseResults> clauses;
  for (const Result& result : report.results) {
    if (clauses.empty() || clauses.back().sum.clause != result.clause) {
      clauses.push_back({result, {&result, 1}});
      continue;
    }
    auto& [sum, all] = clauses.back();
    AddResult(result, sum);
    all = {all.data(), all.size() + 1};
  }
  return clauses;
}

}  // namespace search
}  // namespace cmapsim
