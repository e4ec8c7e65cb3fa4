#include "testing/fuzz/program/deadlocks.h"

#include <execinfo.h>

#include <algorithm>
#include <array>
#include <vector>

#include "sim/host/calls/harmless_calls.h"
#include "testing/fuzz/memory/snapshot.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

constinit size_t g_marked_threads = 0;

bool WaitsForThreads(const ClientThread& task) {
  const TaskWait* const wait = task.waiting;
  if (wait == nullptr || wait->deadline_ns != kForever || wait->holds(wait->condition) ||
      (task.is_cancelled && wait->may_be_cancelled))
    return false;
  if (wait->ended_by != EndedBy::kProgramOrFork) return wait->ended_by != EndedBy::kAnyone;
  // A real child might have written to the file, even if the idle one has exited by now.
  return g_host->pretended().count(Pretence::kContinuedAsParent) == 0 &&
         !g_host->processes().HasLivingFork();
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
  g_marked_threads = LivingThreads(host).size();
  for (const ClientThread* const task : LivingThreads(host)) {
    if (WaitsForThreads(*task)) task->waiting->is_marked = true;
  }
  return AreAllStillWaiting(host);
}

bool AreAllStillWaiting(VirtualHost& host) {
  if (host.has_alarm() || MayAwaitPostOfChild(host) ||
      LivingThreads(host).size() != g_marked_threads)
    return false;
  return std::ranges::all_of(LivingThreads(host), [](auto* task) {
    return WaitsForThreads(*task) && task->waiting->is_marked;
  });
}

bool MayHandlerEndWait(VirtualHost& host) {
  return std::ranges::any_of(LivingThreads(host), [](auto* task) {
    return task->waiting == nullptr || task->waiting->ended_by != EndedBy::kThread;
  });
}

// A handler may have left the wait by longjmp(3), so check that its frame is still on the stack.
void RestoreInterruptedWait(VirtualHost& host) {
  ClientThread& me = host.tasks().current();
  if (me.waiting != nullptr || me.interrupted.wait == nullptr) return;
  std::array<void*, 256> frames = {};
  backtrace(frames.data(), frames.size());
  if (std::ranges::count(frames, me.interrupted.return_address) > 0)
    me.waiting = me.interrupted.wait;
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
