#include "sim/world/sandbox/isolation/isolation.h"

#include <fcntl.h>
#include <poll.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <unistd.h>

#include <array>
#include <cstring>

#include "sim/core/lists.h"
#include "sim/core/machine/memory_file.h"
#include "sim/core/process/proc.h"
#include "sim/world/sandbox/isolation/call_filter.h"
#include "sim/world/sandbox/isolation/launcher.h"
#include "sim/world/sandbox/messages.h"
#include "sim/world/sandbox/processes.h"

namespace cmapsim {
inline namespace sandbox {
namespace {

constexpr char kRemedy[] =
    "; cmapsim needs either namespaces or seccomp user notification (Linux 5.5); in a container, "
    "allow one of them, for example with docker run --security-opt seccomp=unconfined";

// Closes the command's own descriptors in the launcher. Otherwise a pipe that the command closes
// would stay open here, and its reader would not see the end.
void CloseOthers(int kept) {
  // The list includes the descriptor that read the directory. It is closed already, so close(2)
  // fails harmlessly on it.
  for (const int fd : NumberedEntriesOf("/proc/self/fd")) {
    if (fd > 2 && fd != kept && (fcntl(fd, F_GETFD) & FD_CLOEXEC) != 0) close(fd);
  }
}

// Runs in the sandbox.
[[noreturn]] void RunLauncher(NamespaceKind kind, int control, const IsolationOptions& isolation) {
  CloseOthers(control);
  LauncherOptions options;
  options.filter_needed = kind == NamespaceKind::kNone;
  options.own_processes = HasOwnProcesses(kind);
  if (isolation.filters_calls && !isolation.companion_first) {
    auto filter = MakeCallFilter({.files = kind == NamespaceKind::kNone, .launcher = getpid()});
    if (!filter) FailLauncher(control, filter.error());
    options.call_filter = std::move(*filter);
  }
  if (kind != NamespaceKind::kNone) options.companion = isolation.companion;
  options.companion_first = isolation.companion_first;
  LaunchPrograms(control, options);
}

// Returns the words, each with its NUL.
std::string BytesOfWords(const std::vector<std::string>& words) {
  std::string bytes;
  for (const std::string& word : words) bytes.append(word.c_str(), std::strlen(word.c_str()) + 1);
  return bytes;
}

}  // namespace

ErrorOr<std::unique_ptr<Isolation>> Isolation::Enter(const IsolationOptions& options) {
  // If the keeper is killed, its children become children of this process.
  prctl(PR_SET_CHILD_SUBREAPER, 1);
  std::array<int, 2> control;
  if (socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, control.data()) != 0) {
    return SystemError("socketpair");
  }
  std::unique_ptr<Isolation> isolation(new Isolation(control[0]));
  const auto sandbox =
      ForkIntoSandbox(SandboxPurpose::kProgram, /*or_without=*/!options.companion_first);
  if (sandbox && sandbox->inside()) {
    close(control[0]);
    RunLauncher(sandbox->namespaces, control[1], options);
  }
  close(control[1]);
  if (!sandbox) return Error(sandbox.error());
  isolation->sandbox_ = *sandbox;
  Message message;
  if (!ReceiveMessage(control[0], message)) return Error("the sandbox process exited unexpectedly");
  if (message.As<LauncherReply>().kind == LauncherReply::kFailed) {
    return Error(message.TextAfter<LauncherReply>());
  }
  return isolation;
}

Isolation::~Isolation() {
  close(control_);
  if (sandbox_.keeper > 0) AwaitSandbox(sandbox_);
}

ErrorOr<void> Isolation::Start(const IsolatedStart& start) {
  std::vector<std::string> words = {start.program};
  words.insert(words.end(), start.arguments.begin(), start.arguments.end());
  words.insert(words.end(), start.variables.begin(), start.variables.end());
  LauncherRequest request = {LauncherRequest::kStart,
                             static_cast<uint32_t>(start.arguments.size()),
                             static_cast<uint32_t>(start.variables.size()),
                             static_cast<uint32_t>(start.descriptors.size()),
                             {}};
  if (start.descriptors.size() >= LauncherRequest::kMaxDescriptors) {
    return Error("too many descriptors for a program; expected at most 15");
  }
  const MemoryFile words_file("cmapsim-start");
  if (!words_file.Fill(BytesOfWords(words)))
    return Error("cannot allocate memory for the program's arguments");
  std::vector<int> descriptors = {words_file.fd()};
  for (size_t i = 0; i < start.descriptors.size(); ++i) {
    descriptors.push_back(start.descriptors[i].first);
    request.numbers[i] = start.descriptors[i].second;
  }
  const bool sent = SendMessage(control_, &request, sizeof request, {}, descriptors);
  Message message;
  if (!sent || !ReceiveMessage(control_, message)) {
    return Error("the sandbox-keeper process was killed before the program started; try again");
  }
  const auto reply = message.As<LauncherReply>();
  const bool isolated = reply.error == 0 || namespaces() != NamespaceKind::kNone;
  if (reply.kind == LauncherReply::kStarted && isolated) return {};
  if (reply.kind != LauncherReply::kStarted) {
    return Error(std::string("cannot start ") + start.program +
                 ": fork: " + std::strerror(reply.error));
  }
  IsolatedEnd end;
  (void)Ended(end, -1);
  return Error(
      "cannot isolate programs from a real corosync on this machine: namespaces are unavailable (" +
      sandbox_.no_namespaces + "), and so is seccomp (" + std::strerror(reply.error) + ")" +
      kRemedy);
}

bool Isolation::Ended(IsolatedEnd& end, int timeout_ms) {
  pollfd state = {control_, POLLIN, 0};
  if (poll(&state, 1, timeout_ms) <= 0) return false;
  Message message;
  end = IsolatedEnd();
  if (!ReceiveMessage(control_, message)) {
    end.lost = true;
    // If the keeper was killed too, the program's children have become children of this process.
    EndOwnChildren();
    if (std::exchange(sandbox_.keeper, -1) > 0) close(sandbox_.link);
    return true;
  }
  const auto reply = message.As<LauncherReply>();
  end.status = reply.value;
  end.execution_error = reply.error;
  end.refused = reply.refused;
  end.told = SplitLines(message.TextAfter<LauncherReply>());
  return true;
}

void Isolation::Kill() {
  const LauncherRequest request = {LauncherRequest::kKill, 0, 0, 0, {}};
  SendMessage(control_, &request, sizeof request);
}

}  // namespace sandbox
}  // namespace cmapsim
