#include "sim/program/snapshot/run_server.h"

#include <poll.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include <atomic>
#include <cerrno>
#include <cinttypes>
#include <csignal>
#include <cstdio>
#include <new>

#include "sim/host/calls/real_calls.h"
#include "sim/host/files/descriptors.h"
#include "sim/process/count_threads.h"
#include "sim/program/snapshot/kernel_state.h"
#include "sim/program/snapshot/rewind.h"
#include "sim/program/snapshot/ring_spare.h"

namespace cmapsim::inline program {
namespace {

void Say(int control, const RunServerReply& reply) {
  if (Real().write(control, &reply, sizeof reply) != sizeof reply) Real()._exit(0);
}

// Returns false if the command is gone.
bool Receive(int control, RunServerRequest& request) {
  ssize_t size = 0;
  do {
    size = Real().read(control, &request, sizeof request);
  } while (size < 0 && errno == EINTR);
  return size == sizeof request;
}

// Ends the process if the command is gone.
RunServerRequest Hear(int control) {
  RunServerRequest request = {};
  if (!Receive(control, request)) Real()._exit(0);
  return request;
}

void SetLimit(__rlimit_resource resource, int64_t most, int64_t hard) {
  if (most <= 0) return;
  const rlimit limit = {static_cast<rlim_t>(most), static_cast<rlim_t>(hard)};
  setrlimit(resource, &limit);
}

// The address space that this process has now. A sanitizer's shadow takes terabytes, although none
// is used.
int64_t ReservedBytes() {
  int64_t pages = 0;
  std::FILE* const sizes = std::fopen("/proc/self/statm", "re");
  if (sizes == nullptr) return 0;
  if (std::fscanf(sizes, "%*d %*d %*d %*d %*d %" SCNd64, &pages) != 1) pages = 0;
  std::fclose(sizes);
  return pages * sysconf(_SC_PAGESIZE);
}

// Shared by the server and the process that runs.
struct Turn {
  std::atomic<uint32_t> run;  // the current run's number
  // The process has reported the end of this run, and waits for the next one.
  std::atomic<bool> is_over;
};

Turn* g_turn = nullptr;
int g_control = -1;  // set in a process that can go back to its mark

int Await(pid_t run, int orders) {
  const auto pidfd = static_cast<int>(syscall(SYS_pidfd_open, run, 0));
  pollfd events[] = {{pidfd, POLLIN, 0}, {orders, POLLIN, 0}};
  while (pidfd >= 0 && events[0].revents == 0) {
    if (Real().poll(events, 2, -1) < 0) continue;
    // Ignores an order to end a run that is already over.
    if (events[1].revents != 0 && Hear(orders).run == g_turn->run) Real().kill(run, SIGKILL);
  }
  if (pidfd >= 0) Real().close(pidfd);
  int status = 0;
  while (waitpid(run, &status, 0) < 0 && errno == EINTR) {
  }
  return status;
}

// Kills the processes that the run has left. They have become children of this process.
int EndRest() {
  int ended = 0;
  for (pid_t process = 0; (process = waitpid(-1, nullptr, WNOHANG | __WALL)) >= 0;) {
    if (process > 0) {
      ++ended;
      continue;
    }
    std::FILE* const children = std::fopen("/proc/thread-self/children", "re");
    if (children == nullptr) break;
    for (int child = 0; std::fscanf(children, "%d", &child) == 1;) Real().kill(child, SIGKILL);
    std::fclose(children);
    const timespec moment = {0, 1'000'000};
    Real().nanosleep(&moment, nullptr);
  }
  return ended;
}

// Waits for the next run in a process that has gone back to its mark: see GoBack.
bool AwaitRun() {
  const int error = errno;
  RunServerRequest request = {};
  const bool received = Receive(g_control, request);
  errno = error;
  if (!received) return false;
  g_turn->run = request.run;
  g_turn->is_over = false;
  return true;
}

// Allows `seconds` of processor time for the next run, in addition to the time of earlier runs.
void LimitProcessorTime(int64_t seconds) {
  rlimit limit = {};
  timespec used = {};
  getrlimit(RLIMIT_CPU, &limit);
  Real().clock_gettime(CLOCK_PROCESS_CPUTIME_ID, &used);
  limit.rlim_cur = static_cast<rlim_t>(used.tv_sec + seconds);
  setrlimit(RLIMIT_CPU, &limit);
}

void BeginRuns(const RunServerLink& link, const RunLimits& limits, bool many) {
  if (many) KeepSpareRings();  // before SetLimits: they may exceed the size of files
  Descriptors::CloseHidden(link.orders);
  const int control =
      Descriptors::IsHidden(link.control) ? link.control : Descriptors::Hide(link.control);
  RunLimits but_time = limits;
  but_time.cpu_seconds = 0;
  SetLimits(but_time);
  g_control = control;  // set before the mark, so that going back keeps it
  if (many && MarkBegin()) return LimitProcessorTime(limits.cpu_seconds);
  g_control = -1;
  Descriptors::CloseHidden(control);
  SetLimits(limits);
}

}  // namespace

RunLimits WithOwnMemory(RunLimits limits) {
  if (limits.memory > 0) limits.memory += ReservedBytes();
  return limits;
}

void SetLimits(const RunLimits& limits) {
  SetLimit(RLIMIT_CPU, limits.cpu_seconds, limits.cpu_seconds + 1);
  SetLimit(RLIMIT_FSIZE, limits.file_bytes, limits.file_bytes);
  SetLimit(RLIMIT_DATA, limits.memory, limits.memory);
  const rlimit no_core = {0, 0};
  setrlimit(RLIMIT_CORE, &no_core);
}

void RefuseRuns(int control, SnapshotObstacle obstacle) {
  Say(control, {RunServerReply::kReady, 1, 0, 0, obstacle});
  Real()._exit(0);
  __builtin_unreachable();
}

void ServeRuns(const RunServerLink& link, const RunLimits& limits) {
  prctl(PR_SET_CHILD_SUBREAPER, 1);
  void* const memory =
      Real().mmap(nullptr, sizeof(Turn), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
  if (memory == MAP_FAILED) Real()._exit(0);
  g_turn = new (memory) Turn{};
  NoteSignals();
  Say(link.control, {RunServerReply::kReady, CountThreads(), 0, 0});
  for (;;) {
    const RunServerRequest request = Hear(link.control);
    g_turn->run = request.run;
    g_turn->is_over = false;
    const pid_t run = request.kind == RunServerRequest::kHere ? 0 : Real().fork();
    if (run == 0) return BeginRuns(link, limits, request.kind == RunServerRequest::kFork);
    const int status = run < 0 ? -1 : Await(run, link.orders);
    const int left = run < 0 ? 0 : EndRest();
    if (g_turn->is_over) continue;
    Say(link.control,
        {RunServerReply::kEnded, 0, status, left, SnapshotObstacle::kNone, static_cast<int>(run)});
  }
}

void EndRun(int status) {
  if (g_control < 0 || !CanGoBack()) return;
  EmptySpareRings();
  g_turn->is_over = true;
  Say(g_control, {RunServerReply::kEnded, 0, W_EXITCODE(status & 0xff, 0), 0,
                  SnapshotObstacle::kNone, Real().getpid()});
  GoBack(&AwaitRun);
}

}  // namespace cmapsim::program
