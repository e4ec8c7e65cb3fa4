// Which findings of a search are known defects of corosync, and which of those do not count.
//
//   const ExpectedDefects expected(search, "3.1.7");
//   expected.Mark(finding);     // sets `known` and `is_expected`
#pragma once

#include <string>

#include "conformance/cluster/runner/cluster_search.h"

namespace cmapsim {
inline namespace cluster {

class ExpectedDefects {
 public:
  // `sought`: an id that counts though it is known.
  ExpectedDefects(const ClusterSearch& search, std::string version, std::string sought = {})
      : search_(search), version_(std::move(version)), sought_(std::move(sought)) {}

  [[nodiscard]] const std::string& version() const { return version_; }
  void Mark(ClusterFinding& finding) const;
  [[nodiscard]] bool Counts(ClusterFinding finding) const {
    Mark(finding);
    return !finding.is_expected;
  }
  // Whether a finding counts without coming again. Otherwise the timing of this build may have met
  // a rare defect that every build has.
  [[nodiscard]] bool IsSure(const ClusterFinding& finding) const;
  // After RepeatFindings: sets `is_by_chance`.
  void MarkChance(ClusterFinding& finding) const;

 private:
  const ClusterSearch& search_;
  std::string version_;
  std::string sought_;
};

}  // namespace cluster
}  // namespace cmapsim
