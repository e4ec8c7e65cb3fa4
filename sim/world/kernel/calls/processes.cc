// Calls that begin and end processes and threads, and wait for them.
#include "sim/world/kernel/calls/processes.h"

#include <elf.h>
#include <fcntl.h>
#include <linux/audit.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <sched.h>
#include <signal.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/ptrace.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/uio.h>
#include <sys/user.h>
#include <sys/wait.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstddef>
#include <cstring>
#include <utility>

#include "sim/core/text.h"
#include "sim/world/kernel/calls/calls.h"
#include "sim/world/kernel/calls/memory.h"
#include "sim/world/kernel/clock.h"
#include "sim/world/kernel/descriptors/known.h"
#include "sim/world/kernel/descriptors/timer_descriptors.h"
#include "sim/world/kernel/log.h"
#include "sim/world/kernel/names.h"
#include "sim/world/kernel/proc/memory_sizes.h"
#include "sim/world/kernel/proc/process_table.h"
#include "sim/world/kernel/shortage.h"
#include "sim/world/kernel/snapshot/snapshot.h"
#include "sim/world/kernel/stops.h"
#include "sim/world/kernel/syscall.h"

namespace cmapsim {
inline namespace kernel {
namespace {

// Since Linux 5.11: PR_SET_SYSCALL_USER_DISPATCH
constexpr int kDispatch = 59;
constexpr int kDispatchOn = 1;

constexpr uint64_t kHandlerStack = uint64_t{1} << 20;
constexpr uint64_t kShortcutStack = 192 << 10;  // lies below the handler stack
std::array<uint64_t, kMostThreads> handler_stacks;

constexpr uint64_t kNamespaces = CLONE_NEWNS | CLONE_NEWCGROUP | CLONE_NEWUTS | CLONE_NEWIPC |
                                 CLONE_NEWUSER | CLONE_NEWPID | CLONE_NEWNET;
constexpr int kMostScripts = 5;  // scripts whose interpreter is a script; as Linux

// The initial state of a thread, or of a child with its own stack. It is kept on its handler stack.
struct Beginning {
  ucontext_t context;
  int index;
  uint64_t flags;  // of clone(2)
};

extern "C" long CmapsimClone(uint64_t flags, Beginning* beginning, uint64_t parent_tid,
                             uint64_t child_tid, uint64_t tls);

// The lowest address of the thread's handler stack, which is mapped at first use. 0: out of memory.
uint64_t HandlerStackOf(int index) {
  uint64_t& stack = handler_stacks[static_cast<size_t>(index)];
  if (stack != 0) return stack;
  constexpr uint64_t kBoth = kShortcutStack + kHandlerStack;
  const long mapped = Syscall(SYS_mmap, ReserveAddresses(kBoth), kBoth, PROT_READ | PROT_WRITE,
                              MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE | MAP_FIXED, -1, 0);
  if (mapped == -ENOMEM) GiveUpIfShortOfMemory(kBoth);
  NoteGrowth(kBoth);
  if (mapped > 0) stack = static_cast<uint64_t>(mapped) + kShortcutStack;
  return stack;
}

extern "C" [[noreturn, gnu::used]] void CmapsimBegin(Beginning* beginning) {
  BecomeThread(beginning->index);
  beginning->context.uc_stack = UseHandlerStack();
  Own().registers = beginning->context.uc_mcontext.gregs;
  Own().shortcut_stack = HandlerStackOf(beginning->index);
  static_cast<void>(CatchCalls());
  Own().shares_memory = (beginning->flags & (CLONE_VM | CLONE_SIGHAND)) == CLONE_VM;
  if ((beginning->flags & CLONE_VFORK) != 0) {
    Thread& me = Me();
    me.pid = me.tid = static_cast<int>(Syscall(SYS_getpid));
    NameProcess(me, ThreadAt(me.lender).process);
    InheritTimerDescriptors(ThreadAt(me.lender).pid, me.pid);
  } else {
    AwaitTurn();
    Call none = {.number = 0, .arguments = {}, .context = &beginning->context};
    std::memcpy(&none.blocked, &beginning->context.uc_sigmask, sizeof none.blocked);
    EndOrStopBySignal(none);
  }
  CmapsimResume(&beginning->context);
}

struct CloneArguments {
  uint64_t flags = 0;
  uint64_t stack = 0;
  uint64_t parent_tid = 0;
  uint64_t child_tid = 0;
  uint64_t tls = 0;
};

// For a child without a stack of its own: it returns from here, as from fork(2).
long Fork(const CloneArguments& arguments, int index) {
  const long pid = Syscall(SYS_clone, arguments.flags, 0, 0, arguments.child_tid, arguments.tls);
  if (pid != 0) return pid;
  const OwnThread parent = Own();
  BecomeThread(index);
  Own().shortcut_stack = parent.shortcut_stack;
  Own().registers = parent.registers;
  Own().handler_stack = parent.handler_stack;
  Own().handler_stack_flags = parent.handler_stack_flags;
  Own().handler_stack_size = parent.handler_stack_size;
  static_cast<void>(CatchCalls());
  AdmitDebugger();
  AwaitTurn();
  CpuTimeBeforeFork() = TheProgram().worked;
  return 0;
}

long CloneWithStack(const Call& call, const CloneArguments& arguments, int index) {
  const uint64_t top = HandlerStackOf(index) + kHandlerStack;
  auto* const beginning = reinterpret_cast<Beginning*>((top - sizeof(Beginning)) & ~uint64_t{63});
  // Linux's ucontext ends after a mask of 64 signals. glibc's type is longer, and without XSAVE the
  // signal frame is so short that a copy of all of it would read beyond the handler stack.
  constexpr size_t kLinuxContextSize = offsetof(ucontext_t, uc_sigmask) + kMaskSize;
  static_assert(kLinuxContextSize == 304);
  std::memcpy(&beginning->context, call.context, kLinuxContextSize);
  beginning->context.uc_mcontext.gregs[REG_RAX] = 0;
  beginning->context.uc_mcontext.gregs[REG_RSP] = static_cast<greg_t>(arguments.stack);
  beginning->context.uc_mcontext.fpregs = nullptr;
  beginning->index = index;
  beginning->flags = arguments.flags;
  return CmapsimClone(arguments.flags, beginning, 0, arguments.child_tid, arguments.tls);
}

long CreateChild(const Call& call, CloneArguments arguments) {
  if ((arguments.flags & kNamespaces) != 0) return -EPERM;
  if ((arguments.flags & CLONE_PIDFD) != 0) return -EINVAL;
  // A vfork without a new stack becomes a fork: the child would overwrite this handler's stack.
  if ((arguments.flags & CLONE_VFORK) != 0 && arguments.stack == 0) {
    arguments.flags &= ~uint64_t{CLONE_VFORK | CLONE_VM};
  }
  Thread& me = Me();
  const int index = NewThread();
  if (arguments.stack != 0 && HandlerStackOf(index) == 0) return -EAGAIN;
  Thread& child = ThreadAt(index);
  const bool is_thread = (arguments.flags & CLONE_THREAD) != 0;
  const bool borrows = (arguments.flags & CLONE_VFORK) != 0;
  const int number = child.number = ++TheProcesses().last_number;
  child.process = is_thread ? me.process : number;
  static_cast<ThreadInheritance&>(child) = me;
  if (is_thread) child.peaks = me.peaks;
  ChangeState(child, State::kReady);
  if ((arguments.flags & CLONE_CHILD_CLEARTID) != 0) child.clear_tid = arguments.child_tid;
  const uint64_t flags = arguments.flags;
  // Clear these flags, or Linux would store its own thread id. The world's id is stored below.
  arguments.flags &= ~uint64_t{CLONE_PARENT_SETTID | CLONE_CHILD_SETTID};
  if (borrows) {  // vfork: Linux suspends this thread until the child executes or exits
    child.borrows = true;
    child.lender = Own().index;
    ChangeState(child, State::kRuns);
    ChangeState(me, State::kLends);
    TheScheduler().running = index;
  }
  const long tid =
      arguments.stack == 0 ? Fork(arguments, index) : CloneWithStack(call, arguments, index);
  if (tid == 0) {
    if ((flags & CLONE_CHILD_SETTID) != 0) *reinterpret_cast<int*>(arguments.child_tid) = number;
    return 0;
  }
  if (tid < 0) {
    if (tid == -EAGAIN) GiveUpIfShortOfProcesses();
    if (tid == -ENOMEM) GiveUpIfShortOfMemory(0);
    ChangeState(child, State::kFree);
    ChangeState(me, State::kRuns);
    TheScheduler().running = Own().index;
    return tid;
  }
  if (borrows) {
    AwaitTurn();
    return number;
  }
  child.pid = is_thread ? me.pid : static_cast<int>(tid);
  child.tid = static_cast<int>(tid);
  NameProcess(child, me.process);
  if (!is_thread) InheritTimerDescriptors(me.pid, child.pid);
  if ((flags & CLONE_PARENT_SETTID) != 0) *reinterpret_cast<int*>(arguments.parent_tid) = number;
  if ((flags & CLONE_CHILD_SETTID) != 0 && (flags & CLONE_VM) != 0) {
    *reinterpret_cast<int*>(arguments.child_tid) = number;
  }
  return number;
}

// The words of a script's first line, and the file that is executed in the end.
struct Interpreter {
  Path file;
  std::array<Path, 2 * kMostScripts + 1> words;
  size_t count = 0;
};

// Prepends an interpreter, and its argument if it has one, to the words found so far.
void PrependInterpreter(Interpreter& found, std::string_view file, std::string_view argument) {
  const size_t more = argument.empty() ? 1 : 2;
  for (size_t i = found.count; i-- > 0;) found.words[i + more] = found.words[i];
  found.words[0] = Path(file);
  if (more == 2) found.words[1] = Path(argument);
  found.count += more;
}

// Falls back to the machine's file, so that programs run from directories that begin empty here.
const char* ProgramFile(const char* name, Path& scratch) {
  const char* const file = FileName(name, scratch);
  return Syscall(SYS_access, file, 0) == -ENOENT ? name : file;
}

void NoteIgnoredSetId(const char* name, const struct stat& status) {
  const bool other_user = (status.st_mode & S_ISUID) != 0 && status.st_uid != Syscall(SYS_geteuid);
  const bool other_group = (status.st_mode & S_ISGID) != 0 && status.st_gid != Syscall(SYS_getegid);
  if (!other_user && !other_group) return;
  Path note("told ");
  note << name << " is set-user-ID or set-group-ID, but ran without those privileges\n";
  TheProgram().Note(note.view());
}

// Follows #! lines and checks the file, because Linux executes only the kernel. 0, or -errno.
long FindInterpreter(const char* name, Interpreter& found) {
  found.file = Path(name);
  for (int scripts = 0; scripts <= kMostScripts; ++scripts) {
    Path scratch;
    const char* const file = ProgramFile(found.file.c_str(), scratch);
    struct stat status = {};
    if (const long error = Syscall(SYS_stat, file, &status); error != 0) return error;
    if (!S_ISREG(status.st_mode)) return -EACCES;
    if (const long error = Syscall(SYS_access, file, 1); error != 0) return error;
    std::array<char, 256> begin = {};
    const long size = ReadBeginning(file, begin);
    if (size < 0) return size;
    const std::string_view text(begin.data(), static_cast<size_t>(size));
    if (text.starts_with(ELFMAG)) {
      const bool is_64_bit = text.size() > EI_CLASS && text[EI_CLASS] == ELFCLASS64;
      NoteIgnoredSetId(found.file.c_str(), status);
      return is_64_bit ? 0 : -ENOEXEC;
    }
    const size_t end = text.find('\n');
    if (!text.starts_with("#!") || end == text.npos) return -ENOEXEC;
    const std::string_view line = Trimmed(text.substr(2, end - 2), " \t");
    const size_t blank = std::min(line.find_first_of(" \t"), line.size());
    if (blank == 0) return -ENOEXEC;
    // The script itself is an argument of its interpreter.
    if (found.count == 0) PrependInterpreter(found, name, {});
    PrependInterpreter(found, line.substr(0, blank), Trimmed(line.substr(blank), " \t"));
    found.file = Path(line.substr(0, blank));
  }
  return -ELOOP;
}

// A parent may hear of a process that was killed from outside before the scheduler does.
void FlagIfKilledFromOutside(int pid) {
  if (pid > 0 && LivingThread(pid) != nullptr && HasThreadEnded(pid, pid))
    TheScheduler().lost_process = true;
}

// After a wait for a child. One that has only stopped is not reaped.
void CopyUsageOfChild(int pid, bool reaps, rusage* out) {
  const rusage usage = UsageOfChild(pid, reaps && LivingThread(pid) == nullptr);
  if (out != nullptr) *out = usage;
}

// The thread with this number, if it is one of the parent whose memory this process shares. Or -1.
int IndexToTrace(int number) {
  const long parent = Own().shares_memory ? Syscall(SYS_getppid) : 0;
  for (int i = 0; parent != 0 && i < TheScheduler().top; ++i) {
    const Thread& thread = UsedThreads()[static_cast<size_t>(i)];
    if (thread.state != State::kFree && thread.number == number && thread.pid == parent) return i;
  }
  return -1;
}

}  // namespace

stack_t UseHandlerStack() {
  const stack_t stack = {.ss_sp = reinterpret_cast<void*>(HandlerStackOf(Own().index)),
                         .ss_flags = 0,
                         .ss_size = kHandlerStack};
  Syscall(SYS_sigaltstack, &stack, nullptr);
  return stack;
}

long CatchCalls() {
  if (!TheProcesses().by_filter &&
      Syscall(SYS_prctl, kDispatch, kDispatchOn, kKernelAddress, kKernelSize, 0) == 0) {
    return 0;
  }
  TheProcesses().by_filter = true;
  if (TheProcesses().filtered) return 0;
  constexpr uint32_t kUpperHalf = offsetof(seccomp_data, instruction_pointer) + 4;
  std::array<sock_filter, 4> filter = {{
      BPF_STMT(BPF_LD | BPF_W | BPF_ABS, kUpperHalf),
      BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, kKernelAddress >> 32, 0, 1),
      BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW),
      BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_TRAP),
  }};
  const sock_fprog program = {filter.size(), filter.data()};
  Syscall(SYS_prctl, PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0);
  const long result =
      Syscall(SYS_seccomp, SECCOMP_SET_MODE_FILTER, SECCOMP_FILTER_FLAG_SPEC_ALLOW, &program);
  TheProcesses().filtered = result == 0;
  return result;
}

