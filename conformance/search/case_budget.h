// Limits what a check may cost. If a target crashes, hangs, loops or breaks its daemon in every
// case, the check leaves the other cases out.
//
//   Cost cost;                      // of one run of cases
//   cost.Add(trace, target.AwaitCleanUp(), options);
//   if (cost.EndsRun()) ...         // skip the rest of this run
//   budget.Spend(job, cost);        // the budget of the whole search, in the order of the cases
//   if (budget.IsSpent(job)) ...    // skip all later cases of the job
//
// Costs are counted from traces, never from a clock. So the choice of skipped cases does not depend
// on threads. In real time it depends on the times in the traces.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <string_view>

#include "conformance/generate/suite.h"
#include "conformance/targets/target.h"
#include "sim/core/time.h"
#include "sim/plan/trace/ending.h"

namespace cmapsim {
inline namespace search {

// The time that some cases have lost by hangs, crashes and restarts of the daemon.
struct Cost {
  // A process that hangs computes for a second before it is killed.
  static constexpr int64_t kHang = 1000;
  // A process that runs out of memory makes tens of thousands of page faults. On machines where
  // these are slow, that takes more than a second.
  static constexpr int64_t kOutOfMemory = 5000;
  static constexpr int64_t kLoop = 100;
  // The cost of a new daemon. On an idle machine a start takes a tenth of this. But a daemon that
  // dies or hangs in one case does so in other cases too, and again when they are repeated.
  static constexpr int64_t kDaemon = 5000;
  // A daemon that left a request unanswered is asked once more before it is replaced.
  static constexpr int64_t kStall = 3000;
  static constexpr Nanos kSlow = 4 * kSecond;  // libqb waits 2 s for a dead service
  static constexpr int kDeathsPerRun = 5;

  int64_t ms = 0;            // an estimate of the time spent waiting and computing
  int64_t costly = 0;        // cases that cost a new daemon, or much more time than others
  int64_t lost_daemons = 0;  // between cases, which no trace shows
  int hangs = 0;
  int deaths = 0;

  // Adds one case. `recorded`: an expectation says that the library ends like this. Such deaths do
  // not count, because each of these cases is evidence.
  void Add(std::string_view trace, const LostDaemons& losses, const GenerateOptions& where,
           bool recorded = false) {
    if (const int64_t lost = losses.daemons_ended + losses.daemons_stuck; lost > 0) {
      ms += kDaemon + losses.daemons_stuck * kStall;
      lost_daemons += lost;
      ++costly;
    }
    ms += losses.daemons_refusing * kDaemon;
    const auto ending = EndingOf(trace);
    if (!ending) return;
    const auto is = [&ending](EndingKind kind) { return ending->kind == kind; };
    const bool real_time = where.live && !where.in_world;
    if (is(EndingKind::kHang)) ++hangs;
    if (!recorded && (is(EndingKind::kCrash) || is(EndingKind::kExit))) ++deaths;
    if (is(EndingKind::kHang) && !real_time) ms += kHang;
    if (!where.live) {
      ms += ending->detail.starts_with("out-of-memory") ? kOutOfMemory
            : is(EndingKind::kLivelock)                 ? kLoop
                                                        : 0;
      return;
    }
    const bool ended = !ending->service_ended.empty();
    if (!ended && is(EndingKind::kStall)) ms += kStall;
    const Nanos taken_ns = real_time ? ending->at_ns : 0;
    if (!ended && taken_ns < kSlow) return;
    ms += taken_ns / kMillisecond + (ended ? kDaemon : 0);
    ++costly;
  }

  [[nodiscard]] bool EndsRun() const { return hangs > 0 || deaths >= kDeathsPerRun; }
};

// Adds up the costs of all cases, and tells when the remaining cases of a job must be left out.
class Budget {
 public:
  explicit Budget(bool live) : limits_all_(!live) {}

  void Spend(size_t job, const Cost& cost) {
    spent_ms_ += cost.ms;
    costly_[job] += cost.costly;
    // A lost daemon counts as a finding, even between cases: a second client only restores the keys
    // there, and no genuine daemon ends or hangs from that.
    if (cost.lost_daemons > 0) NoteFinding();
  }
  // Notes that something failed. Until then a live target may only be slow, as on a loaded machine,
  // and skipped cases would be missing as evidence. So the limit on the total time applies to it
  // only from now on; the limit on a job's costly cases always applies.
  void NoteFinding() { limits_all_ = true; }
  [[nodiscard]] bool IsSpent(size_t job) {
    return (limits_all_ && spent_ms_ >= kMostMs) || costly_[job] >= kCostlyPerJob;
  }

 private:
  static constexpr int64_t kMostMs = 60'000;
  static constexpr int64_t kCostlyPerJob = 3;

  bool limits_all_;
  int64_t spent_ms_ = 0;
  std::map<size_t, int64_t> costly_;
};

}  // namespace search
}  // namespace cmapsim
