#include "sim/world/kernel/checkpoint/processes.h"

#include <signal.h>
#include <sys/prctl.h>
#include <sys/wait.h>

#include <algorithm>

#include "sim/world/kernel/checkpoint/descriptors.h"
#include "sim/world/kernel/checkpoint/memory.h"
#include "sim/world/kernel/checkpoint/sockets.h"
#include "sim/world/kernel/checkpoint/threads.h"
#include "sim/world/kernel/program.h"
#include "sim/world/kernel/syscall.h"

namespace cmapsim {
inline namespace kernel {
namespace {

// An ended process gets a pid above Linux's largest, so that no new process is mistaken for it.
constexpr int kBeyondLinux = 1 << 22;

int NewNumber(int tid) {
  for (int i = 0; i < TheScheduler().top; ++i) {
    if (TheImage().threads[static_cast<size_t>(i)].tid == tid && tid != 0) return ThreadAt(i).tid;
  }
  return tid == 0 ? 0 : tid % kBeyondLinux + kBeyondLinux;
}

void RestoreProcessFacts(const SavedProcess& process) {
  for (int signal = 1; signal <= kMostSignals; ++signal) {
    Syscall(SYS_rt_sigaction, signal, &process.actions[static_cast<size_t>(signal)], nullptr,
            kMaskSize);
  }
  for (size_t i = 0; i < process.limits.size(); ++i) {
    Must(Syscall(SYS_setrlimit, i, &process.limits[i]), "setrlimit");
  }
  Syscall(SYS_umask, process.umask);
  Must(Syscall(SYS_chdir, process.directory), "chdir");
  Syscall(SYS_prctl, PR_SET_CHILD_SUBREAPER, process.is_subreaper);
  if (!PublishArgvAndEnvironment()) Refuse("the command line of a program cannot be restored");
}

// Returns the process that the caller is to become: `process`, or one that descends from it.
const SavedProcess& ForkSavedDescendants(const SavedProcess& process) {
  if (process.session == process.pid) Syscall(SYS_setsid);
  if (process.group == process.pid) Syscall(SYS_setpgid, 0, 0);
  for (const SavedProcess& child : TheImage().processes.All().subspan(1)) {
    if (child.parent == process.pid && Must(Syscall(SYS_fork), "fork") == 0) {
      // Until RestoreThreadFacts restores its own death signal, a child dies with its parent.
      Syscall(SYS_prctl, PR_SET_PDEATHSIG, SIGKILL);
      return ForkSavedDescendants(child);
    }
  }
  return process;
}

}  // namespace

void SaveProcessFacts(SavedProcess& process) {
  siginfo_t child = {};
  Syscall(SYS_waitid, P_ALL, 0, &child, WEXITED | WNOHANG | WNOWAIT | __WALL, nullptr);
  if (child.si_pid != 0) Refuse("a process is a zombie");
  process.parent = static_cast<int>(Syscall(SYS_getppid));
  process.session = static_cast<int>(Syscall(SYS_getsid, 0));
  process.group = static_cast<int>(Syscall(SYS_getpgid, 0));
  Syscall(SYS_prctl, PR_GET_CHILD_SUBREAPER, &process.is_subreaper);
  process.umask = Syscall(SYS_umask, 0);
  Path directory;
  Must(Syscall(SYS_getcwd, directory.data(), kPage), "getcwd");
  process.directory = AddName(directory.c_str());
  for (int signal = 1; signal <= kMostSignals; ++signal) {
    Syscall(SYS_rt_sigaction, signal, nullptr, &process.actions[static_cast<size_t>(signal)],
            kMaskSize);
  }
  for (size_t i = 0; i < process.limits.size(); ++i) Syscall(SYS_getrlimit, i, &process.limits[i]);
}

void CheckProcessTree() {
  for (const SavedProcess& process : TheImage().processes.All().subspan(1)) {
    const SavedProcess* const parent = SavedProcessOf(process.parent);
    if (parent == nullptr ||
        (process.session != process.pid && process.session != parent->session) ||
        (process.group != process.pid && process.group != parent->group)) {
      Refuse("a process is in a different session or process group from its parent");
    }
  }
}

void RestoreProcesses() {
  const SavedProcess& process = ForkSavedDescendants(TheImage().processes.rows.front());
  RestoreMemory(process);
  RestoreDescriptors(process);
  RestoreProcessFacts(process);
  ListenAgain(process);
  const auto& threads = TheImage().threads;
  for (size_t i = 0; i < UsedThreads().size(); ++i) {
    if (threads[i].pid == process.pid && threads[i].tid != process.pid) {
      BeginSavedThread(threads[i]);
    }
  }
  BecomeSavedThread(threads[static_cast<size_t>(process.thread)]);
}

void RenumberProcesses() {
  ProcessTable& table = TheProcesses();
  for (ProcessName& name :
       std::span(table.names).first(std::min<size_t>(table.named, table.names.size()))) {
    name.pid = NewNumber(name.pid);
  }
  for (Timer& timer : UsedTimers()) {
    timer.pid = NewNumber(timer.pid);
    timer.tid = NewNumber(timer.tid);
  }
  for (Thread& thread : UsedThreads()) {
    if (thread.state == State::kFree) thread.pid = thread.tid = 0;
  }
  RestorePeers(&NewNumber);
}

SavedProcess* SavedProcessOf(int pid) {
  const std::span<SavedProcess> processes = TheImage().processes.All();
  const auto found = std::ranges::find(processes, pid, &SavedProcess::pid);
  return found == processes.end() ? nullptr : &*found;
}

}  // namespace kernel
}  // namespace cmapsim
