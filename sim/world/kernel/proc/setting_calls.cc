// Calls that ask for or change a process's relations, limits and priorities, by its number.
#include <sched.h>
#include <sys/prctl.h>
#include <sys/resource.h>

#include <cerrno>

#include "sim/world/kernel/calls/calls.h"
#include "sim/world/kernel/proc/process_table.h"
#include "sim/world/kernel/scheduler.h"
#include "sim/world/kernel/syscall.h"

namespace cmapsim {
inline namespace kernel {
namespace {

// Puts Linux's number into this argument. Returns false if there is no such process.
bool TranslateProcess(Call& call, int argument) {
  if (call.Int(argument) <= 0) return true;  // 0 means the caller; Linux rejects a negative pid
  const int pid = PidFor(call.Int(argument));
  call.arguments[argument] = static_cast<uint64_t>(pid);
  return pid != 0 && (IsOwn(Me()) || ProcessExists(pid));
}

// For calls that name a process, a group or a user. `kind`: as PRIO_PROCESS and the like.
long CheckTarget(int kind, int number) {
  if (kind < PRIO_PROCESS || kind > PRIO_USER) return -EINVAL;
  if (number == 0 || kind == PRIO_USER) return 0;
  const int pid = PidFor(number);
  return (kind == PRIO_PGRP ? pid != 0 : ProcessExists(pid)) ? 0 : -ESRCH;
}

}  // namespace

long GetGroupOrSession(Call& call) { return NumberOrError(call.Pass()); }

long GetParent(Call& call) { return ParentOf(Me().pid, static_cast<int>(call.Pass())); }

long GetGroupOrSessionOf(Call& call) {
  if (call.Int(0) == 1 && !IsOwn(Me())) return 1;
  return TranslateProcess(call, 0) ? NumberOrError(call.Pass()) : -ESRCH;
}

long SetGroup(Call& call) {
  if (call.Int(1) < 0) return -EINVAL;
  if (!TranslateProcess(call, 0)) return -ESRCH;
  // Do not use TranslateProcess, which demands a living process: the group's leader may have ended.
  if (call.Int(1) != 0 && (call.arguments[1] = static_cast<uint64_t>(PidFor(call.Int(1)))) == 0) {
    return -EPERM;
  }
  return call.Pass();
}

long Capabilities(Call& call) {
  struct Header {
    uint32_t version;
    int pid;
  };
  auto* const header = call.Pointer<Header>(0);
  if (header == nullptr || header->pid <= 0) return call.Pass();
  const int number = header->pid;
  header->pid = PidFor(number);
  const long result = header->pid == 0 ? -ESRCH : call.Pass();
  header->pid = number;
  return result;
}

// A world has no priorities, but it refuses what Linux refuses.
long SetScheduling(Call& call) {
  const bool has_policy = call.number == SYS_sched_setscheduler;
  const auto* const priority = call.Pointer<int>(has_policy ? 2 : 1);
  if (call.Int(0) < 0 || priority == nullptr) return -EINVAL;
  if (call.Int(0) == 1) return -EPERM;
  if (call.Int(0) != 0 && LivingThread(PidFor(call.Int(0))) == nullptr) return -ESRCH;
  const int policy = has_policy ? call.Int(1) & ~SCHED_RESET_ON_FORK : SCHED_RR;
  const long least = has_policy ? Syscall(SYS_sched_get_priority_min, policy) : 0;
  const bool fits = *priority >= least && *priority <= Syscall(SYS_sched_get_priority_max, policy);
  return least >= 0 && fits ? 0 : -EINVAL;
}

long SetWithoutEffect(Call& call) { return CheckTarget(PRIO_PROCESS, call.Int(0)); }

long OnPriority(Call& call) {
  constexpr long kNotNice = 20;  // the raw call's result for nice 0
  const bool of_disks = call.number == SYS_ioprio_get || call.number == SYS_ioprio_set;
  const long error = CheckTarget(call.Int(0) - (of_disks ? 1 : 0), call.Int(1));
  return error == 0 && call.number == SYS_getpriority ? kNotNice : error;
}

long ControlProcess(Call& call) {
  return call.Int(0) != PR_SET_PTRACER || TranslateProcess(call, 1) ? call.Pass() : -EINVAL;
}

long SetLimit(Call& call) {
  if (call.Int(call.number == SYS_prlimit64 ? 1 : 0) == RLIMIT_FSIZE)
    TheScheduler().linux_sends_signals = true;
  return call.Pass();
}

long PassWithLinuxPid(Call& call) {
  if (!TranslateProcess(call, 0)) return -ESRCH;
  if (call.number != SYS_prlimit64 || call.arguments[2] == 0) return call.Pass();
  return IsProtected(call.Int(0)) ? -EPERM : SetLimit(call);
}

// SCHED_BATCH is the world's own choice (entry.cc), and programs do not see it.
long GetPolicy(Call& call) {
  const long result = PassWithLinuxPid(call);
  if (call.number == SYS_sched_getscheduler) return result == SCHED_BATCH ? SCHED_OTHER : result;
  struct Attributes {
    uint32_t size;
    uint32_t policy;
  };
  auto* const attributes = call.Pointer<Attributes>(1);
  if (result == 0 && attributes->policy == SCHED_BATCH) attributes->policy = SCHED_OTHER;
  return result;
}

}  // namespace kernel
}  // namespace cmapsim
