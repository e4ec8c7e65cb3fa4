// Runs variations of the plans of a check's findings, to tell a change of corosync from a change of
// its timing. docs/clusters/reference/clusters.md has the rules.
//
//   Repeater repeater(search, expected, builds, reference, /*jobs=*/2);
//   repeater.Compare(finding);             // each one, before it is shrunk
//   repeater.Finish(results, &old);
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "conformance/cluster/run/regressions/expected_defects.h"
#include "conformance/cluster/run/regressions/reference.h"

namespace cmapsim {
inline namespace cluster {

// Runs the variations `first` to `end` - 1 on one build, and counts those that show the finding.
using VariationCounter = std::function<RepeatedRuns(int64_t first, int64_t end)>;
// Runs 24 variations on each build. It goes on to 96 if only the tested build has failed, but too
// seldom to be significant. `is_common`: the search has seen that build fail so often that it gets
// the 96 even without a failure.
[[nodiscard]] RunsOnBoth CountOnBoth(const VariationCounter& build,
                                     const VariationCounter& reference, bool is_common = false);

// Repeats the findings of one search on the tested build and the reference, to decide which count.
class Repeater {
 public:
  Repeater(const ClusterSearch& search, const ExpectedDefects& expected, const Builds& builds,
           const std::optional<Reference>& reference, int jobs)
      : search_(search), expected_(expected), builds_(builds), reference_(reference), jobs_(jobs) {}

  // Decides by the reference whether a finding counts.
  void Compare(ClusterFinding& finding);
  // Decides the remaining findings, and makes the runs that a comparison of results needs.
  void Finish(RecordedTarget& results, const RecordedTarget* old);
  // Adds a finding for each new crash of the tested build that only a variation has shown.
  void AddCrashes(ClusterSearchSettings settings, RecordedTarget& results) const;

 private:
  using IdFilter = std::function<bool(const std::string&)>;

  [[nodiscard]] IdFilter IdFilterFor(const ClusterFinding& finding) const;
  RepeatedRuns CountRuns(int64_t runs, const std::function<ClusterPlan(int64_t)>& plan_of,
                         const ClusterFinding& finding, const IdFilter& counts,
                         const Builds& builds);
  // The variations use `plans` in turn.
  VariationCounter Variations(std::vector<ClusterPlan> plans, const ClusterFinding& finding,
                              const Builds& builds);
  // Changes only the delays of the finding's own plan, from this variation on.
  RepeatedRuns CountWithDelays(const ClusterFinding& finding, int64_t first, const Builds& builds);
  // Tells whether the named reference fails each written plan of the finding in the same words.
  [[nodiscard]] bool IsInReferenceToo(const ClusterFinding& finding);
  void RepeatPresentFinding(ClusterFinding& finding);
  RunsOnBoth RepeatAbsentFinding(const ClusterFinding& old);
  // Null: the reference is not the daemon of the old results.
  [[nodiscard]] const Builds* old_builds() const {
    return reference_ && reference_->comes_from_old_results ? &reference_->builds : nullptr;
  }

  const ClusterSearch& search_;
  const ExpectedDefects& expected_;
  const Builds& builds_;
  const std::optional<Reference>& reference_;
  const int jobs_;
  bool lacks_reference_ = !reference_;
  std::map<std::string, ClusterPlan> crashes_;  // by id
  ErrorOr<void> done_;
};

}  // namespace cluster
}  // namespace cmapsim
