// Decides which fault a failure is blamed on, for causes and for new expectations.
//
//   const FaultBlame blame(report.situations);
//   if (const FaultEffect* effect = blame.Of(clause, situation, outcome, suspects))
//     GroupOf(*effect)                            // "a failed allocation: crash in the call"
//
// A failure that also shows without a fault is blamed on none. Of several suspects, one is blamed
// that has had the same effect in a case where it was the only one.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "conformance/search/target_report.h"

namespace cmapsim {
inline namespace search {

// Returns the function of the C library that has failed. Empty: the fault is of another kind.
[[nodiscard]] std::string_view FailedCallOf(const FaultEffect& effect);

// Names the kind of the fault and its effect. Failures with the same name count as one defect.
[[nodiscard]] std::string GroupOf(const FaultEffect& effect);

class FaultBlame {
 public:
  // The caller keeps the situations.
  explicit FaultBlame(const std::vector<SituationSummary>& situations);

  // Returns one of the suspects, or null.
  [[nodiscard]] const FaultEffect* Of(std::string_view clause, std::string_view situation,
                                      const std::string& outcome, const Suspects& suspects) const;
  // The same as its group, or empty.
  [[nodiscard]] std::string GroupFor(std::string_view clause, std::string_view situation,
                                     const std::string& outcome, const Suspects& suspects) const;

 private:
  std::vector<std::pair<const SituationSummary*, std::string_view>> without_fault_;  // outcomes
  std::vector<FaultEffect> alone_;
};

}  // namespace search
}  // namespace cmapsim
