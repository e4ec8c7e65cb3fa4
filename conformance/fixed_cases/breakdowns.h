// Limits how often a target may crash, hang or loop, or its daemon may die. After that the other
// written cases are left out. Each time costs a new process. A hang also costs a second of
// computing, and a livelock a tenth of a second.
//
//   BreakdownCounter breakdowns;
//   for (...) {
//     if (breakdowns.HasReachedLimit()) break;
//     breakdowns.Count(outcome);
//     breakdowns.CountService(trace);
//   }
#pragma once

#include <string>
#include <string_view>

#include "sim/plan/trace/ending.h"

namespace cmapsim {
inline namespace fixed_cases {

// Counts crashes, hangs and livelocks, and tells when there were too many to go on.
class BreakdownCounter {
 public:
  // `outcome`: a result, or an ending with its detail.
  void Count(std::string_view outcome) {
    const auto kind = ParseEnding(outcome);
    if (kind == EndingKind::kHang) ++hangs_;
    if (kind == EndingKind::kLivelock || outcome.starts_with(kLoops)) ++loops_;
    if (kind == EndingKind::kCrash || kind == EndingKind::kExit) ++crashes_;
  }
  // `trace`: of a live case.
  void CountService(std::string_view trace) {
    const auto ending = EndingOf(trace);
    if (ending && !ending->service_ended.empty()) CountDaemon();
  }
  void CountDaemon() { ++crashes_; }
  [[nodiscard]] bool HasReachedLimit() const {
    return hangs_ >= kMostHangs || crashes_ >= kMostCrashes || loops_ >= kMostLoops;
  }

  // The dispatch matrix calls a livelock by this word.
  static constexpr std::string_view kLoops = "loops";

 private:
  static constexpr int kMostHangs = 2;
  static constexpr int kMostCrashes = 20;
  static constexpr int kMostLoops = 100;
  int hangs_ = 0;
  int crashes_ = 0;
  int loops_ = 0;
};

}  // namespace fixed_cases
}  // namespace cmapsim
