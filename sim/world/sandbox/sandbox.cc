#include "sim/world/sandbox/sandbox.h"

#include <fcntl.h>
#include <signal.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <cstring>

#include "sim/core/process/files.h"
#include "sim/core/process/process.h"
#include "sim/world/sandbox/keeper.h"

namespace cmapsim {
inline namespace sandbox {
namespace {

// Says what an administrator has to change, as far as this process can tell.
std::string Remedy(const std::string& refusal) {
  if (FirstLineOf("/proc/sys/kernel/unprivileged_userns_clone").starts_with('0')) {
    return "allow user namespaces: sysctl kernel.unprivileged_userns_clone=1";
  }
  if (FirstLineOf("/proc/sys/kernel/apparmor_restrict_unprivileged_userns").starts_with('1')) {
    return "allow capabilities in user namespaces: sysctl "
           "kernel.apparmor_restrict_unprivileged_userns=0";
  }
  for (const char* kind : {"user", "mnt", "net", "pid"}) {
    const std::string limit = std::string("max_") + kind + "_namespaces";
    if (FirstLineOf("/proc/sys/user/" + limit) == "0") {
      return "allow namespaces: sysctl user." + limit + "=15000";
    }
  }
  if (refusal.ends_with(strerror(ENOSPC))) {
    return "there are too many namespaces, or they are nested too deeply; check the sysctl "
           "settings user.max_*_namespaces";
  }
  return "in a container, allow unshare and mount, for example with docker run --security-opt "
         "seccomp=unconfined --security-opt apparmor=unconfined --cap-add SYS_ADMIN";
}

tl::unexpected<std::string> Refused(const std::string& refusal) {
  return Error("no namespaces available for corosync: " + refusal + "; " + Remedy(refusal));
}

[[noreturn]] void EndLike(int status) {
  if (WIFSIGNALED(status)) {
    const rlimit no_core = {0, 0};
    setrlimit(RLIMIT_CORE, &no_core);
    signal(WTERMSIG(status), SIG_DFL);
    kill(getpid(), WTERMSIG(status));
  }
  _exit(WIFEXITED(status) ? WEXITSTATUS(status) : 1);
}

// Returns only in the process inside.
void ContinueInsideSandbox(Sandbox sandbox, bool awaits_children) {
  if (sandbox.inside()) {
    prctl(PR_SET_PDEATHSIG, SIGKILL);
    return;
  }
  sandbox.link = KeepOnly(sandbox.link);
  const int status = AwaitSandbox(sandbox);
  // This process reaps its earlier children itself, because process 1 of a container may never reap
  // them as orphans.
  while (awaits_children && TEMP_FAILURE_RETRY(wait(nullptr)) > 0) {
  }
  EndLike(status);
}

// Sends the result of `body`, and ends the process.
[[noreturn]] void AnswerFromInside(int answer, const std::function<std::string()>& body,
                                   SandboxPurpose purpose) {
  const auto entered = EnterSandbox(purpose);
  _exit(WriteAll(answer, entered ? "." + body() : "!" + entered.error()) ? 0 : 1);
}

}  // namespace

ErrorOr<void> EnterSandbox(SandboxPurpose purpose) {
  const auto sandbox = ForkIntoSandbox(purpose);
  if (!sandbox) return Refused(sandbox.error());
  ContinueInsideSandbox(*sandbox, /*awaits_children=*/false);
  return {};
}

ErrorOr<void> ContinueUnderKeeper() {
  const auto sandbox = ForkUnderKeeper();
  if (!sandbox) return Error(sandbox.error());
  ContinueInsideSandbox(*sandbox, /*awaits_children=*/true);
  return {};
}

std::optional<std::string> SandboxUnavailable(SandboxPurpose purpose) {
  if (auto run = RunInSandbox([] { return std::string(); }, purpose); !run) return run.error();
  return std::nullopt;
}

ErrorOr<std::string> RunInSandbox(const std::function<std::string()>& body,
                                  SandboxPurpose purpose) {
  std::array<int, 2> answer;
  if (pipe2(answer.data(), O_CLOEXEC) != 0) return Refused(SystemError("pipe").value());
  const pid_t pid = fork();
  if (pid < 0) return Refused(SystemError("fork").value());
  if (pid == 0) {
    close(answer[0]);
    AnswerFromInside(answer[1], body, purpose);
  }
  close(answer[1]);
  const std::string text = ReadAll(answer[0]).value_or("");
  close(answer[0]);
  const int status = AwaitEnd(pid);
  if (text.starts_with('.')) return text.substr(1);
  if (text.starts_with('!')) return Error(text.substr(1));
  return Error("the sandbox process exited without replying, with wait status " +
               std::to_string(status));
}

}  // namespace sandbox
}  // namespace cmapsim
