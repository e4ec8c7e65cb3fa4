// What the judge assumes in one walk through a trace, where a fault leaves something open: whether
// a failed change took effect, or whether a delayed request came before a step of others. A run is
// right if some assumptions explain it.
//
//   Assumptions assumed;
//   do {
//     if (assumed.Choose(2) == 1) ...    // the change took effect
//   } while (assumed.Next());
#pragma once

#include <cstddef>
#include <vector>

#include "sim/core/invariant.h"

namespace cmapsim {
inline namespace judge {

// Enumerates all combinations of such assumptions by backtracking, one for each walk.
class Assumptions {
 public:
  // Returns a number below `count`. In the first walk it is always 0.
  size_t Choose(size_t count) {
    if (asked_ == choices_.size()) choices_.push_back({0, count});
    CheckInvariant(choices_[asked_].chosen < count,
                   "the judge made different choices when it repeated a run");
    return choices_[asked_++].chosen;
  }

  // Prepares the next walk. Returns false if all were made.
  bool Next() {
    asked_ = 0;
    while (!choices_.empty() && ++choices_.back().chosen == choices_.back().count) {
      choices_.pop_back();
    }
    return !choices_.empty();
  }

 private:
  struct Choice {
    size_t chosen;
    size_t count;
  };
  std::vector<Choice> choices_;
  size_t asked_ = 0;
};

}  // namespace judge
}  // namespace cmapsim
