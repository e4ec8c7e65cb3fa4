// Calls on the ids of users and groups.
#include "sim/world/kernel/nodes/users.h"

#include <algorithm>
#include <array>

#include "sim/world/kernel/calls/calls.h"
#include "sim/world/kernel/files/layer.h"
#include "sim/world/kernel/scheduler.h"
#include "sim/world/kernel/syscall.h"

namespace cmapsim {
inline namespace kernel {
namespace {

constexpr uint32_t kUnchangedId = ~0U;

CredentialIds& IdsOf(const Call& call) {
  constexpr std::array<long, 6> kOfGroup = {SYS_getgid, SYS_getegid,  SYS_getresgid,
                                            SYS_setgid, SYS_setregid, SYS_setresgid};
  return std::ranges::count(kOfGroup, call.number) != 0 ? Me().group : Me().user;
}

}  // namespace

void SimulateOwner(uint32_t& user, uint32_t& group) {
  if (!TheConfig().simulates_users) return;
  user = Me().user.effective;
  group = Me().group.effective;
}

void SimulateCredentials(ucred& credentials) {
  const bool simulates_users = TheConfig().simulates_users;
  if (simulates_users) credentials.uid = credentials.gid = 0;
  for (const Thread& thread : UsedThreads()) {
    if (thread.state == State::kFree || thread.process != credentials.pid) continue;
    if (simulates_users) {
      credentials.uid = thread.user.effective;
      credentials.gid = thread.group.effective;
    } else if (Me().of_program && !thread.of_program) {
      credentials.uid = credentials.gid = 0;
    }
  }
}

void RestoreCredentials(ucred& credentials) {
  if (!TheConfig().simulates_users) return;
  credentials.uid = static_cast<uid_t>(Syscall(SYS_geteuid));
  credentials.gid = static_cast<gid_t>(Syscall(SYS_getegid));
}

long GetRealId(Call& call) { return TheConfig().simulates_users ? IdsOf(call).real : call.Pass(); }

long GetEffectiveId(Call& call) {
  return TheConfig().simulates_users ? IdsOf(call).effective : call.Pass();
}

long GetIds(Call& call) {
  const long result = call.Pass();
  if (result != 0 || !TheConfig().simulates_users) return result;
  *call.Pointer<uint32_t>(0) = IdsOf(call).real;
  *call.Pointer<uint32_t>(1) = *call.Pointer<uint32_t>(2) = IdsOf(call).effective;
  return 0;
}

long SetIds(Call& call) {
  if (!TheConfig().simulates_users) {
    PrepareForOtherUsers();
    return call.Pass();
  }
  const bool has_one = call.number == SYS_setuid || call.number == SYS_setgid;
  const auto real = static_cast<uint32_t>(call.arguments[0]);
  const auto effective = static_cast<uint32_t>(call.arguments[has_one ? 0 : 1]);
  if (real != kUnchangedId) IdsOf(call).real = real;
  if (effective != kUnchangedId) IdsOf(call).effective = effective;
  return 0;
}

// Simulated users have no supplementary groups.
long OnGroups(Call& call) { return TheConfig().simulates_users ? 0 : call.Pass(); }

long ChangeOwner(Call& call) {
  if (TheConfig().simulates_users) {
    const int first = call.number == SYS_fchownat ? 2 : 1;
    call.arguments[first] = call.arguments[first + 1] = kUnchangedId;
  }
  return ChangeFile(call);
}

}  // namespace kernel
}  // namespace cmapsim
