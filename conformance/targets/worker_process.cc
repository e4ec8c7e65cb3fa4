#include "conformance/targets/worker_process.h"

#include <fcntl.h>
#include <poll.h>
#include <sys/personality.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <iterator>
#include <utility>

#include "conformance/targets/hang_watch.h"
#include "conformance/targets/interruption.h"
#include "sim/core/machine/kill_cause.h"
#include "sim/core/process/process.h"
#include "sim/core/time.h"
#include "sim/plan/client/worker_protocol.h"
#include "sim/plan/ending/run_ending.h"
#include "sim/plan/plan_codec.h"
#include "sim/plan/trace/ending.h"
#include "sim/world/corosync/build_environment.h"
#include "sim/world/files/writable.h"
#include "sim/world/memory/memory_limit.h"

namespace cmapsim {
inline namespace targets {
namespace {

constexpr int kWatchSliceMs = 100;
constexpr std::string_view kOverdue = "limit real-time";
constexpr unsigned long kAskPersonality = 0xffffffff;  // changes nothing: personality(2)

SharedState& Shared(char* mapping) { return *reinterpret_cast<SharedState*>(mapping); }

// Makes an error of the worker's refusal. Its first byte is the kind of the message.
tl::unexpected<std::string> ErrorOfRefusal(const std::string& message) {
  return Error(message.empty() ? "the worker process sent an empty reply" : message.substr(1));
}

}  // namespace

std::string CallersPath() {
  const char* const path = std::getenv("PATH");
  return path == nullptr || path[0] == '\0' ? kSystemPath : path;
}

ErrorOr<std::unique_ptr<WorkerProcess>> WorkerProcess::Start(WorkerOptions options) {
  NoteOutOfMemoryKills();
  std::unique_ptr<WorkerProcess> worker(new WorkerProcess(std::move(options), MemoryLimit()));
  ErrorOr<void> launched = worker->Launch();
  // Try again after SIGKILL, which more likely came from outside than from the library.
  if (!launched && worker->died_of() == SIGKILL) launched = worker->Launch();
  if (!launched && worker->died_of() == SIGKILL) {
    return Error(
        "the worker process was killed twice (SIGKILL) while loading the library, either by the "
        "library or by another process; " +
        CauseOfKill());
  }
  if (!launched) return Error(launched.error());
  return worker;
}

WorkerProcess::~WorkerProcess() { KillAndReap(); }

ErrorOr<void> WorkerProcess::Launch() {
  if (mapping_ == nullptr) {
    mapping_ = trace_.Map(kTraceFileSize);
    if (mapping_ == nullptr || log_.fd() < 0)
      return SystemError("cannot allocate shared memory for traces");
    fcntl(log_.fd(), F_SETFL, O_APPEND);
  }
  (void)!ftruncate(log_.fd(), 0);
  signal_ = 0;
  ended_ = false;
  is_cleaning_up_ = false;
  Shared(mapping_).trace_size = 0;
  int sockets[2];
  if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, sockets) != 0) {
    return SystemError("cannot create a socket pair");
  }
  const auto pid = SpawnWorker(sockets[1]);
  close(sockets[1]);
  control_fd_ = sockets[0];
  pid_ = pid.value_or(-1);
  if (!pid) return Error("cannot start " + options_.executable + ": " + pid.error());
  launcher_ = gettid();
  const auto message = Receive();
  if (!message) {
    if (WasInterrupted()) return Error(std::string(kInterrupted));
    if (!memory_problem_.empty()) return Error(memory_problem_);
    const std::string log = LogTail(5);
    return Error(options_.client + " terminated the process during startup (" + message.error() +
                 ")" + (log.empty() ? "" : "\n" + log));
  }
  if (!message->starts_with('R')) {
    KillAndReap();
    return ErrorOfRefusal(*message);
  }
  information_ = message->substr(1);
  return {};
}

