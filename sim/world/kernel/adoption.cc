#include "sim/world/kernel/adoption.h"

#include <elf.h>
#include <fcntl.h>
#include <linux/futex.h>
#include <signal.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>
#include <string_view>

#include "sim/world/kernel/calls/descriptors.h"
#include "sim/world/kernel/calls/memory.h"
#include "sim/world/kernel/clock.h"
#include "sim/world/kernel/files/layer.h"
#include "sim/world/kernel/files/resolve.h"
#include "sim/world/kernel/names.h"
#include "sim/world/kernel/scheduler.h"
#include "sim/world/kernel/signals.h"
#include "sim/world/kernel/syscall.h"

namespace cmapsim {
inline namespace kernel {
namespace {

// What the process had on the real machine, for LeaveWorld to restore.
std::array<char, 4 * kPage> own_vdso;
std::array<uint64_t, 16> own_processors;
stack_t own_handler_stack;

bool has_adopted_code = false;  // a fork inherits it, and an exec clears it

// As MakeWorldDirectory in sim/world/world_host.h. The directory exists if it has initial files.
bool MakeDirectoryOfWorld() {
  const Text<64> path = DirectoryOfWorld();
  const long error = Syscall(SYS_mkdir, path.c_str(), 0700);
  if (error == 0) Syscall(SYS_chmod, path.c_str(), Syscall(SYS_geteuid) == 0 ? 0755 : 0700);
  if (error == 0 || error == -EEXIST) return true;
  constexpr std::string_view kWhy =
      "insufficient system resources: cannot create a directory in /dev/shm; free some space";
  kWhy.copy(TheEnd().reason.data(), kWhy.size());
  TheEnd().how = WorldEnd::kGivenUp;
  return false;
}

void RemoveTree(long directory, const char* name) {
  const long error = Syscall(SYS_unlinkat, directory, name, AT_REMOVEDIR);
  if (error == -ENOTDIR) Syscall(SYS_unlinkat, directory, name, 0);
  if (error != -ENOTEMPTY) return;
  constexpr int kOwnRights = 0700;
  Syscall(SYS_fchmodat, directory, name, kOwnRights);
  const long fd = Syscall(SYS_openat, directory, name, O_RDONLY | O_DIRECTORY | O_NOFOLLOW);
  ForEachEntryOf(fd, [fd](const dirent64& entry) { RemoveTree(fd, entry.d_name); });
  Syscall(SYS_close, fd);
  Syscall(SYS_unlinkat, directory, name, AT_REMOVEDIR);
}

bool IsOwnerGone() {
  char byte = 0;
  return Syscall(SYS_recvfrom, STDIN_FILENO, &byte, 1, MSG_DONTWAIT, nullptr, nullptr) != -EAGAIN;
}

// Returns when the first process has ended, or must end.
void AwaitEnd(long first) {
  const SignalMask child = MaskOf(SIGCHLD);
  const timespec slice = ToTimespec(20 * kMillisecond);
  while (Syscall(SYS_wait4, first, nullptr, WNOHANG, nullptr) == 0) {
    if (TheEnd().how != WorldEnd::kNone || IsOwnerGone()) {
      Syscall(SYS_kill, first, SIGKILL);
      return;
    }
    Syscall(SYS_rt_sigtimedwait, &child, nullptr, &slice, kMaskSize);
  }
}

// A process that is being forked has no pid yet, so this repeats until a pass finds none.
void KillAll() {
  for (bool found = true; found;) {
    found = false;
    for (Thread& thread : UsedThreads()) {
      const int pid = thread.pid;
      const bool spared =
          thread.number == kFirstNumber || (TheAdopted().leaves && pid == TheAdopted().pid);
      if (thread.state == State::kFree || pid <= 0 || spared) continue;
      Syscall(SYS_kill, pid, SIGKILL);
      thread.pid = 0;
      found = true;
    }
    Syscall(SYS_sched_yield);
  }
}

size_t CodeSizeOf(const char* vdso) {
  const auto* const header = reinterpret_cast<const Elf64_Ehdr*>(vdso);
  const auto* const segments = reinterpret_cast<const Elf64_Phdr*>(vdso + header->e_phoff);
  const auto* const code =
      std::find_if(segments, segments + header->e_phnum,
                   [](const Elf64_Phdr& one) { return one.p_type == PT_LOAD; });
  return std::min(code->p_memsz, own_vdso.size());
}

// Patches the vDSO in place, because the C library has already looked its functions up.
long WriteVdso(const char* vdso, const char* bytes) {
  const size_t size = CodeSizeOf(vdso);
  const long fd = Syscall(SYS_open, "/proc/self/mem", O_WRONLY | O_CLOEXEC);
  const long written = Syscall(SYS_pwrite64, fd, bytes, size, vdso);
  Syscall(SYS_close, fd);
  if (written == static_cast<long>(size)) return 0;
  const auto* const header = reinterpret_cast<const Elf64_Ehdr*>(vdso);
  const uint64_t whole = header->e_shoff + uint64_t{header->e_shnum} * header->e_shentsize;
  const long error = Syscall(SYS_mprotect, vdso, whole, PROT_READ | PROT_WRITE | PROT_EXEC);
  if (error == 0) std::memcpy(const_cast<char*>(vdso), bytes, size);
  return error;
}

// glibc caches the tid at this offset of its struct pthread, and uses it to send signals.
int* NumberInLibrary() {
  constexpr size_t kPlace = 0x2d0;
  char* thread = nullptr;
  asm("mov %%fs:0x10, %0" : "=r"(thread));
  return reinterpret_cast<int*>(thread + kPlace);
}

void Renumber(int from, int to) {
  if (*NumberInLibrary() == from) *NumberInLibrary() = to;
}

// Routes the signal handlers that the process already has through the kernel.
void InterposeExistingSignalHandlers() {
  for (int signal = 1; signal <= kMostSignals; ++signal) {
    LinuxAction action = {};
    Syscall(SYS_rt_sigaction, signal, nullptr, &action, kMaskSize);
    if (action.handler != nullptr) static_cast<void>(SetAction(signal, &action, nullptr));
  }
  Syscall(SYS_sigaltstack, nullptr, &own_handler_stack);
  Own().handler_stack = own_handler_stack.ss_sp;
  Own().handler_stack_flags = own_handler_stack.ss_flags;
  Own().handler_stack_size = own_handler_stack.ss_size;
}

void EndOtherThreads() {
  const Thread& me = Me();
  for (Thread& thread : UsedThreads()) {
    if (thread.state == State::kFree || thread.pid != me.pid || &thread == &me) continue;
    SendGo(thread, kHasTurn);
    while (Syscall(SYS_tgkill, me.pid, thread.tid, 0) == 0) Syscall(SYS_sched_yield);
  }
}

}  // namespace

void ForkWorldAndBecomeKeeper() {
  Syscall(SYS_setsid);
  Syscall(SYS_close_range, STDERR_FILENO + 1, kFirstOwnFd - 1, 0);
  Syscall(SYS_close_range, kMemoryFd + 1, ~0U, 0);
  Syscall(SYS_prctl, PR_SET_CHILD_SUBREAPER, 1);
  Syscall(SYS_rt_sigprocmask, SIG_SETMASK, &kAllSignals, nullptr, kMaskSize);
  Syscall(SYS_prctl, PR_SET_NAME, "world-keeper");  // the sandbox's launcher looks for this name
  const long first = MakeDirectoryOfWorld() ? Syscall(SYS_clone, SIGCHLD, 0, 0, 0, 0) : -1;
  if (first == 0) {
    Syscall(SYS_rt_sigprocmask, SIG_UNBLOCK, &kAllSignals, nullptr, kMaskSize);
    Syscall(SYS_dup2, STDERR_FILENO, STDIN_FILENO);
    return;
  }
  if (first > 0) AwaitEnd(first);
  KillAll();
  // Limit the wait, because KillAll misses a child that is not yet in the process table.
  const timespec slice = ToTimespec(20 * kMillisecond);
  const SignalMask child = MaskOf(SIGCHLD);
  constexpr int kMostSlices = 100;
  long ended = 0;
  for (int slices = 0; slices < kMostSlices && ended >= 0;) {
    ended = Syscall(SYS_wait4, -1, nullptr, WNOHANG, nullptr);
    if (ended == 0 && Syscall(SYS_rt_sigtimedwait, &child, nullptr, &slice, kMaskSize) < 0)
      ++slices;
  }
  RemoveTree(AT_FDCWD, DirectoryOfWorld().c_str());
  for (;;) Syscall(SYS_exit_group, 0);
}

long EnterAsAdopted(const char* vdso) {
  const timespec slice = ToTimespec(50 * kMillisecond);
  while (TheAdopted().thread == 0) {
    if (TheInit().no_service || TheEnd().how != WorldEnd::kNone) return -ESRCH;
    Syscall(SYS_futex, &TheAdopted().thread, FUTEX_WAIT, 0, &slice);
  }
  const auto pid = static_cast<int>(Syscall(SYS_getpid));
  BecomeThread(static_cast<int>(TheAdopted().thread) - 1);
  Thread& me = Me();
  TheAdopted().pid = me.pid = me.tid = pid;
  Syscall(SYS_sched_getaffinity, 0, sizeof own_processors, own_processors.data());
  KeepToProcessor();
  AwaitTurn();
  NameProcess(me, 0);
  Renumber(pid, me.number);
  me.clear_tid = reinterpret_cast<uint64_t>(NumberInLibrary());
  Syscall(SYS_prctl, PR_GET_NAME, me.program.data());
  has_adopted_code = true;
  RecordOutsideDescriptors();
  LeaveHeapToLinux();
  InterposeExistingSignalHandlers();
  TheProcesses().filtered = false;  // an adopted process has not inherited the seccomp filter
  if (vdso == nullptr) return 0;
  std::memcpy(own_vdso.data(), vdso, CodeSizeOf(vdso));
  const uint64_t copy = CopyVdso(vdso, ReserveAddresses(2 * own_vdso.size()));
  return WriteVdso(vdso, reinterpret_cast<const char*>(copy));
}

void NotifyAdoptedOfEnd() {
  if (has_adopted_code && TheAdopted().before_end != nullptr) TheAdopted().before_end();
}

void DivertIfWatched(long number, greg_t* registers) {
  const AdoptedProcess& adopted = TheAdopted();
  const auto index = static_cast<size_t>(number);
  if (!has_adopted_code || index >= adopted.watched_calls.size() || !adopted.watched_calls[index] ||
      registers[REG_RAX] < 0 || Me().pid != adopted.pid)
    return;
  registers[REG_R11] = number;
  registers[REG_RCX] = registers[REG_RIP];
  registers[REG_RIP] = reinterpret_cast<greg_t>(adopted.after_call);
}

void LeaveWorld(const char* vdso) {
  constexpr int kDispatch = 59;
  TheAdopted().leaves = true;
  EndOtherThreads();
  Syscall(SYS_prctl, kDispatch, 0, 0, 0, 0);
  Syscall(SYS_prctl, PR_SET_TSC, PR_TSC_ENABLE);
  for (int signal = 1; signal <= kMostSignals; ++signal) {
    LinuxAction action = {};
    if (SetAction(signal, nullptr, &action) != 0) continue;
    Syscall(SYS_rt_sigaction, signal, &action, nullptr, kMaskSize);
  }
  Syscall(SYS_sigaltstack, &own_handler_stack, nullptr);
  Syscall(SYS_sched_setaffinity, 0, sizeof own_processors, own_processors.data());
  if (vdso != nullptr) static_cast<void>(WriteVdso(vdso, own_vdso.data()));
  Renumber(Me().number, Me().pid);
}

}  // namespace kernel
}  // namespace cmapsim
