#include "sim/cluster/init/command.h"

#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <cstdio>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/cluster/init/recorder.h"
#include "sim/core/process/process.h"

namespace cmapsim {
inline namespace init {
namespace {

class RunningCommand {
 public:
  RunningCommand(int node, Source source, int index)
      : node_(node), source_(source), index_(index) {}

  // Records the complete lines that can be read now. Returns false at the end of the output.
  bool Read(int output) {
    constexpr size_t kLongestLine = 4095;
    std::array<char, 4096> bytes;
    ssize_t size = 0;
    while ((size = read(output, bytes.data(), bytes.size())) > 0) {
      for (const char c : std::string_view(bytes.data(), static_cast<size_t>(size))) {
        if (c == '\n' || line_.size() == kLongestLine) EndLine();
        if (c != '\n' && c != '\0') line_ += c;
      }
    }
    if (size == 0 && !line_.empty()) EndLine();
    return size != 0;
  }

  // Records the exit status, given as from wait(2). Later calls do nothing.
  void End(int status) {
    if (code_) return;
    code_ = ShellStatus(status);
    Note(node_, ev::Status{source_, index_, *code_});
  }
  [[nodiscard]] int code() const { return code_.value_or(0); }

 private:
  void EndLine() { Note(node_, ev::Output{source_, index_, std::exchange(line_, {})}); }

  const int node_;
  const Source source_;
  const int index_;
  std::string line_;
  std::optional<int> code_;
};

// Finds out when a plan's program has ended. At first the program is its shell. If that exits with
// 0, it is what the shell left running (by `&` or as a daemon), which this subreaper inherits.
class ProgramProcesses {
 public:
  // `before`: the newest pid before the shell started, so the shell is the first child above it.
  explicit ProgramProcesses(pid_t before) : before_(before), own_(Children()) { own_.resize(1); }

  // Returns the status, as from wait, once the program has ended or a process of it has failed.
  std::optional<int> Reap() {
    int status = 0;
    for (pid_t pid = 0; !end_ && (pid = waitpid(-1, &status, WNOHANG)) > 0;) {
      if (std::erase(own_, pid) == 0) {
        if (status != 0) orphan_ = {status, WorldTime()};
        continue;
      }
      // If a daemon has failed just before the shell that started it ends, use the daemon's status.
      constexpr Nanos kMoment = 10 * kMillisecond;
      if (status == 0 && WorldTime() - orphan_.at < kMoment) status = orphan_.status;
      if (status == 0) own_ = Children();
      if (status != 0 || own_.empty()) end_ = status;
    }
    // Reap the remaining orphans, so that they do not stay zombies.
    while (end_ && waitpid(-1, nullptr, WNOHANG) > 0) {
    }
    return end_;
  }

 private:
  [[nodiscard]] std::vector<pid_t> Children() const {
    std::vector<pid_t> children;
    for (pid_t pid = before_ + 1; pid <= Backend().LastPid(); ++pid) {
      siginfo_t ended = {};
      if (waitid(P_PID, static_cast<id_t>(pid), &ended, WEXITED | WNOHANG | WNOWAIT) == 0) {
        children.push_back(pid);
      }
    }
    return children;
  }

  const pid_t before_;
  std::vector<pid_t> own_;
  struct {
    int status = 0;
    Nanos at = 0;
  } orphan_;  // the last other process that has failed
  std::optional<int> end_;
};

}  // namespace

void BecomeCommand(int node, const std::string& command, Source source, int index) {
  Backend().BeginCommand({.exists = true, .source = static_cast<int>(source), .index = index});
  RunningCommand running(node, source, index);
  setsid();  // so that `kill 0` reaches no other command
  dup2(open("/dev/null", O_RDONLY), STDIN_FILENO);
  const bool is_program = source == Source::kProgram || source == Source::kService;
  if (is_program) prctl(PR_SET_CHILD_SUBREAPER, 1);
  const pid_t before_shell = Backend().LastPid();
  // NOLINTNEXTLINE(cert-env33-c): the user's own command
  FILE* const shell = popen(("exec 2>&1; " + command).c_str(), "r");
  if (shell == nullptr) {
    running.End(W_EXITCODE(kCannotStart, 0));
    _exit(1);
  }
  pollfd output = {fileno(shell), POLLIN, 0};
  fcntl(output.fd, F_SETFL, O_NONBLOCK);
  sigset_t child;
  sigset_t before;
  sigemptyset(&child);
  sigaddset(&child, SIGCHLD);
  sigprocmask(SIG_BLOCK, &child, &before);
  signal(SIGCHLD, [](int) {});
  signal(SIGIO, SIG_IGN);  // the command may direct SIGIO to its whole process group
  std::optional<ProgramProcesses> program;
  if (is_program) program.emplace(before_shell);
  for (;;) {
    // A program can end while its output is open. Any other command lasts until its output closes,
    // because a child of its shell may still print.
    const std::optional<int> status = program ? program->Reap() : std::nullopt;
    if (output.fd >= 0 && !running.Read(output.fd)) output.fd = -1;
    if (status) running.End(*status);
    if (output.fd < 0 && (status || !program)) break;
    ppoll(&output, 1, nullptr, &before);
  }
  if (!program) running.End(pclose(shell));
  _exit(running.code());
}

}  // namespace init
}  // namespace cmapsim