ErrorOr<pid_t> WorkerProcess::SpawnWorker(int control) const {
  std::vector<std::string> words = {options_.executable};
  if (options_.names_descriptors) {
    words.insert(words.end(), {"--control-fd=3", "--trace-fd=4", "--log-fd=5"});
  }
  words.insert(words.end(), options_.arguments.begin(), options_.arguments.end());
  std::vector<std::pair<int, int>> descriptors = {{kDevNull, STDIN_FILENO},
                                                  {control, kWorkerControlFd},
                                                  {trace_.fd(), kWorkerTraceFd},
                                                  {log_.fd(), kWorkerLogFd}};
  if (const int link = debugger_ == nullptr ? -1 : debugger_->NewLink(); link >= 0) {
    descriptors.emplace_back(link, kWorkerWatcherFd);
    words.push_back("--watcher-fd=" + std::to_string(descriptors.back().second));
  }
  // Pass none of the caller's environment to the worker, because it could influence a trace.
  std::vector<std::string> variables = {"LC_ALL=C", "TZ=UTC", "PATH=" + options_.path,
                                        "LD_BIND_NOW=1"};
  std::ranges::move(VariablesOfBuild(options_.library_directory, BuildUser::kWorker),
                    std::back_inserter(variables));
  if (!WritableDirectories().empty()) variables.push_back(WritableVariable());
  variables.insert(variables.end(), options_.variables.begin(), options_.variables.end());

  // Turn off address randomization, because after a broken reply a library may return addresses
  // from its stack. If the kernel does not allow that, such addresses can make traces differ.
  const int before = personality(kAskPersonality);
  if (options_.is_simulated && before != -1) {
    personality(static_cast<unsigned long>(before) | ADDR_NO_RANDOMIZE);
  }
  auto pid = Spawn({.words = std::move(words),
                    .variables = std::move(variables),
                    .descriptors = std::move(descriptors),
                    .own_group = options_.is_simulated});
  if (options_.is_simulated && before != -1) personality(static_cast<unsigned long>(before));
  return pid;
}

// A simulated worker dies with the thread that started it. So another thread cannot rely on it,
// unless the main thread started it.
bool WorkerProcess::WasStartedByAnotherThread() const {
  return options_.is_simulated && launcher_ != getpid() && launcher_ != gettid();
}

void WorkerProcess::KillAndReap() {
  if (control_fd_ >= 0) close(control_fd_);
  control_fd_ = -1;
  if (pid_ > 0) {
    // Kill a simulated worker at once. A live worker first gets time to clean up, which it does
    // when the socket closes.
    if (options_.is_simulated || !EndsByItself()) kill(pid_, SIGKILL);
    ReapProcessGroup();
  }
}

// Waits for the worker's end. Returns false if the worker hangs: it may have closed its socket
// without ending.
bool WorkerProcess::EndsByItself() const {
  constexpr int kLookMs = 10;
  constexpr int64_t kAsleepLooks = 200;
  constexpr int64_t kLiveLooks = 3000;  // a live worker cleans up first
  constexpr int64_t kInterruptedLooks = 20;
  HangWatch watch(pid_, {options_.hang_cpu_ms, kAsleepLooks});
  for (int64_t looks = 0;; ++looks) {
    siginfo_t info = {};
    if (waitid(P_PID, static_cast<id_t>(pid_), &info, WEXITED | WNOWAIT | WNOHANG) != 0 ||
        info.si_pid != 0) {
      return true;
    }
    const bool hangs = options_.is_simulated
                           ? watch.Hangs(Shared(mapping_).calls.load(std::memory_order_relaxed))
                           : looks >= kLiveLooks;
    if (hangs || (WasInterrupted() && looks >= kInterruptedLooks)) return false;
    poll(nullptr, 0, looks == 0 ? 1 : kLookMs);
  }
}

// Kills the worker's process group before its pid can be reused.
int WorkerProcess::ReapProcessGroup() {
  siginfo_t info = {};
  waitid(P_PID, static_cast<id_t>(pid_), &info, WEXITED | WNOWAIT);
  if (options_.is_simulated) kill(-pid_, SIGKILL);
  return AwaitEnd(std::exchange(pid_, -1));
}

void WorkerProcess::Kill() {
  kill(pid_, SIGKILL);
  ended_ = true;
}

uint64_t WorkerProcess::calls() const { return Shared(mapping_).calls.load(); }

std::string WorkerProcess::ReapAndNameEnding() {
  const bool hangs = !EndsByItself();
  if (hangs) Kill();
  const int status = ReapProcessGroup();
  close(control_fd_);
  control_fd_ = -1;
  signal_ = WIFSIGNALED(status) && !ended_ ? WTERMSIG(status) : 0;
  if (hangs) return "hang";
  return EndingOfStatus(status);
}

