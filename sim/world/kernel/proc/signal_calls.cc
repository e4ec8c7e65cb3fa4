// Calls that send signals. Those of programs reach only programs of the same node.
#include <signal.h>
#include <sys/wait.h>

#include <cerrno>

#include "sim/world/kernel/calls/calls.h"
#include "sim/world/kernel/nodes/command_events.h"
#include "sim/world/kernel/proc/process_table.h"
#include "sim/world/kernel/proc/text.h"
#include "sim/world/kernel/scheduler.h"
#include "sim/world/kernel/syscall.h"

namespace cmapsim {
inline namespace kernel {
namespace {

bool IsSignal(int signal) { return signal >= 0 && signal <= kMostSignals; }

// The world's own processes take signals as process 1 does: root may send them, without effect.
// Clients ask with the signal 0 whether their service lives.
long SignalProtected(int number, int signal) {
  if (!IsSignal(signal)) return -EINVAL;
  const long user = TheConfig().simulates_users ? Me().user.effective : Syscall(SYS_geteuid);
  return user == 0 || (signal == 0 && number != 1) ? 0 : -EPERM;
}

// Sends a signal to all processes that `reaches` takes, to this one last.
template <typename Reaches>
long SendToAll(int signal, Reaches reaches) {
  if (!IsSignal(signal)) return -EINVAL;
  const int own = Me().pid;
  bool to_own = false;
  long result = -ESRCH;
  for (int i = 0; i < TheScheduler().top; ++i) {
    const Thread& thread = ThreadAt(i);
    if (thread.state == State::kFree || LivingThread(thread.pid) != &thread) continue;
    if (!IsOwn(Me()) && (IsOwn(thread) || thread.node != Me().node)) continue;
    if (!reaches(thread)) continue;
    result = 0;
    if (thread.pid == own) {
      to_own = true;
    } else {
      static_cast<void>(SendSignal(thread.pid, signal));
    }
  }
  return to_own ? SendSignal(own, signal) : result;
}

void CountSignalToOtherProcess(int pid, int signal) {
  if (Me().of_program && pid != Me().pid && signal != 0) ++TheProgram().signs;
}

long KillProcess(int number, int signal) {
  const int pid = PidFor(number);
  if (IsProtected(pid)) return SignalProtected(number, signal);
  CountSignalToOtherProcess(pid, signal);
  if (const Thread* const thread = LivingThread(pid)) return SendSignal(thread->pid, signal);
  // The process has ended, and Linux may have reused its pid. Succeed only for the caller's zombie.
  siginfo_t information = {};
  Syscall(SYS_waitid, P_PID, pid, &information, WEXITED | WNOHANG | WNOWAIT, nullptr);
  return pid != 0 && information.si_pid == pid ? 0 : -ESRCH;
}

// `tid`: 0 for the whole process. `given`: what the signal brings, or null.
long SendDirectly(int pid, int tid, int signal, const siginfo_t* given) {
  // Use SendSignal for these two, because it marks the threads as stopped or ended.
  if (signal == SIGSTOP || signal == SIGKILL) return SendSignal(pid, signal);
  RecordSignal(pid, signal);
  if (signal == SIGCONT) SetStopSignal(pid, 0);
  siginfo_t information = given == nullptr ? siginfo_t() : *given;
  if (information.si_code == SI_QUEUE) information.si_pid = PidOf(information.si_pid);
  const long result = given == nullptr ? Syscall(SYS_tgkill, pid, tid, signal)
                      : tid == 0       ? Syscall(SYS_rt_sigqueueinfo, pid, signal, &information)
                                 : Syscall(SYS_rt_tgsigqueueinfo, pid, tid, signal, &information);
  ++TheScheduler().signals;
  Wake(kAnything);
  return result;
}

// `process`: the one that the thread must belong to, or 0 for any.
long SendToThread(int process, int number, int signal, const siginfo_t* given) {
  if (number <= 0 || process < 0) return -EINVAL;
  const int tid = PidFor(number);
  const Thread* const thread = LivingThread(tid);
  if (thread == nullptr || thread->tid != tid) return -ESRCH;
  if (process != 0 && thread->pid != PidFor(process)) return -ESRCH;
  if (IsProtected(tid)) return SignalProtected(number, signal);
  if (given != nullptr) CountSignalToOtherProcess(thread->pid, signal);
  return SendDirectly(thread->pid, tid, signal, given);
}

long QueueForProcess(int number, int signal, const siginfo_t* given) {
  const Thread* const thread = LivingThread(PidFor(number));
  if (thread == nullptr) return -ESRCH;
  if (IsProtected(thread->pid)) return SignalProtected(number, signal);
  CountSignalToOtherProcess(thread->pid, signal);
  return SendDirectly(thread->pid, 0, signal, given);
}

}  // namespace

long Kill(Call& call) {
  const int number = call.Int(0);
  const int signal = call.Int(1);
  if (number > 0) return KillProcess(number, signal);
  if (number == -1) {
    // kill(-1) of the program spares the service, and the reverse. Both spare the first process.
    return SendToAll(signal, [](const Thread& thread) {
      const bool spared =
          thread.of_init || thread.process == kFirstNumber || thread.of_program != Me().of_program;
      return !spared && thread.pid != Me().pid;
    });
  }
  // PidOf also knows ended processes, so a group is found after its leader has ended.
  const long group = number == 0           ? Syscall(SYS_getpgid, 0)
                     : number == INT32_MIN ? 0
                                           : PidOf(-number);
  if (number != 0 && group == 0) return -ESRCH;
  return SendToAll(signal,
                   [&](const Thread& thread) { return Syscall(SYS_getpgid, thread.pid) == group; });
}

long KillThread(Call& call) {
  if (call.number == SYS_tkill) return SendToThread(0, call.Int(0), call.Int(1), nullptr);
  return call.Int(0) == 0 ? -EINVAL : SendToThread(call.Int(0), call.Int(1), call.Int(2), nullptr);
}

long QueueSignal(Call& call) {
  const bool to_thread = call.number == SYS_rt_tgsigqueueinfo;
  const auto* const given = call.Pointer<siginfo_t>(to_thread ? 3 : 2);
  if (given == nullptr) return -EFAULT;
  if (!to_thread) return QueueForProcess(call.Int(0), call.Int(1), given);
  return call.Int(0) == 0 ? -EINVAL : SendToThread(call.Int(0), call.Int(1), call.Int(2), given);
}

long SignalByDescriptor(Call& call) {
  if (call.Int(3) != 0) return -EINVAL;
  Text<64> file("/proc/self/fdinfo/");
  const Contents facts = ContentsOf((file << static_cast<uint64_t>(call.Int(0))).c_str());
  constexpr std::string_view kPid = "\nPid:\t";
  const size_t at = facts.view().find(kPid);
  if (at == std::string_view::npos) return -EBADF;
  const int number = NumberOf(NumberIn(facts.view().substr(at + kPid.size())));
  if (number == 0) return -ESRCH;
  const auto* const given = call.Pointer<siginfo_t>(2);
  return given == nullptr ? KillProcess(number, call.Int(1))
                          : QueueForProcess(number, call.Int(1), given);
}

}  // namespace kernel
}  // namespace cmapsim
