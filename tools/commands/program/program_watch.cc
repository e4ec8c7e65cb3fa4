#include "tools/commands/program/program_watch.h"

#include <sys/syscall.h>
#include <unistd.h>

#include <cerrno>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <string>
#include <string_view>
#include <vector>

#include "sim/client/worker_protocol.h"
#include "sim/core/process/files.h"
#include "sim/core/process/proc.h"
#include "sim/core/real_machine.h"

namespace cmapsim::inline tools {
namespace {

constexpr int kSliceMs = 20;
// Time asleep without an interposed call. Time in which the process waits for others does not
// count. With real_time there is no such bound.
constexpr int64_t kHangSleepMs = 10'000;

int64_t CpuTimeMs(pid_t pid) { return ProcessCpuTime(pid) / kMillisecond; }

void AppendChildren(pid_t pid, std::vector<pid_t>& children) {
  for (const std::string& thread : ThreadsOf(pid)) {
    for (const int64_t child : NumbersIn(FirstLineOf(thread + "/children"))) {
      children.push_back(static_cast<pid_t>(child));
    }
  }
}

// Whether one of its threads is in a system call that only others can end: a reader of its output,
// a writer to its standard input, or its children.
bool WaitsForOthers(pid_t pid, bool own_input) {
  std::vector<pid_t> children;
  AppendChildren(pid, children);
  for (const std::string& thread : ThreadsOf(pid)) {
    long number = -1;
    unsigned long fd = 0;
    if (std::sscanf(FirstLineOf(thread + "/syscall").c_str(), "%ld %lx", &number, &fd) != 2)
      continue;
    const bool reads = number == SYS_read || number == SYS_readv;
    if (number == SYS_write || number == SYS_writev ||
        (reads && fd == STDIN_FILENO && !own_input) ||
        ((reads || number == SYS_wait4 || number == SYS_waitid) && !children.empty())) {
      return true;
    }
  }
  return false;
}

// Watches a program that makes no interposed calls. It computes, hangs, or waits for others.
class HangWatch {
 public:
  HangWatch(pid_t pid, const ProgramOptions& options, const SharedState& shared)
      : pid_(pid), options_(options), shared_(shared) {}

  // Called after each slice. Returns what Watched::stopped gets.
  std::string_view Look() {
    const uint64_t calls = shared_.calls.load(std::memory_order_relaxed);
    // Calls that only concern the kernel are not counted, but time moves.
    const int64_t now_ns = shared_.now_ns.load(std::memory_order_relaxed);
    if (calls != calls_ || now_ns != now_ns_) {
      calls_ = calls;
      now_ns_ = now_ns;
      cpu_ms_ = CpuTimeMs(pid_);
      still_ms_ = 0;
      return "";
    }
    still_ms_ += kSliceMs;
    const int64_t worked_ms = CpuTimeMs(pid_) - cpu_ms_;
    const bool bounded = options_.cpu_limit_ns > 0;
    if (bounded && worked_ms * kMillisecond >= options_.cpu_limit_ns) return "limit cpu-time";
    if (still_ms_ < kHangSleepMs) return "";
    if (worked_ms != worked_ms_) {  // it computes
      worked_ms_ = worked_ms;
      still_ms_ = 0;
      return "";
    }
    // A real process has sent it SIGSTOP.
    if (StatOf(ProcOf(pid_)).state == 'T') return "hang SIGSTOP";
    if (options_.real_time) return "";
    // The program does not hang if it waits for others.
    if (shared_.awaits_outside.load(std::memory_order_relaxed) ||
        WaitsForOthers(pid_, options_.own_input)) {
      still_ms_ = 0;
    }
    return still_ms_ != 0 ? "hang" : "";
  }

 private:
  const pid_t pid_;
  const ProgramOptions& options_;
  const SharedState& shared_;
  uint64_t calls_ = 0;
  int64_t now_ns_ = 0;
  int64_t cpu_ms_ = 0;     // when it made its last call
  int64_t worked_ms_ = 0;  // since then
  int64_t still_ms_ = 0;
};

std::string_view Bound(const ProgramOptions& options, Nanos begin_ns, HangWatch& hang,
                       Watched& watched) {
  if (const std::string_view stopped = hang.Look(); !stopped.empty()) return stopped;
  if (options.real_limit_ns > 0 && RealNow() - begin_ns > options.real_limit_ns) {
    return "limit real-time";
  }
  const Descendants all = CountDescendants(getpid());
  if (all.count > kMostProcesses) return "limit processes";
  if (options.output_limit == 0) return "";
  watched.output_unseen = watched.output_unseen || all.unseen;
  return all.written > options.output_limit ? "limit output" : "";
}

}  // namespace

Descendants CountDescendants(pid_t process) {
  Descendants all;
  std::vector<pid_t> processes;
  AppendChildren(process, processes);
  for (size_t i = 0; i < processes.size(); ++i) {
    const pid_t pid = processes[i];
    // A process that has just ended has no number any more. Its parent's number includes its bytes.
    if (const auto bytes = NumbersIn(FieldOf(ProcOf(pid) + "/io", "wchar:")); !bytes.empty()) {
      all.written += static_cast<uint64_t>(bytes[0]);
    } else if (kill(pid, 0) == 0) {
      all.unseen = true;
    }
    AppendChildren(pid, processes);
    // Processes may start faster than this loop looks at them.
    if (processes.size() > kMostProcesses) break;
  }
  all.count = processes.size();
  return all;
}

Watched WatchProgram(pid_t pid, Isolation& isolation, const ProgramOptions& options,
                     const SharedState& shared) {
  Watched watched;
  HangWatch hang(pid, options, shared);
  const Nanos begin_ns = RealNow();
  while (!isolation.Ended(watched.end, kSliceMs)) {
    watched.stopped = Bound(options, begin_ns, hang, watched);
    if (watched.stopped.empty()) continue;
    isolation.Kill();
    (void)isolation.Ended(watched.end, -1);
    break;
  }
  return watched;
}

}  // namespace cmapsim::tools
