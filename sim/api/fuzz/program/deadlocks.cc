#include "sim/api/fuzz/program/deadlocks.h"

#include <algorithm>

#include "sim/host/calls/harmless_calls.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

bool WaitsForThreads(const ClientThread& task) {
  if (task.waiting == nullptr || task.waiting->deadline_ns != kForever ||
      task.waiting->holds(task.waiting->condition))
    return false;
  const std::string_view call = task.waiting->what;
  return call.starts_with("pthread_") || call == "futex" || call == "sem_wait";
}

// Whether the owners of mutexes and the joined threads form a circle, or an owner has ended.
bool NeverGoesOn(const ClientThread* task, const std::vector<const ClientThread*>& living) {
  for (size_t steps = 0; steps <= living.size(); ++steps) {
    if (!WaitsForThreads(*task)) return false;
    if (task->joining != nullptr) {
      task = task->joining;
      continue;
    }
    if (task->locking == nullptr) return false;
    const auto owner =
        std::ranges::find(living, task->locking->__data.__owner,
                          [](const ClientThread* each) { return RealNumberOf(*each); });
    if (owner == living.end()) break;
    task = *owner;
  }
  return true;
}

// A handler may post a semaphore, or interrupt that wait. POSIX does not let it signal a condition,
// but programs do. One that has handled SIGTERM and still waits for a condition is stuck.
bool HandlerMayWake(const ClientThread& task, const Signals& signals) {
  const std::string_view call = task.waiting->what;
  const auto on_term = signals.action(SIGTERM).sa_handler;
  return call == "sem_wait" || call == "futex" ||
         (call.starts_with("pthread_cond") && (on_term == SIG_DFL || on_term == SIG_IGN));
}

}  // namespace

std::string FindDeadlock(VirtualHost& host, uint64_t awaited_signals) {
  std::vector<const ClientThread*> living;
  bool may_get_signal = false;
  for (const auto& task : host.tasks().all()) {
    if (task->finished) continue;
    living.push_back(task.get());
    may_get_signal = may_get_signal || (awaited_signals & ~task->blocked_signals) != 0;
  }
  const bool all_wait = !host.has_alarm() && std::ranges::all_of(living, [&](auto* task) {
    return WaitsForThreads(*task) && !(may_get_signal && HandlerMayWake(*task, host.signals()));
  });
  std::string text;
  for (const ClientThread* const task : living) {
    if (all_wait || NeverGoesOn(task, living))
      text += (text.empty() ? "task " : "; task ") + std::to_string(task->number) + ": " +
              task->waiting->what;
  }
  return text;
}

}  // namespace fuzz
}  // namespace cmapsim
