#include "conformance/targets/hang_watch.h"

#include <algorithm>
#include <string>
#include <vector>

#include "sim/core/machine/machine_speed.h"
#include "sim/core/process/proc.h"

namespace cmapsim {
inline namespace targets {

ProcessStatus ReadProcessStatus(pid_t pid) {
  const ProcStat stat = StatOf(ProcOf(pid));
  const std::vector<std::string> threads = ThreadsOf(pid);
  const auto sleeps = [](const std::string& thread) { return StatOf(thread).state == 'S'; };
  ProcessStatus look;
  look.there = stat.state != '?' && stat.state != 'Z' && stat.state != 'X';
  look.stopped = stat.state == 'T';
  look.asleep = look.there && !threads.empty() && std::ranges::all_of(threads, sleeps);
  look.user_ms = stat.user_ns / kMillisecond;
  look.system_ms = stat.system_ns / kMillisecond;
  return look;
}

bool HangWatch::Hangs(uint64_t calls) {
  constexpr int64_t kKernelCounts = 10;  // a tenth of kernel time counts
  const ProcessStatus look = ReadProcessStatus(pid_);
  const int64_t work_ms = look.user_ms + look.system_ms / kKernelCounts;
  if (!began_ || calls != calls_ || !look.there) {
    began_ = true;
    calls_ = calls;
    work_ms_ = work_ms;
    asleep_ = 0;
    return false;
  }
  if (look.stopped) return true;
  asleep_ = look.asleep ? asleep_ + 1 : 0;
  return asleep_ >= bounds_.asleep_looks ||
         work_ms - work_ms_ >= bounds_.cpu_ms * MachineSlowness();
}

}  // namespace targets
}  // namespace cmapsim
