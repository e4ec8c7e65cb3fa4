#include "sim/world/corosync/local/daemon.h"

#include <fcntl.h>
#include <signal.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <chrono>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <map>
#include <new>
#include <thread>
#include <utility>
#include <vector>

#include "sim/core/process/proc.h"
#include "sim/core/text.h"
#include "sim/world/corosync/build.h"
#include "sim/world/corosync/build_environment.h"
#include "sim/world/corosync/configuration.h"
#include "sim/world/corosync/handshake.h"
#include "sim/world/corosync/local/daemon_places.h"
#include "sim/world/sandbox/processes.h"

namespace cmapsim {
inline namespace corosync {
namespace {

// What a starting daemon's process reports if it cannot become corosync. If exec succeeds, it
// closes the pipe, and nothing is reported.
struct Launching {
  pid_t proc_id = -1;
  int error = 0;
  std::array<char, 256> what{};  // the step that failed, if it was not exec
};

// The lines of corosync.conf that name a crypto model, tried in this order. The first is without
// encryption. From August 2026 on corosync refuses that, unless it was built with
// --enable-unencrypted. The plugins of the knet library decide which models exist.
constexpr std::array<const char*, 4> kCryptos = {nullptr, "", "  crypto_model: openssl\n",
                                                 "  crypto_model: nss\n"};

// For each daemon's path, the index in kCryptos that worked at the last start in this process.
size_t& LearnedCrypto(const std::string& binary) {
  static std::map<std::string, size_t> learned;
  return learned[binary];
}

void WaitABit() { std::this_thread::sleep_for(std::chrono::milliseconds(1)); }

// Replaces this process with a shell that runs `command`. Returns only on failure, with errno.
void ExecuteServiceCommand(const std::string& command, Transport transport) {
  setpgid(0, 0);
  setenv("CMAPSIM_TRANSPORT", std::string(TransportName(transport)).c_str(), 1);
  const int nothing = open("/dev/null", O_RDONLY);
  dup2(nothing, STDIN_FILENO);
  execl("/bin/sh", "sh", "-c", command.c_str(), nullptr);
}

// Waits until a process that was sent SIGSTOP has stopped or ended.
void AwaitStopped(pid_t proc_id) {
  for (;;) {
    const std::string state = FieldOf(ProcOf(proc_id) + "/status", "State:");
    if (state.empty() || state.find_first_of("TZX") != std::string::npos) return;
    WaitABit();
  }
}

// Ends a service whose command has ended. It may have left the command's group.
void EndService(pid_t leader, pid_t listener) {
  // The sandbox's first process reaps the group's processes, so kill fails once all are gone.
  while (kill(-leader, SIGKILL) == 0) WaitABit();
  while (listener != leader && kill(listener, SIGKILL) == 0) WaitABit();
}

// Whether knet gets the buffers that it demands. The shim lets it do without them.
bool GrantsKnetsBuffers() {
  constexpr int kDemanded = 8 << 20;
  const int fd = socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0);
  const auto grants = [&](int option, int forcing) {
    int size = 0;
    socklen_t capacity = sizeof size;
    setsockopt(fd, SOL_SOCKET, option, &kDemanded, sizeof kDemanded);
    getsockopt(fd, SOL_SOCKET, option, &size, &capacity);
    return size >= kDemanded ||
           setsockopt(fd, SOL_SOCKET, forcing, &kDemanded, sizeof kDemanded) == 0;
  };
  const bool granted = grants(SO_RCVBUF, SO_RCVBUFFORCE) && grants(SO_SNDBUF, SO_SNDBUFFORCE);
  close(fd);
  return granted;
}

// Knet takes 100 MB when the daemon starts. It writes a third of that, which is quicker in pages of
// 2 MB. The rest are buffers of 64 KiB, which calloc need not clear if each is a new mapping. But
// each mapping costs again whenever the daemon is restored from a checkpoint.
void UseLargePages(bool may_be_saved) {
  const std::string threshold = may_be_saved ? "131072" : "32768";
  setenv("GLIBC_TUNABLES",
         ("glibc.malloc.hugetlb=1:glibc.malloc.mmap_threshold=" + threshold).c_str(), 1);
}

}  // namespace

Daemon::Daemon(DaemonOptions options) : options_(std::move(options)) {
  if (options_.log_path.empty()) options_.log_path = options_.directory + "/corosync.log";
  if (IsCorosync() && !options_.in_world) lock_directory_ = LockDirectory(options_.binary);
  if (options_.shim.empty()) return;
  char* const memory = orders_file_.emplace("cmapsim-orders").Map(sizeof(ServiceOrders));
  if (memory != nullptr) orders_ = new (memory) ServiceOrders;
}

Daemon::~Daemon() { Kill(); }

// Names the shim by a descriptor, because a blank in its path would end the path in LD_PRELOAD.
void Daemon::PreloadShim() const {
  if (orders_ == nullptr) return;
  const int shim = open(options_.shim.c_str(), O_RDONLY);
  if (shim < 0 || fcntl(orders_file_->fd(), F_SETFD, 0) != 0) return;
  const std::string descriptors = "/proc/self/fd/";
  const std::string name =
      options_.shim.starts_with(descriptors) ? options_.shim : descriptors + std::to_string(shim);
  setenv("LD_PRELOAD", name.c_str(), 1);
  setenv(kOrdersVariable, std::to_string(orders_file_->fd()).c_str(), 1);
}

ErrorOr<void> Daemon::Start() {
  if (running()) return {};
  if (Handshake("cmap", 0) != HandshakeResult::kNobody) {
    return Error(
        "another cmap service is already running in this network namespace; start the daemon in a "
        "separate sandbox");
  }
  if (!IsCorosync()) return StartService();
  for (crypto_ = LearnedCrypto(options_.binary);; ++crypto_) {
    auto started = StartOnce();
    if (started) {
      LearnedCrypto(options_.binary) = crypto_;
      has_started_ = true;
      return started;
    }
    const bool refused = !running() && RefusesCrypto();
    Kill();
    if (!refused || crypto_ + 1 == kCryptos.size()) {
      if (refused && crypto_ > 0) {
        started.error() +=
            "  the daemon also fails to start with encryption enabled; install the crypto plugin "
            "for its knet library (Debian: libknet1), or build corosync with "
            "--enable-unencrypted\n";
      }
      return started;
    }
  }
}

void Daemon::UseKnet(bool uses_knet) {
  if (IsCorosync() && std::exchange(uses_knet_, uses_knet) != uses_knet) Kill();
}

ErrorOr<void> Daemon::StartService() {
  std::error_code error;
  std::filesystem::create_directories(options_.directory, error);
  ErrorOr<void> started = Launch();
  if (started) started = WaitUntilReady();
  if (!started) Kill();
  return started;
}

ErrorOr<void> Daemon::StartOnce() {
  std::error_code error;
  std::filesystem::create_directories(options_.directory, error);
  if (crypto_ > 0) {
    if (auto written = WriteFile("authkey", AuthKey()); !written) return written;
  }
  if (auto written = WriteFile("corosync.conf", Configuration()); !written) return written;
  if (auto launched = Launch(); !launched) return launched;
  return WaitUntilReady();
}

// Without encryption, corosync logs "Invalid cipher type. Should be ..." or "corosync is compiled
// to require enabled encryption". With encryption, it logs that a crypto model has no plugin.
bool Daemon::RefusesCrypto() const {
  const std::string said = LowerCase(LastLogLines(40));
  const auto says = [&said](const char* words) { return said.find(words) != said.npos; };
  if (crypto_ > 0) return says("crypto");
  return says("invalid cipher") || says("invalid hash") || says("require enabled encryption");
}

std::string Daemon::Configuration() const {
  std::string encryption;
  if (crypto_ > 0) {
    encryption.append(kCryptos[crypto_]).append(kWithEncryption);
    encryption += "  keyfile: " + options_.directory + "/authkey\n";
  }
  // Root in the sandbox may be the machine's root, so forbid the daemon a real-time priority.
  std::string system = TransportLine(options_.transport) + "  sched_rr: no\n";
  if (options_.shim.empty() && !GrantsKnetsBuffers())
    system += "  allow_knet_handle_fallback: yes\n";
  return ConfigurationOf({{"node1", {"127.0.0.1"}}}, encryption, uses_knet_ ? "knet" : "udpu") +
         ContainmentSections(options_.directory, system) + options_.configuration_appendix;
}

ErrorOr<void> Daemon::WriteFile(const char* name, const std::string& text) const {
  const std::string path = options_.directory + "/" + name;
  std::ofstream file(path, std::ios::binary);
  file << text;
  file.close();
  if (file) return {};
  return Error("cannot write " + path + "; the daemon needs a writable directory");
}

void Daemon::RunDaemon(int failure_pipe, int log) const {
  Launching launching;
  launching.proc_id = options_.in_world ? getpid() : OwnProcId();
  if (write(failure_pipe, &launching, sizeof launching) < 0) _exit(127);
  prctl(PR_SET_PDEATHSIG, SIGKILL);
  // Do not inherit the signals that the caller blocks or ignores.
  sigset_t none;
  sigemptyset(&none);
  sigprocmask(SIG_SETMASK, &none, nullptr);
  signal(SIGPIPE, SIG_DFL);
  if (!lock_directory_.empty()) {
    if (const auto made = MakeOwnDirectory(lock_directory_, options_.directory); !made) {
      launching.error = EPERM;
      snprintf(launching.what.data(), launching.what.size(), "%s", made.error().c_str());
      if (write(failure_pipe, &launching, sizeof launching) < 0) _exit(126);
      _exit(127);
    }
  }
  UseLibraries(options_.library_dir);
  PreloadShim();
  dup2(log, STDOUT_FILENO);
  dup2(log, STDERR_FILENO);
  if (IsCorosync()) {
    UseLargePages(/*may_be_saved=*/options_.in_world && !has_started_);
    ExecuteDaemon(options_.binary, options_.directory + "/corosync.conf", environ);
  } else {
    ExecuteServiceCommand(options_.command, options_.transport);
  }
  launching.error = errno;
  if (write(failure_pipe, &launching, sizeof launching) < 0) _exit(126);
  _exit(127);
}

ErrorOr<void> Daemon::Launch() {
  const int log = open(options_.log_path.c_str(), O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0644);
  if (log < 0) {
    return Error("cannot open the log of " + name() + ", " + options_.log_path + ": " +
                 strerror(errno) + "; choose a writable file");
  }
  log_start_ = lseek(log, 0, SEEK_END);
  std::array<int, 2> failure;
  if (pipe2(failure.data(), O_CLOEXEC) != 0) {
    const std::string reason = strerror(errno);
    close(log);
    return Error("cannot start " + name() + ": pipe: " + reason);
  }
  const pid_t pid = fork();
  if (pid == 0) RunDaemon(failure[1], log);
  const int fork_error = errno;
  close(log);
  close(failure[1]);
  if (pid < 0) {
    close(failure[0]);
    return Error("cannot start " + name() + ": fork: " + strerror(fork_error));
  }
  process_.Adopt(pid, /*with_group=*/!IsCorosync());
  stopped_ = false;
  ended_by_.clear();
  Launching launching;
  while (read(failure[0], &launching, sizeof launching) == sizeof launching) {
  }
  close(failure[0]);
  proc_id_ = launching.proc_id;
  if (launching.error == 0) return {};
  Kill();
  if (launching.what[0] != '\0') {
    return Error(NoLockDirectory(lock_directory_, launching.what.data()));
  }
  if (!IsCorosync()) {
    return Error(std::string("cannot execute /bin/sh: ") + strerror(launching.error));
  }
  return Error("cannot execute " + options_.binary + ": " + strerror(launching.error) +
               "; install the package corosync (first run `systemctl mask corosync` to keep the "
               "daemon from starting), or select a daemon with --corosync=PATH");
}

ErrorOr<void> Daemon::WaitUntilReady() {
  using Clock = std::chrono::steady_clock;
  const auto deadline = Clock::now() + options_.ready_timeout;
  HandshakeResult last = HandshakeResult::kNobody;
  while (running()) {
    const auto left =
        std::chrono::duration_cast<std::chrono::milliseconds>(deadline - Clock::now());
    if (left.count() <= 0) {
      constexpr std::array<const char*, 4> kWhy = {
          "its cmap socket does not exist", "it refuses connections",
          "it does not respond to clients", "it accepts connections"};
      return Error(WithLog(name() + " is not ready after " +
                           std::to_string(options_.ready_timeout.count()) +
                           " ms: " + kWhy[static_cast<size_t>(last)]));
    }
    AcceptingService service;
    last = Handshake("cmap", static_cast<int>(left.count()), &service);
    if (last == HandshakeResult::kAccepted) {
      NoteListener(service.listener);
      return {};
    }
    // In a world a sleep takes no real time but each handshake does, so try less often there.
    std::this_thread::sleep_for(std::chrono::milliseconds(options_.in_world ? 100 : 2));
  }
  return Error(WithLog(name() + " ended with " + ended_by_));
}

// The process that serves clients may be a child of a script.
void Daemon::NoteListener(pid_t listener) {
  if (listener <= 0 || listener == process_.listener()) return;
  process_.SetListener(listener);
  proc_id_ = options_.in_world ? listener : ProcIdOf(listener);
}

void Daemon::NoteEnd() {
  if (HasDescendants()) EndService(process_.pid(), process_.listener());
  stopped_ = false;
  const int status = process_.status();
  ended_by_ = WIFSIGNALED(status) ? "signal " + SignalName(WTERMSIG(status))
                                  : "exit status " + std::to_string(WEXITSTATUS(status));
}

bool Daemon::ShutDown() {
  using Clock = std::chrono::steady_clock;
  const auto deadline = Clock::now() + std::chrono::seconds(30);
  process_.Terminate();
  Continue();
  while (running() && Clock::now() < deadline)
    std::this_thread::sleep_for(std::chrono::milliseconds(100));
  const bool has_ended = !running();
  Kill();
  return has_ended;
}

void Daemon::Kill() {
  if (!running()) return;
  process_.Apply(ServiceAction::kKill);
  NoteEnd();  // the daemon may have exited before the kill
}

void Daemon::Stop() {
  if (!running() || stopped_) return;
  process_.Apply(ServiceAction::kStop);
  if (process_.Await(WUNTRACED)) return NoteEnd();
  stopped_ = true;
  if (HasDescendants() && !options_.in_world) AwaitStopped(proc_id_);
}

void Daemon::Continue() {
  if (!running() || !stopped_) return;
  process_.Apply(ServiceAction::kContinue);
  stopped_ = false;
}

bool Daemon::running() {
  if (process_.running() && process_.Await(WNOHANG)) NoteEnd();
  return process_.running();
}

void Daemon::RemoveLeftovers() const {
  // Keep the running daemon's files. libqb's names have its pid: qb-SERVER-CLIENT-DESCRIPTOR-RANDOM
  // and qb-corosync-SERVER-blackbox-...
  const std::string of_this =
      "-" + std::to_string(process_.running() ? process_.listener() : -1) + "-";
  std::error_code error;
  for (const auto& entry : std::filesystem::directory_iterator("/dev/shm", error)) {
    const std::string name = entry.path().filename().string();
    if (name.starts_with("qb-") && name.find(of_this) == std::string::npos) {
      std::filesystem::remove_all(entry.path(), error);
    }
  }
}

std::string Daemon::LastLogLines(size_t count) const {
  std::ifstream file(options_.log_path);
  file.seekg(log_start_);
  std::vector<std::string> lines;
  for (std::string line; std::getline(file, line);) lines.push_back(std::move(line));
  std::string text;
  for (size_t i = lines.size() > count ? lines.size() - count : 0; i < lines.size(); ++i) {
    text += "  " + lines[i] + "\n";
  }
  return text;
}

std::string Daemon::WithLog(const std::string& what) const {
  std::string report;
  for (const std::string& line : SanitizerReportIn(LastLogLines(SIZE_MAX)))
    report += "  " + line + "\n";
  if (!report.empty()) return what + "; a sanitizer reported:\n" + report;
  const std::string lines = LastLogLines();
  return what + (lines.empty() ? "; its log is empty" : "; the last lines of its log:\n" + lines);
}

}  // namespace corosync
}  // namespace cmapsim
