// Finds the fault points of a long plan that repeat others. Each run takes as long as the plan, so
// a sweep of all points would grow with the square of its length.
//
//   const RepeatedPoints repeated(baseline_trace, baseline.counts);
//   if (repeated.Has(fault)) ...      // the same fault is injected at three points like this one
//
// Points are alike if they are the same call at the same place in steps of one kind, after a step
// of one kind. The first two of them and the last one are tried. The trace does not show some
// points, such as allocations: of these the first, the last and some between them are tried.
#pragma once

#include <array>
#include <cstdint>
#include <string_view>
#include <vector>

#include "conformance/judge/baseline/run_record.h"
#include "sim/plan/fault.h"

namespace cmapsim {
inline namespace sweep {

// A plan with more steps is long.
inline constexpr size_t kStepsOfShortPlan = 100;

// The fault points of one run that a sweep can leave out, because they repeat others.
class RepeatedPoints {
 public:
  RepeatedPoints(std::string_view trace, const Occurrences& counts);
  [[nodiscard]] bool Has(const Fault& fault) const;

 private:
  Occurrences counts_;
  // By the index of the occurrence, from 0. Empty: the trace does not show each.
  std::array<std::vector<bool>, kLibcCallCount> calls_;
  std::vector<bool> requests_;
};

}  // namespace sweep
}  // namespace cmapsim
