#include "testing/fuzz/process/users.h"

#include <grp.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <tuple>

#include "sim/host/machine/virtual_host.h"
#include "sim/injection/caller.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

using Ids = std::array<id_t, 3>;  // real, effective and saved
constexpr auto kSameId = static_cast<id_t>(-1);
enum IdKind : size_t { kOfUser, kOfGroup };

constinit bool g_is_root_pretended = false;

std::array<Ids, 2> OwnIds() {
  static const std::array<Ids, 2> own = {Ids{getuid(), geteuid(), geteuid()},
                                         Ids{getgid(), getegid(), getegid()}};
  return own;
}

std::array<Ids, 2>& CurrentIds() {
  static std::array<Ids, 2> current = OwnIds();
  if (g_is_root_pretended && InClient()) g_host->pretended().Note(Pretence::kRoot);
  return current;
}

bool IsRoot() { return CurrentIds()[kOfUser][1] == 0; }

int SetGroups() {
  if (IsRoot()) return 0;
  errno = EPERM;
  return -1;
}

template <IdKind kKind>
int SetIds(id_t real, id_t effective, id_t saved) {
  Ids& ids = CurrentIds()[kKind];
  Ids wanted = {real, effective, saved};
  for (size_t i = 0; i < ids.size(); ++i) {
    if (wanted[i] == kSameId) wanted[i] = ids[i];
    if (!IsRoot() && std::ranges::count(ids, wanted[i]) == 0) {
      errno = EPERM;
      return -1;
    }
  }
  ids = wanted;
  return 0;
}

int GetIds(IdKind kind, id_t* real, id_t* effective, id_t* saved) {
  std::tie(*real, *effective, *saved) = std::tuple_cat(CurrentIds()[kind]);
  return 0;
}

// As in setreuid(2), the saved id follows the effective one, unless the call only changes the
// effective id back to the real one.
template <IdKind kKind>
int SetRealAndEffectiveIds(id_t real, id_t effective) {
  const Ids ids = CurrentIds()[kKind];
  const bool keeps_saved = real == kSameId && (effective == kSameId || effective == ids[0]);
  if (keeps_saved) return SetIds<kKind>(real, effective, kSameId);
  return SetIds<kKind>(real, effective, effective == kSameId ? ids[1] : effective);
}

template <IdKind kKind>
Functions IdFunctionsNamed(const std::array<std::string_view, 6>& names) {
  constexpr auto kSet = SetIds<kKind>;
  return {{names[0], Address(+[] { return CurrentIds()[kKind][0]; })},
          {names[1], Address(+[] { return CurrentIds()[kKind][1]; })},
          {names[2], Address(+[](id_t id) {
             return IsRoot() ? kSet(id, id, id) : kSet(kSameId, id, kSameId);
           })},
          {names[3], Address(+[](id_t id) { return kSet(kSameId, id, kSameId); })},
          {names[4], Address(&SetRealAndEffectiveIds<kKind>)},
          {names[5], Address(kSet)}};
}

}  // namespace

// The sanitizer defines these functions in the program itself, so there is no import to rebind.
// NOLINTBEGIN(bugprone-reserved-identifier): see allocations.h
extern "C" {
int __wrap_getresuid(id_t* real, id_t* effective, id_t* saved) {
  return !InClient() ? getresuid(real, effective, saved) : GetIds(kOfUser, real, effective, saved);
}
int __wrap_getresgid(id_t* real, id_t* effective, id_t* saved) {
  return !InClient() ? getresgid(real, effective, saved) : GetIds(kOfGroup, real, effective, saved);
}
int __wrap_initgroups(const char* user, gid_t group) {
  return InClient() ? SetGroups() : initgroups(user, group);
}
}
// NOLINTEND(bugprone-reserved-identifier)

Functions UserFunctions() {
  Functions all = {{"getresuid", Address(&__wrap_getresuid)},
                   {"getresgid", Address(&__wrap_getresgid)},
                   {"setgroups", Address(&SetGroups)},
                   {"initgroups", Address(&__wrap_initgroups)}};
  all.merge(IdFunctionsNamed<kOfUser>(
      {"getuid", "geteuid", "setuid", "seteuid", "setreuid", "setresuid"}));
  all.merge(IdFunctionsNamed<kOfGroup>(
      {"getgid", "getegid", "setgid", "setegid", "setregid", "setresgid"}));
  return all;
}

void ResetUser() { CurrentIds() = g_is_root_pretended ? std::array<Ids, 2>() : OwnIds(); }

void LearnUser(const std::function<bool()>& connects) {
  if (connects() || OwnIds()[kOfUser] == Ids()) return;
  g_is_root_pretended = true;
  g_is_root_pretended = connects();
}

uid_t EffectiveUser() { return CurrentIds()[kOfUser][1]; }

gid_t EffectiveGroup() { return CurrentIds()[kOfGroup][1]; }

}  // namespace fuzz
}  // namespace cmapsim
