// Which threads can run at an instant, and when the others will. It makes no system call, so tests
// need no process.
//
//   const RunQueue queue(UsedThreads(), TheScheduler().waits, TheNodes().all, TheClock().now);
//   queue.CanRun(thread);  queue.FirstDue().at;
#pragma once

#include <algorithm>
#include <span>
#include <string_view>

#include "sim/world/kernel/shared/memory.h"

namespace cmapsim {
inline namespace kernel {

// A view of the table of threads at the instant `now`, which finds the thread to run next.
class RunQueue {
 public:
  RunQueue(std::span<const Thread> threads, WaitIndex& waits, std::span<const Machine> nodes,
           Nanos now)
      : threads_(threads), waits_(waits), nodes_(nodes), now_(now) {}

  // Whether its process is stopped, or its node frozen.
  [[nodiscard]] bool IsHeld(const Thread& thread) const {
    return thread.stopped || FrozenUntil(thread) > now_;
  }

  // A deadline that has come does not count here: FirstDue finds that thread when no other can run.
  [[nodiscard]] bool CanRun(const Thread& thread) const {
    const bool wants =
        thread.state == State::kReady || (thread.state == State::kWaits && thread.needs_poll);
    return wants && !IsHeld(thread);
  }

  // The next thread that can run, round robin; `from` itself is the last. -1: there is none.
  [[nodiscard]] int NextAfter(int from) const {
    const auto can_run = [this](int index) { return CanRun(At(index)); };
    const int later = waits_.FindNotWaiting(from + 1, top(), can_run);
    return later >= 0 ? later : waits_.FindNotWaiting(0, from + 1, can_run);
  }

  struct Due {
    int thread = -1;
    Nanos at = kNever;  // kNever: no thread can run unless others do something
  };
  // The thread that can run first. Of several it is the one with the lowest index.
  [[nodiscard]] Due FirstDue() const {
    Due first;
    waits_.ForEachDueBefore(first.at, top(), [&](int index) {
      if (const Nanos at = DueOf(At(index)); at < first.at) first = {index, at};
    });
    return first;
  }

  // Returns which invariant a switch to this thread would break, or nothing. `last_switch` is the
  // instant of the switch before.
  [[nodiscard]] std::string_view InvariantBrokenBySwitch(int to, Nanos last_switch) const {
    if (now_ < last_switch) return "time went backwards";
    const State state = At(to).state;
    if (state != State::kReady && state != State::kWaits) return "the next thread is not runnable";
    const auto runs = [this](int index) { return At(index).state == State::kRuns; };
    return waits_.FindNotWaiting(0, top(), runs) >= 0 ? "two threads would run at the same time"
                                                      : "";
  }

 private:
  [[nodiscard]] int top() const { return static_cast<int>(threads_.size()); }
  [[nodiscard]] const Thread& At(int index) const { return threads_[static_cast<size_t>(index)]; }

  [[nodiscard]] Nanos FrozenUntil(const Thread& thread) const {
    return nodes_[static_cast<size_t>(thread.node)].frozen_until;
  }

  [[nodiscard]] Nanos DueOf(const Thread& thread) const {
    if (thread.stopped || (thread.state != State::kWaits && thread.state != State::kReady))
      return kNever;
    const bool ready = thread.state == State::kReady || thread.needs_poll;
    return std::max(ready ? 0 : thread.deadline, FrozenUntil(thread));
  }

  std::span<const Thread> threads_;
  WaitIndex& waits_;
  std::span<const Machine> nodes_;
  Nanos now_;
};

}  // namespace kernel
}  // namespace cmapsim
