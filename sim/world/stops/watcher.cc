#include "sim/world/stops/watcher.h"

#include <fcntl.h>
#include <linux/futex.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <algorithm>

#include "sim/core/process/proc.h"
#include "sim/world/kernel/shared/memory.h"
#include "sim/world/kernel/shared/record.h"
#include "sim/world/world_host.h"

namespace cmapsim {
inline namespace world {

namespace {

// A world may have a namespace of processes. The last number is the one in there.
int InnerNumber(const std::string& directory) {
  const std::vector<int64_t> numbers = NumbersIn(FieldOf(directory + "/status", "NSpid:"));
  return numbers.empty() ? 0 : static_cast<int>(numbers.back());
}

// Returns the outer pid if `process` is the world's process `pid`, or else 0. Processes of other
// worlds have the same inner pids, so the file of the shared memory is compared too.
pid_t OuterPidIn(pid_t process, int pid, int tid, int memory_fd) {
  if (InnerNumber(ProcOf(process)) != pid) return 0;
  struct stat own = {};
  fstat(memory_fd, &own);
  const std::string tasks = ProcOf(process) + "/task/";
  // Search all threads: after the main thread has exited, /proc shows the process only under
  // another thread's id. gdb then gets only that thread.
  for (const pid_t outer : NumberedEntriesOf(tasks)) {
    const std::string task = tasks + std::to_string(outer);
    if (const int inner = InnerNumber(task); inner != pid && inner != tid) continue;
    struct stat theirs = {};
    if (stat((task + "/fd/" + std::to_string(kMemoryFd)).c_str(), &theirs) == 0 &&
        theirs.st_ino == own.st_ino && theirs.st_dev == own.st_dev) {
      return outer;
    }
  }
  return 0;
}

// 0: it is not found.
pid_t OuterPid(int pid, int tid, int memory_fd) {
  // Try the process of the previous stop first, because most stops are in the same process.
  thread_local pid_t t_last = 0;
  if (const pid_t outer = OuterPidIn(t_last, pid, tid, memory_fd)) return outer;
  std::vector<int> all = NumberedEntriesOf("/proc");
  // Search backwards, because /proc is sorted by pid, and a world's processes are among the newest.
  std::ranges::reverse(all);
  for (const pid_t process : all) {
    if (const pid_t outer = OuterPidIn(t_last = process, pid, tid, memory_fd)) return outer;
  }
  return 0;
}

}  // namespace

WorldMoment MomentOf(const WorldMemory& memory) {
  return {memory.clock.now - memory.init.program_start, TraceOf(memory)};
}

const StopState& WorldStop::state() const { return memory_.stops; }
StopRequest& WorldStop::request() { return memory_.stops.request; }
int WorldStop::first_process() const { return memory_.init.program; }

WorldMoment WorldStop::moment() const {
  WorldMoment moment = MomentOf(memory_);
  if (reason() == StopReason::kTime) moment.at = std::max(moment.at, state().request.at);
  return moment;
}

StoppedThread WorldStop::ThreadOf(int index) const {
  const Thread& thread = memory_.scheduler.threads.at(static_cast<size_t>(index));
  return {.index = index,
          .process = thread.process,
          .number = thread.number,
          .node = thread.node,
          .program = thread.program.data(),
          .node_name = memory_.nodes.all.at(static_cast<size_t>(thread.node)).name.data(),
          .is_own = thread.runs_init,
          .of_program = thread.of_program,
          .waits_for_child = thread.state == State::kWaits && thread.awaits == kChild,
          .command = thread.command.exists
                         ? std::optional(std::pair(thread.command.source, thread.command.index))
                         : std::nullopt};
}

std::vector<StoppedThread> WorldStop::Threads() const {
  std::vector<StoppedThread> threads;
  for (int i = 0; i < memory_.scheduler.top; ++i) {
    const State state = memory_.scheduler.threads[static_cast<size_t>(i)].state;
    if (state != State::kFree && state != State::kLends) threads.push_back(ThreadOf(i));
  }
  std::ranges::sort(threads, {}, &StoppedThread::number);
  return threads;
}

std::string WorldStop::FileOf(const StoppedThread& thread) const {
  const int pid = memory_.scheduler.threads.at(static_cast<size_t>(thread.index)).pid;
  const auto* const name = memory_.processes.Find([pid](auto& one) { return one.pid == pid; });
  return name == nullptr ? "" : &memory_.processes.programs[name->program];
}

ErrorOr<ProcessView> WorldStop::View(const StoppedThread& wanted) const {
  const auto& all = memory_.scheduler.threads;
  const Thread& own = all.at(static_cast<size_t>(wanted.index));
  const int pid = own.pid;
  ProcessView view = {.pid = OuterPid(pid, own.tid, memory_fd_),
                      .program = FileOf(wanted),
                      .threads = {},
                      .kernel = files_.kernel,
                      .preload = files_.preload,
                      .preload_fd = kPreloadFd};
  const int memory = open((ProcOf(view.pid) + "/mem").c_str(), O_RDONLY | O_CLOEXEC);
  if (memory < 0) return Error("cannot read the memory of " + wanted.program);
  for (const StoppedThread& one : Threads()) {
    const Thread& thread = all[static_cast<size_t>(one.index)];
    if (thread.pid != pid) continue;
    ProcessView::Registers registers = {one.number, thread.registers, {}, thread.own_data};
    // Skip a new thread that has not saved its registers yet.
    if (pread(memory, registers.values.data(), sizeof registers.values,
              static_cast<off_t>(thread.registers)) > 0) {
      view.threads.insert(one.index == wanted.index ? view.threads.begin() : view.threads.end(),
                          registers);
    }
  }
  close(memory);
  if (view.threads.empty() || view.threads[0].number != wanted.number)
    return Error(wanted.program + " has not started yet");
  return view;
}

void WorldStop::GiveToDebugger(const StoppedThread& thread) {
  const Thread& held = memory_.scheduler.threads.at(static_cast<size_t>(thread.index));
  memory_.stops.debugged_pid = held.pid;
  memory_.stops.request.Add(StopReason::kRelease);
  if (held.stopped) return;  // a thread stopped by SIGSTOP cannot answer
  holder_ = thread.index;
  std::atomic_ref(memory_.stops.holder_pid) = held.pid;
}

void WorldStop::End() {
  const int index = holder_ >= 0 ? holder_ : state().stopper;
  std::atomic<uint32_t>& go = memory_.scheduler.threads.at(static_cast<size_t>(index)).go;
  go = kEndStop;
  syscall(SYS_futex, &go, FUTEX_WAKE, 1);
}

}  // namespace world
}  // namespace cmapsim
