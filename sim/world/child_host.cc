#include "sim/world/child_host.h"

#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <spawn.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <cstring>
#include <optional>
#include <utility>

#include "sim/core/process/process.h"
#include "sim/core/real_machine.h"
#include "sim/world/sandbox/processes.h"
#include "sim/world/sandbox/sandbox.h"

namespace cmapsim {
inline namespace world {
namespace {

// `resets_signals`: the caller is a user's program, and what it does with signals is not for a
// world. The keeper begins with all of them blocked, so that none ends it before its work is done.
ErrorOr<pid_t> SpawnFirst(const IsolatedStart& first, int input, bool resets_signals) {
  posix_spawn_file_actions_t actions;
  posix_spawn_file_actions_init(&actions);
  posix_spawn_file_actions_adddup2(&actions, input, STDIN_FILENO);
  for (const auto& [fd, number] : first.descriptors)
    posix_spawn_file_actions_adddup2(&actions, fd, number);
  posix_spawnattr_t attributes;
  posix_spawnattr_init(&attributes);
  if (resets_signals) {
    sigset_t signals;
    sigfillset(&signals);
    posix_spawnattr_setsigmask(&attributes, &signals);
    posix_spawnattr_setsigdefault(&attributes, &signals);
    posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETSIGMASK | POSIX_SPAWN_SETSIGDEF);
  }
  pid_t pid = -1;
  const int error = posix_spawn(&pid, first.program.c_str(), &actions, &attributes,
                                Pointers(first.arguments).data(), Pointers(first.variables).data());
  posix_spawnattr_destroy(&attributes);
  posix_spawn_file_actions_destroy(&actions);
  if (error != 0) return Error("cannot start " + first.program + ": " + std::strerror(error));
  return pid;
}

}  // namespace

std::shared_ptr<ChildHost> ChildHost::WithKeeper(const WorldFiles& files) {
  auto host = std::make_shared<ChildHost>();
  host->facts_.files = files;
  return host;
}

ErrorOr<std::shared_ptr<ChildHost>> ChildHost::InNewSandbox(const WorldFiles& files, int input,
                                                            int job) {
  auto host = std::make_shared<ChildHost>();
  const bool has_namespaces = EnterSandbox(SandboxPurpose::kDaemonInWorld).has_value();
  // With namespaces, /dev/shm is private and vanishes with the sandbox. Without them, start
  // `remover_` before entering the sandbox, whose keeper would kill it.
  const auto directory = has_namespaces ? MakeWorldDirectory() : host->remover_.Start();
  if (!directory) return Error(directory.error());
  if (!has_namespaces) {
    if (const auto entered = ContinueUnderKeeper(); !entered) return Error(entered.error());
  }
  prctl(PR_SET_CHILD_SUBREAPER, 1);  // so that Ended finds the orphans of a world
  host->facts_ = {.files = files,
                  .directory = *directory,
                  .has_namespaces = has_namespaces,
                  .processor = CpuForJob(job)};
  host->input_ = input;
  fcntl(input, F_SETFD, FD_CLOEXEC);
  return host;
}

ChildHost::~ChildHost() {
  const bool keeper_removes = has_keeper() && child_ >= 0;
  if (!keeper_removes && !facts_.directory.empty()) RemoveTree(facts_.directory);
  if (end_ >= 0) close(end_);
}

ErrorOr<void> ChildHost::Prepare(bool writes_files) {
  if (!has_keeper()) {
    EmptyDirectory(facts_.directory);
    return {};
  }
  // Let the keeper make the directory if possible, which saves the remover's process.
  const auto name = writes_files ? std::nullopt : NameWorldDirectory();
  const ErrorOr<std::string> directory = name ? *name : remover_.Start();
  return directory.map([this](const std::string& path) { facts_.directory = path; });
}

ErrorOr<void> ChildHost::Start(const IsolatedStart& first) {
  std::array<int, 2> ends = {-1, input_};
  if (has_keeper() && socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends.data()) != 0) {
    return SystemError("cannot create a socket pair");
  }
  if (end_ >= 0) close(end_);  // left over from the previous world
  end_ = MoveAboveWorldDescriptors(ends[0]);
  const auto child = SpawnFirst(first, ends[1], has_keeper());
  if (has_keeper()) close(ends[1]);
  if (!child) return Error(child.error());
  child_ = *child;
  if (has_keeper()) {
    remover_.Dismiss();
  } else {
    end_ = static_cast<int>(syscall(SYS_pidfd_open, child_, 0));
  }
  return {};
}

bool ChildHost::Ended(IsolatedEnd& end, int timeout_ms) {
  pollfd polled = {end_, POLLIN, 0};
  const bool waits = timeout_ms < 0 || poll(&polled, 1, timeout_ms) > 0;
  // Treat an error as an end too: a user's program that waits for any child may have reaped ours.
  if (TEMP_FAILURE_RETRY(waitpid(child_, &end.status, waits ? 0 : WNOHANG)) == 0) return false;
  // Kill leftover processes. The next world reuses the directory, and so the socket names, and a
  // leftover process could still hold the name `cmap`.
  if (!has_keeper()) EndOwnChildren();
  return true;
}

void ChildHost::Kill() {
  if (has_keeper()) {
    shutdown(end_, SHUT_WR);
  } else {
    kill(child_, SIGKILL);
  }
}

void ChildHost::Release() { close(std::exchange(end_, -1)); }

}  // namespace world
}  // namespace cmapsim
