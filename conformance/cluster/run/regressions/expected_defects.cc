#include "conformance/cluster/run/regressions/expected_defects.h"

#include <algorithm>

#include "conformance/cluster/judge/spec/clauses.h"
#include "conformance/cluster/judge/spec/known_defects.h"

namespace cmapsim {
inline namespace cluster {

bool ExpectedDefects::IsKnown(const std::string& id) const {
  return FindKnownDefect(CorosyncDefects(), id, version_) != nullptr;
}

void ExpectedDefects::Mark(ClusterFinding& finding) const {
  const KnownDefect* const defect = FindKnownDefect(CorosyncDefects(), finding.id, version_);
  const auto is_evidence = [&](const std::string& name) {
    return std::ranges::find(search_.written_plans, name, &WrittenClusterPlan::name)->is_evidence;
  };
  if (finding.id == sought_) finding.is_expected = false;
  if (defect == nullptr) return;
  // A written plan that is not the evidence of a defect lists the known defects that it meets in
  // `allow`. If it still has a finding with a known id, that is a new defect. Defects of other
  // releases are an exception, because the plans are not written for them.
  if (!defect->is_of_other_releases() && !std::ranges::all_of(finding.written_plans, is_evidence))
    return;
  finding.known = defect->reason;
  finding.is_expected = search_.expects_known && finding.id != sought_;
}

bool ExpectedDefects::AlwaysCounts(const ClusterFinding& finding) const {
  return !search_.expects_known || finding.id == sought_ || !finding.written_plans.empty() ||
         IsIdOfCrash(finding.id);
}

bool ExpectedDefects::IsSure(const ClusterFinding& finding) const {
  return AlwaysCounts(finding) || !finding.is_rare() || ClauseOfId(finding.id) == "quorum.split";
}

void ExpectedDefects::MarkIfByChance(ClusterFinding& finding) const {
  const auto& [own, reference] = finding.repeats;
  finding.is_by_chance = Counts(finding) && !AlwaysCounts(finding) &&
                         (finding.repeats.are_compared() ? !own.Exceed(reference)
                                                         : !IsSure(finding) && own.are_clean());
}

}  // namespace cluster
}  // namespace cmapsim
