// Makes any failing plan smaller by removing and simplifying its parts. It need not know how the
// plan was made.
//
//   ShrunkPlan small = ShrinkStructure(plan, &CrashesAgain, deadline);
//
// It removes tasks, faults, steps, reactions, first keys and switches, first many at a time, then
// one by one. Then it makes values, buffers, delays, occurrences, masks, keys and numbers smaller.
// It repeats this until no change helps. Every plan that it tries can be read from its text.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>

#include "sim/plan/plan.h"

namespace cmapsim {
inline namespace search {

// The smallest failing plan that shrinking has found, and the effort that it took.
struct ShrunkPlan {
  Plan plan;
  int64_t tried = 0;      // plans that were run
  int64_t accepted = 0;   // plans that failed in the same way
  bool complete = false;  // no smaller plan fails; false: the time was up
};

// Shrinks the plan. `shows` runs a plan and tells whether it still fails; for `plan` itself it must
// return true. No plan runs after `deadline`.
[[nodiscard]] ShrunkPlan ShrinkStructure(Plan plan, const std::function<bool(const Plan&)>& shows,
                                         std::chrono::steady_clock::time_point deadline);

// Whether the plan has so many steps that shrinking must first remove most of them.
[[nodiscard]] bool IsLongPlan(const Plan& plan);

// Counts the steps, with those in tasks and reactions.
[[nodiscard]] size_t CountSteps(const Plan& plan);

}  // namespace search
}  // namespace cmapsim