long Clone(Call& call) {
  DisableCacheIfCloneSharesPartly(call.arguments[0]);
  return CreateChild(call, {call.arguments[0], call.arguments[1], call.arguments[2],
                            call.arguments[3], call.arguments[4]});
}

long ForkProcess(Call& call) { return CreateChild(call, {.flags = SIGCHLD}); }

long ExecuteProgram(Call& call) {
  static Interpreter found;  // too large for the stack; safe, as only one thread runs at a time
  found.count = 0;
  const char* const name = call.Pointer<const char>(0);
  if (const long error = FindInterpreter(name, found); error != 0) return error;
  auto* const given = call.Pointer<const char*>(1);
  size_t count = 0;
  while (given != nullptr && given[count] != nullptr) ++count;
  constexpr size_t kOwnWords = 3;
  const char* words[kOwnWords + found.words.size() + count + 1];
  size_t at = 0;
  Path scratch;
  words[at++] = "cmapsim-world";
  words[at++] = ProgramFile(found.file.c_str(), scratch);
  words[at++] = name;
  for (size_t i = 0; i < found.count; ++i) words[at++] = found.words[i].c_str();
  // For a script, skip argv[0], because the script's name has replaced it.
  for (size_t i = found.count > 0 ? 1 : 0; i < count; ++i) words[at++] = given[i];
  words[at] = nullptr;

  MarkSnapshotLost();
  // Free the process's other threads, because execve ends them.
  Thread& me = Me();
  std::array<State, kMostThreads> states;
  for (size_t i = 0; i < UsedThreads().size(); ++i) {
    Thread& thread = TheScheduler().threads[i];
    states[i] = thread.state;
    if (&thread != &me && thread.pid == me.pid) ChangeState(thread, State::kFree);
  }
  const char* const kernel = TheConfig().kernel.c_str();
  const int tid = me.tid;
  me.tid = me.pid;
  Syscall(SYS_rt_sigprocmask, SIG_SETMASK, &call.blocked, nullptr, kMaskSize);
  const long error = Syscall(SYS_execve, kernel, words, call.arguments[2]);
  Syscall(SYS_rt_sigprocmask, SIG_SETMASK, &kAllSignals, nullptr, kMaskSize);
  me.tid = tid;
  for (size_t i = 0; i < UsedThreads().size(); ++i) {
    if (UsedThreads()[i].state != states[i]) ChangeState(UsedThreads()[i], states[i]);
  }
  return error;
}

