// The kernel is the first code of each process of a world. It is a static program at a fixed
// address without a C library. It maps a program into its own process, and catches each of its
// system calls (calls/calls.h) in the handler of a signal. The outside, and every exec, starts it
// as
//
//   cmapsim-world FILE NAME ARGUMENT...   # FILE: as Linux has it; ARGUMENT: argv[0] first
//
// with the shared memory in kMemoryFd. An adopted process (adoption.h) calls its entry instead.
#include <fcntl.h>
#include <linux/audit.h>
#include <sched.h>
#include <signal.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cstring>
#include <string_view>

#include "sim/world/kernel/adoption.h"
#include "sim/world/kernel/calls/calls.h"
#include "sim/world/kernel/calls/descriptors.h"
#include "sim/world/kernel/calls/processes.h"
#include "sim/world/kernel/calls/shortcuts.h"
#include "sim/world/kernel/checkpoint/checkpoint.h"
#include "sim/world/kernel/checkpoint/notes.h"
#include "sim/world/kernel/clock.h"
#include "sim/world/kernel/descriptors/outside.h"
#include "sim/world/kernel/descriptors/timer_descriptors.h"
#include "sim/world/kernel/descriptors/wakeups.h"
#include "sim/world/kernel/files/landlock.h"
#include "sim/world/kernel/files/layer.h"
#include "sim/world/kernel/log.h"
#include "sim/world/kernel/network.h"
#include "sim/world/kernel/program.h"
#include "sim/world/kernel/scheduler.h"
#include "sim/world/kernel/shortage.h"
#include "sim/world/kernel/signals.h"
#include "sim/world/kernel/stops.h"
#include "sim/world/kernel/syscall.h"

// The few routines that need exact control of registers or the stack.
asm(R"(
.text

# Tells an unwinder that the registers of the frame above are in a gregset_t, which is `offset` bytes
# above the address in the register with the DWARF number `base`.
.macro saved_at number, base, offset
  .cfi_escape 0x10, \number, 3, 0x70 + \base, ((\offset) & 127) + 128, (\offset) >> 7
.endm
.macro frame_in base, offset
  .cfi_escape 0x0f, 4, 0x70 + \base, ((\offset + 120) & 127) + 128, (\offset + 120) >> 7, 0x06
  .set place, \offset
  .irp number, 8, 9, 10, 11, 12, 13, 14, 15, 5, 4, 6, 3, 1, 0, 2, 7, 16
  saved_at \number, \base, place
  .set place, place + 8
  .endr
.endm

.globl _start
_start:
  test %rdi, %rdi  # Linux leaves it zero
  jnz CmapsimVisit
  mov %rsp, %rdi
  and $-16, %rsp
  call CmapsimStart
  ud2

# long CmapsimClone(flags, beginning, parent_tid, child_tid, tls): the child's stack ends at `beginning`
.globl CmapsimClone
CmapsimClone:
  mov %rcx, %r10
  mov $56, %eax
  syscall
  test %rax, %rax
  jz 1f
  ret
1:
  mov %rsp, %rdi
  and $-16, %rsp
  xor %ebp, %ebp
  call CmapsimBegin
  ud2

.globl CmapsimResume
CmapsimResume:
  mov %rdi, %rsp
  .cfi_startproc simple
  .cfi_signal_frame
  frame_in 7, 40
  nop  # an unwinder looks at the byte before a return address
.globl CmapsimReturnFromSignal
CmapsimReturnFromSignal:
  movq $15, %rax  # by these bytes the program's own unwinder knows the frame of a signal
  syscall
  ud2
  .cfi_endproc

# long cmapsim_system_call(word, operation, value, timeout, registers): futex(2). A debugger shows
# this name for a thread that waits, and none of the kernel's other frames.
.globl cmapsim_system_call
.type cmapsim_system_call, @function
cmapsim_system_call:
  .cfi_startproc simple
  frame_in 8, 0
  mov %rcx, %r10
  mov $202, %eax
  syscall
  nop  # at a `ret`, gdb 13 would not look at the description of the frame
  .cfi_endproc
  # `next` in gdb borrows this instruction for an ordinary return (gdb_process.cc).
  .cfi_startproc
  ret
  .cfi_endproc
.size cmapsim_system_call, . - cmapsim_system_call

.globl CmapsimOnSignal
CmapsimOnSignal:
  push %rdi
  push %rsi
  push %rdx
  call CmapsimHandlerOf
  pop %rdx
  pop %rsi
  pop %rdi
  test %rax, %rax
  jz 1f
  jmp *%rax
1:
  ret

# void CmapsimCallOn(call, stack): CmapsimRunHandler on this stack
.globl CmapsimCallOn
CmapsimCallOn:
  push %rbp
  mov %rsp, %rbp
  mov %rsi, %rsp
  call CmapsimRunHandler
  mov %rbp, %rsp
  pop %rbp
  ret

# void CmapsimSleepOn(before, sleep, stack, left): a snapshot may change *left meanwhile
.globl CmapsimSleepOn
CmapsimSleepOn:
  push %rbx
  push %rbp
  push %r12
  push %r13
  push %r14
  push %r15
  mov %rcx, %rbx
  mov %rsp, (%rbx)
  mov %rdx, %rsp
  call *%rsi
  mov (%rbx), %rsp
  pop %r15
  pop %r14
  pop %r13
  pop %r12
  pop %rbp
  pop %rbx
  ret

# void CmapsimEnter(entry, stack): the registers of a new program are zero
.globl CmapsimEnter
CmapsimEnter:
  mov %rsi, %rsp
  mov %rdi, %rax
  xor %ebx, %ebx
  xor %ecx, %ecx
  xor %edx, %edx
  xor %ebp, %ebp
  xor %esi, %esi
  xor %edi, %edi
  xor %r8d, %r8d
  xor %r9d, %r9d
  xor %r10d, %r10d
  xor %r11d, %r11d
  xor %r12d, %r12d
  xor %r13d, %r13d
  xor %r14d, %r14d
  xor %r15d, %r15d
  jmp *%rax
)");

