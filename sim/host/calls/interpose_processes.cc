// Processes that client code starts, waits for and sends signals to. They are real. See
// interposed.inc and ProgramOutside.
#include <spawn.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include <csignal>

#include "sim/host/calls/interpose.h"
#include "sim/host/calls/real_calls.h"
#include "sim/host/memory/stack_memory.h"
#include "sim/host/service/virtual_service.h"

namespace cmapsim::inline host {
namespace {

// Ends a program that starts processes without end, since it never waits in virtual time.
// The bound is high because scripts start thousands of processes.
void BoundBeginnings(VirtualHost& host) {
  constexpr int kMostAtAnInstant = 50'000;
  static Nanos instant_ns = 0;
  static int begun = 0;
  const Nanos waited_ns = host.Now() - host.time().Worked();
  if (waited_ns - instant_ns > kMillisecond) begun = 0;
  if (begun == 0) instant_ns = waited_ns;
  if (++begun > kMostAtAnInstant) host.End(EndingKind::kLivelock, "fork");
}

// Null for a library, whose children the virtual host does not follow.
ProgramOutside* OutsideOf(VirtualHost& host) {
  return host.program() == nullptr ? nullptr : &host.program()->outside();
}

// Starts a process. It is real and not a client, so pipes and pairs of sockets must first become
// real. `begin` returns 0 or an errno.
template <typename Begin>
int BeginProcess(HostCall& call, Begin begin) {
  BoundBeginnings(call.host);
  if (call.host.program() != nullptr) call.host.program()->files().GiveToKernel();
  if (TraceWriter* line = call.host.lines().Line(LibcCallName(call.id))) line->End();
  NoteNearStack();
  return begin();
}

// posix_spawn and posix_spawnp. They return the error and leave errno alone.
template <typename RealCall>
int SpawnOnHost(pid_t* child, RealCall real) {
  pid_t pid = -1;
  if (child == nullptr) child = &pid;
  if (!InClient()) return ErrorOnlyInWorld(LibcCall::posix_spawn, [&] { return real(child); });
  HostCall call(LibcCall::posix_spawn);
  const int error =
      call.struck.error != 0 ? call.struck.error : BeginProcess(call, [&] { return real(child); });
  if (error == 0 && OutsideOf(call.host) != nullptr) OutsideOf(call.host)->AddChild(*child);
  call.Leave(0);
  return error;
}

// Waits for a child. `attempt` does not wait: it returns the child, 0 if none has ended yet, or -1.
template <typename Attempt>
pid_t AwaitChild(bool waits, bool is_point, Attempt attempt) {
  PlainCall call(is_point);
  pid_t result = 0;
  const auto over = [&] {
    if (result != 0) return true;
    result = attempt();
    if (result < 0) result = -errno;
    return result != 0;
  };
  if (!over() && waits) {
    const Woken woken =
        call.host.waits().Until(kForever, over, "waitpid", OnSignal::kRestart, {.unseen = true});
    if (woken == Woken::kInterrupted) result = -EINTR;
  }
  return call.Leave(result);
}

void NoteReaped(const siginfo_t& end) {
  if (ProgramOutside* const outside = OutsideOf(*CurrentHost())) outside->NoteReaped(end);
}

void NoteReaped(pid_t pid, int status) {
  siginfo_t end = {};
  end.si_pid = pid;
  end.si_uid = getuid();
  end.si_code = WIFEXITED(status) ? CLD_EXITED : WCOREDUMP(status) ? CLD_DUMPED : CLD_KILLED;
  end.si_status = WIFEXITED(status) ? WEXITSTATUS(status) : WTERMSIG(status);
  NoteReaped(end);
}

// Carries out wait4(2) and similar calls. Calls that are declared noexcept are no cancellation
// points.
pid_t AwaitChildOf(pid_t pid, int* status, int options, struct rusage* usage, bool is_point) {
  return AwaitChild((options & WNOHANG) == 0, is_point, [&] {
    int its_status = 0;
    const pid_t child = Real().wait4(pid, &its_status, options | WNOHANG, usage);
    if (child <= 0) return child;
    if (status != nullptr) *status = its_status;
    if (!WIFSTOPPED(its_status) && !WIFCONTINUED(its_status)) {
      NoteReaped(child, its_status);
    }
    return child;
  });
}

// Sends a signal to another process. Client code sees only the service and the processes that it
// has started.
int SignalProcess(VirtualHost& host, pid_t pid, int signal) {
  if (pid == host.service().pid() && host.service().alive()) return signal == 0 ? 0 : -EPERM;
  return OutsideOf(host) == nullptr ? -ESRCH : OutsideOf(host)->Kill(pid, signal);
}

// Sends a signal to the client's own group of processes, or to one of its children.
int SignalGroup(VirtualHost& host, pid_t group, int signal) {
  const bool is_own = group == 0 || group == kClientPid || group == getpgrp();
  ProgramOutside* const outside = OutsideOf(host);
  const bool found =
      outside != nullptr && outside->KillChildren(is_own ? getpgrp() : group, signal);
  if (is_own && signal != 0) host.delivery().RaiseHere(signal);
  return is_own || found ? 0 : -ESRCH;
}

}  // namespace

int GetClientPid(VirtualHost& /*host*/) { return kClientPid; }

int SendSignal(VirtualHost& host, pid_t process, int signal) {
  if (signal < 0 || signal > kSignalMax) return -EINVAL;
  if (process <= 0) return SignalGroup(host, process == -1 ? 0 : -process, signal);
  if (process != kClientPid) return SignalProcess(host, process, signal);
  if (signal != 0) host.delivery().RaiseHere(signal);
  return 0;
}

}  // namespace cmapsim::host

