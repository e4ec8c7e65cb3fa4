#include "sim/world/kernel/stops.h"

#include <asm/prctl.h>
#include <linux/futex.h>
#include <signal.h>
#include <sys/prctl.h>

#include <algorithm>
#include <cerrno>
#include <string_view>
#include <utility>

#include "sim/world/kernel/closing.h"
#include "sim/world/kernel/scheduler.h"
#include "sim/world/kernel/signals.h"
#include "sim/world/kernel/syscall.h"

namespace cmapsim {
inline namespace kernel {

namespace {

extern "C" long cmapsim_system_call(void* word, long operation, long value, const timespec* timeout,
                                    const greg_t* registers);  // entry.cc

// A limit for crash signals that have a handler: some runtimes handle thousands of them.
constexpr int kMostCrashStops = 16;
int crash_stops = 0;
// Until then a further signal belongs to the same crash. A handler that jumps away never returns.
Nanos crash_lasts_until = -1;
greg_t faulting_instruction = 0;  // a fault at another instruction is a new crash
bool has_reported = false;        // a sanitizer has begun its report
uint64_t handler_frame = 0;       // the handler of the last fault runs below this address

void StopWith(const ucontext_t& context, StopReason reason) {
  const greg_t* const before = std::exchange(Own().registers, context.uc_mcontext.gregs);
  SignalMask mask = 0;
  Syscall(SYS_rt_sigprocmask, SIG_SETMASK, &kAllSignals, &mask, kMaskSize);
  StopFor(reason, Own().index);
  Syscall(SYS_rt_sigprocmask, SIG_SETMASK, &mask, nullptr, kMaskSize);
  Own().registers = before;
}

FaultHandling HandlingOfFault() {
  constexpr uint64_t kLargestHandler = 512 << 10;
  const greg_t* const registers = Own().registers;
  if (handler_frame == 0 || registers == nullptr) return FaultHandling::kNone;
  return handler_frame - static_cast<uint64_t>(registers[REG_RSP]) < kLargestHandler
             ? FaultHandling::kInHandler
             : FaultHandling::kJumpedOut;
}

bool BeginsCrash(int signal, bool is_fault, bool was_sent) {
  StopState& stops = TheStops();
  if (!stops.request.Has(StopReason::kCrash) || TheClock().now <= crash_lasts_until ||
      (signal != 0 && HasHandler(signal) && ++crash_stops > kMostCrashStops)) {
    return false;
  }
  crash_lasts_until = TheClock().now + kSecond;
  stops.signal = signal;
  stops.is_fault = is_fault;
  stops.was_sent = was_sent;
  return true;
}

uint64_t CountLines() {
  StopState& stops = TheStops();
  const uint64_t size = TheTrace().trace_size;
  for (; stops.counted < size; ++stops.counted)
    stops.lines += TheTraceText()[stops.counted] == '\n' ? 1 : 0;
  return stops.lines;
}

// Whether `instant` reaches the requested time, which counts from the program's start, if any.
bool IsDue(Nanos instant) {
  const StopRequest& request = TheStops().request;
  return request.Has(StopReason::kTime) && (TheInit().program != 0 || TheConfig().can_halt) &&
         instant - TheInit().program_start >= request.at;
}

}  // namespace

void StopFor(StopReason reason, int subject) {
  StopState& stops = TheStops();
  if (!stops.request.Has(reason)) return;
  if (reason == StopReason::kTime || reason == StopReason::kLine || reason == StopReason::kEnd)
    stops.request.Remove(reason);
  BlockSignalsNow();
  Thread& me = Me();
  ShowRegisters();
  stops.stopper = Own().index;
  stops.subject = subject;
  stops.holder_pid = 0;
  stops.reason = reason;
  ++stops.count;
  Syscall(SYS_futex, &stops.count, FUTEX_WAKE, 1);
  // Sleep until the watcher, or the process `holder_pid` that a debugger holds, sets `go`.
  const timespec patience = ToTimespec(100 * kMillisecond);
  while (me.go != kEndStop) {
    const bool is_late = SleepOnGo(&patience) == -ETIMEDOUT;
    const int holder = std::atomic_ref(stops.holder_pid);
    if (is_late && holder != 0 && HasThreadEnded(holder, holder)) break;
  }
  me.go = 0;
  stops.reason = StopReason::kNone;
}

void StopBeforeCall(long number) {
  const Thread& me = Me();
  if (me.runs_init) return;
  StopState& stops = TheStops();
  // Remember the program's last thread that sent or connected: each libqb request sends a byte.
  const bool asks = number == SYS_sendto || number == SYS_sendmsg || number == SYS_writev ||
                    number == SYS_connect;
  if (me.of_program && (asks || stops.last_of_program == 0)) stops.last_of_program = Own().index;
  if (IsDue(TheClock().now)) StopFor(StopReason::kTime, Own().index);
  if (stops.request.Has(StopReason::kLine) && CountLines() >= stops.request.line)
    StopFor(StopReason::kLine, Own().index);
}

void StopAsOffered(StopReason reason) {
  StopState& stops = TheStops();
  if (reason == StopReason::kLine && CountLines() + 1 < stops.request.line) return;
  StopFor(reason, stops.subject >= 0 ? stops.subject : Own().index);
}

void StopBeforeTime(Nanos instant) {
  if (IsDue(instant)) StopFor(StopReason::kTime, Own().index);
}

void StopAtEnd(int subject) {
  const Thread& joiner = ThreadAt(subject);
  const auto waits_for_futex = [](const Thread& thread) {
    return thread.state == State::kWaits && (thread.awaits & kFutex) != 0;
  };
  for (const Thread& thread : UsedThreads()) {
    if (thread.pid == joiner.pid && waits_for_futex(joiner) && waits_for_futex(thread) &&
        joiner.futex == thread.clear_tid)
      subject = static_cast<int>(&thread - UsedThreads().data());
  }
  StopFor(StopReason::kEnd, subject);
}

void StopIfSpinning() {
  if (Me().work.still > kMostIdleCalls / 2) StopFor(StopReason::kSpin, Own().index);
}

void StopBeforeExit(int status) {
  const Thread& me = Me();
  if (me.runs_init) return;
  StopState& stops = TheStops();
  if (stops.request.reasons == 0) return;
  stops.status = status;
  stops.handling = HandlingOfFault();
  StopFor(StopReason::kExit, Own().index);
  const auto is_me = [&](const auto& name) { return name.view() == me.program.data(); };
  const bool is_planned = me.command.exists && me.command.source == stops.request.failing_source;
  if (status >> 8 != 0 && (is_planned || std::ranges::any_of(stops.request.failing, is_me)))
    StopFor(StopReason::kFailure, Own().index);
}

void StopAfterOutput(std::string_view bytes) {
  const StopRequest& request = TheStops().request;
  const auto has = [&](std::string_view text) {
    return std::search(bytes.begin(), bytes.end(), text.begin(), text.end()) != bytes.end();
  };
  if (request.Has(StopReason::kOutput) && Me().of_program && has(request.text.view()))
    StopFor(StopReason::kOutput, Own().index);
}

void StopAtSanitizerReport() {
  if (TheStops().request.Has(StopReason::kCrash) && !std::exchange(has_reported, true))
    StopAtSignal(0, /*was_sent=*/false);
}

void StopForRelease(int pid) {
  if (pid == TheStops().debugged_pid) StopFor(StopReason::kRelease, Own().index);
}

void StopAtSignal(int signal, bool was_sent) {
  const FaultHandling handling = HandlingOfFault();
  if (handling == FaultHandling::kInHandler && crash_stops <= kMostCrashStops) return;
  if (handling == FaultHandling::kJumpedOut) LeaveHandler(/*crashes_again=*/false);
  if (BeginsCrash(signal, /*is_fault=*/false, was_sent)) StopFor(StopReason::kCrash, Own().index);
}

bool StopAtFault(int signal, const ucontext_t& context) {
  const greg_t instruction = context.uc_mcontext.gregs[REG_RIP];
  if (std::exchange(faulting_instruction, instruction) != instruction) crash_lasts_until = -1;
  if (!BeginsCrash(signal, /*is_fault=*/true, /*was_sent=*/false)) return false;
  StopWith(context, StopReason::kCrash);
  // Return false for SIGTRAP: it comes after its instruction, so it would not be raised again.
  return TheStops().debugged_pid == Me().pid && signal != SIGTRAP;
}

void EnterHandler(const ucontext_t& context) {
  handler_frame = reinterpret_cast<uint64_t>(&context);
}

void LeaveHandler(bool crashes_again) {
  handler_frame = 0;
  crash_lasts_until =
      crashes_again && crash_stops <= kMostCrashStops ? TheClock().now + kSecond : -1;
}

bool Interrupt(const Thread& thread) {
  if (!TheStops().request.Has(StopReason::kEnd) || std::exchange(TheStops().interrupts, true))
    return false;
  return Syscall(SYS_tgkill, thread.pid, thread.tid, kCallSignal) == 0;
}

bool StopIfInterrupted(ucontext_t& context) {
  if (!TheStops().interrupts) return false;
  StopWith(context, StopReason::kEnd);
  TheStops().interrupts = false;
  // End the world, unless the watcher has requested another kEnd stop.
  if (TheStops().request.Has(StopReason::kEnd)) return true;
  if (!TheAdopted().expected) EndWorld(WorldEnd::kProcessor, Own().index);
  // A test's exit handler saves its coverage.
  BeginClosing(WorldEnd::kProcessor, Own().index);
  Wait(kNothing, kNever);
  Me().closes = false;
  static_cast<void>(FlushAtExit(kCloseSignal, context));
  return true;
}

void AdmitDebugger() {
  if (TheStops().request.is_for_debugger) Syscall(SYS_prctl, PR_SET_PTRACER, PR_SET_PTRACER_ANY);
}

void ShowRegisters() {
  Thread& me = Me();
  me.registers = reinterpret_cast<uint64_t>(Own().registers);
  if (TheStops().request.is_for_debugger) Syscall(SYS_arch_prctl, ARCH_GET_FS, &me.own_data);
}

void EndStop() {
  Me().go = 0;
  SendGo(ThreadAt(TheStops().stopper), kEndStop);
}

long SleepOnGo(const timespec* timeout) {
  return cmapsim_system_call(&Me().go, FUTEX_WAIT, 0, timeout, Own().registers);
}

}  // namespace kernel
}  // namespace cmapsim
