#include "conformance/targets/live/real_time/client_watch.h"

#include <sys/syscall.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <cstdlib>
#include <fstream>
#include <string>

#include "sim/core/process/files.h"
#include "sim/core/process/proc.h"
#include "sim/plan/operations.h"
#include "sim/plan/trace/line.h"

namespace cmapsim {
inline namespace targets {
namespace {

// The text after "<name>:\t".
std::string_view StatusField(std::string_view status, std::string_view name) {
  const size_t at = status.find(name);
  if (at == std::string_view::npos) return {};
  return status.substr(std::min(status.size(), at + name.size() + 2));
}

}  // namespace

ProcessState ReadProcess(pid_t proc_id) {
  ProcessState look;
  const std::string status = FirstBytesOf(ProcOf(proc_id) + "/status", 4096);
  if (status.empty()) return look;
  if (const auto state = StatusField(status, "\nState"); !state.empty()) look.state = state[0];
  const auto wakeups = StatusField(status, "\nvoluntary_ctxt_switches");
  std::from_chars(wakeups.data(), wakeups.data() + wakeups.size(), look.wakeups);
  const auto threads = StatusField(status, "\nThreads");
  std::from_chars(threads.data(), threads.data() + threads.size(), look.threads);
  return look;
}

std::optional<SleepingCall> ReadSleepingCall(pid_t proc_id) {
  // The file reads "<number> <argument>... <stack pointer> <program counter>", or "running".
  std::ifstream file(ProcOf(proc_id) + "/syscall");
  long number = -1;
  if (!(file >> number)) return std::nullopt;
  std::array<uint64_t, 6> arguments{};
  for (uint64_t& argument : arguments) {
    std::string text;
    file >> text;
    argument = std::strtoull(text.c_str(), nullptr, 16);
  }
  if (!file) return std::nullopt;
  const auto polls_for = [&](size_t i) {
    const int timeout_ms = std::max(static_cast<int32_t>(arguments[i]), -1);
    return SleepingCall{.ends = timeout_ms >= 0, .polls = true, .timeout_ms = timeout_ms};
  };
  switch (number) {
    case SYS_futex:
      return SleepingCall{.ends = arguments[3] != 0};
    case SYS_poll:
      return polls_for(2);
    case SYS_ppoll:
      return SleepingCall{.ends = arguments[2] != 0, .polls = true};
    case SYS_epoll_wait:
    case SYS_epoll_pwait:
      return polls_for(3);
    case SYS_select:
    case SYS_pselect6:
      return SleepingCall{.ends = arguments[4] != 0, .polls = true};
    case SYS_nanosleep:
    case SYS_clock_nanosleep:
      return SleepingCall{.ends = true};
    default:
      return SleepingCall{};
  }
}

Nanos ProcessCpuTimeInProc(pid_t proc_id) {
  const ProcStat stat = StatOf(ProcOf(proc_id));
  return stat.user_ns + stat.system_ns;
}

bool StuckDaemonWatch::IsStuck(pid_t proc_id, bool known_to_get_stuck) {
  // An idle daemon wakes several times a second for its token, so one that stays asleep is stuck.
  constexpr int kLooks = 200;
  constexpr Nanos kMostComputing = 2 * kSecond;
  const ProcessState daemon = ReadProcess(proc_id);
  if (proc_id != proc_id_) {
    proc_id_ = proc_id;
    looks_asleep_ = 0;
    wakeups_ = daemon.wakeups;
    cpu_before_ns_ = ProcessCpuTimeInProc(proc_id);
  }
  const bool slept = daemon.state == 'S' && daemon.wakeups == wakeups_;
  wakeups_ = daemon.wakeups;
  looks_asleep_ = slept ? looks_asleep_ + 1 : 0;
  const Nanos computed_ns = ProcessCpuTimeInProc(proc_id) - cpu_before_ns_;
  if (known_to_get_stuck) return looks_asleep_ >= kLooks / 4 || computed_ns > kMostComputing / 8;
  return looks_asleep_ >= kLooks || computed_ns > kMostComputing;
}

// The client's last line tells: it begins a call, or ends a callback, which only cmap_dispatch
// makes. Lines of other participants ('@') may stand anywhere.
std::string_view OperationUnderWay(std::string_view trace) {
  constexpr std::string_view kNone = "no call";
  while (!trace.empty()) {
    const TraceLine line = TakeLastLine(trace);
    if (line.mark == '@') continue;
    if (line.mark == '~') return "dispatch";
    return line.mark == '>' ? line.Word(1) : kNone;
  }
  return kNone;
}

bool IsRequest(std::string_view operation) {
  const auto op = ParseOp(operation);
  return op && AsksService(*op);
}

}  // namespace targets
}  // namespace cmapsim
