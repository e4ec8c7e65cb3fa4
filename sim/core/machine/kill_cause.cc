#include "sim/core/machine/kill_cause.h"

#include <cstdlib>

#include "sim/core/process/proc.h"
#include "sim/core/text.h"

namespace cmapsim {
inline namespace core {
namespace {

int64_t OutOfMemoryKillsIn(const std::string& path) {
  return std::strtoll(FieldOf(path, "oom_kill ").c_str(), nullptr, 10);
}

// Counts the kills on this machine and in this process's control group, since both began.
int64_t AllOutOfMemoryKills() {
  const std::string group = FieldOf("/proc/self/cgroup", "0::");
  return OutOfMemoryKillsIn("/proc/vmstat") +
         (group.empty() ? 0 : OutOfMemoryKillsIn("/sys/fs/cgroup" + group + "/memory.events"));
}

int64_t KillsAtStart() {
  static const int64_t kills = AllOutOfMemoryKills();
  return kills;
}

}  // namespace

void NoteOutOfMemoryKills() { KillsAtStart(); }

int64_t OutOfMemoryKills() { return AllOutOfMemoryKills() - KillsAtStart(); }

std::string CauseOfKill() {
  const int64_t kills = OutOfMemoryKills();
  if (kills > 0) {
    return "the kernel's out-of-memory killer ran " + Count(kills, "time") +
           " during the run; free some memory, or raise the cgroup's memory limit";
  }
  return "the cause is unknown; check whether a time limit, a container limit or another process "
         "is responsible, and try again";
}

}  // namespace core
}  // namespace cmapsim
