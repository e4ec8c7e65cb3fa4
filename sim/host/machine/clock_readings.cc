// Virtual time moves when a plan's client reads a clock (VirtualHost::PassReading). For programs
// see program_work.cc.
//
//   clock: {reading: 1ns}      a plan's option
//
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
#include <algorithm>

#include "sim/host/machine/virtual_host.h"

namespace cmapsim::inline host {
namespace {

constexpr uint64_t kExactCalls = 1'000;
constexpr uint64_t kReadingsOfADoubling = 100;
constexpr uint64_t kBusyCalls = 10'000;
constexpr Nanos kLongestJump = kSecond;

}  // namespace

Nanos VirtualHost::ReadingStep() const {
  const uint64_t busy = still_calls_ / kBusyCalls;
  auto step = static_cast<uint64_t>(reading_ns_) * (busy * busy + 1);
  if (idle_calls_ > kExactCalls && step < kLongestJump) {
    const uint64_t doublings = (idle_calls_ - kExactCalls) / kReadingsOfADoubling;
    // Both factors are below 2^30.
    step <<= std::min<uint64_t>(doublings, 30);
  }
  return std::clamp<Nanos>(static_cast<Nanos>(step), reading_ns_, kLongestJump);
}

void VirtualHost::MoveByReading() { PassWork(clock_.now_ns + ReadingStep()); }

// Stops at the deadline of each waiting task, so that no task oversleeps because another one works.
void VirtualHost::PassWork(Nanos to_ns) {
  const Nanos from_ns = clock_.now_ns;
  bool wakes = false;
  if (tasks_.several()) {
    for (const auto& task : tasks_.all()) {
      if (task->finished || task->waiting == nullptr) continue;
      const Nanos deadline_ns = task->waiting->deadline_ns;
      if (deadline_ns <= clock_.now_ns || deadline_ns > to_ns) continue;
      to_ns = deadline_ns;
      wakes = true;
    }
  }
  const auto next_ns = scheduler_.NextTime();
  const bool happens = next_ns && *next_ns <= to_ns;
  if (happens) {
    wakes = wakes && *next_ns == to_ns;
    to_ns = std::max(*next_ns, clock_.now_ns);
  }
  MoveTo(to_ns);
  worked_ns_ += to_ns - from_ns;
  if (happens) {
    // A program that never waits gets no nearer to its end because time passes.
    const uint64_t idle_calls = idle_calls_;
    HappenDue();
    program_ == nullptr ? still_calls_ = 0 : idle_calls_ = idle_calls;
  }
  if (happens || wakes) Yield();
}

void VirtualHost::EndAtUntil() {
  if (program_ != nullptr) program_->TimePasses(until_ns_ - clock_.now_ns);
  clock_.now_ns = until_ns_;
  shared_->now_ns.store(clock_.now_ns, std::memory_order_relaxed);
  End(EndingKind::kUntil, {});
}

}  // namespace cmapsim::host
