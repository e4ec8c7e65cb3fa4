#include "sim/core/process/process.h"

#include <fcntl.h>
#include <signal.h>
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cstdlib>

#include "sim/core/process/files.h"
#include "sim/core/text.h"

namespace cmapsim {
inline namespace core {

std::vector<char*> Pointers(const std::vector<std::string>& words) {
  std::vector<char*> pointers(words.size() + 1);
  for (size_t i = 0; i < words.size(); ++i) pointers[i] = const_cast<char*>(words[i].c_str());
  return pointers;
}

std::string OwnVariable(const char* name) {
  const char* const value = std::getenv(name);
  return value == nullptr ? "" : value;
}

std::vector<std::string> OwnVariables(std::vector<std::string> changes) {
  const auto changed = static_cast<std::ptrdiff_t>(changes.size());
  for (char** each = environ; *each != nullptr; ++each) {
    const std::string_view name(*each, std::strcspn(*each, "=") + 1);
    const auto replaces = [name](const std::string& change) { return change.starts_with(name); };
    if (std::none_of(changes.begin(), changes.begin() + changed, replaces)) {
      changes.emplace_back(*each);
    }
  }
  return changes;
}

ErrorOr<pid_t> Spawn(const ProcessStart& start) {
  // Copy each descriptor above all target numbers first, so that no dup2 overwrites a source.
  int above = 0;
  for (const auto& [fd, number] : start.descriptors) above = std::max(above, number + 1);
  std::vector<int> copies;
  posix_spawn_file_actions_t actions;
  posix_spawn_file_actions_init(&actions);
  int error = 0;
  for (const auto& [fd, number] : start.descriptors) {
    if (fd == kDevNull) {
      const int mode = number == STDIN_FILENO ? O_RDONLY : O_WRONLY;
      posix_spawn_file_actions_addopen(&actions, number, "/dev/null", mode, 0);
    } else if (const int copy = fcntl(fd, F_DUPFD_CLOEXEC, above); copy >= 0) {
      posix_spawn_file_actions_adddup2(&actions, copies.emplace_back(copy), number);
    } else {
      error = errno;
    }
  }
  posix_spawnattr_t attributes;
  posix_spawnattr_init(&attributes);
  // A process outside the terminal's group needs no protection from its signals, as by nohup.
  if (start.own_group) {
    sigset_t signals;
    sigemptyset(&signals);
    posix_spawnattr_setsigmask(&attributes, &signals);
    sigfillset(&signals);
    posix_spawnattr_setsigdefault(&attributes, &signals);
    posix_spawnattr_setflags(
        &attributes, POSIX_SPAWN_SETPGROUP | POSIX_SPAWN_SETSIGMASK | POSIX_SPAWN_SETSIGDEF);
  }
  pid_t pid = -1;
  if (error == 0) {
    error = posix_spawnp(&pid, start.words[0].c_str(), &actions, &attributes,
                         Pointers(start.words).data(), Pointers(start.variables).data());
  }
  posix_spawnattr_destroy(&attributes);
  posix_spawn_file_actions_destroy(&actions);
  for (const int copy : copies) close(copy);
  if (error != 0) return Error(std::strerror(error));
  return pid;
}

int AwaitEnd(pid_t child) {
  int status = 0;
  TEMP_FAILURE_RETRY(waitpid(child, &status, 0));
  return status;
}

int ShellStatus(int wait_status) {
  return WIFSIGNALED(wait_status) ? 128 + WTERMSIG(wait_status) : WEXITSTATUS(wait_status);
}

std::optional<EndedProcess> RunToEnd(std::vector<std::string> command,
                                     std::vector<std::string> changes) {
  int ends[2];
  if (pipe2(ends, O_CLOEXEC) != 0) return std::nullopt;
  const auto pid =
      Spawn({.words = std::move(command),
             .variables = OwnVariables(std::move(changes)),
             .descriptors = {
                 {kDevNull, STDIN_FILENO}, {ends[1], STDOUT_FILENO}, {kDevNull, STDERR_FILENO}}});
  close(ends[1]);
  std::string output = ReadAll(ends[0]).value_or("");
  close(ends[0]);
  if (!pid) return std::nullopt;
  return EndedProcess{ShellStatus(AwaitEnd(*pid)), std::move(output)};
}

std::optional<std::string> OutputOf(std::vector<std::string> command,
                                    std::vector<std::string> changes) {
  auto ended = RunToEnd(std::move(command), std::move(changes));
  if (!ended || ended->status != 0) return std::nullopt;
  return std::move(ended->output);
}

std::optional<std::string> FindInDirectories(std::string_view name, std::string_view directories) {
  for (const std::string& directory : SplitWords(directories, ":")) {
    std::string path = std::string(directory).append("/").append(name);
    if (IsFile(path, X_OK)) return path;
  }
  return std::nullopt;
}

std::optional<std::string> FindInPath(const std::string& name, std::string_view more) {
  return FindInDirectories(name, OwnVariable("PATH").append(more));
}

}  // namespace core
}  // namespace cmapsim