bool WorkerProcess::UsesTooMuchMemory() {
  if (!memory_problem_.empty()) return true;
  const auto excess = memory_guard_.IsDue() ? memory_guard_.Check({pid_}) : std::nullopt;
  if (excess) memory_problem_ = ExplainMemoryLimit(excess->name, memory_guard_.limit());
  return excess.has_value();
}

ErrorOr<void> WorkerProcess::WaitFor(short event) {
  // Allow extra CPU time for reading the plan, which takes a second for a million keys.
  constexpr size_t kReadInAMillisecond = 8192;
  const auto reading_ms = static_cast<int64_t>(request_.size() / kReadInAMillisecond);
  const HangBounds bounds = {options_.hang_cpu_ms + reading_ms,
                             options_.hang_sleep_ms / kWatchSliceMs};
  HangWatch watch(pid_, bounds);
  int64_t silent_ms = 0;
  for (;;) {
    // Check before the poll, because a daemon may grow a little in each of many quick cases.
    if (UsesTooMuchMemory()) {
      Kill();
      ReapAndNameEnding();
      return Error(memory_problem_);
    }
    struct pollfd entry = {control_fd_, event, 0};
    const int ready = poll(&entry, 1, kWatchSliceMs);
    if (ready > 0) return {};
    if (ready < 0 && errno != EINTR) return SystemError("poll");
    using enum WorkerDebugger::State;
    const auto debugged =
        debugger_ == nullptr ? kGone : debugger_->Look([this] { return TraceText(); });
    if (debugged == kAttached) continue;
    Shared(mapping_).trap_size = 0;
    silent_ms += kWatchSliceMs;
    const bool is_overdue = silent_ms >= options_.silence_ms;
    const bool hangs = options_.is_simulated
                           ? watch.Hangs(Shared(mapping_).calls.load(std::memory_order_relaxed))
                           : is_overdue;
    if (!hangs && !is_overdue && debugged != kEndsRun && !WasInterrupted()) continue;
    Kill();
    ReapAndNameEnding();
    return Error(std::string(hangs ? "hang" : is_overdue ? kOverdue : kInterrupted));
  }
}

ErrorOr<void> WorkerProcess::ReadFully(void* out, size_t size) {
  for (char* at = static_cast<char*>(out); size > 0;) {
    if (auto readable = WaitFor(POLLIN); !readable) return readable;
    const ssize_t n = recv(control_fd_, at, size, 0);
    if (n <= 0) return Error(ReapAndNameEnding());
    at += n;
    size -= static_cast<size_t>(n);
  }
  return {};
}

ErrorOr<std::string> WorkerProcess::Receive() {
  uint32_t size = 0;
  if (auto read = ReadFully(&size, sizeof size); !read) return Error(read.error());
  if (size > (1U << 20)) {  // the target wrote into our descriptor
    Kill();
    ReapAndNameEnding();
    return Error("crash protocol");
  }
  std::string message(size, '\0');
  if (auto read = ReadFully(message.data(), size); !read) return Error(read.error());
  return message;
}

std::string_view WorkerProcess::TraceText() const {
  const uint64_t size = Shared(mapping_).trace_size.load(std::memory_order_acquire);
  return {mapping_ + kTraceTextOffset, std::min<uint64_t>(size, kTraceTextCapacity)};
}

void WorkerProcess::AppendEnding(std::string_view ending) {
  SharedState& shared = Shared(mapping_);
  const std::string line = EndingLine(shared.now_ns.load(), ending);
  // Replace an existing ending, because the case may have ended normally before its worker crashed.
  const std::string_view text = WithoutEnding(TraceText());
  const size_t size = std::min(text.size(), kTraceTextCapacity - line.size());
  std::memcpy(mapping_ + kTraceTextOffset + size, line.data(), line.size());
  shared.trace_size.store(size + line.size(), std::memory_order_release);
}

