#include "testing/fuzz/stacks/thread_stacks.h"

#include <dlfcn.h>
#include <sys/syscall.h>
#include <ucontext.h>
#include <unistd.h>

#include <algorithm>
#include <atomic>
#include <csignal>
#include <filesystem>
#include <vector>

#include "sim/core/machine/runfiles.h"
#include "sim/core/text.h"
#include "sim/host/calls/harmless_calls.h"
#include "sim/host/calls/real_calls.h"
#include "sim/host/process/interposers.h"
#include "sim/stacks/stuck_threads.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

// The client's signals are simulated, so it has neither blocked nor handled the real one.
constexpr int kHoldSignal = SIGURG;
constinit std::atomic<const ucontext_t*> g_held_context = nullptr;
constinit std::atomic<bool> g_holds_threads = false;

void HoldThisThread(int /*signal*/, siginfo_t* /*info*/, void* context) {
  const HarnessScope harness;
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

}  // namespace

std::string ThreadStacksText(VirtualHost& host, const void* stack_end) {
  struct sigaction hold = {};
  hold.sa_sigaction = &HoldThisThread;
  hold.sa_flags = SA_SIGINFO | SA_RESTART;
  Real().sigaction(kHoldSignal, &hold, nullptr);
  g_holds_threads = true;
  ucontext_t own_context;
  getcontext(&own_context);

  Dl_info library = {};
  dladdr(&g_holds_threads, &library);
  std::error_code error;
  const std::string path = std::filesystem::canonical(library.dli_fname, error);
  // /proc may belong to another namespace of processes, in which getpid() names another process.
  const auto pid = ParseNumber<pid_t>(std::filesystem::read_symlink("/proc/self", error).string());
  std::vector<StuckThread> threads;
  for (const auto& task : host.tasks().all()) {
    if (task->finished) continue;
    StuckThread& thread = threads.emplace_back();
    const ucontext_t* const context =
        pthread_equal(task->thread, pthread_self()) != 0 ? &own_context : HoldThread(*task);
    thread.title = TitleOfTask(*task, host.tasks());
    if (context == nullptr) continue;
    thread.pid = pid.value_or(0);
    thread.preload = path;
    std::copy_n(context->uc_mcontext.gregs, thread.registers.size(), thread.registers.begin());
    if (task->number == 0) thread.stack_end = reinterpret_cast<uint64_t>(stack_end);
  }
  const std::string printer = RootOfFile(path, kFuzzHost) + "/" + std::string(kStackPrinter);
  std::string text;
  for (const std::string& line : LinesFromStackPrinter(printer, threads)) text += "\n  " + line;
  g_holds_threads = false;
  return text;
}

}  // namespace fuzz
}  // namespace cmapsim
