// Decides before which interposed calls a plan's schedule switches threads, and to which task.
//
//   Turns turns;
//   turns.BeginRun(plan);
//   if (const auto turn = turns.Before(call)) ...    // before interposed call number `call`
//
// A switch in the plan names its task. A switch that is generated from the seed chooses one of the
// tasks that can run. Chances are generated only while there is more than one task.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <vector>

#include "sim/core/random.h"
#include "sim/plan/plan.h"

namespace cmapsim {
inline namespace injection {

class Turns {
 public:
  void BeginRun(const Plan& plan) {
    switches_ = plan.schedule.switches;
    std::ranges::stable_sort(switches_, {}, &Switch::at);
    next_ = static_cast<size_t>(std::ranges::count(switches_, Switch::kAtCreation, &Switch::at));
    one_in_ = plan.schedule.one_in;
    // The schedule has its own random sequence, so that faults do not change it.
    random_ = Random(plan.seed ^ Random(0).Next());
  }

  struct Turn {
    int task = -1;               // gets the turn; -1: `random_number` chooses
    uint64_t random_number = 0;  // chooses one of the tasks that can run
  };
  [[nodiscard]] std::optional<Turn> Before(int64_t call) {
    if (next_ < switches_.size() && switches_[next_].at <= call) {
      return Turn{switches_[next_++].task, 0};
    }
    if (one_in_ == 0 || random_.Below(static_cast<uint64_t>(one_in_)) != 0) return std::nullopt;
    return Turn{-1, random_.Next()};
  }
  [[nodiscard]] bool RunsAtCreation(int32_t task) const {
    return std::ranges::count(switches_, Switch{Switch::kAtCreation, task}) > 0;
  }
  [[nodiscard]] bool armed() const { return one_in_ != 0 || next_ < switches_.size(); }

 private:
  std::vector<Switch> switches_;
  size_t next_ = 0;
  int64_t one_in_ = 0;
  Random random_{0};
};

}  // namespace injection
}  // namespace cmapsim
