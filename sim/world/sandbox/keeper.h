// Makes a sandbox: a process in namespaces of its own (namespaces.h), and its parent, the *keeper*,
// which cleans up after it.
//
//   const auto sandbox = ForkIntoSandbox(SandboxPurpose::kProgram);
//   if (!sandbox) return Error(sandbox.error());       // "clone: Operation not permitted"
//   if (sandbox->inside()) _exit(Work());
//   const int status = AwaitSandbox(*sandbox);
//
// When the process inside or the caller has ended, in whatever way, the keeper kills all that is
// left. With a namespace of processes the keeper is process 1, and the kernel does that. Without
// one it adopts the orphans, and kills them itself.
#pragma once

#include <sys/types.h>

#include <string>

#include "sim/core/error_or.h"
#include "sim/world/sandbox/namespaces.h"

namespace cmapsim {
inline namespace sandbox {

// The result of ForkIntoSandbox, both in the caller and in the process inside.
struct Sandbox {
  NamespaceKind namespaces = NamespaceKind::kNone;
  std::string no_namespaces = {};  // why there are none; empty if there are
  pid_t keeper = 0;                // only the caller has these two
  int link = -1;

  [[nodiscard]] bool inside() const { return keeper == 0; }
};

// Forks a process into a new sandbox, and returns twice, like fork(2). The caller must have one
// thread. With `or_without` it goes on with only the keeper if the machine refuses namespaces.
[[nodiscard]] ErrorOr<Sandbox> ForkIntoSandbox(SandboxPurpose purpose, bool or_without = false);
// Like ForkIntoSandbox, but the sandbox has only the keeper, and no namespaces.
[[nodiscard]] ErrorOr<Sandbox> ForkUnderKeeper();

// Waits until all processes are gone. Returns the status of the one inside, as from wait.
int AwaitSandbox(const Sandbox& sandbox);

}  // namespace sandbox
}  // namespace cmapsim
