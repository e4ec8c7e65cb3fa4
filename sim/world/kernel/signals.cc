#include "sim/world/kernel/signals.h"

#include <fcntl.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/ucontext.h>
#include <time.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>
#include <utility>

#include "sim/world/kernel/calls/calls.h"
#include "sim/world/kernel/calls/processes.h"
#include "sim/world/kernel/clock.h"
#include "sim/world/kernel/nodes/command_events.h"
#include "sim/world/kernel/proc/memory_sizes.h"
#include "sim/world/kernel/proc/process_table.h"
#include "sim/world/kernel/scheduler.h"
#include "sim/world/kernel/shortage.h"
#include "sim/world/kernel/snapshot/snapshot.h"
#include "sim/world/kernel/stops.h"
#include "sim/world/kernel/syscall.h"

namespace cmapsim {
inline namespace kernel {
namespace {

constexpr uint64_t kHasRestorer = 0x04000000;
constexpr std::array<int, 6> kFaults = {SIGSEGV, SIGBUS, SIGFPE, SIGILL, SIGTRAP, kCallSignal};

// The program's own actions for kFaults.
std::array<LinuxAction, kFaults.size()> fault_actions;
// The program's actions for other signals. Linux has CmapsimOnSignal in place of each handler.
std::array<LinuxAction, kMostSignals + 1> handled_actions;
bool reads_code = false;  // EmulateRdtsc is reading the program's code, which may itself fault

struct HandlerCall;
extern "C" void CmapsimCallOn(const HandlerCall* call, uint64_t stack);  // entry.cc
extern "C" void CmapsimOnSignal();                                       // likewise

LinuxAction* FaultAction(int signal) {
  const auto* const found = std::find(kFaults.begin(), kFaults.end(), signal);
  return found == kFaults.end() ? nullptr
                                : &fault_actions[static_cast<size_t>(found - kFaults.begin())];
}

bool IsDefault(const LinuxAction& action) {
  return action.handler == reinterpret_cast<void*>(SIG_DFL);
}
bool IsIgnored(const LinuxAction& action) {
  return action.handler == reinterpret_cast<void*>(SIG_IGN);
}

LinuxAction ActionOf(int signal) {
  if (const LinuxAction* const fault = FaultAction(signal)) return *fault;
  LinuxAction action = {};
  Syscall(SYS_rt_sigaction, signal, nullptr, &action, kMaskSize);
  return action;
}

enum class ByDefault : uint8_t { kNothing, kStops, kEnds };

ByDefault DefaultOf(int signal) {
  switch (signal) {
    case SIGCHLD:
    case SIGURG:
    case SIGWINCH:
    case SIGCONT:
      return ByDefault::kNothing;
    case SIGTSTP:
    case SIGTTIN:
    case SIGTTOU:
      return ByDefault::kStops;
    default:
      return ByDefault::kEnds;
  }
}

bool IsCrash(int signal) {
  return signal == SIGABRT || (FaultAction(signal) != nullptr && signal != kCallSignal);
}

// Linux ends the process by this signal, which is pending.
[[noreturn]] void EndBy(int signal) {
  const LinuxAction standard = {};
  if (IsCrash(signal)) {
    StopAtSignal(signal, /*was_sent=*/true);  // does nothing if this crash has had its stop
    RecordCrash(signal);
  }
  PassTurnForExit(true, signal);
  if (FaultAction(signal) != nullptr) {
    Syscall(SYS_rt_sigaction, signal, &standard, nullptr, kMaskSize);
  }
  const SignalMask others = ~MaskOf(signal);
  Syscall(SYS_rt_sigprocmask, SIG_SETMASK, &others, nullptr, kMaskSize);
  for (;;) Syscall(SYS_pause);
}

void StopBy(int signal) {
  const SignalMask taken = MaskOf(signal);
  const timespec at_once = {};
  Syscall(SYS_rt_sigtimedwait, &taken, nullptr, &at_once, kMaskSize);
  SuspendOwnProcess(signal);
}

bool HasSeenAllSignals() { return Own().signals_seen == TheScheduler().signals + 1; }

// The pending signals that the call lets through.
SignalMask Pending(const Call& call) {
  // Skip the check if no signal was sent since the last check, as is true for most calls.
  if (HasSeenAllSignals()) return 0;
  BlockSignalsNow();
  const SignalMask pending = PendingSignals();
  if (pending == 0) Own().signals_seen = TheScheduler().signals + 1;
  return pending & ~(call.blocks_late ? Own().blocked : call.blocked);
}

// Emulates rdtsc and rdtscp, which fault because of PR_SET_TSC. False for any other instruction.
bool EmulateRdtsc(ucontext_t& context) {
  greg_t* const registers = context.uc_mcontext.gregs;
  const auto* const code = reinterpret_cast<const volatile unsigned char*>(registers[REG_RIP]);
  if (std::exchange(reads_code, true)) return false;
  const bool plain = code[0] == 0x0f && code[1] == 0x31;
  const bool with_processor = code[0] == 0x0f && code[1] == 0x01 && code[2] == 0xf9;
  reads_code = false;
  if (!plain && !with_processor) return false;
  // Charge no time for rdtsc in the program or init, where the dynamic linker uses it. Advance the
  // counter anyway.
  static Nanos readings = 0;
  const Nanos cost =
      Me().of_program || Me().of_init ? 0 : TheScheduler().policy.counter_read_cost_ns;
  TheClock().now += cost;
  if (cost == 0) readings += 10;
  const auto now = static_cast<uint64_t>(TheClock().now + readings);
  registers[REG_RAX] = static_cast<greg_t>(now & 0xffffffff);
  registers[REG_RDX] = static_cast<greg_t>(now >> 32);
  registers[REG_RIP] += plain ? 2 : 3;
  if (with_processor) registers[REG_RCX] = 0;
  return true;
}

SignalMask MaskIn(const ucontext_t& context) {
  SignalMask mask = 0;
  std::memcpy(&mask, &context.uc_sigmask, sizeof mask);
  return mask;
}

// Completes KeepWaitMaskForHandlers. If several signals were pending, each has interrupted the
// entry of the previous one's handler, and only the outermost frame returns to the program.
void PutSavedMaskInFrame(ucontext_t* context) {
  if (!std::exchange(Own().has_saved_mask, false)) return;
  const auto is_entry = [](greg_t place) {
    return place == reinterpret_cast<greg_t>(&CmapsimOnSignal) ||
           place == reinterpret_cast<greg_t>(&OnFault);
  };
  while (is_entry(context->uc_mcontext.gregs[REG_RIP]))
    context = reinterpret_cast<ucontext_t*>(context->uc_mcontext.gregs[REG_RDX]);
  std::memcpy(&context->uc_sigmask, &Own().saved_mask, kMaskSize);
}

}  // namespace

void OnFault(int signal, siginfo_t* information, void* given) {
  auto& context = *static_cast<ucontext_t*>(given);
  if (signal == SIGSEGV && information->si_code == SI_KERNEL && EmulateRdtsc(context)) return;
  if (signal == SIGBUS && information->si_code == BUS_ADRERR) GiveUpIfShmIsFull();
  LinuxAction& action = *FaultAction(signal);
  if (IsIgnored(action) && information->si_code <= 0) return;  // sent, and not a real fault
  if (information->si_code > 0 && StopAtFault(signal, context)) return;
  if (IsDefault(action) || IsIgnored(action)) {
    // The default action needs the signal to be pending, so it is sent again.
    Syscall(SYS_rt_sigprocmask, SIG_SETMASK, &kAllSignals, nullptr, kMaskSize);
    action = {};
    if (IsCrash(signal) && FlushAtExit(signal, context)) return;
    Syscall(SYS_tgkill, Me().pid, Me().tid, signal);
    EndBy(signal);
  }
  if (information->si_code <= 0) information->si_pid = NumberOf(information->si_pid);
  SignalMask blocked = MaskIn(context);
  blocked |= action.mask | ((action.flags & SA_NODEFER) != 0 ? 0 : MaskOf(signal));
  blocked &= ~kOwnSignals;
  PutSavedMaskInFrame(&context);
  const auto handler = reinterpret_cast<void (*)(int, siginfo_t*, void*)>(action.handler);
  if ((action.flags & SA_RESETHAND) != 0) action = {};
  Syscall(SYS_rt_sigprocmask, SIG_SETMASK, &blocked, nullptr, kMaskSize);
  EnterHandler(context);
  handler(signal, information, given);
  LeaveHandler(IsDefault(action));
}

namespace {

struct HandlerCall {
  void* handler;
  int signal;
  siginfo_t* information;
  void* context;
  bool in_call;  // the signal has interrupted the kernel's own code
};

// Runs a handler on the program's alternate stack. The kernel's own stack still has the frame of
// the signal, so it is shortened: the handler's system calls must not overwrite that frame.
extern "C" [[gnu::used]] void CmapsimRunHandler(const HandlerCall* call) {
  constexpr uint64_t kRedZone = 512;
  stack_t before = {};
  Syscall(SYS_sigaltstack, nullptr, &before);
  const uint64_t stack_top = reinterpret_cast<uint64_t>(call) - kRedZone;
  const stack_t below = {.ss_sp = before.ss_sp,
                         .ss_flags = 0,
                         .ss_size = stack_top - reinterpret_cast<uint64_t>(before.ss_sp)};
  Syscall(SYS_sigaltstack, &below, nullptr);
  reinterpret_cast<void (*)(int, siginfo_t*, void*)>(call->handler)(call->signal, call->information,
                                                                    call->context);
  // Frames of handlers that jumped away are forgotten here.
  if (call->in_call) {
    Syscall(SYS_sigaltstack, &before, nullptr);
  } else {
    static_cast<void>(UseHandlerStack());
  }
}

// Where a handler's frame begins on the stack that the program has for handlers. 0: it has none.
uint64_t StackFor(const LinuxAction& action, uint64_t interrupted) {
  constexpr uint64_t kRedZone = 128;
  const OwnThread& own = Own();
  if ((action.flags & SA_ONSTACK) == 0 || (own.handler_stack_flags & SS_DISABLE) != 0) return 0;
  const auto begin = reinterpret_cast<uint64_t>(own.handler_stack);
  const uint64_t end = begin + own.handler_stack_size;
  const bool is_there = interrupted > begin && interrupted <= end;
  return (is_there ? interrupted - kRedZone : end) & ~uint64_t{15};
}

// Linux runs CmapsimOnSignal for every handler of the program. That calls this, and then jumps
// to the handler that this returns. So no frame of the kernel is in the way if the handler unwinds
// the stack, as a cancellation does. Null: the handler has run.
extern "C" [[gnu::used]] void* CmapsimHandlerOf(int signal, siginfo_t* information, void* given) {
  const LinuxAction action = handled_actions[static_cast<size_t>(signal)];
  const bool has_sender = information->si_code == SI_USER || information->si_code == SI_TKILL ||
                          information->si_code == SI_QUEUE || information->si_code == SI_MESGQ ||
                          signal == SIGCHLD;
  if (has_sender) information->si_pid = NumberOf(information->si_pid);
  if (signal == SIGCHLD && information->si_code > 0)
    information->si_utime = information->si_stime = 0;
  AddOverruns(*information);
  PutSavedMaskInFrame(static_cast<ucontext_t*>(given));
  const greg_t* const registers = static_cast<ucontext_t*>(given)->uc_mcontext.gregs;
  const bool in_call = static_cast<uint64_t>(registers[REG_RIP]) - kKernelAddress < kKernelSize;
  const uint64_t program_stack = Own().program_stack;
  const HandlerCall call = {action.handler, signal, information, given, in_call};
  const uint64_t stack =
      StackFor(action, in_call ? program_stack : static_cast<uint64_t>(registers[REG_RSP]));
  if (stack == 0 && !in_call) return action.handler;
  if (stack != 0) {
    CmapsimCallOn(&call, stack);
  } else {
    reinterpret_cast<void (*)(int, siginfo_t*, void*)>(action.handler)(signal, information, given);
  }
  Own().program_stack = program_stack;
  return nullptr;
}

}  // namespace

SignalMask PendingSignals() {
  SignalMask pending = 0;
  Syscall(SYS_rt_sigpending, &pending, kMaskSize);
  return pending;
}

bool HasHandler(int signal) {
  const LinuxAction action = ActionOf(signal);
  return !IsDefault(action) && !IsIgnored(action);
}

bool FlushAtExit(int signal, ucontext_t& context) {
  const uint64_t handler = std::exchange(Me().exit_handler, 0);
  if (handler == 0) return false;
  const LinuxAction action = {reinterpret_cast<void*>(handler),
                              SA_SIGINFO | SA_ONSTACK | SA_RESETHAND | SA_NODEFER | kHasRestorer,
                              reinterpret_cast<void*>(&CmapsimReturnFromSignal), 0};
  Syscall(SYS_rt_sigaction, signal, &action, nullptr, kMaskSize);
  NoteAction(signal);
  const SignalMask others = ~(MaskOf(signal) | kOwnSignals);
  std::memcpy(&context.uc_sigmask, &others, sizeof others);
  Syscall(SYS_tgkill, Me().pid, Me().tid, signal);
  return true;
}

bool NeedsNoMask(const Call& call) {
  // A program may get signals from outside, unless its world is one for a snapshot.
  const Thread& me = Me();
  const bool is_known_outside = TheSnapshot().place == SnapshotPoint::kNone &&
                                (me.of_program || (me.runs_init && !IsHelper(me)));
  if (is_known_outside || me.raises != 0 || me.raises_in_libcmap != 0 ||
      TheScheduler().linux_sends_signals || !HasSeenAllSignals()) {
    return false;
  }
  switch (call.number) {
    case SYS_sendmsg:
      return (call.Int(2) & MSG_NOSIGNAL) != 0;
    case SYS_sendto:
    case SYS_sendmmsg:
      return (call.Int(3) & MSG_NOSIGNAL) != 0;
    case SYS_epoll_wait:
    case SYS_poll:
    case SYS_read:
    case SYS_recvfrom:
    case SYS_recvmsg:
    case SYS_recvmmsg:
    case SYS_futex:
    case SYS_getpid:
    case SYS_mmap:
    case SYS_munmap:
    case SYS_openat:
    case SYS_newfstatat:
    case SYS_mkdir:
    case SYS_rename:
    case SYS_chmod:
    case SYS_fchownat:
    case SYS_socket:
    case SYS_connect:
    case SYS_accept4:
    case SYS_shutdown:
    case SYS_close:
    case SYS_epoll_ctl:
    case SYS_getsockopt:
    case SYS_setsockopt:
      return true;
    // A world begins with an RLIMIT_FSIZE of at least its own size, so these raise no SIGXFSZ.
    case SYS_ftruncate:
      return call.arguments[1] <= kWorldSize;
    case SYS_fallocate:
      return call.arguments[2] == 0 && call.arguments[3] <= kWorldSize;
    case SYS_fcntl:
      return call.Int(1) <= F_SETFL;
    default:
      return false;
  }
}

void BlockSignalsNow() {
  if (!std::exchange(Own().lets_signals_in, false)) return;
  Syscall(SYS_rt_sigprocmask, SIG_SETMASK, &kAllSignals, &Own().blocked, kMaskSize);
}

SignalsRun TakeSignals(const Call& call) {
  SignalsRun run;
  const SignalMask pending = Pending(call);
  if (pending == 0) return run;
  for (int signal = 1; signal <= 64; ++signal) {
    if ((pending & MaskOf(signal)) == 0) continue;
    const LinuxAction action = ActionOf(signal);
    if (IsIgnored(action)) continue;
    if (!IsDefault(action)) {
      run.ran = true;
      run.restarts = run.restarts && (action.flags & SA_RESTART) != 0;
    } else if (DefaultOf(signal) == ByDefault::kStops) {
      StopBy(signal);
    } else if (DefaultOf(signal) == ByDefault::kEnds) {
      EndBy(signal);
    }
  }
  return run;
}

bool HasSignalsToRun(const Call& call) {
  return Me().closes || call.restarts || call.wait_mask || Pending(call) != 0;
}

void EndOrStopBySignal(const Call& call) {
  const SignalMask pending = Pending(call);
  if (pending == 0) return;
  for (int signal = 1; signal <= 64; ++signal) {
    if ((pending & MaskOf(signal)) == 0) continue;
    if (IsCrash(signal) && !IsIgnored(ActionOf(signal))) {
      const bool is_own =
          call.number == SYS_tgkill || call.number == SYS_tkill || call.number == SYS_kill;
      StopAtSignal(signal, !is_own);
    }
    if (!IsDefault(ActionOf(signal))) continue;
    if (DefaultOf(signal) == ByDefault::kStops) StopBy(signal);
    if (IsCrash(signal) && FlushAtExit(signal, *call.context)) return;
    if (DefaultOf(signal) == ByDefault::kEnds) EndBy(signal);
  }
}

void KeepWaitMaskForHandlers(const Call& call) {
  const SignalMask mask = *call.wait_mask & ~kOwnSignals;
  const SignalMask pending = PendingSignals() & ~mask;
  for (int signal = 1; signal <= kMostSignals; ++signal) {
    if ((pending & MaskOf(signal)) == 0 || !HasHandler(signal)) continue;
    Own().has_saved_mask = true;
    Own().saved_mask = call.blocked;
    std::memcpy(&call.context->uc_sigmask, &mask, sizeof mask);
    return;
  }
}

long SetAction(int signal, const LinuxAction* action, LinuxAction* before) {
  if (LinuxAction* const fault = FaultAction(signal)) {
    const LinuxAction old = *fault;
    if (action != nullptr && !Own().shares_memory) *fault = *action;
    if (before != nullptr) *before = old;
    return 0;
  }
  if (signal < 1 || signal > kMostSignals) return -EINVAL;
  LinuxAction& own = handled_actions[static_cast<size_t>(signal)];
  LinuxAction changed = action == nullptr ? LinuxAction() : *action;
  if (!IsDefault(changed) && !IsIgnored(changed)) {
    changed.handler = reinterpret_cast<void*>(&CmapsimOnSignal);
    changed.mask &= ~kOwnSignals;
    changed.flags |= SA_SIGINFO | kHasRestorer;
    changed.restorer = reinterpret_cast<void*>(&CmapsimReturnFromSignal);
  }
  LinuxAction old = {};
  const long result =
      Syscall(SYS_rt_sigaction, signal, action == nullptr ? nullptr : &changed, &old, kMaskSize);
  if (result != 0) return result;
  const LinuxAction old_own = own;
  // The child of posix_spawn resets all handlers, and this memory is its parent's too.
  if (action != nullptr && !Own().shares_memory) own = *action;
  if (action != nullptr && Me().process == TheInit().program) {
    uint64_t& handled = TheProgram().handled;
    const bool has_handler = !IsDefault(*action) && !IsIgnored(*action);
    handled = has_handler ? handled | MaskOf(signal) : handled & ~MaskOf(signal);
  }
  const bool had_handler = old.handler == reinterpret_cast<void*>(&CmapsimOnSignal);
  if (before != nullptr) *before = had_handler ? old_own : old;
  return 0;
}

void CatchFaults() {
  const LinuxAction action = {reinterpret_cast<void*>(&OnFault),
                              SA_SIGINFO | SA_ONSTACK | SA_NODEFER | kHasRestorer,
                              reinterpret_cast<void*>(&CmapsimReturnFromSignal), 0};
  for (const int signal : kFaults) {
    if (signal != kCallSignal) Syscall(SYS_rt_sigaction, signal, &action, nullptr, kMaskSize);
  }
  Syscall(SYS_prctl, PR_SET_TSC, PR_TSC_SIGSEGV);
}

long SendSignal(int pid, int signal) {
  const bool own = pid == Me().pid;
  RecordSignal(pid, signal);
  if (signal == SIGSTOP && own) {
    SuspendOwnProcess(signal);
    return 0;
  }
  if (signal == SIGKILL && own) PassTurnForExit(true, signal);
  if (signal == SIGKILL && !IsOwn(Me())) SizesOfMappings(pid);  // records the peaks for its parent
  if (signal == SIGCONT) SetStopSignal(pid, 0);
  const long sent = Syscall(SYS_kill, pid, signal);
  if (sent != 0 || signal == 0) return sent;
  if (signal == SIGKILL) {
    if (own) {
      for (;;) Syscall(SYS_pause);
    }
    FreeThreadsAndTimers(pid);
    AwaitEndOf(pid);
  }
  if (signal == SIGSTOP) {
    AwaitSuspensionOf(pid);
    SetStopSignal(pid, signal);
  }
  ++TheScheduler().signals;
  Wake(kAnything);
  return 0;
}

}  // namespace kernel
}  // namespace cmapsim
