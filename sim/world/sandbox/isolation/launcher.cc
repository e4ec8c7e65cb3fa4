// The launcher is the program's parent for two reasons. Only an ancestor can adopt orphans. And a
// parent may read its children's memory where containers allow nothing else.
#include "sim/world/sandbox/isolation/launcher.h"

#include <fcntl.h>
#include <poll.h>
#include <sched.h>
#include <signal.h>
#include <sys/personality.h>
#include <sys/prctl.h>
#include <sys/signalfd.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <cstring>
#include <utility>

#include "sim/core/process/files.h"
#include "sim/core/process/proc.h"
#include "sim/core/process/process.h"
#include "sim/core/real_machine.h"
#include "sim/core/text.h"
#include "sim/world/sandbox/isolation/supervisor.h"
#include "sim/world/sandbox/messages.h"
#include "sim/world/sandbox/processes.h"

namespace cmapsim {
inline namespace sandbox {
namespace {

// The launcher's own descriptors are above those that programs have.
constexpr int kHigh = 200;
constexpr int kLessHigh = 20;  // if the limit of descriptors is low

int MoveToHighDescriptor(int fd) {
  if (fd < 0) return fd;
  for (const int from : {kHigh, kLessHigh}) {
    const int moved = fcntl(fd, F_DUPFD_CLOEXEC, from);
    if (moved < 0) continue;
    close(fd);
    return moved;
  }
  return fd;
}

// Takes `count` words, each of which ends with a NUL.
std::vector<std::string> TakeWords(std::string_view& bytes, size_t count) {
  std::vector<std::string> words;
  while (words.size() < count) words.emplace_back(TakeTo(bytes, std::string_view("\0", 1)));
  return words;
}

// Signals of a terminal reach all processes in its foreground. They end the command, and the
// program handles them as it likes. The launcher ignores them and stays until the command is gone.
class Signals {
 public:
  static constexpr std::array<int, 8> kIgnored = {SIGINT,  SIGQUIT, SIGTERM, SIGHUP,
                                                  SIGTSTP, SIGTTIN, SIGTTOU, SIGPIPE};
  Signals() {
    struct sigaction ignore = {};
    ignore.sa_handler = SIG_IGN;
    for (size_t i = 0; i < kIgnored.size(); ++i) sigaction(kIgnored[i], &ignore, &before_[i]);
    struct sigaction standard = {};
    standard.sa_handler = SIG_DFL;
    sigaction(SIGCHLD, &standard, &child_before_);
    sigset_t children;
    sigemptyset(&children);
    sigaddset(&children, SIGCHLD);
    sigprocmask(SIG_BLOCK, &children, &mask_before_);
    fd_ = MoveToHighDescriptor(signalfd(-1, &children, SFD_CLOEXEC | SFD_NONBLOCK));
  }

  // For the program's process: restores what the command was started with.
  void Restore() const {
    for (size_t i = 0; i < kIgnored.size(); ++i) sigaction(kIgnored[i], &before_[i], nullptr);
    sigaction(SIGCHLD, &child_before_, nullptr);
    sigprocmask(SIG_SETMASK, &mask_before_, nullptr);
  }

  [[nodiscard]] int fd() const { return fd_; }
  void Drain() const {
    signalfd_siginfo information;
    while (read(fd_, &information, sizeof information) > 0) {
    }
  }

 private:
  std::array<struct sigaction, kIgnored.size()> before_;
  struct sigaction child_before_ = {};
  sigset_t mask_before_ = {};
  int fd_ = -1;
};

// What the new process reports before it becomes the program.
struct Starting {
  bool executes;  // false: the exec failed with `error`
  int listener;
  int error;
};

class Launcher {
 public:
  Launcher(int control, const LauncherOptions& options) : options_(options), control_(control) {
    std::array<int, 2> pipe = {-1, -1};
    if (pipe2(pipe.data(), O_CLOEXEC | O_NONBLOCK) != 0) _exit(1);
    starting_ = MoveToHighDescriptor(pipe[0]);
    starting_write_ = MoveToHighDescriptor(pipe[1]);
  }

  // Waits until the companion is ready. Returns an empty string, or what is wrong.
  std::string StartCompanion() {
    std::array<int, 2> pipe = {-1, -1};
    if (pipe2(pipe.data(), O_CLOEXEC) != 0) return std::strerror(errno);
    companion_ = fork();
    if (companion_ == 0) RunCompanion(MoveToHighDescriptor(pipe[1]));
    close(pipe[1]);
    const std::string said = ReadAll(pipe[0]).value_or("");
    close(pipe[0]);
    if (said == kReady) return {};
    companion_ = -1;
    return said.empty() ? "the program's CMAP service exited unexpectedly" : said;
  }

  void Loop() {
    for (;;) {
      std::array<pollfd, 4> polled = {{{control_, POLLIN, 0},
                                       {signals_.fd(), POLLIN, 0},
                                       {starting_, POLLIN, 0},
                                       {supervisor_.listener(), POLLIN, 0}}};
      if (poll(polled.data(), polled.size(), -1) < 0) continue;
      if (polled[2].revents != 0) ReadStartingReports();
      if ((polled[3].revents & POLLIN) != 0) {
        if (!supervisor_.Serve()) supervisor_.Release();
      } else if (polled[3].revents != 0) {
        supervisor_.Release();  // no filtered process is left; the record is kept
      }
      if (polled[1].revents != 0) Reap();
      if (polled[0].revents != 0 && !HandleRequest()) return;
    }
  }

  // Kills all processes that are left, and those that they start meanwhile.
  void EndAll() {
    // This also reaches processes that cannot be found by their parent.
    if (options_.own_processes) kill(-1, SIGKILL);
    if (!options_.own_processes) LetWorldKeepersFinish();
    EndOwnChildren();
  }

 private:
  // When a test program is killed, the keeper of its world (sim/world/kernel/adoption.h) removes a
  // directory in /dev/shm, which may be the machine's. Kills all other processes, and awaits that.
  void LetWorldKeepersFinish() {
    siginfo_t unused;
    if (supervisor_.listener() < 0 || waitid(P_ALL, 0, &unused, WEXITED | WNOHANG | WNOWAIT) != 0)
      return;
    std::vector<int> keepers;  // pidfds
    for (const pid_t process : Descendants()) {
      if (FirstLineOf(ProcOf(ProcIdOf(process)) + "/comm") != "world-keeper") {
        kill(process, SIGKILL);
      } else if (const long fd = syscall(SYS_pidfd_open, process, 0); fd >= 0) {
        keepers.push_back(static_cast<int>(fd));
      }
    }
    const Nanos deadline = RealNow() + 5 * kSecond;
    for (const int keeper : keepers) {
      // The filter passes the keeper's calls to the supervisor.
      std::array<pollfd, 2> polled = {{{keeper, POLLIN, 0}, {supervisor_.listener(), POLLIN, 0}}};
      constexpr int kLookMs = 100;
      while (polled[0].revents == 0 && RealNow() < deadline) {
        poll(polled.data(), polled.size(), kLookMs);
        if ((polled[1].revents & POLLIN) != 0 && !supervisor_.Serve()) break;
      }
      close(keeper);
    }
  }

  [[noreturn]] void RunCompanion(int ready) const {
    signals_.Restore();
    LeaveTerminalIfProtected();
    ResetSignals();
    umask(kWorldUmask);
    prctl(PR_SET_PDEATHSIG, SIGTERM);
    options_.companion([fd = KeepOnly(ready)](const std::string& problem) {
      if (!WriteAll(fd, problem.empty() ? kReady : problem)) _exit(1);
      close(fd);
    });
    _exit(0);
  }

  // Whether the programs have a CMAP service. `start`: a program waits to connect to it, so start
  // the service if needed.
  bool HasCompanion(bool start) {
    if (start && companion_ < 0 && options_.companion && !companion_failed_) {
      companion_failed_ = !StartCompanion().empty();
    }
    return companion_ > 0;
  }

  // Returns false if the command is gone.
  bool HandleRequest() {
    Message message;
    if (!ReceiveMessage(control_, message)) return false;
    const auto request = message.As<LauncherRequest>();
    if (request.kind == LauncherRequest::kStart) Start(request, message.descriptors);
    if (request.kind == LauncherRequest::kKill && program_ > 0) kill(program_, SIGKILL);
    return true;
  }

  void Start(const LauncherRequest& request, std::vector<int>& descriptors) {
    for (int& fd : descriptors) fd = MoveToHighDescriptor(fd);
    if (descriptors.size() != request.count + 1) _exit(1);
    lseek(descriptors[0], 0, SEEK_SET);
    const std::string words = ReadAll(descriptors[0]).value_or("");
    close(descriptors[0]);
    for (uint32_t i = 0; i < request.count; ++i)
      LendDescriptor(descriptors[i + 1], request.numbers[i]);
    execution_error_ = 0;
    std::string_view rest = words;
    const std::vector<std::string> path = TakeWords(rest, 1);
    const std::vector<std::string> arguments = TakeWords(rest, request.arguments);
    const std::vector<std::string> variables = TakeWords(rest, request.variables);
    // Share the descriptor table with the child until its exec, so that the launcher gets the
    // seccomp listener that the child creates. The child cannot send the listener in a message,
    // because the filter would block that call until somebody answers on the listener.
    program_ = static_cast<pid_t>(syscall(SYS_clone, CLONE_FILES | SIGCHLD, 0, 0, 0, 0));
    if (program_ == 0) {
      Execute(path[0].c_str(), Pointers(arguments).data(), Pointers(variables).data());
    }
    if (program_ < 0) ReportEnd(127 << 8, errno);
  }

  [[noreturn]] void Execute(const char* path, char* const* arguments, char* const* variables) {
    signals_.Restore();
    // Only the command of `serve` runs as on the machine. Worlds and tests inherit no signal state.
    if (!options_.companion_first) {
      LeaveTerminalIfProtected();
      ResetSignals();
    }
    prctl(PR_SET_PDEATHSIG, SIGKILL);
    // Addresses must not differ from run to run: a program may order things by them.
    personality(static_cast<unsigned long>(personality(0xffffffff)) | ADDR_NO_RANDOMIZE);
    errno = 0;
    Starting starting = {.executes = true, .listener = -1, .error = 0};
    if (!options_.call_filter.empty()) {
      starting.listener = InstallCallFilter(options_.call_filter);
      if (starting.listener < 0) starting.error = errno;
    }
    ReportStarting(starting);
    if (starting.error != 0 && options_.filter_needed) _exit(127);
    execve(path, arguments, variables);
    starting = {.executes = false, .listener = -1, .error = errno};
    ReportStarting(starting);
    _exit(127);
  }

  void ReportStarting(const Starting& starting) const {
    if (write(starting_write_, &starting, sizeof starting) < 0) _exit(126);
  }

  void ReadStartingReports() {
    Starting starting = {};
    while (read(starting_, &starting, sizeof starting) == sizeof starting) {
      if (!starting.executes) {
        execution_error_ = starting.error;
        continue;
      }
      supervisor_.Adopt(MoveToHighDescriptor(starting.listener));
      const LauncherReply reply = {LauncherReply::kStarted, 0, starting.error, 0};
      SendMessage(control_, &reply, sizeof reply);
    }
  }

  void Reap() {
    signals_.Drain();
    int status = 0;
    for (pid_t ended = 0; (ended = waitpid(-1, &status, WNOHANG)) > 0;) {
      if (ended != program_) continue;  // an orphan
      ReadStartingReports();
      EndCompanion();
      EndAll();
      program_ = -1;
      ReportEnd(status, execution_error_);
      return;
    }
  }

  // Asks the companion to end, so that it can still report something. It needs little time for
  // this.
  void EndCompanion() {
    const pid_t companion = std::exchange(companion_, -1);
    if (companion <= 0) return;
    constexpr int kPatienceMs = 2000;
    const auto pidfd = static_cast<int>(syscall(SYS_pidfd_open, companion, 0));
    if (pidfd < 0) return;  // the companion has ended already
    kill(companion, SIGTERM);
    pollfd end = {pidfd, POLLIN, 0};
    poll(&end, 1, kPatienceMs);
    close(pidfd);
  }

  void ReportEnd(int status, int error) {
    supervisor_.Release();
    RestoreDescriptors();
    const IsolationRecord& record = supervisor_.record();
    std::string text;
    for (const std::string& sentence : record.Sentences()) text += sentence + "\n";
    const LauncherReply reply = {LauncherReply::kEnded, status, error, record.refused()};
    SendMessage(control_, &reply, sizeof reply, text);
  }

  // Until the end of the run, the descriptor has the number under which the program expects it.
  void LendDescriptor(int fd, int number) {
    const int kept = fcntl(number, F_DUPFD_CLOEXEC, kHigh);
    lent_.emplace_back(number, kept);
    dup2(fd, number);
    close(fd);
  }

  void RestoreDescriptors() {
    for (const auto& [number, kept] : lent_) {
      if (kept >= 0) {
        dup2(kept, number);
        close(kept);
      } else {
        close(number);
      }
    }
    lent_.clear();
  }

  static constexpr char kReady[] = "!";

  const LauncherOptions& options_;
  const int control_;
  pid_t companion_ = -1;
  bool companion_failed_ = false;
  Signals signals_;
  Supervisor supervisor_{[this](bool start) { return HasCompanion(start); }};
  int starting_ = -1;
  int starting_write_ = -1;
  pid_t program_ = -1;
  int execution_error_ = 0;
  std::vector<std::pair<int, int>> lent_;  // the number, and a copy of what was there before
};

}  // namespace

void FailLauncher(int control, const std::string& why) {
  const LauncherReply reply = {LauncherReply::kFailed, 0, 0, 0};
  SendMessage(control, &reply, sizeof reply, why);
  _exit(1);
}

void LaunchPrograms(int control, const LauncherOptions& options) {
  // Rename this process so that `pkill cmapsim` misses it: it must kill the leftover processes.
  prctl(PR_SET_NAME, "sandbox-launch");
  prctl(PR_SET_CHILD_SUBREAPER, 1);
  control = MoveToHighDescriptor(control);
  Launcher launcher(control, options);
  if (options.companion_first) {
    const std::string problem = launcher.StartCompanion();
    if (!problem.empty()) FailLauncher(control, problem);
  }
  const LauncherReply ready = {LauncherReply::kReady, 0, 0, 0};
  SendMessage(control, &ready, sizeof ready);
  launcher.Loop();
  launcher.EndAll();
  _exit(0);
}

}  // namespace sandbox
}  // namespace cmapsim
