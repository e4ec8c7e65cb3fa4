#include "sim/world/kernel/closing.h"

#include <utility>

#include "sim/world/kernel/scheduler.h"
#include "sim/world/kernel/stops.h"

namespace cmapsim {
inline namespace kernel {
namespace {

// The thread whose wait explains the end: the program's first, unless it waits for a child.
int ThreadThatExplainsEnd(int noticed) {
  int found = -1;
  for (const Thread& thread : UsedThreads()) {
    if (!thread.of_program || thread.state == State::kFree) continue;
    const Thread* const before = found < 0 ? nullptr : &UsedThreads()[static_cast<size_t>(found)];
    if (before == nullptr || (before->awaits == kChild && !before->stopped) ||
        (thread.number == TheInit().program && thread.awaits != kChild)) {
      found = static_cast<int>(&thread - UsedThreads().data());
    }
  }
  return found < 0 ? noticed : found;
}

}  // namespace

void BeginClosing(WorldEnd end, int thread) {
  const bool is_busy = end == WorldEnd::kCalls || end == WorldEnd::kProcessor;
  const int subject = is_busy ? thread : ThreadThatExplainsEnd(thread);
  StopAtEnd(subject);
  const Nanos grace = TheScheduler().policy.grace_ns;
  if (TheEnd().closing != WorldEnd::kNone || grace == 0) EndWorld(end, thread);
  TheEnd().closing = end;
  TheEnd().closed_at = TheClock().now;
  TheEnd().detail = subject;
  const Thread& explains = ThreadAt(TheEnd().detail);
  TheEnd().waiting_call = explains.call;
  TheEnd().stopping_signal = explains.stopped ? explains.stop_signal : 0;
  TheScheduler().until = TheClock().now - TheInit().program_start + grace;
  for (Thread& each : UsedThreads()) {
    if (!each.of_program) continue;
    if (std::exchange(each.stopped, true)) each.exit_handler = 0;
  }
}

bool IsClosing() { return TheEnd().closing != WorldEnd::kNone && !TheEnd().closed; }

int NextToClose() {
  const auto can_speak = [](const Thread& thread) {
    return thread.of_program && thread.state == State::kWaits && thread.exit_handler != 0;
  };
  for (Thread& thread : UsedThreads()) thread.stopped = thread.stopped || thread.of_program;
  Thread* next = &ThreadAt(TheEnd().detail);
  for (Thread& thread : UsedThreads()) {
    if (!can_speak(*next)) next = &thread;
  }
  if (can_speak(*next)) {
    for (Thread& thread : UsedThreads()) {
      if (thread.pid == next->pid && &thread != next) thread.exit_handler = 0;
    }
  } else {
    TheEnd().closed = true;
    next = TheScheduler().threads.data();
  }
  next->stopped = false;
  next->closes = true;
  return static_cast<int>(next - TheScheduler().threads.data());
}

}  // namespace kernel
}  // namespace cmapsim
