// What the kernel says of a process in /proc. Nothing of it may reach a trace.
//
//   FieldOf(ProcOf(pid) + "/status", "State:") == "S (sleeping)"
//   NumbersIn(FieldOf("/proc/self/status", "NStgid:")) == {4711, 12}
//   for (const std::string& thread : ThreadsOf(pid)) StatOf(thread).state
//
// If the process is gone, or may not be looked at, the results are empty.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "sim/core/time.h"

namespace cmapsim {
inline namespace core {

[[nodiscard]] inline std::string ProcOf(pid_t pid) { return "/proc/" + std::to_string(pid); }
// The numbers that name the entries of a directory such as /proc or /proc/self/fd, in its order.
[[nodiscard]] std::vector<int> NumberedEntriesOf(const std::string& directory);
// The /proc directory of each thread of the process.
[[nodiscard]] std::vector<std::string> ThreadsOf(pid_t pid);

// The rest of the file's first line that begins with `name`, without the blanks before it.
[[nodiscard]] std::string FieldOf(const std::string& path, std::string_view name);
// The numbers with which the text begins.
[[nodiscard]] std::vector<int64_t> NumbersIn(const std::string& text);

// Selected fields of /proc/PID/stat.
struct ProcStat {
  char state = '?';
  int64_t page_faults = 0;
  Nanos user_ns = 0;
  Nanos system_ns = 0;
};
// Reads the file `stat` in the /proc directory of a process or thread.
[[nodiscard]] ProcStat StatOf(const std::string& directory);
// Whether a debugger is attached to the process or thread with this /proc directory.
[[nodiscard]] bool IsTraced(const std::string& directory);

// Reads the process's CPU clock, which is finer than StatOf. `pid` is of the caller's namespace.
[[nodiscard]] Nanos ProcessCpuTime(pid_t pid);

}  // namespace core
}  // namespace cmapsim