using namespace cmapsim;  // NOLINT(google-build-using-namespace): the C library's names follow

extern "C" {

int killpg(pid_t group, int signal) noexcept {
  if (group >= 0) return kill(-group, signal);
  errno = EINVAL;
  return -1;
}

pid_t fork() noexcept {
  if (t_client == Caller::kNone) return Real().fork();
  if (t_client == Caller::kReal) {
    return OnRealHost(LibcCall::fork, [](size_t) { return Real().fork(); });
  }
  HostCall call(LibcCall::fork);
  if (call.struck.error != 0) return call.Return(0, -call.struck.error);
  pid_t child = -1;
  const int error = BeginProcess(call, [&] {
    child = Real().fork();
    return child < 0 ? errno : 0;
  });
  ProgramOutside* const outside = OutsideOf(call.host);
  if (child == 0) {  // it does not go on as a client
    if (outside != nullptr) outside->BecomeChild();
    return 0;
  }
  if (error != 0) return call.Leave(-error);
  if (outside != nullptr) outside->AddChild(child);
  return call.Leave(child);
}

int posix_spawn(pid_t* child, const char* path, const posix_spawn_file_actions_t* actions,
                const posix_spawnattr_t* attributes, char* const arguments[],
                char* const environment[]) {
  return SpawnOnHost(child, [&](pid_t* out) {
    return Real().posix_spawn(out, path, actions, attributes, arguments, environment);
  });
}

int posix_spawnp(pid_t* child, const char* file, const posix_spawn_file_actions_t* actions,
                 const posix_spawnattr_t* attributes, char* const arguments[],
                 char* const environment[]) {
  return SpawnOnHost(child, [&](pid_t* out) {
    return Real().posix_spawnp(out, file, actions, attributes, arguments, environment);
  });
}

pid_t wait4(pid_t pid, int* status, int options, struct rusage* usage) noexcept {
  if (!InClient()) return Real().wait4(pid, status, options, usage);
  return AwaitChildOf(pid, status, options, usage, false);
}

pid_t waitpid(pid_t pid, int* status, int options) {
  if (!InClient()) return Real().waitpid(pid, status, options);
  return AwaitChildOf(pid, status, options, nullptr, true);
}

int waitid(idtype_t type, id_t id, siginfo_t* info, int options) {
  if (!InClient()) return Real().waitid(type, id, info, options);
  siginfo_t found = {};
  const int result = AwaitChild((options & WNOHANG) == 0, true, [&]() -> pid_t {
    found = {};
    if (Real().waitid(type, id, &found, options | WNOHANG) != 0) return -1;
    const bool ended =
        found.si_code == CLD_EXITED || found.si_code == CLD_KILLED || found.si_code == CLD_DUMPED;
    if (found.si_pid != 0 && ended && (options & WNOWAIT) == 0) {
      NoteReaped(found);
    }
    return found.si_pid;
  });
  if (info != nullptr && result >= 0) *info = found;
  return result < 0 ? -1 : 0;
}

}  // extern "C"
