#include "sim/world/stuck/stuck_watch.h"

#include <dlfcn.h>
#include <fcntl.h>
#include <pthread.h>
#include <unistd.h>

#include <algorithm>
#include <optional>
#include <span>

#include "sim/core/process/proc.h"
#include "sim/plan/host_calls.h"
#include "sim/world/kernel/shared/memory.h"
#include "sim/world/read_result.h"

namespace cmapsim {
inline namespace world {
namespace {

std::span<const Thread> ThreadsOf(const WorldMemory& world) {
  return std::span(world.scheduler.threads).first(static_cast<size_t>(world.scheduler.top));
}

// The threads of the first process have the numbers that they have in traces and schedules.
std::string NameOf(const Thread& thread, const WorldMemory& world) {
  const bool is_main = thread.number == thread.process;
  if (thread.process == world.init.program && (is_main || thread.task != 0))
    return "thread " + std::to_string(thread.task);
  return (is_main ? "" : "thread " + std::to_string(thread.number) + " of ") + "process " +
         std::to_string(thread.process) + " (" + thread.program.data() + ")";
}

// The number of the thread that holds the mutex. glibc's futex is the first word of a mutex.
std::optional<int> OwnerOfMutex(pid_t pid, uint64_t futex) {
  pthread_mutex_t mutex;
  const int memory = open((ProcOf(pid) + "/mem").c_str(), O_RDONLY | O_CLOEXEC);
  const ssize_t size = pread(memory, &mutex, sizeof mutex, static_cast<off_t>(futex));
  close(memory);
  return size > 0 && mutex.__data.__owner > 0 ? std::optional(mutex.__data.__owner) : std::nullopt;
}

std::string TitleOf(const Thread& thread, const WorldMemory& world, pid_t pid) {
  const std::string name = NameOf(thread, world);
  if (thread.stopped) return name + " is stopped by " + SignalName(thread.stop_signal);
  // A preempted thread is in State::kWaits too.
  const bool waits = thread.state == State::kWaits && thread.awaits != kNothing;
  if (!waits) return TitleOfRunning(name, thread.state == State::kRuns);
  const std::string call = NameOfCallOf(thread);
  if ((thread.awaits & kFutex) == 0) return TitleOfWaiting(name, call);
  const auto owner =
      call.starts_with("pthread_mutex_") ? OwnerOfMutex(pid, thread.futex) : std::nullopt;
  for (const Thread& other : ThreadsOf(world)) {
    if (other.state == State::kFree) continue;
    if (other.number == owner) return TitleOfLocking(name, call, NameOf(other, world));
    if (other.pid == thread.pid && other.clear_tid == thread.futex)
      return TitleOfJoining(name, call, NameOf(other, world));
  }
  return owner ? TitleOfLocking(name, call, {}) : TitleOfWaiting(name, call);
}

}  // namespace

std::vector<StuckThread> StuckThreadsAt(const WorldStop& stop) {
  std::vector<StuckThread> threads;
  for (const StoppedThread& one : stop.Threads()) {
    if (!one.of_program) continue;
    StuckThread& stuck = threads.emplace_back();
    if (const auto view = stop.View(one)) {
      stuck = {{}, view->pid, view->program, view->kernel, view->preload, view->threads[0].values};
    }
    const Thread& thread = ThreadsOf(stop.memory())[static_cast<size_t>(one.index)];
    stuck.title = TitleOf(thread, stop.memory(), stuck.pid);
  }
  return threads;
}

bool IsIdleAt(const WorldStop& stop) {
  const auto runs = [](const Thread& one) { return one.of_program && one.state == State::kRuns; };
  return std::ranges::none_of(ThreadsOf(stop.memory()), runs) &&
         std::ranges::any_of(ThreadsOf(stop.memory()), &IsIdle);
}

StopRequest StuckWatch::Request() {
  lines_.clear();
  StopRequest request;
  request.Add(StopReason::kEnd);
  return request;
}

void StuckWatch::OnStop(WorldStop& stop) {
  std::vector<StuckThread> threads = StuckThreadsAt(stop);
  Dl_info library = {};
  dladdr(reinterpret_cast<const void*>(&StuckThreadsAt), &library);
  for (StuckThread& thread : threads) {
    if (thread.pid != threads.front().pid) continue;
    thread.preload = library.dli_fname;  // the adopted process is a copy of this one
    if (&thread == threads.data()) thread.stack_end = reinterpret_cast<uint64_t>(this);
  }
  lines_ = LinesFromStackPrinter(printer_, threads);
}

}  // namespace world
}  // namespace cmapsim
