// Enters a sandbox (keeper.h) in which a real corosync can run beside its clients. It leaves
// nothing behind.
//
//   if (auto entered = EnterSandbox(); !entered) {
//     std::cerr << "skipped: " << entered.error() << '\n';   // what is missing, what to do
//     return 2;
//   }
//   // from here on: root of a user namespace, alone on a network with nothing but a loopback
//
// Works as root, as any user to whom the kernel gives user namespaces, and inside Bazel's
// linux-sandbox.
#pragma once

#include <functional>
#include <optional>
#include <string>

#include "sim/core/error_or.h"
#include "sim/world/sandbox/namespaces.h"

namespace cmapsim {
inline namespace sandbox {

// Goes on in a new sandbox: the function returns in a new process inside. The calling process,
// which must have one thread, stays outside. It closes its descriptors from 3 on, waits, and ends
// like the new process, with the same exit status or signal. Killing it kills the sandbox.
[[nodiscard]] ErrorOr<void> EnterSandbox(SandboxPurpose purpose = SandboxPurpose::kDaemon);
// Like EnterSandbox, but without namespaces: only the keeper ends the processes that are left.
// Nothing hides the machine's corosync there, so only a world may run a daemon. The calling
// process also waits for its earlier children, which clean up after the sandbox.
[[nodiscard]] ErrorOr<void> ContinueUnderKeeper();

// Tries a sandbox in a separate process. Returns why it cannot be entered and what to do about it.
// Nothing: it can.
[[nodiscard]] std::optional<std::string> SandboxUnavailable(
    SandboxPurpose purpose = SandboxPurpose::kDaemon);

// Runs `body` in a forked process in a new sandbox, and returns its text. The calling process stays
// outside. The error says why there is no sandbox, or how the process ended before it could answer.
[[nodiscard]] ErrorOr<std::string> RunInSandbox(const std::function<std::string()>& body,
                                                SandboxPurpose purpose = SandboxPurpose::kDaemon);

}  // namespace sandbox
}  // namespace cmapsim
