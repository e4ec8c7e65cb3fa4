#include "tools/commands/program/served_program.h"

#include <fcntl.h>
#include <poll.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <csignal>
#include <cstring>
#include <utility>

#include "conformance/sweep/points.h"
#include "sim/client/worker_protocol.h"
#include "sim/core/time.h"
#include "sim/plan/plan_codec.h"
#include "sim/trace/ending.h"
#include "tools/commands/program/program_watch.h"

namespace cmapsim::inline tools {
namespace {

// Descriptors of the program. StartOf sets those of trace and plan.
constexpr int kControlFd = 12;
constexpr int kNotesFd = 13;
constexpr int kOrdersFd = 14;
constexpr int kServedSliceMs = 100;
constexpr int64_t kSlicesOfSecond = 10;

// The kernel watches these two bounds.
std::string EndingWords(int status) {
  if (WIFSIGNALED(status) && WTERMSIG(status) == SIGXCPU) return "hang";
  if (WIFSIGNALED(status) && WTERMSIG(status) == SIGXFSZ) return "limit output";
  return EndingOfStatus(status);
}

SharedState& StateIn(char* mapping) { return *reinterpret_cast<SharedState*>(mapping); }

}  // namespace

ServedProgram::ServedProgram(ProgramOptions options, std::unique_ptr<Isolation> isolation,
                             const ServedBounds& bounds, std::string begin)
    : options_(std::move(options)),
      isolation_(std::move(isolation)),
      bounds_(bounds),
      begin_(std::move(begin)) {
  options_.level = TraceLevel::kHost;
  options_.own_input = true;
}

ServedProgram::~ServedProgram() { Close(); }

void ServedProgram::CloseLink() {
  close(orders_);
  close(control_);
  orders_ = control_ = -1;
}

std::vector<std::string> ServedProgram::Close() {
  if (control_ >= 0) {
    CloseLink();
    IsolatedEnd end;
    (void)isolation_->Ended(end, -1);
    told_ = end.told;
  }
  return told_;
}

std::string ServedProgram::GoneWhy(const IsolatedEnd& end) const {
  if (auto ran = CheckStarted(options_.program, end); !ran) return ran.error();
  return "the virtual host did not start in " + options_.program + " (" + EndingWords(end.status) +
         "); expected a dynamically linked program that is not set-user-ID";
}

namespace {

std::string WhyNoSnapshot(SnapshotObstacle obstacle, const std::string& function) {
  switch (obstacle) {
    case SnapshotObstacle::kNoFunction:
      return "neither the program nor its libraries have a function " + function;
    case SnapshotObstacle::kFiles:
      return "it has opened files before";
    case SnapshotObstacle::kChildren:
      return "it has started processes before";
    case SnapshotObstacle::kConnected:
      return "it has connections to CMAP before";
    case SnapshotObstacle::kShared:
      return "it has shared memory before";
    case SnapshotObstacle::kNone:
      break;
  }
  return {};
}

}  // namespace

// The program may take as long as a run to reach the place of its snapshot.
ErrorOr<RunServerReply> ServedProgram::HearReady(int link) {
  pollfd answer = {link, POLLIN, 0};
  const auto most_ms = static_cast<int>(bounds_.sleep_seconds * kSecond / kMillisecond);
  RunServerReply ready = {};
  if (!begin_.empty() && poll(&answer, 1, most_ms) == 0) isolation_->Kill();
  if (read(link, &ready, sizeof ready) != sizeof ready) {
    IsolatedEnd end;
    (void)isolation_->Ended(end, -1);
    return Error(begin_.empty() ? GoneWhy(end) : std::string(kNeverThere));
  }
  const bool alone = begin_.empty() || ready.threads == 1;
  if (ready.obstacle == SnapshotObstacle::kNone && alone) return ready;
  isolation_->Kill();
  IsolatedEnd end;
  (void)isolation_->Ended(end, -1);
  return Error(alone ? WhyNoSnapshot(ready.obstacle, begin_) : "it has threads by then");
}

ErrorOr<void> ServedProgram::Start() {
  if (mapping_ == nullptr) mapping_ = trace_.Map(kTraceFileSize);
  if (mapping_ == nullptr) return SystemError("no memory for a trace");
  std::array<int, 2> link;
  std::array<int, 2> orders = {-1, -1};
  if (socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, link.data()) != 0 ||
      socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, orders.data()) != 0) {
    return SystemError("socketpair");
  }
  IsolatedStart start = StartOf(options_, trace_.fd(), plan_.fd());
  AddRunWords(start, "serve=" + std::to_string(kControlFd) + " notes=" + std::to_string(kNotesFd) +
                         " orders=" + std::to_string(kOrdersFd) +
                         " cpu=" + std::to_string(bounds_.cpu_seconds) +
                         " files=" + std::to_string(bounds_.output_bytes) +
                         " memory=" + std::to_string(bounds_.memory_bytes) +
                         (begin_.empty() ? "" : " at=" + begin_));
  start.descriptors.insert(start.descriptors.end(), {{link[1], kControlFd},
                                                     {orders[1], kOrdersFd},
                                                     {notes_.fd(), kNotesFd},
                                                     {output_.fd(), STDOUT_FILENO},
                                                     {errors_.fd(), STDERR_FILENO}});
  start.forks_runs = may_fork_;
  const auto pid = isolation_->Start(start);
  close(link[1]);
  close(orders[1]);
  const auto ready = pid ? HearReady(link[0]) : Error(pid.error());
  if (!ready) {
    close(link[0]);
    close(orders[0]);
    return Error(ready.error());
  }
  control_ = link[0];
  orders_ = orders[0];
  server_ = *pid;
  can_fork_ = ready->threads == 1;
  forks_ = may_fork_ && can_fork_;
  return {};
}

