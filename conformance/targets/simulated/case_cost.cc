#include "conformance/targets/simulated/case_cost.h"

#include <sys/ptrace.h>
#include <sys/syscall.h>
#include <sys/wait.h>

#include <csignal>
#include <cstdlib>
#include <functional>
#include <thread>
#include <vector>

#include "sim/core/process/proc.h"
#include "sim/plan/client/worker_protocol.h"

namespace cmapsim {
inline namespace targets {
namespace {

int64_t PageFaults(pid_t pid) { return StatOf(ProcOf(pid)).page_faults; }

// Counts a worker's system calls for one request: from where it waits for one to where it waits for
// the next.
class SystemCallCount {
 public:
  explicit SystemCallCount(pid_t pid) : pid_(pid) {}

  // `request` makes the worker run something. Returns -1 and sets errno if the machine does not
  // allow tracing.
  int64_t CountDuring(const std::function<void()>& request) {
    if (!Attach()) return -1;
    std::thread requester(request);
    int64_t calls = 0;
    while (!answered_ || !waits_) {
      int status = 0;
      const pid_t thread = waitpid(-1, &status, __WALL | __WNOTHREAD);
      if (thread < 0) break;  // the worker is gone
      if (!WIFSTOPPED(status)) continue;
      calls += HandleStop(thread, WSTOPSIG(status), status >> 16);
    }
    Detach();
    requester.join();
    return calls;
  }

 private:
  // Handles a stop of a thread, and continues it. Returns 1 if a system call had begun.
  int HandleStop(pid_t thread, int signal, int event) {
    if (signal != (SIGTRAP | 0x80)) {
      const bool own = event == 0 && signal != SIGTRAP;  // ptrace did not cause this signal
      ptrace(PTRACE_SYSCALL, thread, nullptr, own ? signal : 0);
      return 0;
    }
    struct __ptrace_syscall_info info = {};
    ptrace(PTRACE_GET_SYSCALL_INFO, thread, sizeof info, &info);
    bool counts = info.op == PTRACE_SYSCALL_INFO_ENTRY;
    if (counts) {
      // MessageChannel sends answers like this (sim/plan/client/message_channel.cc).
      const bool control = info.entry.args[0] == kWorkerControlFd;
      answered_ = answered_ || (info.entry.nr == SYS_sendto && control);
      waits_ = info.entry.nr == SYS_recvfrom && control;
      // Do not count the call that attaching interrupted: the thread begins it again.
      counts = !std::erase(fresh_, thread);
    }
    if (!answered_ || !waits_) ptrace(PTRACE_SYSCALL, thread, nullptr, nullptr);
    return counts ? 1 : 0;
  }

  bool Attach() {
    for (const std::string& directory : ThreadsOf(pid_)) {
      const pid_t thread = std::atoi(directory.substr(directory.rfind('/') + 1).c_str());
      if (ptrace(PTRACE_SEIZE, thread, nullptr, PTRACE_O_TRACESYSGOOD) != 0) return false;
      threads_.push_back(thread);
      if (!Stop(thread)) return false;
      ptrace(PTRACE_SYSCALL, thread, nullptr, nullptr);
    }
    fresh_ = threads_;
    return !threads_.empty();
  }

  static bool Stop(pid_t thread) {
    int status = 0;
    return ptrace(PTRACE_INTERRUPT, thread, nullptr, nullptr) == 0 &&
           waitpid(thread, &status, __WALL) == thread && WIFSTOPPED(status);
  }

  void Detach() {
    for (const pid_t thread : threads_) {
      // The thread that waits for the next request is stopped already.
      if (ptrace(PTRACE_DETACH, thread, nullptr, nullptr) == 0) continue;
      if (Stop(thread)) ptrace(PTRACE_DETACH, thread, nullptr, nullptr);
    }
  }

  pid_t pid_;
  std::vector<pid_t> threads_;
  std::vector<pid_t> fresh_;
  bool answered_ = false;
  bool waits_ = false;
};

}  // namespace

ErrorOr<CaseCost> MeasureCase(SimulatedTarget& target, const Plan& plan, TraceLevel level,
                              uint32_t cases) {
  const uint32_t few = cases / 10 + 1;
  std::string problem;
  const auto run = [&](uint32_t count) {
    const auto trace = target.RunRepeated(plan, level, count);
    if (!trace) problem = trace.error();
  };
  run(cases);  // warms up
  const pid_t pid = target.worker_pid();
  const auto faults_of = [&](uint32_t count) {
    const int64_t before = PageFaults(pid);
    run(count);
    return PageFaults(pid) - before;
  };
  const int64_t few_faults = faults_of(few);
  const int64_t more_faults = faults_of(few + cases);
  const auto calls_of = [&](uint32_t count) {
    SystemCallCount counter(pid);
    const int64_t calls = counter.CountDuring([&] { run(count); });
    if (calls < 0 && problem.empty()) {
      problem = SystemError("cannot count system calls: ptrace").value();
    }
    return calls;
  };
  const int64_t few_calls = calls_of(few);
  const int64_t more_calls = few_calls < 0 ? -1 : calls_of(few + cases);
  if (problem.empty() && target.worker_pid() != pid)
    problem = "the worker exited during the measurement";
  if (!problem.empty()) return Error(problem);
  CaseCost cost;
  cost.system_calls = static_cast<double>(more_calls - few_calls) / cases;
  cost.page_faults = static_cast<double>(more_faults - few_faults) / cases;
  cost.exchange_calls =
      few_calls - static_cast<int64_t>(cost.system_calls * static_cast<double>(few));
  return cost;
}

}  // namespace targets
}  // namespace cmapsim
