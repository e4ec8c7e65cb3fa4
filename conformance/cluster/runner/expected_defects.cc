#include "conformance/cluster/runner/expected_defects.h"

#include <algorithm>
#include <string_view>

#include "conformance/cluster/clauses.h"
#include "conformance/cluster/known_defects.h"

namespace cmapsim {
inline namespace cluster {
namespace {

bool IsEvidence(const std::string& fixed_plan) {
  return std::ranges::any_of(CorosyncDefects(), [&](const KnownDefect& defect) {
    return defect.evidence.ends_with("/" + fixed_plan);
  });
}

}  // namespace

void ExpectedDefects::Mark(ClusterFinding& finding) const {
  const KnownDefect* const defect = FindKnownDefect(CorosyncDefects(), finding.id, version_);
  // The other fixed plans meet no known defect, so what they show only looks like one.
  if (defect == nullptr || !std::ranges::all_of(finding.fixed_plans, &IsEvidence)) return;
  finding.known = defect->reason;
  finding.is_expected = search_.expects_known && finding.id != sought_;
}

bool ExpectedDefects::IsSure(const ClusterFinding& finding) const {
  constexpr std::string_view kGrave[] = {"daemon.crash", "daemon.sanitizer", "quorum.split"};
  return !search_.expects_known || finding.id == sought_ || !finding.is_rare() ||
         std::ranges::count(kGrave, ClauseOfId(finding.id)) != 0;
}

void ExpectedDefects::MarkChance(ClusterFinding& finding) const {
  finding.is_by_chance = !finding.is_expected && !IsSure(finding) && finding.repeats.are_clean();
}

}  // namespace cluster
}  // namespace cmapsim