void ServedProgram::KillRun() {
  const RunServerRequest request = {RunServerRequest::kKill, run_};
  if (!forks_) return isolation_->Kill();
  (void)!write(orders_, &request, sizeof request);
}

ErrorOr<bool> ServedProgram::Ends(Ended& ended, int timeout_ms) {
  if (forks_) {
    pollfd answer = {control_, POLLIN, 0};
    if (poll(&answer, 1, timeout_ms) <= 0) return false;
    RunServerReply reply = {};
    if (read(control_, &reply, sizeof reply) == sizeof reply) {
      if (reply.status == -1) return Error("no process for a run: fork failed");
      ended.status = reply.status;
      if (std::exchange(process_, reply.process) != reply.process) ++processes_;
      return true;
    }
  }
  IsolatedEnd end;
  if (!isolation_->Ended(end, timeout_ms)) return false;
  CloseLink();
  told_ = end.told;
  started_ = end.processes;
  // A run that reached a bound may have been killed together with the server.
  const bool gone = forks_ && ended.stopped.empty();
  if (gone || end.lost || end.execution_error != 0) return Error(GoneWhy(end));
  ended.status = end.status;
  return true;
}

// Waits for the run's end, and enforces the bounds that the kernel does not watch.
ErrorOr<ServedProgram::Ended> ServedProgram::Await() {
  const SharedState& state = StateIn(mapping_);
  Ended ended;
  uint64_t calls = 0;
  int64_t asleep = 0;
  for (int64_t slices = 1;; ++slices) {
    const auto ends = Ends(ended, kServedSliceMs);
    if (!ends) return Error(ends.error());
    if (*ends) return ended;
    if (!ended.stopped.empty()) continue;  // it is being killed
    if (CountDescendants(server_).count > (seeks_children_ ? 0 : kMostProcesses)) {
      // New processes start faster than they can be killed one by one. So this ends the whole
      // sandbox.
      ended.stopped = "limit processes";
      isolation_->Kill();
    }
    if (slices % kSlicesOfSecond != 0) continue;
    const uint64_t now = state.calls.load(std::memory_order_relaxed);
    asleep = now == calls ? asleep + 1 : 0;
    calls = now;
    if (asleep >= bounds_.sleep_seconds) ended.stopped = "hang";
    if (slices / kSlicesOfSecond >= bounds_.real_seconds) ended.stopped = "limit real-time";
    if (!ended.stopped.empty()) KillRun();
  }
}

bool ServedProgram::Prepare(const Plan& plan) {
  std::string bytes;
  EncodePlan(plan, bytes);
  if (mapping_ != nullptr) {
    SharedState& state = StateIn(mapping_);
    state.trace_size = 0;
    state.calls = 0;
    state.now_ns = 0;
    state.phase = ProgramPhase::kRuns;
  }
  return plan_.Fill(bytes) && notes_.Fill({}) && output_.Fill({}) && errors_.Fill({});
}

ErrorOr<ProgramOutcome> ServedProgram::RunAfresh(const Plan& plan) {
  Close();
  const bool may_fork = std::exchange(may_fork_, false);
  auto run = Run(plan);
  may_fork_ = may_fork;
  if (std::exchange(seeks_children_, false) && started_ > 0)
    return Error(std::string(kHasChildren));
  return run;
}

bool ServedProgram::StartAfresh() {
  Close();
  return std::exchange(may_fork_, false) && can_fork_;
}

ErrorOr<ProgramOutcome> ServedProgram::Run(const Plan& plan) {
  const auto no_memory = [] { return SystemError("no memory for a run"); };
  if (control_ < 0) {
    // A fault that never strikes makes the host count the fault points of the service until the
    // snapshot.
    Plan until_here = plan;
    until_here.faults = {NoFault()};
    if (!begin_.empty() && !Prepare(until_here)) return no_memory();
    if (auto started = Start(); !started) return Error(started.error());
  }
  if (!Prepare(plan)) return no_memory();
  SharedState& state = StateIn(mapping_);
  const RunServerRequest request = {forks_ ? RunServerRequest::kFork : RunServerRequest::kHere,
                                    ++run_};
  if (write(control_, &request, sizeof request) != sizeof request) {
    return Error("the first process of " + options_.program + " was killed; run it again");
  }
  const auto ended = Await();
  if (!ended) return Error(ended.error());

  ProgramOutcome outcome;
  if (state.trace_size == 0 && !begin_.empty()) return outcome;
  outcome.end_ns = state.now_ns;
  const bool died = !ended->stopped.empty() || WIFSIGNALED(ended->status);
  outcome.ending = TakeTrace(mapping_, died, outcome.trace);
  if (outcome.ending.empty()) {
    outcome.ending = ended->stopped.empty() ? EndingWords(ended->status) : ended->stopped;
    outcome.trace += EndingLine(outcome.end_ns, outcome.ending);
  }
  outcome.output = output_.Read();
  outcome.errors = errors_.Read();
  ReadNotes(notes_.Read(), outcome);
  files_.Add(outcome.wrote);
  outcome.files = files_.Lines();
  files_.Restore();
  return outcome;
}

}  // namespace cmapsim::tools
