#include "sim/world/init/persistent/persistent_world.h"

#include <signal.h>
#include <unistd.h>

#include <algorithm>
#include <utility>
#include <vector>

#include "sim/world/kernel/shared/memory.h"
#include "sim/world/nesting/nesting.h"

namespace cmapsim {
inline namespace init {
namespace {

// Returns whether work was free before.
bool SetWorkCostsNoTime(bool free) {
  const auto before = std::exchange(TheScheduler().policy, free ? kFreeWorkPolicy : kDaemonPolicy);
  return before.free_clock_reads != 0;
}

bool CanRun(const Thread& thread) {
  const bool woken = thread.needs_poll || thread.deadline <= TheClock().now;
  return !thread.stopped &&
         (thread.state == State::kReady || (thread.state == State::kWaits && woken));
}

void SetSiblingThreadsStopped(bool hold) {
  const Thread& me = RunningThread();
  for (Thread& thread : UsedThreads()) {
    if (&thread != &me && thread.pid == me.pid) thread.stopped = hold;
  }
}

}  // namespace

bool IsInWorld() {
  static const bool inside = cmapsim_is_in_world();
  return inside;
}

ZeroCostCalls::ZeroCostCalls(bool free) {
  if (IsInWorld()) before_ = SetWorkCostsNoTime(free);
}

ZeroCostCalls::~ZeroCostCalls() {
  if (IsInWorld()) SetWorkCostsNoTime(before_);
}

SeparateWakeups::SeparateWakeups(bool aside) {
  if (IsInWorld()) before_ = std::exchange(RunningThread().aside, aside);
}

SeparateWakeups::~SeparateWakeups() {
  if (IsInWorld()) RunningThread().aside = before_;
}

OtherThreadsPaused::OtherThreadsPaused() {
  if (IsInWorld()) SetSiblingThreadsStopped(true);
}

OtherThreadsPaused::~OtherThreadsPaused() {
  if (IsInWorld()) SetSiblingThreadsStopped(false);
}

void LetOthersFinish() {
  const int own = RunningThread().pid;
  const auto has_work = [own](const Thread& thread) { return thread.pid != own && CanRun(thread); };
  if (std::ranges::none_of(UsedThreads(), has_work)) return;
  const OtherThreadsPaused alone;
  syscall(kOwnCall, kLetOthersFinish);
}

void NameNewTask(int task) {
  for (Thread& thread : UsedThreads()) {
    if (thread.state != State::kFree && thread.number == TheProcesses().last_number)
      thread.task = task;
  }
}

int OwnTask() { return RunningThread().task; }

void GiveTurnToTask(int task, uint64_t random_number) {
  std::vector<const Thread*> able;
  for (const Thread& thread : UsedThreads()) {
    const bool meant = thread.pid == RunningThread().pid && (task < 0 || thread.task == task);
    if (meant && CanRun(thread)) able.push_back(&thread);
  }
  if (!able.empty())
    syscall(kOwnCall, kSwitch, able[random_number % able.size()] - UsedThreads().data());
}

bool HasEnded(pid_t process) {
  return std::ranges::none_of(UsedThreads(), [process](const Thread& thread) {
    return thread.state != State::kFree && thread.process == process;
  });
}

GroupWaitState LookAtGroup(pid_t group) {
  GroupWaitState look;
  Nanos due = kNever;
  bool some_stand = false;
  bool some_go_on = false;
  for (const Thread& thread : UsedThreads()) {
    if (thread.state == State::kFree || getpgid(thread.process) != group) continue;
    if (thread.process == group) (thread.stopped ? some_stand : some_go_on) = true;
    if (thread.process == group) look.stop_signal = thread.stop_signal;
    if (thread.stopped) continue;
    const bool waits = thread.state == State::kWaits && !thread.needs_poll;
    const bool goes_on = thread.awaits == kNothing || (thread.awaits & kBusy) != 0;
    look.busy = look.busy || (thread.state == State::kWaits && goes_on);
    due = std::min(due, waits ? thread.deadline : TheClock().now);
    for (const Timer& timer : UsedTimers()) {
      if (timer.pid == thread.pid) due = std::min(due, timer.due);
    }
  }
  look.stopped = some_stand && !some_go_on;
  if (due != kNever) look.left_ns = std::max<Nanos>(due - TheClock().now, 0);
  return look;
}

void HideTime(Nanos duration_ns, pid_t suspended) {
  if (std::exchange(TheClock().suspended, suspended) != suspended) TheClock().suspended_for = 0;
  TheClock().suspended_for += duration_ns;
  const auto threads = UsedThreads();
  const auto found = std::ranges::find(threads, suspended, &Thread::process);
  for (Timer& timer : UsedTimers()) {
    if (found != threads.end() && timer.pid == found->pid && timer.due != kNever)
      timer.due += duration_ns;
  }
}

void JumpTime(Nanos duration_ns) { TheClock().now += duration_ns; }

void SkipTime(Nanos duration_ns, pid_t suspended) {
  JumpTime(duration_ns);
  HideTime(duration_ns, suspended);
}

void BeginAnew(uint64_t seed) {
  TheScheduler().random = seed;
  TheClock().now += (kMillisecond - TheClock().now % kMillisecond) % kMillisecond;
  LetOthersFinish();
}

void OfferStopAtCall() { OfferStop(StopReason::kCall); }

std::string NameOfPreload() { return "/proc/self/fd/" + std::to_string(kPreloadFd); }

void OfferCheckpoint() {
  // A checkpoint needs an idle world: let the other threads finish, and consume a pending SIGCHLD.
  LetOthersFinish();
  sigset_t of_children;
  sigemptyset(&of_children);
  sigaddset(&of_children, SIGCHLD);
  const timespec at_once = {};
  sigtimedwait(&of_children, nullptr, &at_once);
  if (TheCheckpoint().wanted == 0) return;
  CallKernel(kTakeCheckpoint);
}

bool IsWorn() {
  constexpr Nanos kTenYears = 3650 * kDay;
  constexpr uint32_t kMostProcesses = 5'000;  // finding the daemon scans all processes
  return TheClock().now > kTenYears || TheProcesses().named > kMostProcesses;
}

}  // namespace init
}  // namespace cmapsim