long Exit(Call& call) {
  GiveUpRobustLocks();
  Record(call.number, {}, 0);
  PassTurnForExit(/*process=*/call.number == SYS_exit_group, (call.Int(0) & 0xff) << 8);
  return call.Pass();
}

// Only as far as LeakSanitizer needs it. Its child shares the memory of the program, stops all
// threads, and looks for pointers in their registers.
long Trace(Call& call) {
  const int index = IndexToTrace(call.Int(1));
  if (index < 0) return -EPERM;
  const long request = call.Int(0);
  if (request == PTRACE_ATTACH || request == PTRACE_DETACH) {
    OwnOf(index).was_attached = UsedThreads()[static_cast<size_t>(index)].stopped =
        request == PTRACE_ATTACH;
    return 0;
  }
  if (request != PTRACE_GETREGS && (request != PTRACE_GETREGSET || call.Int(2) != NT_PRSTATUS))
    return -EINVAL;
  user_regs_struct all = {};
  const greg_t* const registers = OwnOf(index).registers;
  std::memcpy(&all, registers, REG_RSP * sizeof *registers);  // LeakSanitizer ignores the order
  all.rsp = static_cast<uint64_t>(registers[REG_RSP]);
  iovec whole = {call.Pointer<void>(3), sizeof all};
  iovec& out = request == PTRACE_GETREGS ? whole : *call.Pointer<iovec>(3);
  out.iov_len = std::min(out.iov_len, sizeof all);
  std::memcpy(out.iov_base, &all, out.iov_len);
  return 0;
}

