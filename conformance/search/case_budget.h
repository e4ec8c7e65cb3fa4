// Limits what a check may cost. If a target crashes, hangs, loops or breaks its daemon in every
// case, the check leaves the other cases out.
//
//   CaseBudget patience(live);
//   patience.After(trace);          // the case's trace
//   patience.AfterUpkeep(target.AwaitUpkeep());
//   if (patience.exhausted()) ...   // skip the rest of this run of cases
//   budget.Spend(job, patience);    // the budget of the whole search, in the order of the cases
//   if (budget.IsSpent(job)) ...    // skip all later cases of the job
//
// Costs are counted from traces, never from a clock. So the choice of skipped cases does not depend
// on threads. In real time it depends on the times in the traces.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <string_view>

#include "conformance/targets/target.h"
#include "sim/core/time.h"
#include "sim/trace/ending.h"

namespace cmapsim::inline search {

class CaseBudget {
 public:
  explicit CaseBudget(bool live, bool in_world = false) : live_(live), in_world_(in_world) {}

  // `recorded`: an expectation says that the library ends like this. Such deaths do not count,
  // because each of these cases is evidence.
  void After(std::string_view trace, bool recorded = false) {
    const auto ending = EndingOf(trace);
    if (!ending) return;
    const auto is = [&ending](EndingKind kind) { return ending->kind == kind; };
    if (is(EndingKind::kHang)) ++hangs_;
    if (!recorded && (is(EndingKind::kCrash) || is(EndingKind::kExit))) ++deaths_;
    if (live_) {
      CountLive(*ending);
    } else if (is(EndingKind::kHang)) {
      cost_ += kHangCost;
    } else if (ending->detail.starts_with(kOutOfMemory)) {
      cost_ += kOutOfMemoryCost;
    } else if (is(EndingKind::kLivelock)) {
      cost_ += kLoopCost;
    }
  }

  // Adds daemons that were lost after the case, which no trace shows.
  void AfterUpkeep(const Upkeep& upkeep) {
    const int64_t lost = upkeep.daemons_ended + upkeep.daemons_stuck;
    if (lost == 0) return;
    cost_ += kDaemonCost + upkeep.daemons_stuck * kStallCost;
    lost_daemons_ += lost;
    ++costly_;
  }

  // Tells whether this run of cases saw too many hangs or deaths.
  [[nodiscard]] bool exhausted() const {
    return hangs_ >= kHangsPerRun || deaths_ >= kDeathsPerRun;
  }
  // The extra cost beyond that of a normal case, in about milliseconds of waiting and computing.
  [[nodiscard]] int64_t cost() const { return cost_; }
  [[nodiscard]] bool live() const { return live_; }
  // Cases that cost a new daemon, or much more time than others.
  [[nodiscard]] int64_t costly() const { return costly_; }

  // Daemons that were lost between cases.
  [[nodiscard]] int64_t lost_daemons() const { return lost_daemons_; }

  static constexpr std::string_view kOutOfMemory = "out-of-memory";

 private:
  // A process that hangs computes for a second before it is killed.
  static constexpr int64_t kHangCost = 1000;
  // A process that runs out of memory makes tens of thousands of page faults. On machines where
  // these are slow, that takes more than a second.
  static constexpr int64_t kOutOfMemoryCost = 5000;
  static constexpr int64_t kLoopCost = 100;
  // On an idle machine a start takes a tenth of this. But a daemon that dies or hangs in one case
  // does so in other cases too, and again when they are repeated.
  static constexpr int64_t kDaemonCost = 5000;
  // A daemon that left a request unanswered is asked once more before it is replaced.
  static constexpr int64_t kStallCost = 3000;
  static constexpr Nanos kSlow = 4 * kSecond;  // libqb waits 2 s for a dead service
  static constexpr int kHangsPerRun = 1;
  static constexpr int kDeathsPerRun = 5;

  void CountLive(const TraceEnding& ending) {
    const bool ended = !ending.service_ended.empty();
    if (!ended && ending.kind == EndingKind::kStall) cost_ += kStallCost;
    if (in_world_ && ending.kind == EndingKind::kHang) cost_ += kHangCost;
    const Nanos taken_ns = in_world_ ? 0 : ending.at_ns;
    if (!ended && taken_ns < kSlow) return;
    cost_ += taken_ns / kMillisecond + (ended ? kDaemonCost : 0);
    ++costly_;
  }

  bool live_;
  bool in_world_;
  int hangs_ = 0;
  int deaths_ = 0;
  int64_t cost_ = 0;
  int64_t costly_ = 0;
  int64_t lost_daemons_ = 0;
};

// The budget of all cases together.
class Budget {
 public:
  void Spend(size_t job, const CaseBudget& patience) {
    (patience.live() ? spent_live_ : spent_) += patience.cost();
    costly_[job] += patience.costly();
    // No genuine daemon ends when a second client puts its keys back.
    if (patience.lost_daemons() > 0) NoteFinding();
  }
  // Notes that something failed. Before that, a live target may be slow for another reason, such as
  // a loaded machine, and skipped cases would be missing as evidence. So until then only jobs with
  // costly cases are cut short.
  void NoteFinding() { found_ = true; }
  [[nodiscard]] bool IsSpent(size_t job) const {
    const auto at = costly_.find(job);
    return spent_ >= kMost || (found_ && spent_live_ >= kMost) ||
           (at != costly_.end() && at->second >= kCostlyPerJob);
  }

 private:
  static constexpr int64_t kMost = 60'000;
  static constexpr int64_t kCostlyPerJob = 3;

  int64_t spent_ = 0;
  int64_t spent_live_ = 0;
  bool found_ = false;
  std::map<size_t, int64_t> costly_;
};

// The note in reports about cases that were left out.
inline constexpr std::string_view kLeftOut =
    "left out, after others that crashed, hung, or cost a new daemon";

}  // namespace cmapsim::search
