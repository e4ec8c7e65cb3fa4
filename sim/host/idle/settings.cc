// The priorities and resource limits that a program sets on the idle machine. It reads them back
// until the input ends, but they have no effect, because they would hit the fuzzer too.
#include <sched.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/syscall.h>

#include <algorithm>
#include <array>
#include <map>

#include "sim/host/calls/real_calls.h"
#include "sim/host/idle/idle_calls.h"

namespace cmapsim {
inline namespace host {
namespace {

// What the program has set, each in the form in which the system call that reads it returns it.
struct Priorities {
  std::optional<long> nice, policy, real_time, io;
};

// The first fields of Linux's sched_attr.
struct SchedulingAttributes {
  uint32_t size, policy;
  uint64_t flags;
  int32_t nice;
  uint32_t real_time;
};

struct Settings {
  std::map<pid_t, Priorities> priorities;
  std::array<std::optional<rlimit>, RLIM_NLIMITS> limits;
};

Settings& TheSettings() {
  static auto& settings = *new Settings;
  return settings;
}

// The program's threads share their priorities.
Priorities& PrioritiesOf(VirtualHost& host, long argument) {
  const auto who = static_cast<pid_t>(argument);
  const bool is_own = who == host.processes().own() || host.tasks().Find(who - kClientPid);
  return TheSettings().priorities[is_own ? 0 : who];
}

long NiceAsGetpriority(int nice) { return 20 - std::clamp(nice, -20, 19); }

// prlimit(2). RLIMIT_NOFILE is not simulated, because a daemon closes every descriptor up to it.
std::optional<long> ServeLimit(VirtualHost& host, const RealSystemCall& call) {
  const auto& a = call.arguments;
  const auto resource = static_cast<unsigned>(a[1]);
  if (static_cast<pid_t>(a[0]) != 0 || resource >= RLIM_NLIMITS) return std::nullopt;
  // If the simulated user is root, the program expects that it can raise any limit.
  const bool is_root = host.surroundings().user() == 0;
  if (resource == RLIMIT_NOFILE) {
    const long result = call.Make();
    return is_root && result == -EPERM ? 0 : result;
  }
  std::optional<rlimit>& limit = TheSettings().limits[resource];
  if (!limit) getrlimit(static_cast<__rlimit_resource>(resource), &limit.emplace());
  const rlimit old = *limit;
  if (const auto* const wanted = PointerIn<rlimit>(a[2])) {
    if (wanted->rlim_cur > wanted->rlim_max) return -EINVAL;
    if (wanted->rlim_max > old.rlim_max && !is_root) return -EPERM;
    limit = *wanted;
  }
  if (a[3] != 0) *PointerIn<rlimit>(a[3]) = old;
  return 0;
}

}  // namespace

void ResetSimulatedSettings() { TheSettings() = {}; }

std::optional<long> ServeSettingCall(VirtualHost& host, const RealSystemCall& call) {
  const auto& a = call.arguments;
  const auto of = [&](size_t index) -> Priorities& { return PrioritiesOf(host, a[index]); };
  switch (call.number) {
    case SYS_prlimit64:
      return ServeLimit(host, call);
    case SYS_getrlimit:
      return ServeLimit(host, {SYS_prlimit64, {0, a[0], 0, a[1]}});
    case SYS_setrlimit:
      return ServeLimit(host, {SYS_prlimit64, {0, a[0], a[1], 0}});
    // Changes of capabilities succeed without effect. A real change would last for all later
    // inputs, and an ordinary user has no capabilities anyway.
    case SYS_capset:
      return 0;
    case SYS_prctl:
      if (a[0] == PR_CAPBSET_DROP || a[0] == PR_SET_SECUREBITS || a[0] == PR_CAP_AMBIENT) return 0;
      return std::nullopt;
    case SYS_getpriority:
      return of(1).nice;
    case SYS_ioprio_get:
      return of(1).io;
    case SYS_sched_getscheduler:
      return of(0).policy;
    case SYS_sched_getparam:
      if (!of(0).real_time || a[1] == 0) return std::nullopt;
      PointerIn<sched_param>(a[1])->sched_priority = static_cast<int>(*of(0).real_time);
      return 0;
    case SYS_setpriority:
      of(1).nice = NiceAsGetpriority(static_cast<int>(a[2]));
      break;
    case SYS_ioprio_set:
      of(1).io = static_cast<int>(a[2]);
      break;
    case SYS_sched_setscheduler:
      if (a[2] == 0) return -EINVAL;
      of(0).policy = static_cast<int>(a[1]);
      of(0).real_time = PointerIn<sched_param>(a[2])->sched_priority;
      break;
    case SYS_sched_setparam:
      if (a[1] == 0) return -EINVAL;
      of(0).real_time = PointerIn<sched_param>(a[1])->sched_priority;
      break;
    case SYS_sched_setattr: {
      const auto* const wanted = PointerIn<SchedulingAttributes>(a[1]);
      if (wanted == nullptr) return -EINVAL;
      of(0) = {NiceAsGetpriority(wanted->nice), wanted->policy, wanted->real_time, of(0).io};
      break;
    }
    default:
      return std::nullopt;
  }
  host.pretended().Note(Pretence::kPriority);
  return 0;
}

}  // namespace host
}  // namespace cmapsim