long WaitForChild(Call& call) {
  const int number = call.Int(0);
  if (const int index = IndexToTrace(number);
      index >= 0 && std::exchange(OwnOf(index).was_attached, false)) {
    if (int* const status = call.Pointer<int>(1)) *status = W_STOPCODE(SIGSTOP);
    return number;
  }
  const int options = call.Int(2);
  for (;;) {
    int pid = number;  // looked up in each round: a checkpoint changes Linux's pids
    if (number > 0 || number < -1) {
      const int known = PidOf(number < 0 ? -number : number);
      if (known == 0) return -ECHILD;
      pid = number < 0 ? -known : known;
    }
    if (const int parked = WaitForParked(number, call.Pointer<int>(1))) return parked;
    const long result =
        Syscall(call.number, pid, call.arguments[1], options | WNOHANG, call.arguments[3]);
    if (result != 0 || (options & WNOHANG) != 0) {
      CopyUsageOfChild(static_cast<int>(result), /*reaps=*/true, call.Pointer<rusage>(3));
      FlagIfKilledFromOutside(static_cast<int>(result));
      return NumberOrError(result);
    }
    if (WaitInterrupted(call, kChild, kNever, true)) return -EINTR;
  }
}

long WaitForId(Call& call) {
  siginfo_t own = {};
  auto* const given = call.Pointer<siginfo_t>(2);
  siginfo_t& information = given == nullptr ? own : *given;
  const int options = call.Int(3);
  for (;;) {
    int pid = call.Int(1);
    if ((call.Int(0) == P_PID || (call.Int(0) == P_PGID && pid != 0)) && (pid = PidOf(pid)) == 0) {
      return -ECHILD;
    }
    information.si_pid = 0;
    const long result =
        Syscall(call.number, call.Int(0), pid, &information, options | WNOHANG, call.arguments[4]);
    if (result != 0 || information.si_pid != 0 || (options & WNOHANG) != 0) {
      FlagIfKilledFromOutside(information.si_pid);
      CopyUsageOfChild(information.si_pid, (options & WNOWAIT) == 0, call.Pointer<rusage>(4));
      if (information.si_pid != 0) information.si_pid = NumberOf(information.si_pid);
      return result;
    }
    if (WaitInterrupted(call, kChild, kNever, true)) return -EINTR;
  }
}

long GetProcess(Call& /*call*/) { return Me().process; }
long GetThread(Call& /*call*/) { return Me().number; }

long SetClearAddress(Call& call) {
  Me().clear_tid = call.arguments[0];
  call.Pass();
  return Me().number;
}

}  // namespace kernel
}  // namespace cmapsim
