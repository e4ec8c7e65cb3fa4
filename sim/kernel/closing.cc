#include "sim/kernel/closing.h"

#include <utility>

#include "sim/kernel/scheduler.h"

namespace cmapsim {
inline namespace kernel {
namespace {

// The service may need some time to tell its keys.
constexpr Nanos kGrace = 10 * kSecond;

// The thread whose wait explains the end: the program's first, unless it waits for a child.
int Explains(int noticed) {
  int found = -1;
  for (const Thread& thread : UsedThreads()) {
    if (!thread.of_program || thread.state == State::kFree) continue;
    const Thread* const before = found < 0 ? nullptr : &UsedThreads()[static_cast<size_t>(found)];
    if (before == nullptr || (before->awaits == kChild && !before->stopped) ||
        (thread.number == TheWorld().program && thread.awaits != kChild)) {
      found = static_cast<int>(&thread - UsedThreads().data());
    }
  }
  return found < 0 ? noticed : found;
}

}  // namespace

void BeginClosing(WorldEnd end, int thread) {
  World& world = TheWorld();
  if (world.closing != WorldEnd::kNone || !world.has_program) EndWorld(end, thread);
  world.closing = end;
  world.closed_at = world.now;
  world.detail = end == WorldEnd::kCalls ? thread : Explains(thread);
  const Thread& explains = world.threads[static_cast<size_t>(world.detail)];
  world.waiting_call = explains.call;
  world.stopping_signal = explains.stopped ? explains.stop_signal : 0;
  world.until = world.now - world.program_start + kGrace;
  for (Thread& each : UsedThreads()) {
    if (!each.of_program) continue;
    if (std::exchange(each.stopped, true)) each.exit_handler = 0;
  }
}

bool IsClosing() { return TheWorld().closing != WorldEnd::kNone && !TheWorld().closed; }

int NextToClose() {
  World& world = TheWorld();
  const auto can_speak = [](const Thread& thread) {
    return thread.of_program && thread.state == State::kWaits && thread.exit_handler != 0;
  };
  for (Thread& thread : UsedThreads()) thread.stopped = thread.stopped || thread.of_program;
  Thread* next = &world.threads[static_cast<size_t>(world.detail)];
  for (Thread& thread : UsedThreads()) {
    if (!can_speak(*next)) next = &thread;
  }
  if (can_speak(*next)) {
    for (Thread& thread : UsedThreads()) {
      if (thread.pid == next->pid && &thread != next) thread.exit_handler = 0;
    }
  } else {
    world.closed = true;
    next = world.threads.data();
  }
  next->stopped = false;
  next->closes = true;
  return static_cast<int>(next - world.threads.data());
}

}  // namespace kernel
}  // namespace cmapsim
