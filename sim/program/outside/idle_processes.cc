#include "sim/program/outside/idle_processes.h"

#include <dirent.h>
#include <fcntl.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <optional>
#include <string>
#include <vector>

#include "sim/host/calls/real_calls.h"

namespace cmapsim::inline program {
namespace {

// A system call's number and its six arguments.
using Call = std::array<unsigned long, 7>;

// Reads the beginning of a file as a string. Returns false if there is no file.
template <size_t n_text>
bool Read(const std::string& path, std::array<char, n_text>& text) {
  const int fd = Real().open(path.c_str(), O_RDONLY | O_CLOEXEC);
  if (fd < 0) return false;
  const ssize_t n = Real().read(fd, text.data(), text.size() - 1);
  Real().close(fd);
  text[n > 0 ? static_cast<size_t>(n) : 0] = '\0';
  return n > 0;
}

// The text after the name in /proc/PID/stat: "S 12 ..." with state and parent.
const char* BehindName(const char* stat) {
  const char* const end = std::strrchr(stat, ')');
  return end == nullptr || end[1] == '\0' ? nullptr : end + 2;
}

constexpr unsigned long kNoTimeout = static_cast<unsigned int>(-1);

// Parses "NUMBER 0xARGUMENT ..." of /proc/PID/task/TID/syscall. Returns nothing for "running".
std::optional<Call> ParseCall(const char* at) {
  Call call = {};
  for (unsigned long& word : call) {
    char* end = nullptr;
    word = std::strtoul(at, &end, 0);
    if (end == at) return std::nullopt;
    at = end;
  }
  return call;
}

bool WaitsWithoutEnd(const Call& call) {
  const auto argument = [&call](size_t n) { return call[n + 1]; };
  switch (call[0]) {
    case SYS_read:
    case SYS_readv:
    case SYS_write:
    case SYS_writev:
    case SYS_recvfrom:
    case SYS_recvmsg:
    case SYS_accept:
    case SYS_accept4:
    case SYS_wait4:
    case SYS_waitid:
    case SYS_pause:
    case SYS_rt_sigsuspend:
      return true;
    case SYS_poll:
      return (argument(2) & kNoTimeout) == kNoTimeout;
    case SYS_epoll_wait:
    case SYS_epoll_pwait:
      return (argument(3) & kNoTimeout) == kNoTimeout;
    case SYS_ppoll:
    case SYS_rt_sigtimedwait:
      return argument(2) == 0;
    case SYS_futex:
      return argument(3) == 0;
    case SYS_select:
    case SYS_pselect6:
      return argument(4) == 0;
    default:
      return false;
  }
}

// Calls `found` with the path of each thread of a process. Returns false if there is no such
// process.
template <typename Found>
bool ForEachThread(pid_t pid, Found found) {
  const std::string tasks = "/proc/" + std::to_string(pid) + "/task";
  DIR* const folder = Real().opendir(tasks.c_str());
  if (folder == nullptr) return false;
  while (const struct dirent* const task = Real().readdir(folder)) {
    if (task->d_name[0] != '.') found(tasks + "/" + task->d_name);
  }
  Real().closedir(folder);
  return true;
}

void AppendChildren(pid_t pid, pid_t but, std::vector<pid_t>& processes) {
  ForEachThread(pid, [&](const std::string& thread) {
    std::array<char, 4096> text;
    if (!Read(thread + "/children", text)) return;
    const char* at = text.data();
    for (char* end = nullptr;; at = end) {
      const auto child = static_cast<pid_t>(std::strtol(at, &end, 10));
      if (end == at) break;
      if (child != but) processes.push_back(child);
    }
  });
}

// This process's pid and parent as /proc shows them. They may be numbers of an outer namespace.
struct Self {
  pid_t pid = 0;
  pid_t parent = 0;
};
std::optional<Self> FindSelf() {
  std::array<char, 512> text;
  if (!Read("/proc/self/stat", text)) return std::nullopt;
  const char* const behind = BehindName(text.data());
  if (behind == nullptr) return std::nullopt;
  return Self{.pid = static_cast<pid_t>(std::strtol(text.data(), nullptr, 10)),
              .parent = static_cast<pid_t>(std::strtol(behind + 1, nullptr, 10))};
}

class Watcher {
 public:
  Watcher(const struct stat* input, pid_t server) : input_(input), server_(server) {}

