#include "testing/fuzz/findings/deadlocks.h"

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

using Threads = std::vector<const ClientThread*>;

// Whether the task waits for a thread that has ended, or that is among `stuck`.
bool WaitsForOneOf(const Threads& stuck, const ClientThread& task, const Threads& living) {
  const auto is_stuck_or_gone = [&](pid_t owner) {
    const auto is_owner = [owner](const auto* each) { return RealNumberOf(*each) == owner; };
    return std::ranges::any_of(stuck, is_owner) || std::ranges::none_of(living, is_owner);
  };
  if (task.joining != nullptr) return std::ranges::count(stuck, task.joining) > 0;
  if (task.locking != nullptr) return is_stuck_or_gone(task.locking->__data.__owner);
  if (const auto* const wait = task.AwaitedSubject<ReadWriteLockWait>()) {
    if (const pid_t writer = wait->lock->__data.__cur_writer) return is_stuck_or_gone(writer);
    // Without an owner, a reader waits only if the lock prefers a waiting writer.
    return std::ranges::any_of(stuck, [wait](const auto* each) {
      return wait->writes ? std::ranges::count(each->read_locks, wait->lock) > 0
                          : each->WaitsToWrite(wait->lock);
    });
  }
  // Any thread can release a file lock, so only the task's own locks count. An alarm is the usual
  // way to limit this wait.
  const auto* const lock = task.AwaitedSubject<const FileLock*>();
  return lock != nullptr && !g_host->has_alarm() && g_host->file_locks().HasConflictInTask(**lock);
}

// The threads that wait in a circle of locks and joins, for such a circle, or for an ended owner.
Threads DeadlockedThreads(const Threads& living) {
  Threads stuck = living;
  std::erase_if(stuck, [](const auto* task) { return !WaitsForThreads(*task); });
  for (Threads before; before != stuck;) {
    before = stuck;
    std::erase_if(stuck, [&](const auto* task) { return !WaitsForOneOf(before, *task, living); });
  }
  return stuck;
}

Threads LivingThreads(VirtualHost& host) {
  Threads living;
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
  const Threads living = LivingThreads(host);
  std::string text;
  for (const ClientThread* const task :
       AreAllStillWaiting(host) ? living : DeadlockedThreads(living)) {
    text += (text.empty() ? "task " : "; task ") + std::to_string(task->number) + ": " +
            task->waiting->what;
  }
  return text;
}

}  // namespace fuzz
}  // namespace cmapsim
