#include "sim/world/sandbox/keeper.h"

#include <poll.h>
#include <signal.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <cstdlib>

#include "sim/core/process/files.h"
#include "sim/core/process/proc.h"
#include "sim/core/process/process.h"
#include "sim/world/sandbox/processes.h"

namespace cmapsim {
inline namespace sandbox {
namespace {

// Keeper and caller say, in this order:
//   keeper  its directory in /proc
//   caller  kDone, when it has mapped the users
//   keeper  kDone when the process inside runs, or what has failed
//   keeper  the status of that process
constexpr char kDone[] = ".";

// Returns false if the other one is gone.
bool SendText(int link, const std::string& text) {
  return TEMP_FAILURE_RETRY(send(link, text.data(), text.size(), MSG_NOSIGNAL)) >= 0;
}

// Empty: the other one is gone.
std::string ReceiveText(int link) {
  std::array<char, 1024> text;
  const ssize_t size = TEMP_FAILURE_RETRY(recv(link, text.data(), text.size(), 0));
  return size > 0 ? std::string(text.data(), static_cast<size_t>(size)) : std::string();
}

// The launcher (isolation/launcher.h) exits by itself when the caller is gone. It first lets the
// keeper of a test's world remove its directory, which nobody can do without the launcher.
void AwaitIfLauncher(pid_t child) {
  if (FirstLineOf(ProcOf(ProcIdOf(child)) + "/comm") != "sandbox-launch") return;
  constexpr int kPatienceMs = 6000;
  pollfd end = {static_cast<int>(syscall(SYS_pidfd_open, child, 0)), POLLIN, 0};
  if (end.fd >= 0) poll(&end, 1, kPatienceMs);
}

// Reaps orphans until `child` or the caller has ended. SIGCHLD tells of both.
void ReapOrphansUntilEnd(pid_t child, pid_t caller, int link) {
  sigset_t ends;
  sigemptyset(&ends);
  sigaddset(&ends, SIGCHLD);
  for (; getppid() == caller; sigwaitinfo(&ends, nullptr)) {
    int status = 0;
    for (;;) {
      const pid_t ended = waitpid(-1, &status, WNOHANG);
      if (ended <= 0) break;
      if (ended != child) continue;
      SendText(link, std::to_string(status));
      return;
    }
  }
  AwaitIfLauncher(child);
  kill(child, SIGKILL);
}

// Returns only in its child. So the parent of a program is never process 1, which some daemons take
// for a sign.
void BecomeKeeper(SandboxPurpose purpose, NamespaceKind kind, int link) {
  // If the caller dies, SIGKILL to the keeper ends a pid namespace and all processes in it. Without
  // a pid namespace, the keeper must survive to kill the processes.
  prctl(PR_SET_PDEATHSIG, HasOwnProcesses(kind) ? SIGKILL : SIGCHLD);
  prctl(PR_SET_CHILD_SUBREAPER, 1);
  const pid_t caller = getppid();
  // This handshake also detects a caller that died before PR_SET_PDEATHSIG was set.
  if (!SendText(link, std::to_string(OwnProcId())) || ReceiveText(link) != kDone) _exit(1);
  ErrorOr<void> ready = SetUpNamespaces(purpose, kind);
  // Block all signals, because the keeper must survive those that a terminal sends.
  sigset_t all;
  sigset_t blocked;
  sigfillset(&all);
  sigprocmask(SIG_SETMASK, &all, &blocked);
  struct sigaction standard = {};
  struct sigaction of_children = {};
  sigaction(SIGCHLD, &standard, &of_children);
  const pid_t inside = ready ? fork() : -1;
  if (inside == 0) {
    close(link);
    sigaction(SIGCHLD, &of_children, nullptr);
    sigprocmask(SIG_SETMASK, &blocked, nullptr);
    return;
  }
  if (ready && inside < 0) ready = SystemError("fork");
  // The keeper cleans up after cmapsim, so `pkill cmapsim` or a signal to its group must miss it.
  prctl(PR_SET_NAME, "sandbox-keeper");
  setsid();
  link = KeepOnly(link);
  SendText(link, ready ? kDone : ready.error());
  if (ready) ReapOrphansUntilEnd(inside, caller, link);
  if (!HasOwnProcesses(kind)) EndOwnChildren();
  _exit(0);
}

ErrorOr<void> AwaitReady(SandboxPurpose purpose, const Sandbox& sandbox) {
  const std::string proc_id = ReceiveText(sandbox.link);
  if (!proc_id.empty() && HasOwnUsers(sandbox.namespaces)) {
    if (auto mapped = MapUsers(purpose, std::atoi(proc_id.c_str())); !mapped) return mapped;
  }
  const std::string answer = SendText(sandbox.link, kDone) ? ReceiveText(sandbox.link) : "";
  if (answer == kDone) return {};
  return Error(answer.empty() ? "the helper process in the new namespaces exited unexpectedly"
                              : answer);
}

ErrorOr<Sandbox> ForkInto(SandboxPurpose purpose, NamespaceKind kind) {
  std::array<int, 2> link;
  if (socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, link.data()) != 0) {
    return SystemError("socketpair");
  }
  const auto keeper =
      static_cast<pid_t>(syscall(SYS_clone, NamespaceFlags(kind) | SIGCHLD, 0, 0, 0, 0));
  if (keeper == 0) {
    close(link[0]);
    BecomeKeeper(purpose, kind, link[1]);
    return Sandbox{.namespaces = kind};
  }
  const auto refusal = SystemError("clone");
  close(link[1]);
  const Sandbox sandbox = {.namespaces = kind, .keeper = keeper, .link = link[0]};
  const ErrorOr<void> ready = keeper < 0 ? refusal : AwaitReady(purpose, sandbox);
  if (ready) return sandbox;
  close(link[0]);
  if (keeper > 0) {
    kill(keeper, SIGKILL);
    AwaitEnd(keeper);
  }
  return Error(ready.error());
}

}  // namespace

ErrorOr<Sandbox> ForkIntoSandbox(SandboxPurpose purpose, bool or_without) {
  std::string refusal;
  for (const NamespaceKind kind : KindsFor(purpose)) {
    auto sandbox = ForkInto(purpose, kind);
    if (sandbox) return sandbox;
    // Report why the last kind with a user namespace failed, because it needs the fewest rights.
    if (HasOwnUsers(kind)) refusal = sandbox.error();
  }
  if (!or_without) return Error(refusal);
  auto sandbox = ForkUnderKeeper();
  if (sandbox) sandbox->no_namespaces = refusal;
  return sandbox;
}

// The purpose only decides how namespaces are set up.
ErrorOr<Sandbox> ForkUnderKeeper() {
  return ForkInto(SandboxPurpose::kProgram, NamespaceKind::kNone);
}

int AwaitSandbox(const Sandbox& sandbox) {
  const std::string status = ReceiveText(sandbox.link);
  close(sandbox.link);
  const int of_keeper = AwaitEnd(sandbox.keeper);
  return status.empty() ? of_keeper : std::atoi(status.c_str());  // empty: the keeper was killed
}

}  // namespace sandbox
}  // namespace cmapsim
