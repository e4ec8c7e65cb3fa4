#include "sim/program/snapshot/kernel_state.h"

#include <linux/capability.h>
#include <sched.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <csignal>
#include <cstring>

#include "sim/host/tasks/signals.h"

namespace cmapsim::inline program {
namespace {

struct Action {  // as the system call has it
  uint64_t handler;
  uint64_t flags;
  uint64_t restorer;
  uint64_t mask;
};

std::array<Action, kSignalMax> g_actions;  // of signal i + 1
stack_t g_stack;

}  // namespace

void KernelState::Read() {
  std::memset(static_cast<void*>(this), 0, sizeof *this);
  syscall(SYS_getcwd, folder.data(), folder.size());
  prctl(PR_GET_NAME, name.data());
  for (int i = 0; i < RLIM_NLIMITS; ++i) {
    // The limit of processor time differs from run to run.
    if (i != RLIMIT_CPU) getrlimit(static_cast<__rlimit_resource>(i), &limits[i]);
  }
  getresuid(&users[0], &users[1], &users[2]);
  getresgid(&groups[0], &groups[1], &groups[2]);
  const int more = getgroups(static_cast<int>(more_groups.size()), more_groups.data());
  __user_cap_header_struct header = {_LINUX_CAPABILITY_VERSION_3, 0};
  syscall(SYS_capget, &header, capabilities.data());
  syscall(SYS_sched_getaffinity, 0, sizeof processors, processors.data());
  const mode_t mask = umask(0);
  umask(mask);
  numbers = {more,
             static_cast<int>(mask),
             getpriority(PRIO_PROCESS, 0),
             sched_getscheduler(0),
             getsid(0),
             getpgid(0),
             prctl(PR_GET_DUMPABLE),
             prctl(PR_GET_KEEPCAPS),
             prctl(PR_GET_NO_NEW_PRIVS, 0, 0, 0, 0)};
}

bool KernelState::operator==(const KernelState& other) const {
  return std::memcmp(this, &other, sizeof *this) == 0;
}

void NoteSignals() {
  for (int i = 0; i < kSignalMax; ++i) {
    syscall(SYS_rt_sigaction, i + 1, nullptr, &g_actions[i], sizeof g_actions[i].mask);
  }
  sigaltstack(nullptr, &g_stack);
}

void RestoreSignals(uint64_t signals) {
  for (int i = 0; i < kSignalMax; ++i) {
    if ((signals & SignalBit(i + 1)) == 0) continue;
    syscall(SYS_rt_sigaction, i + 1, &g_actions[i], nullptr, sizeof g_actions[i].mask);
  }
  sigaltstack(&g_stack, nullptr);
}

}  // namespace cmapsim::program
