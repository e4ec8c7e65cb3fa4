#include "sim/world/lasting/lasting_world.h"

#include <fcntl.h>
#include <linux/futex.h>
#include <poll.h>
#include <sched.h>
#include <signal.h>
#include <sys/auxv.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <atomic>
#include <cerrno>
#include <cstring>
#include <string_view>
#include <utility>

#include "sim/core/process/proc.h"
#include "sim/core/process/process.h"
#include "sim/core/real_machine.h"
#include "sim/kernel/shared/memory.h"
#include "sim/world/making/new_world.h"

namespace cmapsim {
inline namespace world {
namespace {

bool IsHalted(const Thread& thread) {
  const char state = StatOf(ProcOf(thread.pid) + "/task/" + std::to_string(thread.tid)).state;
  return std::string_view("TZX?").find(state) != std::string_view::npos;
}

// Watches a world from outside.
class Guard {
 public:
  Guard(World& world, Nanos limit_ns) : world_(world), limit_ns_(limit_ns) {}

  // False: the first process itself computes without end.
  bool Look() {
    const int turn = std::atomic_ref<int>(world_.turn).load();
    const uint64_t calls = std::atomic_ref<uint64_t>(world_.calls).load();
    Thread& thread = world_.threads[static_cast<size_t>(turn)];
    const Nanos used_ns = ProcessCpuTime(thread.pid);
    const bool same = std::exchange(turn_, turn) == turn;
    if (std::exchange(calls_, calls) != calls || !same) since_ns_ = used_ns;
    // A service that has looped once will do so again. Clients are forks of the first process.
    const bool of_service = thread.program != world_.threads[0].program;
    if (used_ns - since_ns_ <= limit_ns_ / (of_service && service_looped_ ? 8 : 1)) return true;
    if (turn_ == 0) return false;
    service_looped_ = service_looped_ || of_service;
    TakeTurnFrom(thread);
    return true;
  }

 private:
  void TakeTurnFrom(Thread& busy) {
    kill(busy.pid, SIGSTOP);
    while (!IsHalted(busy)) sched_yield();
    if (world_.calls != calls_ || world_.turn != turn_) {  // it went on at the last moment
      kill(busy.pid, SIGCONT);
      return;
    }
    for (Thread& thread : world_.threads) {
      if (thread.state != State::kFree && thread.pid == busy.pid) thread.stopped = true;
    }
    busy.state = State::kReady;
    world_.turn = 0;
    world_.threads[0].go = kHasTurn;
    syscall(SYS_futex, &world_.threads[0].go, FUTEX_WAKE, 1);
  }

  World& world_;
  const Nanos limit_ns_;
  uint64_t calls_ = 0;
  int turn_ = 0;
  Nanos since_ns_ = 0;
  bool service_looped_ = false;
};

std::string WhyEnded(const World& world) {
  switch (world.end.load()) {
    case WorldEnd::kUnknownCall:
      return std::string(world.threads[static_cast<size_t>(world.turn)].program.data()) +
             " makes the system call " + std::to_string(world.detail) +
             ", which a world does not know";
    case WorldEnd::kRefused:
      return std::string("the kernel refuses what a world needs: ") + strerror(world.detail);
    case WorldEnd::kProcesses:
      return "there are more threads or timers than a world has room for";
    default:
      return "nothing in the world can go on";
  }
}

bool CanRun(const Thread& thread) {
  const bool woken = thread.needs_poll || thread.deadline <= TheWorld().now;
  return !thread.stopped &&
         (thread.state == State::kReady || (thread.state == State::kWaits && woken));
}

void HoldSiblings(bool hold) {
  const Thread& me = RunningThread();
  for (Thread& thread : UsedThreads()) {
    if (&thread != &me && thread.pid == me.pid) thread.stopped = hold;
  }
}

}  // namespace

ErrorOr<int> RunLastingWorld(const LastingStart& start) {
  const auto folder = MakeWorldFolder();
  if (!folder) return Error(folder.error());
  const auto made = NewWorld::Make(*folder, "/dev/null");
  if (!made) return Error(made.error());
  World& world = (*made)->world();
  world.has_namespaces = true;
  world.processor = ProcessorOf(start.job) + 1;
  // The guard keeps the real limit. With any limit the first process watches the one that has the
  // turn, and so notices its crash after 50 ms, not after a second.
  world.processor_limit = kNever;
  world.corosync = {'-'};  // the first process starts it
  fcntl(start.link, F_SETFD, FD_CLOEXEC);
  const auto first = (*made)->Spawn(start.kernel, KernelWords(start.words[0], start.words),
                                    OwnVariables(), start.link);
  if (!first) return Error(first.error());
  constexpr int kLookMs = 20;
  pollfd end = {static_cast<int>(syscall(SYS_pidfd_open, *first, 0)), POLLIN, 0};
  Guard guard(world, start.processor_limit_ns);
  ErrorOr<int> status = 0;
  while (status && waitpid(*first, &*status, WNOHANG) != *first) {
    poll(&end, 1, kLookMs);
    if (world.end.load() == WorldEnd::kGivenUp) return Error(world.reason.data());
    if (world.end.load() != WorldEnd::kNone) status = Error(WhyEnded(world));
    if (!guard.Look()) status = Error("the library computes without end while it is loaded");
    if (!status) status.error() += "; expected --real-time";
  }
  return status;
}

bool IsInWorld() {
  static const bool inside = [] {
    errno = 0;
    getauxval(kIsCounted);
    return errno == 0;
  }();
  return inside;
}

FreeWork::FreeWork(bool free) {
  if (IsInWorld()) before_ = std::exchange(TheWorld().free_work, free);
}

FreeWork::~FreeWork() {
  if (IsInWorld()) TheWorld().free_work = before_;
}

Aside::Aside(bool aside) {
  if (IsInWorld()) before_ = std::exchange(RunningThread().aside, aside);
}

Aside::~Aside() {
  if (IsInWorld()) RunningThread().aside = before_;
}

Alone::Alone() {
  if (IsInWorld()) HoldSiblings(true);
}

Alone::~Alone() {
  if (IsInWorld()) HoldSiblings(false);
}

void LetOthersFinish() {
  const int own = RunningThread().pid;
  const auto has_work = [own](const Thread& thread) { return thread.pid != own && CanRun(thread); };
  if (std::ranges::none_of(UsedThreads(), has_work)) return;
  const Alone alone;
  syscall(kOwnCall, kLetOthersFinish);
}

void NameNewTask(int task) {
  for (Thread& thread : UsedThreads()) {
    if (thread.state != State::kFree && thread.number == TheWorld().last_number) thread.task = task;
  }
}

int OwnTask() { return RunningThread().task; }

void GiveTurnToTask(int task, uint64_t draw) {
  std::vector<const Thread*> able;
  for (const Thread& thread : UsedThreads()) {
    const bool meant = thread.pid == RunningThread().pid && (task < 0 || thread.task == task);
    if (meant && CanRun(thread)) able.push_back(&thread);
  }
  if (!able.empty()) syscall(kOwnCall, kSwitch, able[draw % able.size()] - UsedThreads().data());
}

bool HasEnded(pid_t process) {
  return std::ranges::none_of(UsedThreads(), [process](const Thread& thread) {
    return thread.state != State::kFree && thread.process == process;
  });
}

GroupLook LookAtGroup(pid_t group) {
  GroupLook look;
  Nanos due = kNever;
  bool some_stand = false;
  bool some_go_on = false;
  for (const Thread& thread : UsedThreads()) {
    if (thread.state == State::kFree || getpgid(thread.process) != group) continue;
    if (thread.process == group) (thread.stopped ? some_stand : some_go_on) = true;
    if (thread.stopped) continue;
    const bool waits = thread.state == State::kWaits && !thread.needs_poll;
    const bool goes_on = thread.awaits == kNothing || (thread.awaits & kBusy) != 0;
    look.busy = look.busy || (thread.state == State::kWaits && goes_on);
    due = std::min(due, waits ? thread.deadline : TheWorld().now);
    for (const Timer& timer : TheWorld().timers) {
      if (timer.pid == thread.pid) due = std::min(due, timer.due);
    }
  }
  look.stopped = some_stand && !some_go_on;
  if (due != kNever) look.left_ns = std::max<Nanos>(due - TheWorld().now, 0);
  return look;
}

void HideTime(Nanos duration_ns, pid_t suspended) {
  World& world = TheWorld();
  if (std::exchange(world.suspended, suspended) != suspended) world.suspended_for = 0;
  world.suspended_for += duration_ns;
  const auto threads = UsedThreads();
  const auto found = std::ranges::find(threads, suspended, &Thread::process);
  for (Timer& timer : world.timers) {
    if (found != threads.end() && timer.pid == found->pid) timer.due += duration_ns;
  }
}

void SkipTime(Nanos duration_ns, pid_t suspended) {
  TheWorld().now += duration_ns;
  HideTime(duration_ns, suspended);
}

void BeginAnew(uint64_t seed) {
  World& world = TheWorld();
  world.random = seed;
  world.now += (kMillisecond - world.now % kMillisecond) % kMillisecond;
  LetOthersFinish();
}

void ReuseNumbers() {
  World& world = TheWorld();
  world.last_number = kFirstNumber;
  world.suspended = 0;
  for (const Thread& thread : UsedThreads()) {
    if (thread.state != State::kFree)
      world.last_number = std::max(world.last_number, thread.number);
  }
}

bool IsWorn() {
  constexpr Nanos kTenYears = 3650 * kDay;
  constexpr uint32_t kMostProcesses = 5'000;  // each is looked through to find the daemon
  return TheWorld().now > kTenYears || TheWorld().processes > kMostProcesses;
}

}  // namespace world
}  // namespace cmapsim
