// The priorities, resource limits, capabilities and options of prctl(2) that a program sets on the
// idle machine. It reads them back until the input ends. Linux does not get them, because they
// would hit the fuzzer and all later inputs too.
#include <linux/capability.h>
#include <sched.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/syscall.h>

#include <algorithm>
#include <array>
#include <map>
#include <utility>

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

using Capabilities = std::array<__user_cap_data_struct, _LINUX_CAPABILITY_U32S_3>;

struct Settings {
  std::map<pid_t, Priorities> priorities;
  std::array<std::optional<rlimit>, RLIM_NLIMITS> limits;
  // By the option of prctl(2) that reads them, and the capability if that names one.
  std::map<std::pair<long, long>, long> options;
  std::optional<Capabilities> capabilities;
  std::optional<rlimit> first_descriptor_limit;  // Linux's, if the program has changed it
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
    std::optional<rlimit>& first = TheSettings().first_descriptor_limit;
    if (a[2] != 0 && !first) getrlimit(RLIMIT_NOFILE, &first.emplace());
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

std::optional<long> ServeOption(const RealSystemCall& call) {
  constexpr std::pair<int, int> kSetAndGet[] = {{PR_SET_DUMPABLE, PR_GET_DUMPABLE},
                                                {PR_SET_KEEPCAPS, PR_GET_KEEPCAPS},
                                                {PR_SET_NO_NEW_PRIVS, PR_GET_NO_NEW_PRIVS},
                                                {PR_SET_SECUREBITS, PR_GET_SECUREBITS},
                                                {PR_SET_TIMERSLACK, PR_GET_TIMERSLACK},
                                                {PR_SET_PDEATHSIG, PR_GET_PDEATHSIG},
                                                {PR_SET_CHILD_SUBREAPER, PR_GET_CHILD_SUBREAPER}};
  const auto& a = call.arguments;
  const auto option = static_cast<int>(a[0]);
  const auto value = static_cast<int>(a[1]);
  auto& options = TheSettings().options;
  const auto set = [&options](long getter, long capability, long to) {
    options[{getter, capability}] = to;
    return 0;
  };
  for (const auto& [setter, getter] : kSetAndGet) {
    if (option == setter) return set(getter, 0, value);
  }
  if (option == PR_CAPBSET_DROP)
    return value <= CAP_LAST_CAP ? set(PR_CAPBSET_READ, value, 0) : -EINVAL;
  if (option == PR_CAP_AMBIENT) {
    if (value == PR_CAP_AMBIENT_IS_SET) return options[{option, a[2]}];
    if (value == PR_CAP_AMBIENT_CLEAR_ALL)
      std::erase_if(options, [](const auto& each) { return each.first.first == PR_CAP_AMBIENT; });
    return set(option, a[2], value == PR_CAP_AMBIENT_RAISE);
  }
  const auto found = options.find({option, option == PR_CAPBSET_READ ? value : 0});
  if (found == options.end()) return std::nullopt;
  if (option != PR_GET_PDEATHSIG && option != PR_GET_CHILD_SUBREAPER) return found->second;
  if (a[1] == 0) return -EFAULT;
  *PointerIn<int>(a[1]) = static_cast<int>(found->second);
  return 0;
}

// capget(2) and capset(2). Linux answers a call that only asks for its version.
std::optional<long> ServeCapabilities(const RealSystemCall& call) {
  const auto* const header = PointerIn<__user_cap_header_struct>(call.arguments[0]);
  auto* const data = PointerIn<__user_cap_data_struct>(call.arguments[1]);
  std::optional<Capabilities>& own = TheSettings().capabilities;
  if (header == nullptr || data == nullptr) return std::nullopt;
  const size_t count = header->version == _LINUX_CAPABILITY_VERSION_1 ? 1 : 2;
  if (call.number == SYS_capset) {
    std::copy_n(data, count, own.emplace().begin());
  } else {
    if (!own || header->pid == 1) return std::nullopt;
    std::copy_n(own->begin(), count, data);
  }
  return 0;
}

}  // namespace

void ResetSimulatedSettings() {
  if (const std::optional<rlimit>& first = TheSettings().first_descriptor_limit) {
    rlimit limit = {};  // only root can raise a hard limit again
    getrlimit(RLIMIT_NOFILE, &limit);
    limit.rlim_cur = std::min(first->rlim_cur, limit.rlim_max);
    setrlimit(RLIMIT_NOFILE, &limit);
  }
  TheSettings() = {};
}

void RequireSizeWithinLimit(VirtualHost& host, off_t size) {
  const std::optional<rlimit>& limit = TheSettings().limits[RLIMIT_FSIZE];
  if (limit && static_cast<rlim_t>(size) > limit->rlim_cur)
    host.NeedWorld("a file larger than the RLIMIT_FSIZE that the program set");
}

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
    case SYS_capget:
    case SYS_capset:
      return ServeCapabilities(call);
    case SYS_prctl:
      return ServeOption(call);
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
