#include "sim/world/kernel/checkpoint/threads.h"

#include <asm/prctl.h>
#include <linux/capability.h>
#include <sched.h>
#include <signal.h>
#include <sys/prctl.h>

#include <array>
#include <cstring>

#include "sim/world/kernel/calls/processes.h"
#include "sim/world/kernel/scheduler.h"
#include "sim/world/kernel/syscall.h"

asm(R"(
.text
.globl CmapsimLeaveStack
CmapsimLeaveStack:
  .irp name, rbx, rbp, r12, r13, r14, r15
  push %\name
  .endr
  mov %rsp, (%rdi)
  sub $8, %rsp
  call *%rsi
  ud2

.globl CmapsimCloneOnStack
CmapsimCloneOnStack:
  mov $56, %eax
  syscall
  test %rax, %rax
  jz 1f
  ret

.globl CmapsimReturnToStack
CmapsimReturnToStack:
  mov %rdi, %rsp
1:
  .irp name, r15, r14, r13, r12, rbp, rbx
  pop %\name
  .endr
  ret
)");

namespace cmapsim {
inline namespace kernel {
namespace {

extern "C" void CmapsimLeaveStack(uint64_t* stack, void (*save)());
extern "C" [[noreturn]] void CmapsimReturnToStack(uint64_t stack);
extern "C" long CmapsimCloneOnStack(uint64_t flags, uint64_t stack);

struct Credentials {
  std::array<uint32_t, 3> users;  // real, effective and saved
  std::array<uint32_t, 3> groups;
  long more_count;
  std::array<uint32_t, 64> more_groups;
  std::array<__user_cap_data_struct, 2> capabilities;
  long keeps_capabilities;
};

constexpr __user_cap_header_struct kOwnCapabilities = {_LINUX_CAPABILITY_VERSION_3, 0};

Credentials OwnCredentials() {
  Credentials own = {};
  Syscall(SYS_getresuid, own.users.data(), &own.users[1], &own.users[2]);
  Syscall(SYS_getresgid, own.groups.data(), &own.groups[1], &own.groups[2]);
  // With too many groups this is an error code, which compares equal after a restore.
  own.more_count = Syscall(SYS_getgroups, own.more_groups.size(), own.more_groups.data());
  Syscall(SYS_capget, &kOwnCapabilities, own.capabilities.data());
  own.keeps_capabilities = Syscall(SYS_prctl, PR_GET_KEEPCAPS);
  return own;
}

void ApplyCredentials(const Credentials& wanted) {
  const Credentials now = OwnCredentials();
  if (std::memcmp(&now, &wanted, sizeof now) == 0) return;
  if (now.more_count != wanted.more_count || now.more_groups != wanted.more_groups) {
    Must(Syscall(SYS_setgroups, wanted.more_count, wanted.more_groups.data()), "setgroups");
  }
  Syscall(SYS_prctl, PR_SET_KEEPCAPS, 1);
  Must(Syscall(SYS_setresgid, wanted.groups[0], wanted.groups[1], wanted.groups[2]), "setresgid");
  Must(Syscall(SYS_setresuid, wanted.users[0], wanted.users[1], wanted.users[2]), "setresuid");
  Must(Syscall(SYS_capset, &kOwnCapabilities, wanted.capabilities.data()), "capset");
  Syscall(SYS_prctl, PR_SET_KEEPCAPS, wanted.keeps_capabilities);
}

// The registers of the floating-point unit are in the frame of the call that the thread is in.
struct ThreadFacts {
  OwnThread* own;
  uint64_t local_storage;
  SignalMask blocked;
  stack_t handler_stack;
  uint64_t robust_list;
  uint64_t robust_size;
  std::array<char, 16> name;
  int death_signal;
  long is_dumpable;
  Credentials credentials;
};

void ReadThreadFacts(ThreadFacts& facts) {
  facts.own = &Own();
  Syscall(SYS_arch_prctl, ARCH_GET_FS, &facts.local_storage);
  Syscall(SYS_rt_sigprocmask, SIG_BLOCK, nullptr, &facts.blocked, kMaskSize);
  Syscall(SYS_sigaltstack, nullptr, &facts.handler_stack);
  facts.handler_stack.ss_flags &= ~SS_ONSTACK;
  Syscall(SYS_get_robust_list, 0, &facts.robust_list, &facts.robust_size);
  Syscall(SYS_prctl, PR_GET_NAME, facts.name.data());
  Syscall(SYS_prctl, PR_GET_PDEATHSIG, &facts.death_signal);
  facts.is_dumpable = Syscall(SYS_prctl, PR_GET_DUMPABLE);
  facts.credentials = OwnCredentials();
}

void RestoreThreadFacts(const ThreadFacts& facts) {
  Syscall(SYS_arch_prctl, ARCH_SET_GS, facts.own);
  Syscall(SYS_arch_prctl, ARCH_SET_FS, facts.local_storage);
  Must(Syscall(SYS_sigaltstack, &facts.handler_stack, nullptr), "sigaltstack");
  Syscall(SYS_set_robust_list, facts.robust_list, facts.robust_size);
  Syscall(SYS_set_tid_address, Me().clear_tid);
  Syscall(SYS_prctl, PR_SET_NAME, facts.name.data());
  ApplyCredentials(facts.credentials);
  // These two come after the credentials, because a change of those resets them.
  Syscall(SYS_prctl, PR_SET_PDEATHSIG, facts.death_signal);
  Syscall(SYS_prctl, PR_SET_DUMPABLE, facts.is_dumpable);
  Must(CatchCalls(), "intercepting system calls");
  Syscall(SYS_rt_sigprocmask, SIG_SETMASK, &facts.blocked, nullptr, kMaskSize);
}

}  // namespace

void SaveThread(SavedThread& saved, void (*save)()) {
  if (PendingSignals() != 0) Refuse("a signal is pending");
  ThreadFacts facts = {};
  ReadThreadFacts(facts);
  saved.pid = Me().pid;
  saved.tid = Me().tid;
  CmapsimLeaveStack(&saved.stack, save);
  RestoreThreadFacts(facts);
}

void BeginSavedThread(const SavedThread& saved) {
  Must(CmapsimCloneOnStack(
           CLONE_VM | CLONE_FS | CLONE_FILES | CLONE_SIGHAND | CLONE_THREAD | CLONE_SYSVSEM,
           saved.stack),
       "clone");
}

void BecomeSavedThread(const SavedThread& saved) { CmapsimReturnToStack(saved.stack); }

}  // namespace kernel
}  // namespace cmapsim
