#include "sim/program/time/program_work.h"

#include <algorithm>
#include <iterator>
#include <string_view>
#include <utility>

#include "sim/host/calls/real_calls.h"

namespace cmapsim::inline program {
namespace {

constexpr uint64_t kTracedCalls = kIdleCallsOfSearch;
constexpr uint64_t kCallsOfATurn = 1'000;
constexpr uint64_t kEvenCalls = 50'000;
constexpr uint64_t kCallsOfADoubling = 5'000;
constexpr Nanos kLongestStep = 16 * kSecond;
constexpr Nanos kMostOwed = 10 * kMillisecond;

// Waits that only the program itself can end. Everything else may be ended by a signal's handler.
constexpr std::string_view kWaitsForOwnTasks[] = {
    "pthread_mutex_lock",    "pthread_mutex_timedlock",
    "pthread_rwlock_rdlock", "pthread_rwlock_wrlock",
    "pthread_spin_lock",     "pthread_barrier_wait",
    "pthread_once",          "pthread_join",
    "pthread_exit",
};

}  // namespace

void ProgramWork::Work() {
  if (std::exchange(outputs_, cmapsim_outputs) != cmapsim_outputs) time_.Progress();
  if (++time_.calls().idle > most_.idle || ++time_.calls().still > most_.still) {
    host_.End(EndingKind::kLivelock, "calls");
  }
  if (time_.calls().idle > kTracedCalls || untraced_calls_ > 0) TraceLess();
  owed_ns_ += time_.reading_ns();
  if (++calls_of_turn_ < kCallsOfATurn) return;
  calls_of_turn_ = 0;
  if (owed_ns_ >= kMostOwed || host_.waits().NextInstant() <= time_.Now() + owed_ns_) PayWork(0);
  if (time_.calls().idle > kIdleCallsOfSearch) {
    const Nanos next_ns = host_.waits().NextInstant();
    if (next_ns != kForever) host_.waits().Work(next_ns);
  }
  host_.waits().Yield();
}

// The trace would soon be full of a long loop. It gets the first calls, and the number of the rest.
void ProgramWork::TraceLess() {
  if (time_.calls().idle > kTracedCalls) {
    if (++untraced_calls_ == 1) lines_wanted_ = host_.lines().wanted();
    host_.lines().SetWanted(false);
    return;
  }
  host_.lines().SetWanted(lines_wanted_);
  const auto count = static_cast<int64_t>(std::exchange(untraced_calls_, 0));
  if (TraceWriter* const line = host_.lines().Line("untraced")) line->Field("calls", count).End();
}

Nanos ProgramWork::SpinStep() const {
  if (time_.calls().idle <= kEvenCalls) return 0;
  const uint64_t doublings =
      std::min<uint64_t>((time_.calls().idle - kEvenCalls) / kCallsOfADoubling, 62);
  return time_.reading_ns() <= (kLongestStep >> doublings) ? time_.reading_ns() << doublings : 0;
}

// What is owed passes to its end, whatever happens meanwhile. The rest is for a busy wait, which
// may be over as soon as something happens.
void ProgramWork::PayWork(Nanos spun_ns) {
  const Nanos end_ns = time_.Now() + std::exchange(owed_ns_, 0);
  while (time_.Now() < end_ns) host_.waits().Work(end_ns);
  if (spun_ns > 0) host_.waits().Work(time_.Now() + spun_ns);
}

void ProgramWork::Move(Nanos to_ns, bool by_waiting) {
  if (to_ns > until_ns_) EndAtUntil();
  if (by_waiting) owed_ns_ = 0;
  const Nanos unwaited_ns = outside_.Pay(to_ns - time_.Now());
  if (!paced_) return;
  // Collects short times, because a reading of a clock lasts one virtual nanosecond, and a real
  // sleep takes thousands.
  unpaced_ns_ += unwaited_ns;
  if (unpaced_ns_ < kMillisecond) return;
  const struct timespec duration = {unpaced_ns_ / kSecond, unpaced_ns_ % kSecond};
  unpaced_ns_ = 0;
  Real().nanosleep(&duration, nullptr);
}

void ProgramWork::WaitInVain(EndingKind kind, Nanos until_ns) {
  if (!until_is_asked_) return;
  if (kind == EndingKind::kStall && until_ns > until_ns_) EndAtUntil();
  for (const auto& task : host_.tasks().all()) {
    if (kind != EndingKind::kDeadlock || task->finished) continue;
    const auto* const end = std::end(kWaitsForOwnTasks);
    if (std::find(std::begin(kWaitsForOwnTasks), end, task->waiting->what) == end) EndAtUntil();
  }
}

void ProgramWork::EndAtUntil() {
  time_.AdvanceTo(until_ns_);
  host_.End(EndingKind::kUntil, {});
}

}  // namespace cmapsim::program
