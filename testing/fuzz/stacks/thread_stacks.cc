#include "testing/fuzz/stacks/thread_stacks.h"

#include <sys/syscall.h>
#include <ucontext.h>
#include <unistd.h>

#include <algorithm>
#include <atomic>
#include <csignal>
#include <filesystem>
#include <vector>

#include "sim/core/text.h"
#include "sim/host/calls/harmless_calls.h"
#include "sim/host/calls/real_calls.h"
#include "sim/stacks/stuck_threads.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

// The client's signals are simulated, so it has neither blocked nor handled the real one.
constexpr int kHoldSignal = SIGURG;
constinit std::atomic<const ucontext_t*> g_held_context = nullptr;
constinit Frames g_held_frames;
constinit std::atomic<bool> g_holds_threads = false;

void HoldThisThread(int /*signal*/, siginfo_t* /*info*/, void* context) {
  const HarnessScope harness;
  g_held_frames = Frames::OfThisThread();
  g_held_context = static_cast<const ucontext_t*>(context);
  while (g_holds_threads) usleep(1000);
}

// Interrupts another thread, which may compute without any call. Null: it has not answered.
const ucontext_t* HoldThread(const ClientThread& task) {
  constexpr int kMostMs = 2000;
  g_held_context = nullptr;
  if (Real().syscall(SYS_tgkill, getpid(), RealNumberOf(task), kHoldSignal) != 0) return nullptr;
  for (int ms = 0; ms < kMostMs && g_held_context == nullptr; ++ms) usleep(1000);
  return g_held_context;
}

std::string NameOfTask(const ClientThread& task) { return "thread " + std::to_string(task.number); }

std::string TitleOfTask(const ClientThread& task, Tasks& tasks) {
  const std::string name = NameOfTask(task);
  if (task.waiting == nullptr) return TitleOfRunning(name, &task == &tasks.current());
  const std::string_view call = task.waiting->what;
  if (task.joining != nullptr) return TitleOfJoining(name, call, NameOfTask(*task.joining));
  if (task.locking == nullptr) return TitleOfWaiting(name, call);
  const auto holder = std::ranges::find_if(tasks.all(), [&task](const auto& other) {
    return !other->finished && RealNumberOf(*other) == task.locking->__data.__owner;
  });
  return TitleOfLocking(name, call, holder == tasks.all().end() ? "" : NameOfTask(**holder));
}

// The thread that runs has a spin or a timeout. In a deadlock a lock says more than another wait,
// and a join says least.
int LikelihoodAsCause(const ClientThread& task, Tasks& tasks) {
  if (task.waiting == nullptr && &task == &tasks.current()) return 4;
  const bool locks = task.locking != nullptr ||
                     task.AwaitedSubject<ReadWriteLockWait>() != nullptr ||
                     task.AwaitedSubject<const FileLock*>() != nullptr;
  return locks ? 3 : task.joining == nullptr ? 2 : 1;
}

}  // namespace

std::string ThreadStacksText(VirtualHost& host, const void* stack_end, Frames& of_cause) {
  struct sigaction hold = {};
  hold.sa_sigaction = &HoldThisThread;
  hold.sa_flags = SA_SIGINFO | SA_RESTART;
  Real().sigaction(kHoldSignal, &hold, nullptr);
  g_holds_threads = true;
  ucontext_t own_context;
  getcontext(&own_context);

  std::error_code error;
  const std::string path = PathOfFuzzHost();
  // /proc may belong to another namespace of processes, in which getpid() names another process.
  const auto pid = ParseNumber<pid_t>(std::filesystem::read_symlink("/proc/self", error).string());
  std::vector<StuckThread> threads;
  int best = 0;
  for (const auto& task : host.tasks().all()) {
    if (task->finished) continue;
    StuckThread& thread = threads.emplace_back();
    const ucontext_t* const context =
        pthread_equal(task->thread, pthread_self()) != 0 ? &own_context : HoldThread(*task);
    thread.title = TitleOfTask(*task, host.tasks());
    if (context == nullptr) continue;
    if (const int likelihood = LikelihoodAsCause(*task, host.tasks()); likelihood > best) {
      best = likelihood;
      of_cause = context == &own_context ? Frames::OfThisThread() : g_held_frames;
    }
    thread.pid = pid.value_or(0);
    thread.preload = path;
    std::copy_n(context->uc_mcontext.gregs, thread.registers.size(), thread.registers.begin());
    if (task->number == 0) thread.stack_end = reinterpret_cast<uint64_t>(stack_end);
  }
  std::string text;
  for (const std::string& line : LinesFromStackPrinter(PathOfStackPrinter(), threads))
    text += "\n  " + line;
  g_holds_threads = false;
  return text;
}

}  // namespace fuzz
}  // namespace cmapsim
