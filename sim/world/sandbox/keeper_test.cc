// No process of a sandbox stays, whatever its purpose is, with and without namespaces.
#include "sim/world/sandbox/keeper.h"

#include <gtest/gtest.h>
#include <linux/capability.h>
#include <signal.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <fstream>

#include "sim/core/process/files.h"
#include "sim/core/process/process.h"
#include "sim/world/sandbox/sandbox.h"

namespace cmapsim {
inline namespace sandbox {
namespace {

// Changes only the limit of a sandbox's own user namespace.
bool RefuseNamespaces() {
  __user_cap_header_struct header = {_LINUX_CAPABILITY_VERSION_3, 0};
  std::array<__user_cap_data_struct, 2> none{};
  if (FirstLineOf("/proc/self/uid_map").ends_with("4294967295")) return false;
  std::ofstream("/proc/sys/user/max_user_namespaces") << "0";
  return syscall(SYS_capset, &header, none.data()) == 0;
}

// A process in a session of its own holds a pipe. If it stays, this never returns.
std::string LeaveAnOrphan(SandboxPurpose purpose, bool has_namespaces, bool kill_caller) {
  std::array<int, 2> alive;
  if (pipe(alive.data()) != 0) return "no pipe";
  const pid_t caller = fork();
  if (caller == 0) {
    const auto sandbox = ForkIntoSandbox(purpose, /*or_without=*/true);
    if (!sandbox || (sandbox->namespaces != NamespaceKind::kNone) != has_namespaces) _exit(1);
    if (!sandbox->inside()) _exit(WEXITSTATUS(AwaitSandbox(*sandbox)));
    if (fork() == 0) {
      if (setsid() < 0 || !WriteAll(alive[1], ".")) _exit(1);
      for (;;) pause();
    }
    if (!kill_caller) _exit(7);
    for (;;) pause();
  }
  close(alive[1]);
  char byte = 0;
  if (kill_caller && read(alive[0], &byte, 1) == 1) kill(caller, SIGKILL);
  const int status = ShellStatus(AwaitEnd(caller));
  static_cast<void>(ReadAll(alive[0]));
  close(alive[0]);
  return status == (kill_caller ? 128 + SIGKILL : 7) ? "" : "status " + std::to_string(status);
}

TEST(Keeper, EndsOrphansWhenTheChildOrTheCallerEnds) {
  if (const auto missing = SandboxUnavailable()) GTEST_SKIP() << *missing;
  for (const bool kill_caller : {false, true}) {
    for (const SandboxPurpose purpose :
         {SandboxPurpose::kProgram, SandboxPurpose::kDaemonInWorld, SandboxPurpose::kDaemon}) {
      EXPECT_EQ(LeaveAnOrphan(purpose, true, kill_caller), "");
    }
    const auto without = RunInSandbox([kill_caller] {
      return RefuseNamespaces() ? LeaveAnOrphan(SandboxPurpose::kProgram, false, kill_caller) : "";
    });
    EXPECT_EQ(without.value_or("no sandbox"), "");
  }
}

}  // namespace
}  // namespace sandbox
}  // namespace cmapsim
