// Every wait of client code, and which task runs next.
//
//   waits.Until(deadline_ns, [&] { return !queue.empty(); }, "read");
//   waits.Park(mutex, kForever, "pthread_mutex_lock");       // until another task calls Unpark
//
// Nothing sleeps. A task that waits gives its turn to the first task that can run. If there is
// none, virtual time moves to the next event or deadline. If there is none of those either, the run
// ends as a deadlock.
#pragma once

#include <csignal>
#include <cstdint>
#include <utility>

#include "sim/host/machine/host_lines.h"
#include "sim/host/machine/timeline.h"
#include "sim/host/tasks/signal_delivery.h"
#include "sim/host/tasks/tasks.h"
#include "sim/injection/turns.h"

namespace cmapsim {
inline namespace host {

class Waits {
 public:
  Waits(HostRun& run, Timeline& time, Tasks& tasks, SignalDelivery& signals, HostLines& lines);

  void BeginRun(const Plan& plan) {
    turns_.BeginRun(plan);
    parked_ = nullptr;
  }

  // Waits until `ready()` is true, `deadline_ns` has come, or a signal ends the wait. Ends the run
  // if none of these can happen. `what` names the wait in that ending.
  template <typename Ready>
  WakeReason Until(Nanos deadline_ns, Ready ready, const char* what,
                   OnSignal on_signal = OnSignal::kResume, EndedBy ended_by = EndedBy::kAnyone,
                   WaitSubject subject = {}) {
    const bool alone = !tasks_.several();
    if (alone) {  // most waits end here
      time_.RunDueEvents();
      if (ready()) return WakeReason::kReady;
    }
    const auto holds = [](void* condition) -> bool { return (*static_cast<Ready*>(condition))(); };
    return Wait({what, deadline_ns, holds, &ready, on_signal, time_.Expects(deadline_ns), alone,
                 ended_by, subject});
  }
  WakeReason Sleep(Nanos deadline_ns, const char* what, OnSignal on_signal = OnSignal::kResume) {
    return Until(
        deadline_ns, [] { return false; }, what, on_signal);
  }
  // Blocks `mask` during a wait, in place of the task's own mask (ppoll(2) and similar calls). Null
  // keeps the task's own.
  template <typename Wait>
  auto WithMask(const sigset_t* mask, Wait wait) -> decltype(wait()) {
    if (mask == nullptr) return wait();
    ClientThread& me = tasks_.current();
    const uint64_t before = me.blocked_signals;
    me.blocked_signals = MaskOf(*mask);
    const auto result = wait();
    me.blocked_signals = before;
    return result;
  }

  // Waits until another task unparks this object. Locks and conditions are built on this.
  WakeReason Park(const void* object, Nanos deadline_ns, const char* what,
                  OnSignal on_signal = OnSignal::kResume, EndedBy ended_by = EndedBy::kThread,
                  WaitSubject subject = {});
  // Without `all` it wakes one task, and returns whether there was one.
  bool Unpark(const void* object, bool all) {
    for (Parked* at = parked_; at != nullptr; at = at->next) {
      if (at->object == object && !std::exchange(at->woken, true) && !all) return true;
    }
    return false;
  }
  // Whether a task is parked at this object. One that is woken stays there until its next turn.
  [[nodiscard]] bool HasParked(const void* object, bool is_woken) const;
  // Call this at a cancellation point. If it returns true, the thread exits at the end of its call.
  [[nodiscard]] bool AcceptPendingCancellation();
  // Waits until no other task can run.
  void AwaitRest(const char* what);

  // Gives another task a turn.
  void Yield();
  // Call this before the interposed call of this number, if there are several tasks. If the plan's
  // schedule changes the turn here, the next task makes the call of this number.
  void TakeTurns(int64_t call);

  // The running task works until `to_ns`, or until a task's wait ends or an event happens: no task
  // oversleeps because another one works.
  void Work(Nanos to_ns);

 private:
  struct Parked {  // on the stack of the parked task
    const void* object;
    bool woken;
    Parked* next;
  };

  WakeReason Wait(TaskWait waiting);
  [[nodiscard]] bool CanRun(const ClientThread& task) const;
  [[nodiscard]] Nanos NextDeadline() const;
  [[nodiscard]] ClientThread& NextTask();
  void LetTimePass();
  void EndAsStuck(EndingKind kind);
  void SwitchTo(ClientThread& next, int64_t at);
  ClientThread& Finish(ClientThread& me);

  HostRun& run_;
  Timeline& time_;
  Tasks& tasks_;
  SignalDelivery& signals_;
  HostLines& lines_;
  Turns turns_;
  Parked* parked_ = nullptr;
};

}  // namespace host
}  // namespace cmapsim
