#include "sim/program/outside/real_processes.h"

#include <unistd.h>

#include <cerrno>

#include "sim/host/calls/real_calls.h"
#include "sim/program/outside/idle_processes.h"

namespace cmapsim::inline program {
namespace {

// Whether the kernel raises this signal because of a thread's own action.
bool IsOfKernel(int signal) {
  return signal == SIGSEGV || signal == SIGBUS || signal == SIGFPE || signal == SIGILL ||
         signal == SIGTRAP || signal == SIGSYS || signal == SIGABRT || signal == SIGPIPE;
}

// Runs the handler as client code, whatever code it interrupts.
void RunKernelsHandler(int signal, siginfo_t* info, void* context) {
  const struct sigaction action = CurrentHost()->signals().action(signal);
  const Caller before = t_client;
  SetClient(Caller::kVirtual);
  if ((action.sa_flags & SA_SIGINFO) != 0) {
    action.sa_sigaction(signal, info, context);
  } else if (action.sa_handler != SIG_DFL && action.sa_handler != SIG_IGN) {
    action.sa_handler(signal);
  }
  SetClient(before);
}

}  // namespace

void RealProcesses::TellKernel(int signal, const struct sigaction& action) {
  const bool handled = action.sa_handler != SIG_DFL && action.sa_handler != SIG_IGN;
  if (handled && !IsOfKernel(signal) && signal != SIGCHLD) return Outside::CatchSignal(signal);
  struct sigaction real = action;
  if (handled && signal == SIGCHLD) real.sa_handler = SIG_DFL;
  if (handled && signal != SIGCHLD) {
    real.sa_sigaction = RunKernelsHandler;
    real.sa_flags |= SA_SIGINFO;
  }
  Real().sigaction(signal, &real, nullptr);
}

void RealProcesses::StandStill(int signal) {
  Timeline& time = host_.time();
  const uint64_t continues = host_.delivery().continues();
  stands_still_ = true;
  Outside::CatchSignal(SIGCONT);  // a child may send it
  for (time.HappenDue(); host_.delivery().continues() == continues; time.HappenDue()) {
    if (Await(time.NextEvent())) continue;
    // The program's own timers do not make it go on.
    if (time.HasOnlyTimers()) host_.delivery().EndBy(EndingKind::kDeadlock, signal);
    time.AdvanceTo(time.NextEvent());
  }
  stands_still_ = false;
  TellKernel(SIGCONT, host_.signals().action(SIGCONT));
}

void RealProcesses::TellEnd(const siginfo_t& end) {
  host_.signals().NoteChildEnd(end);
  if (TraceWriter* const line = host_.lines().Line("child"))
    line->Field("status", end.si_status).End();
  host_.delivery().Raise(SIGCHLD);
}

void RealProcesses::TakeSignalsOfOthers() {
  const uint64_t came = outside_.TakeSignals();
  for (int signal = 1; came != 0 && signal <= kSignalMax; ++signal) {
    if ((came & SignalBit(signal)) != 0) host_.delivery().Send(Outside::InfoOf(signal));
  }
}

bool RealProcesses::Await(Nanos until_ns) {
  if (!outside_.Concerns()) return false;
  // Signals make no difference to a program that has no handler and blocks no signal to wait for
  // it.
  bool signals_matter = host_.signals().HasHandlers() || stands_still_;
  for (const auto& task : host_.tasks().all()) {
    signals_matter = signals_matter || (!task->finished && task->blocked_signals != 0);
  }
  const Nanos longest_ns = until_ns == kForever ? kForever : until_ns - host_.Now();
  if (!outside_.Await(longest_ns, signals_matter)) return false;
  host_.time().calls() = {};
  // Takes one change at a time, so that the speed of the children makes no difference. If a child
  // has sent data, takes all changes, because the child made them before it sent the data.
  while (map_.TakeChange()) {
    if (!outside_.DataCame()) return true;
  }
  while (const auto end = outside_.TakeEnd()) TellEnd(end->info.value_or(siginfo_t{}));
  TakeSignalsOfOthers();
  return true;
}

// The child's signal and its changes come first, because they happened before its end.
void RealProcesses::NoteReaped(const siginfo_t& end) {
  map_.TakeChanges();
  TakeSignalsOfOthers();
  if (!outside_.ForgetChild(end.si_pid)) TellEnd(end);
}

// Also gives real processes time, and lets other tasks run.
void RealProcesses::Glance() {
  constexpr uint64_t kIdleCallsOfALook = 1000;
  constexpr Nanos kTimeForReal = 50 * kMillisecond;
  const uint64_t idle_calls = host_.time().calls().idle;
  if (idle_calls % kIdleCallsOfALook != kIdleCallsOfALook / 2) return;
  const bool patient = idle_calls > 10 * kIdleCallsOfALook;
  if (Await(host_.Now() + (patient ? kTimeForReal : 0))) host_.waits().Yield();
}

// A forked child keeps the signals that its parent handled and blocked.
void RealProcesses::BecomeChild() {
  for (int signal = 1; signal <= kSignalMax; ++signal) {
    if (signal == SIGKILL || signal == SIGSTOP) continue;
    Real().sigaction(signal, &host_.signals().action(signal), nullptr);
  }
  sigset_t blocked;
  SetMask(host_.tasks().current().blocked_signals, blocked);
  Real().sigprocmask(SIG_SETMASK, &blocked, nullptr);
}

int RealProcesses::Kill(pid_t pid, int signal) {
  bool started = false;
  outside_.ForEachChild([&started, pid](pid_t child) { started = started || child == pid; });
  if (!started && !StartedHere(pid)) return -ESRCH;
  return Real().kill(pid, signal) == 0 ? 0 : -errno;
}

bool RealProcesses::KillChildren(pid_t group, int signal) {
  bool found = false;
  outside_.ForEachChild([&](pid_t child) {
    if (getpgid(child) != group) return;
    found = true;
    Real().kill(child, signal);
  });
  return found;
}

}  // namespace cmapsim::program
