#include "sim/world/init/program/program_processes.h"

#include <sys/wait.h>

#include <algorithm>
#include <functional>
#include <map>
#include <string>

#include "sim/plan/client/trace_writer.h"
#include "sim/plan/fault.h"
#include "sim/world/init/service/corosync_state.h"
#include "sim/world/init/virtual_time.h"
#include "sim/world/kernel/shared/memory.h"

namespace cmapsim {
inline namespace init {
namespace {

// The names of the program's living processes, by pid.
std::map<int, std::string> LivingProcesses() {
  std::map<int, std::string> alive;
  for (const Thread& thread : UsedThreads()) {
    if (thread.state == State::kFree || !thread.of_program) continue;
    if (thread.number != thread.process && alive.contains(thread.process)) continue;
    std::string& name = alive[thread.process] = thread.program.data();
    std::replace_if(name.begin(), name.end(), std::not_fn(&FitsProgramName), '_');
  }
  return alive;
}

}  // namespace

void TraceProcesses() {
  if (!TheConfig().traces || TheInit().program == 0) return;
  TraceWriter line(&TheTrace(), TheTraceText(), kTraceTextCapacity);
  line.Follow();
  const Nanos now = TheEnd().closing != WorldEnd::kNone ? TheEnd().closed_at : TheClock().now;
  line.BeginLine(now - TheInit().program_start, '|').Word("processes");
  const std::map<int, std::string> alive = LivingProcesses();
  std::string names;
  for (const auto& [number, name] : alive) names += (names.empty() ? "" : ",") + name;
  line.Field("first", alive.contains(TheInit().program) ? 1 : 0).Field("signs", TheProgram().signs);
  line.Field("worked", TheProgram().worked);
  if (TheProgram().reboots) line.Field("reboots", 1);
  if (!names.empty()) line.Field("alive", names);
  line.End();
}

pid_t SignalReceiver() {
  const std::map<int, std::string> alive = LivingProcesses();
  return alive.empty() ? 0 : alive.begin()->first;
}

void AwaitOthers() {
  constexpr Nanos kGrace = 10 * kSecond;
  constexpr Nanos kPause = 250 * kMillisecond;
  const Nanos signal_ns = CorosyncStateOf(TheMemory()).last_signal;
  if (!HasCorosync(TheMemory())) return;
  const Nanos until = std::min(std::max(signal_ns, TheClock().now) + kGrace,
                               TheInit().program_start + TheScheduler().until - kPause);
  while (signal_ns != 0 && TheEnd().closing == WorldEnd::kNone && TheClock().now < until &&
         SignalReceiver() != 0) {
    Sleep(kPause);
    while (waitpid(-1, nullptr, WNOHANG) > 0) {
    }
  }
  TraceProcesses();
}

}  // namespace init
}  // namespace cmapsim
