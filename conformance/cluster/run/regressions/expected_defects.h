// Which findings of a search are known defects of corosync, and which of those do not count.
//
//   const ExpectedDefects expected(search, "3.1.7");
//   expected.Mark(finding);     // sets `known` and `is_expected`
#pragma once

#include <string>

#include "conformance/cluster/run/cluster_search.h"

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
  [[nodiscard]] bool IsKnown(const std::string& id) const;
  // Whether a finding that is not expected counts, whatever a reference does.
  [[nodiscard]] bool AlwaysCounts(const ClusterFinding& finding) const;
  // Whether a finding counts without a reference, and without coming again. Otherwise the timing of
  // this build may have met a rare defect that every build has.
  [[nodiscard]] bool IsSure(const ClusterFinding& finding) const;
  // Sets `is_by_chance` by the finding's repeats.
  void MarkIfByChance(ClusterFinding& finding) const;

 private:
  const ClusterSearch& search_;
  std::string version_;
  std::string sought_;
};

}  // namespace cluster
}  // namespace cmapsim
