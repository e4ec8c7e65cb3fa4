#include "conformance/cluster/runner/expected_defects.h"

#include <algorithm>
#include <string_view>

#include "conformance/cluster/clauses.h"
#include "conformance/cluster/known_defects.h"
#include "conformance/report/results/compare_ids.h"

namespace cmapsim {
inline namespace cluster {
namespace {

bool IsEvidence(const std::string& fixed_plan) {
  return std::ranges::any_of(CorosyncDefects(), [&](const KnownDefect& defect) {
    return defect.evidence.ends_with("/" + fixed_plan);
  });
}

}  // namespace

void ExpectedDefects::Mark(ClusterCause& cause) const {
  cause.fixed_plans.clear();
  for (const int64_t number : cause.numbers) {
    if (number >= std::ssize(search_.fixed_plans)) continue;
    cause.fixed_plans.push_back(search_.fixed_plans[static_cast<size_t>(number)]);
  }
  const KnownDefect* const defect = FindKnownDefect(CorosyncDefects(), cause.id, version_);
  // The other fixed plans meet no known defect, so what they show only looks like one.
  if (defect == nullptr || !std::ranges::all_of(cause.fixed_plans, &IsEvidence)) return;
  cause.known = defect->reason;
  cause.is_expected = search_.expects_known && cause.id != sought_;
}

bool ExpectedDefects::IsSure(const ClusterCause& cause) const {
  constexpr std::string_view kGrave[] = {"daemon.crash", "daemon.sanitizer", "quorum.split"};
  const auto is_fixed = [&](int64_t number) { return number < std::ssize(search_.fixed_plans); };
  return !search_.expects_known || cause.id == sought_ || cause.runs >= kCommonRuns ||
         std::ranges::any_of(cause.numbers, is_fixed) ||
         std::ranges::count(kGrave, ClauseOfId(cause.id)) != 0;
}

void ExpectedDefects::MarkChance(ClusterCause& cause) const {
  cause.is_by_chance =
      !cause.is_expected && !IsSure(cause) && cause.repeats.runs > 0 && cause.repeats.showing == 0;
}

}  // namespace cluster
}  // namespace cmapsim
