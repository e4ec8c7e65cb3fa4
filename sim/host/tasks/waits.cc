#include "sim/host/tasks/waits.h"

#include <algorithm>
#include <cstdio>
#include <utility>

#include "sim/injection/call_lines.h"
#include "sim/injection/caller.h"

namespace cmapsim {
inline namespace host {
namespace {

bool AllowsCancellation() {
  int state = 0;
  pthread_setcancelstate(PTHREAD_CANCEL_DISABLE, &state);
  pthread_setcancelstate(state, nullptr);
  return state == PTHREAD_CANCEL_ENABLE;
}

}  // namespace

Waits::Waits(HostRun& run, Timeline& time, Tasks& tasks, SignalDelivery& signals, HostLines& lines)
    : run_(run), time_(time), tasks_(tasks), signals_(signals), lines_(lines) {
  tasks_.OnFinish([this](ClientThread& me) -> ClientThread& { return Finish(me); });
}

WakeReason Waits::Wait(TaskWait waiting) {
  ClientThread& me = tasks_.current();
  waiting.may_be_cancelled =
      me.number != 0 && waiting.on_signal != OnSignal::kResume && AllowsCancellation();
  if (me.raises_in_libcmap != 0 && waiting.deadline_ns > time_.Now() &&
      !waiting.holds(waiting.condition)) {
    signals_.RaiseFor(me, std::exchange(me.raises_in_libcmap, 0));
  }
  // A poll that does not wait needs no switch of tasks. LetTimePass still ends the run as stalled
  // if the only task polls for ever.
  if (waiting.alone && !tasks_.several() && waiting.deadline_ns <= time_.Now() &&
      !signals_.IsDue(me)) {
    me.waiting = &waiting;
    LetTimePass();
    me.waiting = nullptr;
    return WakeReason::kTimeout;
  }
  for (;;) {
    me.waiting = &waiting;
    SwitchTo(NextTask(), 0);
    me.waiting = nullptr;
    // A wakeup wins over a cancellation. Otherwise a cancelled thread would consume a
    // pthread_cond_signal that another waiter needs.
    const bool holds = waiting.holds(waiting.condition);
    const bool was_woken = holds && waiting.on_signal == OnSignal::kCancelOnly;
    if (waiting.may_be_cancelled && !was_woken && AcceptPendingCancellation())
      return WakeReason::kInterrupted;
    if (holds) return WakeReason::kReady;
    if (signals_.IsDue(me)) {
      const auto outer = std::exchange(me.interrupted, {&waiting, __builtin_return_address(0)});
      const bool ends = signals_.Deliver(waiting.on_signal);
      me.interrupted = outer;
      if (ends) return WakeReason::kInterrupted;
    } else if (waiting.deadline_ns <= time_.Now()) {
      return WakeReason::kTimeout;
    }
  }
}

bool Waits::AcceptPendingCancellation() {
  ClientThread& me = tasks_.current();
  if (!me.is_cancelled || !AllowsCancellation()) return false;
  me.is_cancelled = false;
  me.exits_at_return = true;
  return true;
}

bool Waits::CanRun(const ClientThread& task) const {
  if (task.finished) return false;
  const TaskWait* const waiting = task.waiting;
  if (waiting == nullptr) return true;
  tasks_.SetPolledTask(&task);
  const bool holds = waiting->holds(waiting->condition);
  tasks_.SetPolledTask(nullptr);
  return holds || waiting->deadline_ns <= time_.Now() || signals_.IsDue(task) ||
         (task.is_cancelled && waiting->may_be_cancelled);
}

void Waits::AwaitRest(const char* what) {
  const auto rests = [this, me = &tasks_.current()] {
    return std::ranges::none_of(
        tasks_.all(), [&](const auto& task) { return task.get() != me && CanRun(*task); });
  };
  Until(kForever, rests, what);
}

// Lets time pass until a task can run.
ClientThread& Waits::NextTask() {
  // Updates of tracked statistics never stop. If an hour of updates has woken no task, later
  // updates will not either, so end the run as a deadlock.
  constexpr int kMostUpdates = 2400;
  for (int updates = 0;;) {
    time_.RunDueEvents();
    for (const auto& task : tasks_.all()) {
      if (CanRun(*task)) return *task;
    }
    if (time_.has_only_statistics() && NextDeadline() == kForever && ++updates > kMostUpdates)
      EndAsStuck(EndingKind::kDeadlock);
    LetTimePass();
  }
}

// Call this when all tasks wait. Moves time to the next event or deadline.
void Waits::LetTimePass() {
  Nanos until_ns = std::min(time_.NextEvent(), time_.NextWake());
  bool planned = false;
  for (const auto& task : tasks_.all()) {
    if (task->finished) continue;
    until_ns = std::min(until_ns, task->waiting->deadline_ns);
    planned = planned || task->waiting->planned;
  }
  if (until_ns == kForever) EndAsStuck(EndingKind::kDeadlock);
  if (!planned && time_.IsStalledUntil(until_ns)) EndAsStuck(EndingKind::kStall);
  time_.AdvanceTo(until_ns);
}

// Ends the run with the detail "poll", or "task 0: poll; task 1: pthread_mutex_lock".
void Waits::EndAsStuck(EndingKind kind) {
  char text[2048];  // End runs no destructors, so no object may own memory
  size_t size = 0;
  for (const auto& task : tasks_.all()) {
    if (task->finished || size >= sizeof text) continue;
    const char* const what = task->waiting->what;
    if (task->waiting->alone && !tasks_.several()) run_.End(kind, what);
    size += static_cast<size_t>(std::snprintf(text + size, sizeof text - size, "%stask %d: %s",
                                              size > 0 ? "; " : "", task->number, what));
  }
  run_.End(kind, {text, std::min(size, sizeof text - 1)});
}

// Turns ----------------------------------------------------------------------------------------

void Waits::SwitchTo(ClientThread& next, int64_t at) {
  ClientThread& me = tasks_.current();
  if (&next == &me) return;
  TraceSwitch(lines_.Line("switch"), me.number, next.number, at);
  tasks_.SwitchTo(next);
}

void Waits::TakeTurns(int64_t call) {
  // After this many calls without an event, another task gets the turn. Otherwise a task
  // that spins until another task acts would spin for ever.
  constexpr uint64_t kIdleCallsOfATurn = 1000;
  if (time_.calls().idle % kIdleCallsOfATurn == kIdleCallsOfATurn - 1) Yield();
  if (!turns_.armed() || tasks_.current().keeps_turn) return;
  const auto turn = turns_.Before(call);
  if (!turn) return;
  time_.RunDueEvents();
  ClientThread& me = tasks_.current();
  ClientThread* next = nullptr;
  if (turn->task >= 0) {
    next = tasks_.Find(turn->task);
    if (next != nullptr && !CanRun(*next)) next = nullptr;
  } else {
    uint64_t count = 0;
    for (const auto& task : tasks_.all()) count += task.get() != &me && CanRun(*task) ? 1 : 0;
    uint64_t left = count == 0 ? 0 : turn->random_number % count;
    for (const auto& task : tasks_.all()) {
      if (task.get() == &me || !CanRun(*task)) continue;
      next = task.get();
      if (left-- == 0) break;
    }
  }
  if (next != nullptr) SwitchTo(*next, call);
}

// Gives the turn to the task with the next higher number, and after the last one to the first. So
// every task gets a turn.
void Waits::Yield() {
  if (!tasks_.several()) return;
  time_.RunDueEvents();
  const int mine = tasks_.current().number;
  ClientThread* next = nullptr;
  for (const auto& task : tasks_.all()) {
    if (task->number == mine || !CanRun(*task)) continue;
    if (next == nullptr) next = task.get();
    if (task->number > mine) {
      next = task.get();
      break;
    }
  }
  if (next != nullptr) SwitchTo(*next, 0);
}

// Called at the end of a task's last turn. Returns the task that runs next.
ClientThread& Waits::Finish(ClientThread& me) {
  SetClient(Caller::kHarness);
  tasks_.RunDestructors();
  me.waiting = nullptr;
  tasks_.NoteFinished(me);
  time_.Progress();
  ClientThread& next = NextTask();
  TraceSwitch(lines_.Line("switch"), me.number, next.number, 0);
  return next;
}

// Work -----------------------------------------------------------------------------------------

Nanos Waits::NextDeadline() const {
  Nanos next_ns = time_.NextWake();
  for (const auto& task : tasks_.all()) {
    if (task->finished || task->waiting == nullptr) continue;
    const Nanos deadline_ns = task->waiting->deadline_ns;
    if (deadline_ns > time_.Now()) next_ns = std::min(next_ns, deadline_ns);
  }
  return next_ns;
}

void Waits::Work(Nanos to_ns) {
  const Nanos deadline_ns = tasks_.several() ? NextDeadline() : kForever;
  const Nanos event_ns = std::max(time_.NextEvent(), time_.Now());
  to_ns = std::min({to_ns, deadline_ns, event_ns});
  time_.AdvanceByWorkTo(to_ns);
  if (to_ns == event_ns) {
    time_.RunDueEvents();
    time_.calls().still = 0;
  }
  if ((to_ns == event_ns || to_ns == deadline_ns) && !tasks_.current().keeps_turn) Yield();
}

// Parking --------------------------------------------------------------------------------------

WakeReason Waits::Park(const void* object, Nanos deadline_ns, const char* what, OnSignal on_signal,
                       EndedBy ended_by, WaitSubject subject) {
  Parked parked{object, false, nullptr};
  Parked** end = &parked_;
  while (*end != nullptr) end = &(*end)->next;
  *end = &parked;

  const WakeReason woken = Until(
      deadline_ns, [&] { return parked.woken; }, what, on_signal, ended_by, subject);

  Parked** at = &parked_;
  while (*at != nullptr && *at != &parked) at = &(*at)->next;
  if (*at != nullptr) *at = parked.next;
  return woken;
}

bool Waits::HasParked(const void* object, bool is_woken) const {
  for (const Parked* at = parked_; at != nullptr; at = at->next) {
    if (at->object == object && at->woken == is_woken) return true;
  }
  return false;
}

}  // namespace host
}  // namespace cmapsim