  // Whether there are processes other than the server.
  [[nodiscard]] bool found() const { return found_; }

  // Checks all processes once. Adds to `ran` how often they were scheduled.
  bool AllWait(uint64_t& ran) {
    processes_.clear();
    const auto self = FindSelf();
    found_ = !self;
    if (!self) return false;
    const pid_t me = self->pid;
    AppendChildren(self->parent, me, processes_);
    AppendChildren(me, me, processes_);
    found_ = std::any_of(processes_.begin(), processes_.end(),
                         [this](pid_t process) { return process != server_; });
    servers_ = {server_};
    bool wait = true;
    for (size_t i = 0; wait && i < processes_.size(); ++i) {
      const pid_t pid = processes_[i];
      const bool serves = std::find(servers_.begin(), servers_.end(), pid) != servers_.end();
      ForEachThread(pid, [&](const std::string& thread) {
        wait = wait && ThreadWaits(pid, thread, serves, ran);
      });
      if (wait && serves) AppendChildren(pid, me, servers_);
      if (wait) AppendChildren(pid, me, processes_);
    }
    return wait;
  }

 private:
  // Only root may read the system call of the server. For other users, a sleeping server counts as
  // waiting.
  bool ThreadWaits(pid_t pid, const std::string& thread, bool serves, uint64_t& ran) {
    std::array<char, 512> text;
    if (!Read(thread + "/stat", text)) return true;  // the thread has ended
    const char* const state = BehindName(text.data());
    if (state != nullptr && (*state == 'Z' || *state == 'T')) return true;  // over, or stopped
    if (state == nullptr || *state != 'S') return false;
    if (!Read(thread + "/syscall", text)) return serves;
    const auto call = ParseCall(text.data());
    if (!call || !WaitsWithoutEnd(*call) || AsksPerson(pid, *call)) return false;
    if (Read(thread + "/schedstat", text)) {
      const char* const last = std::strrchr(text.data(), ' ');
      if (last != nullptr) ran += std::strtoull(last, nullptr, 10);
    }
    return true;
  }

  [[nodiscard]] bool AsksPerson(pid_t pid, const Call& call) const {
    if (call[0] != SYS_read) return false;
    const std::string path = "/proc/" + std::to_string(pid) + "/fd/" + std::to_string(call[1]);
    struct stat status = {};
    if (Real().stat(path.c_str(), &status) != 0) return false;
    if (S_ISCHR(status.st_mode)) return true;
    return input_ != nullptr && status.st_ino == input_->st_ino && status.st_dev == input_->st_dev;
  }

  const struct stat* input_;
  pid_t server_;
  bool found_ = false;
  std::vector<pid_t> processes_;
  std::vector<pid_t> servers_;
};

}  // namespace

// Checks twice, because during the first check a process could wake another that was already
// checked.
StartedProcesses LookAtStartedProcesses(const struct stat* input, pid_t server) {
  Watcher watcher(input, server);
  uint64_t first = 0;
  uint64_t second = 0;
  const bool wait = watcher.AllWait(first) && watcher.AllWait(second) && first == second;
  if (!watcher.found()) return StartedProcesses::kNone;
  return wait ? StartedProcesses::kWait : StartedProcesses::kWork;
}

bool StartedHere(pid_t pid) {
  const auto self = FindSelf();
  // If /proc shows other pids than the kernel gives us, `pid` cannot be looked up there.
  if (!self || self->pid != Real().getpid()) return false;
  const auto [me, parent] = *self;
  constexpr int kDeepest = 64;
  for (int i = 0; i < kDeepest && pid > 1 && pid != me; ++i) {
    std::array<char, 512> text;
    if (!Read("/proc/" + std::to_string(pid) + "/stat", text)) return false;
    const char* const behind = BehindName(text.data());
    if (behind == nullptr) return false;
    const auto above = static_cast<pid_t>(std::strtol(behind + 1, nullptr, 10));
    if (above == me || above == parent) return true;
    pid = above;
  }
  return false;
}

}  // namespace cmapsim::program