namespace cmapsim {
inline namespace kernel {
namespace {

extern "C" [[noreturn]] void CmapsimEnter(uint64_t entry, uint64_t stack);

void OnCall(int signal, siginfo_t* information, void* given) {
  auto& context = *static_cast<ucontext_t*>(given);
  if (information->si_code <= 0) {  // a process has sent the signal: no system call was caught
    if (!StopIfInterrupted(context)) OnFault(signal, information, given);
    return;
  }
  // Calls through Linux's 32-bit entry have other numbers, which the kernel does not know.
  if (information->si_arch != AUDIT_ARCH_X86_64) {
    EndWorld(WorldEnd::kUnknownCall, -information->si_syscall);
  }
  Call call = CallOf(information->si_syscall, context.uc_mcontext.gregs);
  call.context = &context;
  std::memcpy(&call.blocked, &context.uc_sigmask, sizeof call.blocked);
  long result = 0;
  if (!ResumeUnfinishedCall(call, result)) {
    CountAndPatchCallSite(call);
    result = Execute(call);
  }
  Finish(call, result);
}

void MapWorld() {
  const long mapped = Syscall(SYS_mmap, kWorldAddress, kWorldSize, PROT_READ | PROT_WRITE,
                              MAP_SHARED | MAP_FIXED, kMemoryFd, 0);
  if (mapped >= 0) return;
  constexpr std::string_view kWhy =
      "cmapsim: this is an internal helper of cmapsim run; do not start it directly\n";
  Syscall(SYS_write, STDERR_FILENO, kWhy.data(), kWhy.size());
  for (;;) Syscall(SYS_exit_group, 2);
}

// What all processes of a world inherit from the first one.
void EnterMachine() {
  // Pin the world to one processor: a switch of threads there is much faster than between two.
  unsigned number = 0;
  Syscall(SYS_getcpu, &number, nullptr, nullptr);
  if (TheScheduler().processor <= 0) TheScheduler().processor = static_cast<int>(number) + 1;
  KeepToProcessor();
  // A thread that gets the turn must not preempt the one that gives it, which is about to sleep.
  const bool switches_often = TheNodes().count > 1 || TheSnapshot().place != SnapshotPoint::kNone;
  if (switches_often && Syscall(SYS_sched_getscheduler, 0) == SCHED_OTHER) {
    const sched_param none = {};
    Syscall(SYS_sched_setscheduler, 0, SCHED_BATCH, &none);
  }
  Syscall(SYS_setsid);
  RecordOutsideDescriptors();
  OpenWakeups();
}

// Sets up a new world, and creates the Thread of its first process.
void BeginWorld(int pid) {
  EnterMachine();
  NoteInheritedDescriptors();
  NoteInheritedChannels();
  RememberMachineLimits();
  MakeFirstNode();
  for (int node = 0; node < TheNodes().count; ++node) MakeDirectoriesOf(node);
  ConfineChanges();
  Thread& thread = ThreadAt(NewThread());
  thread.pid = thread.tid = pid;
  thread.process = thread.number = TheProcesses().last_number = kFirstNumber;
  ChangeState(thread, State::kRuns);
  thread.runs_init = true;
  NameProcess(thread, 0);
}

// Remembers the program's path, which /proc/self/exe must show in place of the kernel's.
void RememberProgram(const char* file) {
  const long fd = Syscall(SYS_open, file, O_PATH | O_CLOEXEC);
  std::array<char, 4096> name;
  const long size = Syscall(SYS_readlink, LinkOfDescriptor(fd).c_str(), name.data(), name.size());
  Syscall(SYS_close, fd);
  if (size > 0) {
    OwnProgram() = Path({name.data(), static_cast<size_t>(ProgramsFileName(name.data(), size))});
  }
  NoteProgram();
}

int IndexOfRunning(int pid) {
  const auto threads = UsedThreads();
  const auto is_it = [&](const Thread& thread) {
    return thread.pid == pid && thread.state == State::kRuns;
  };
  return static_cast<int>(std::find_if(threads.begin(), threads.end(), is_it) - threads.begin());
}

void InterceptCallsAndFaults() {
  Own().shortcut_stack = reinterpret_cast<uint64_t>(UseHandlerStack().ss_sp);
  const LinuxAction on_call = {reinterpret_cast<void*>(&OnCall),
                               SA_SIGINFO | SA_ONSTACK | 0x04000000,
                               reinterpret_cast<void*>(&CmapsimReturnFromSignal), kAllSignals};
  Syscall(SYS_rt_sigaction, kCallSignal, &on_call, nullptr, kMaskSize);
  CatchFaults();
  Syscall(SYS_rt_sigprocmask, SIG_UNBLOCK, &kOwnSignals, nullptr, kMaskSize);
  if (const long error = CatchCalls(); error != 0) {
    EndWorld(WorldEnd::kRefused, static_cast<int>(-error));
  }
}

extern "C" [[gnu::used]] long CmapsimVisit(Visit visit, const char* vdso) {
  if (visit == Visit::kEnds) {
    LeaveWorld(vdso);
    return 0;
  }
  MapWorld();
  if (const long error = EnterAsAdopted(vdso); error != 0) return error;
  RememberProgram("/proc/self/exe");
  InterceptCallsAndFaults();
  return 0;
}

extern "C" [[noreturn, gnu::used]] void CmapsimStart(uint64_t* stack) {
  MapWorld();
  if (TheCheckpoint().restores) {
    EnterMachine();
    ConfineChanges();
    RestoreCheckpoint();
  }
  if (TheScheduler().top == 0 && TheConfig().needs_keeper) ForkWorldAndBecomeKeeper();
  const auto pid = static_cast<int>(Syscall(SYS_getpid));
  if (TheScheduler().top == 0) BeginWorld(pid);
  BecomeThread(IndexOfRunning(pid));
  Thread& me = Me();
  ResumeVforkParent(me);
  // Do for the world what exec does in Linux: delete POSIX timers and close descriptors.
  for (Timer& timer : UsedTimers()) {
    if (timer.pid == pid && timer.tells) FreeTimer(timer);
  }
  CloseTimerDescriptorsAtExec();
  Wake(kData | kSpace);
  Record(SYS_execve, {}, 0);

  auto** const words = reinterpret_cast<char**>(stack + 1);
  constexpr size_t kOwnWords = 3;
  char** const variables = words + stack[0] + 1;
  char** end = variables;
  while (*end != nullptr) ++end;
  const std::string_view name = words[2];
  const std::string_view short_name = name.substr(name.rfind('/') + 1);
  me.program = {};
  std::copy_n(short_name.data(), std::min(short_name.size(), me.program.size() - 1),
              me.program.data());
  Syscall(SYS_prctl, PR_SET_NAME, me.program.data());
  me.peaks.all = me.peaks.resident = 0;
  me.exit_handler = 0;
  me.libc_call = 0;
  me.of_init = !me.of_program &&
               (name == TheConfig().init.view() || (me.of_init && name == "/proc/self/exe"));
  // If the first process is another program, such as a live worker, all processes count as init.
  me.runs_init = me.of_init || TheConfig().init.empty();
  RememberProgram(words[1]);
  ProgramState& state = TheProgram();
  if (me.process == TheInit().program) state.handled = 0;
  const bool counted = me.of_program || name == TheConfig().counted_service.view();
  const LoadedProgram program = LoadProgram({.file = words[1],
                                             .name = words[2],
                                             .arguments = words + kOwnWords,
                                             .variables = variables,
                                             .auxiliary = reinterpret_cast<uint64_t*>(end + 1),
                                             .counted = counted});

  if (TheStops().request.is_for_debugger) {
    AdmitDebugger();
    // Leave the world's large shared memory out of core dumps.
    Syscall(SYS_madvise, kWorldAddress, kWorldSize, MADV_DONTDUMP);
  } else {
    MapShortcuts();  // not under a debugger: shortcuts patch code, and would overwrite breakpoints
  }
  InterceptCallsAndFaults();
  CmapsimEnter(program.entry, program.stack);
}

}  // namespace
}  // namespace kernel
}  // namespace cmapsim
