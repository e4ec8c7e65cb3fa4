#include "testing/fuzz/program/deadlocks.h"

#include <algorithm>

#include "sim/host/calls/harmless_calls.h"
#include "testing/fuzz/snapshot.h"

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
bool IsInDeadlock(const ClientThread* task, const std::vector<const ClientThread*>& living) {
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

std::vector<const ClientThread*> LivingThreads(VirtualHost& host) {
  std::vector<const ClientThread*> living;
  for (const auto& task : host.tasks().all()) {
    if (!task->finished) living.push_back(task.get());
  }
  return living;
}

}  // namespace

bool MayAwaitPostOfChild(VirtualHost& host) {
  if (host.pretended().count(Pretence::kContinuedAsParent) == 0) return false;
  for (const ClientThread* const task : LivingThreads(host)) {
    for (const auto& [begin, size] : host.client_mappings()) {
      if (LiesIn(task->awaited, Memory(begin, size))) return true;
    }
  }
  return false;
}

bool MarkWaits(VirtualHost& host) {
  for (const ClientThread* const task : LivingThreads(host)) {
    if (WaitsForThreads(*task)) task->waiting->is_marked = true;
  }
  return AreAllStillWaiting(host);
}

bool AreAllStillWaiting(VirtualHost& host) {
  if (host.has_alarm() || MayAwaitPostOfChild(host)) return false;
  return std::ranges::all_of(LivingThreads(host), [](auto* task) {
    return WaitsForThreads(*task) && task->waiting->is_marked;
  });
}

std::string FindDeadlock(VirtualHost& host) {
  const std::vector<const ClientThread*> living = LivingThreads(host);
  const bool all_wait = AreAllStillWaiting(host);
  std::string text;
  for (const ClientThread* const task : living) {
    if (all_wait || IsInDeadlock(task, living))
      text += (text.empty() ? "task " : "; task ") + std::to_string(task->number) + ": " +
              task->waiting->what;
  }
  return text;
}

}  // namespace fuzz
}  // namespace cmapsim