// Sends without blocking, so that the watchdog still runs: a worker that the last case has left
// stopped reads nothing.
ErrorOr<void> WorkerProcess::SendRequest() {
  for (size_t done = 0; done < request_.size();) {
    const ssize_t n = send(control_fd_, request_.data() + done, request_.size() - done,
                           MSG_NOSIGNAL | MSG_DONTWAIT);
    if (n > 0) {
      done += static_cast<size_t>(n);
    } else if (errno != EAGAIN) {
      break;  // the worker has ended; Receive finds out how
    } else if (auto writable = WaitFor(POLLOUT); !writable) {
      return writable;
    }
  }
  return {};
}

ErrorOr<std::string_view> WorkerProcess::Run(const Plan& plan, TraceLevel level, uint32_t repeat) {
  unprepared_.clear();
  called_imports_.clear();
  if (pid_ > 0 && WasStartedByAnotherThread()) KillAndReap();
  static_cast<void>(AwaitCleanUp());
  if (WasInterrupted()) return Error(std::string(kInterrupted));
  if (!memory_problem_.empty()) return Error(memory_problem_);
  if (pid_ < 0) {
    if (auto launched = Launch(); !launched) return Error(launched.error());
  }
  const RunRequest header = {static_cast<uint32_t>(level), repeat};
  request_.assign(sizeof(uint32_t) + sizeof header, '\0');
  EncodePlan(plan, request_);
  const auto size = static_cast<uint32_t>(request_.size() - sizeof(uint32_t));
  std::memcpy(request_.data(), &size, sizeof size);
  std::memcpy(request_.data() + sizeof size, &header, sizeof header);
  Shared(mapping_).trace_size.store(0, std::memory_order_relaxed);
  if (debugger_ != nullptr)
    Shared(mapping_).trap_size = debugger_->Attach(pid_, options_.executable);
  // Truncate a large log, because only its last lines are used, after a failure.
  constexpr off_t kMostLog = off_t{16} << 20;
  log_before_run_ = lseek(log_.fd(), 0, SEEK_END);
  if (log_before_run_ > kMostLog && ftruncate(log_.fd(), 0) == 0) log_before_run_ = 0;
  const auto sent = SendRequest();
  const ErrorOr<std::string> message = sent ? Receive() : Error(sent.error());
  if (!message) {
    if (WasInterrupted()) return Error(std::string(kInterrupted));
    if (!memory_problem_.empty()) return Error(memory_problem_);
    if (message.error() == kOverdue) {
      return Error("the case timed out after " +
                   FormatDuration(options_.silence_ms * kMillisecond) + " of real time");
    }
    // Recognise lack of memory: the virtual host prints a message and aborts if it gets none.
    const bool no_memory = died_of() == SIGABRT && !Output().empty() &&
                           (LogTail(1).starts_with("cmapsim: cannot ") ||
                            (plan.faults.empty() && LogTail(1).ends_with("std::bad_alloc\n")));
    AppendEnding(no_memory ? "limit memory" : message.error());
    return TraceText();
  }
  is_cleaning_up_ = !options_.is_simulated;
  if (message->starts_with('D')) {
    called_imports_ = message->substr(1);
    return TraceText();
  }
  if (message->starts_with('P')) unprepared_ = message->substr(1);
  return ErrorOfRefusal(*message);
}

std::optional<std::string> WorkerProcess::AwaitCleanUp() {
  if (!std::exchange(is_cleaning_up_, false) || pid_ < 0) return std::nullopt;
  const auto message = Receive();
  if (!message || !message->starts_with('U')) return std::nullopt;
  return message->substr(1);
}

std::string WorkerProcess::LogFrom(off_t begin) const {
  constexpr off_t kMost = 16384;
  const off_t size = lseek(log_.fd(), 0, SEEK_END);
  const off_t from = std::clamp(size - kMost, std::min(begin, size), size);
  std::string text(static_cast<size_t>(size - from), '\0');
  const ssize_t n = pread(log_.fd(), text.data(), text.size(), from);
  text.resize(n > 0 ? static_cast<size_t>(n) : 0);
  return text;
}

std::string WorkerProcess::LogTail(size_t lines) const {
  std::string text = LogFrom(0);
  size_t at = text.size();
  for (size_t i = 0; i <= lines && at != std::string::npos && at > 0; ++i)
    at = text.rfind('\n', at - 1);
  if (at != std::string::npos && at > 0) text.erase(0, at + 1);
  return text;
}

}  // namespace targets
}  // namespace cmapsim
