#include "sim/host/machine/timeline.h"

#include <algorithm>

#include "sim/core/invariant.h"

namespace cmapsim {
inline namespace host {

void Timeline::BeginRun(const Plan& plan) {
  now_ns_ = last_event_ns_ = worked_ns_ = 0;
  realtime_start_ns_ = kRealtimeStart;
  reading_ns_ = plan.clock_reading_ns.value_or(0);
  horizon_ns_ = plan.horizon_ns > 0 ? plan.horizon_ns : kDefaultHorizon;
  calls_ = {};
  pending_.Clear();
  besides_statistics_ = 0;
  shared_.now_ns.store(0, std::memory_order_relaxed);
}

void Timeline::MoveTo(Nanos until_ns) {
  CheckInvariant(until_ns >= now_ns_, "virtual time went backwards");
  now_ns_ = until_ns;
  shared_.now_ns.store(now_ns_, std::memory_order_relaxed);
  for (; NextWake() <= now_ns_; wakes_.erase(wakes_.begin())) wakes_.front().second->Wake(POLLIN);
}

void Timeline::WakeAt(Nanos at_ns, VirtualFile& file) {
  std::erase_if(wakes_, [&file](const auto& wake) { return wake.second == &file; });
  if (at_ns <= now_ns_) return file.Wake(POLLIN);
  if (at_ns == kForever) return;
  const auto later =
      std::ranges::upper_bound(wakes_, at_ns, {}, [](auto wake) { return wake.first; });
  wakes_.emplace(later, at_ns, &file);
}

void Timeline::AdvanceTo(Nanos until_ns) {
  if (until_ns <= now_ns_) return;
  MoveTo(until_ns);
  calls_ = {};
}

void Timeline::AdvanceByWorkTo(Nanos until_ns) {
  worked_ns_ += until_ns - now_ns_;
  MoveTo(until_ns);
}

// Each reading first moves virtual time by this step. Events that become due on the way happen at
// their own instants, and a task whose deadline comes gets the turn. So a timer that waits until
// now > expiry fires, and two readings differ.
//
// A busy wait on the clock would need far too many readings. So the step grows while no event
// happens. It depends only on counts of calls, which are the same in each run:
// - After 1,000 calls without an event, each 100 more double the step, up to one second. A busy
//   wait of ten milliseconds takes some 2,700 calls and ends at most a hundredth late, and one of
//   an hour takes 7,500. An endless busy wait is a livelock after kIdleCallsMax calls. libqb's main
//   loop sleeps for whole milliseconds, and waits busily for the rest.
// - A client that makes requests without ever waiting always has events. For it the step grows with
//   the number of calls since time last moved by a wait: after n * 10,000 calls it is n * n + 1
//   times as long.
Nanos Timeline::ReadingStep() const {
  constexpr uint64_t kExactCalls = 1'000;
  constexpr uint64_t kReadingsOfADoubling = 100;
  constexpr uint64_t kBusyCalls = 10'000;
  constexpr Nanos kLongestJump = kSecond;
  if (now_ns_ > kForever - std::max(reading_ns_, kLongestJump)) return 0;  // time would overflow
  if (keeps_step_) return reading_ns_;
  const uint64_t busy = calls_.still / kBusyCalls;
  auto step = static_cast<uint64_t>(reading_ns_) * (busy * busy + 1);
  if (calls_.idle > kExactCalls && step < kLongestJump) {
    const uint64_t doublings = (calls_.idle - kExactCalls) / kReadingsOfADoubling;
    // This cannot overflow: `step` is below 2^30, and is shifted by at most 30 bits.
    step <<= std::min<uint64_t>(doublings, 30);
  }
  return std::clamp<Nanos>(static_cast<Nanos>(step), reading_ns_, kLongestJump);
}

void Timeline::PopAndRunDueEvents() {
  while (const auto event = pending_.PopDue(now_ns_)) {
    if (static_cast<TimelineEventKind>(event->kind) != TimelineEventKind::kStats)
      --besides_statistics_;
    if (!run_.RunEvent(*event)) continue;
    last_event_ns_ = std::max(last_event_ns_, now_ns_);
    Progress();
  }
}

}  // namespace host
}  // namespace cmapsim
