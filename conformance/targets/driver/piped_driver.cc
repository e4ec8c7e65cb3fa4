#include "conformance/targets/driver/piped_driver.h"

#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <cstdio>
#include <cstdlib>

#include "conformance/targets/live/real_time/client_watch.h"
#include "sim/core/process/files.h"
#include "sim/core/process/process.h"

namespace cmapsim {
inline namespace targets {
namespace {

constexpr size_t kLongestLine = size_t{4} << 20;

}  // namespace

PipedDriver::~PipedDriver() { Stop(); }

void PipedDriver::Stop() {
  if (pid_ <= 0) return;
  close(to_);
  close(from_);
  kill(pid_, SIGKILL);
  AwaitEnd(pid_);
  pid_ = -1;
  read_.clear();
}

ErrorOr<void> PipedDriver::Start() {
  std::array<int, 2> in;
  std::array<int, 2> out;
  if (pipe2(in.data(), O_CLOEXEC) != 0 || pipe2(out.data(), O_CLOEXEC) != 0) {
    return SystemError("cannot create a pipe for the driver");
  }
  // In the sandbox processes have other ids than in /proc, so the shell reads its own from there.
  const std::string script = "read -r id rest </proc/self/stat; echo $id; exec " + command_;
  const auto pid = Spawn({.words = {"/bin/sh", "-c", script, "sh"},
                          .descriptors = {{in[0], STDIN_FILENO}, {out[1], STDOUT_FILENO}}});
  close(in[0]);
  close(out[1]);
  to_ = in[1];
  from_ = out[0];
  pid_ = pid.value_or(-1);
  if (!pid) return Error("cannot start the driver: " + pid.error());
  proc_id_ = 0;
  if (ReadLine()) proc_id_ = std::atoi(line_.c_str());
  return {};
}

ErrorOr<Hello> PipedDriver::Introduce() {
  if (auto started = Start(); !started) return Error(started.error());
  const bool said = ReadLine();
  auto hello = said ? ReadHello(line_) : Error("the driver exited before it sent its hello line");
  Stop();
  return hello;
}

void PipedDriver::StartAndReadHello() {
  if (auto started = Start(); !started) Refuse(started.error());
  if (!ReadLine()) ExitLikeDriver();  // skip the driver's hello line
}

std::string_view PipedDriver::Ask(std::string_view line) {
  if (pid_ <= 0) StartAndReadHello();
  if (!WriteAll(to_, std::string(line) + '\n')) ExitLikeDriver();
  for (;;) {
    if (!ReadLine()) ExitLikeDriver();
    if (line_.starts_with(R"({"enter")")) {
      in_call_ = true;
    } else if (line_.starts_with(R"({"leave")")) {
      in_call_ = false;
    } else if (!in_call_) {
      return line_;
    }
  }
}

bool PipedDriver::ReadLine() {
  for (;;) {
    const size_t end = read_.find('\n');
    if (end != read_.npos) {
      line_ = read_.substr(0, end);
      read_.erase(0, end + 1);
      if (!line_.empty()) return true;
      continue;
    }
    if (read_.size() > kLongestLine) Refuse("the driver wrote a line longer than 4 MiB");
    AwaitLine();
    std::array<char, 65536> block;
    const ssize_t n = read(from_, block.data(), block.size());
    if (n < 0 && errno == EINTR) continue;
    if (n <= 0) return false;
    read_.append(block.data(), static_cast<size_t>(n));
  }
}

// Waits in short steps as long as the driver computes or wakes. If the driver sleeps for a while,
// its implementation is waiting. Then this function waits in the same way: with a timeout or
// without.
void PipedDriver::AwaitLine() {
  constexpr int kLookMs = 2;
  constexpr int kLongLookMs = 50;
  constexpr int kQuietLooks = 20;
  pollfd line = {from_, POLLIN, 0};
  int64_t wakeups = -1;
  int quiet = 0;
  int wait_ms = kLookMs;
  while (poll(&line, 1, wait_ms) <= 0) {
    const ProcessState driver = ReadProcess(proc_id_);
    quiet = driver.state == 'S' && driver.wakeups == wakeups ? quiet + 1 : 0;
    wakeups = driver.wakeups;
    wait_ms = kLookMs;
    if (quiet < kQuietLooks) continue;
    const auto call = ReadSleepingCall(proc_id_);
    wait_ms = call && call->ends ? kLongLookMs : -1;
  }
}

// Ends this process in the same way as the driver ended.
void PipedDriver::ExitLikeDriver() {
  const int status = AwaitEnd(pid_);
  if (WIFSIGNALED(status)) {
    signal(WTERMSIG(status), SIG_DFL);
    raise(WTERMSIG(status));
  }
  _exit(WEXITSTATUS(status));
}

void PipedDriver::Refuse(const std::string& why) {
  std::fprintf(stderr, "%.1000s\n", why.c_str());
  std::abort();
}

int PipedDriver::Import(int fd) {
  if (fd < 0) return fd;
  const auto process = static_cast<int>(syscall(SYS_pidfd_open, pid_, 0));
  const auto own = static_cast<int>(syscall(SYS_pidfd_getfd, process, fd, 0));
  close(process);
  // If `fd` is not open in the driver, return a number that is not open here either.
  if (own < 0) return INT32_MAX;
  // A descriptor of the driver always maps to the same descriptor here. The driver may have reused
  // its number for another connection, so the new copy replaces the old one.
  const auto [at, is_new] = imported_.try_emplace(fd, own);
  if (!is_new && dup3(own, at->second, O_CLOEXEC) >= 0) close(own);
  return at->second;
}

}  // namespace targets
}  // namespace cmapsim
