#include "sim/world/kernel/snapshot/gate.h"

#include <algorithm>
#include <utility>

#include "sim/world/kernel/scheduler.h"

namespace cmapsim {
inline namespace kernel {
namespace {

// Turns the clock back while the service starts, so that its uptime and the plan's steps count from
// the program's start. Its calls must not bring the next jump of time closer.
void OpenDeferredGate() {
  SchedulerState& scheduler = TheScheduler();
  const Nanos now = std::exchange(TheClock().now, TheInit().program_start);
  const uint64_t calls = scheduler.calls;
  const uint64_t calls_at_move = std::exchange(scheduler.calls_at_move, calls);
  const bool was_woken = std::ranges::any_of(UsedThreads(), [](const Thread& thread) {
    return thread.state == State::kWaits && thread.needs_poll;
  });
  scheduler.switched_at = TheClock().now;
  scheduler.gate = Gate::kUnlocked;
  Wake(kGate);
  OpenGate();
  if (was_woken) Wake(kData);
  scheduler.calls = calls;
  scheduler.calls_at_move = calls_at_move;
  if (now > TheClock().now) TheClock().now = now;
}

}  // namespace

void LetOthersRunNow() { Wait(kNothing, TheClock().now); }

void AwaitGate() {
  while (TheScheduler().gate == Gate::kShut) Wait(kGate, kNever);
  // Wake up whenever an idle service would: that decides when a busy program's time passes.
  while (TheScheduler().gate == Gate::kDeferred) Wait(kGate | kData, kNever);
}

void PassGate() {
  TheScheduler().gate = Gate::kOpen;
  TheInit().program_start = TheClock().now;
  Wake(kGate);
}

bool UnlockGate() {
  if (TheScheduler().gate != Gate::kShut) return false;
  TheScheduler().gate = Gate::kUnlocked;
  TheScheduler().random = TheScenario().seed;
  Wake(kGate);
  return true;
}

void OpenGate() {
  if (TheScheduler().gate == Gate::kOpen) return;
  if (TheScheduler().gate == Gate::kDeferred) return OpenDeferredGate();
  UnlockGate();
  while (TheScheduler().gate != Gate::kOpen) Wait(kGate, kNever);
  LetOthersRunNow();  // steps without a delay must run before the program
  TheScheduler().calls_at_move = TheScheduler().calls;
}

void DeferGate() {
  if (TheScheduler().gate != Gate::kShut) return OpenGate();
  TheScheduler().gate = Gate::kDeferred;
  TheScheduler().random = TheScenario().seed;
  TheInit().program_start = TheClock().now;
  Wake(kGate);
  LetOthersRunNow();
  TheScheduler().calls_at_move = TheScheduler().calls;
}

}  // namespace kernel
}  // namespace cmapsim
