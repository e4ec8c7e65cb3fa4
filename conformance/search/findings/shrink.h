// Makes a failing plan smaller, as long as it fails in the same way.
//
//   ShrunkPlan small = ShrinkPlan(shrinkable, fails, deadline);
//
// The search is greedy: it takes the first of RapidCheck's smaller plans that still fails, and goes
// on from there.
#pragma once

#include <rapidcheck.h>

#include <chrono>
#include <cstdint>
#include <functional>

#include "sim/plan/plan.h"

namespace cmapsim::inline search {

struct ShrunkPlan {
  Plan plan;
  int64_t tried = 0;      // plans that were run
  int64_t accepted = 0;   // plans that failed in the same way
  bool complete = false;  // no smaller plan fails; false: the time was up
};

// `fails` runs a plan. No plan runs after `deadline`.
[[nodiscard]] ShrunkPlan ShrinkPlan(rc::Shrinkable<Plan> shrinkable,
                                    const std::function<bool(const Plan&)>& fails,
                                    std::chrono::steady_clock::time_point deadline);

}  // namespace cmapsim::search
