// The service CPG: see connections.h.
#include <corosync/cpg.h>
#include <sys/uio.h>

#include <algorithm>
#include <cstdlib>
#include <functional>
#include <map>
#include <memory>
#include <tuple>
#include <utility>

#include "sim/host/machine/virtual_host.h"
#include "sim/host/tasks/signals.h"
#include "testing/fuzz/running_input.h"
#include "testing/fuzz/services/connections.h"
#include "testing/fuzz/services/cpg_groups.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

// libcpg sends a longer message in parts.
constexpr uint32_t kLongestAtomicMessage = (1 << 20) - 1024;
// A join, a leave or a message comes back after a rotation of the token.
constexpr Nanos kRotation = 100 * kMicrosecond;

std::deque<Group> g_groups;
NodeIds g_restarted;

struct CpgState {
  cpg_model_v1_data_t model;
  // corosync keeps the name after a leave, and so refuses to join that group again.
  std::optional<cpg_name> group = {};
  bool has_left = false;
  bool is_member = false;  // it stays one if its leave has named another group
  int64_t joined_at = 0;   // the number of calls before the join, which orders the joins
  // What each iteration has yet to give, from the last to the first.
  std::map<cpg_iteration_handle_t, std::vector<cpg_iteration_description_t>> iterations = {};
  uint64_t iterations_begun = 0;
};

CpgState& StateOf(ServiceConnection& connection) {
  return std::any_cast<CpgState&>(connection.state);
}

cpg_address OwnAddress(cpg_reason_t reason) { return {TheCluster().local_id, kClientPid, reason}; }

bool IsSameGroup(const cpg_name& one, const cpg_name& other) {
  return std::string_view(one.value, one.length) == std::string_view(other.value, other.length);
}

// The connections that have joined this group, or any if it is null, in the order of their joins.
std::vector<const CpgState*> ConnectionsInGroup(const cpg_name* group) {
  std::vector<const CpgState*> found;
  for (const ServiceConnection& each : ServiceConnections()) {
    const auto* const state = std::any_cast<CpgState>(&each.state);
    if (state == nullptr || !state->group || !each.IsAlive() || each.is_finalized) continue;
    if (group == nullptr || IsSameGroup(*state->group, *group)) found.push_back(state);
  }
  std::ranges::sort(found, {}, &CpgState::joined_at);
  return found;
}

Group* FindGroup(const cpg_name& name) {
  const auto at = std::ranges::find_if(
      g_groups, [&name](const Group& each) { return each.name && IsSameGroup(*each.name, name); });
  return at == g_groups.end() ? nullptr : &*at;
}

// corosync keeps all processes in this order.
constexpr auto kByNodeAndPid = [](const auto& each) { return std::pair(each.nodeid, each.pid); };

Processes MembersOfGroup(const cpg_name& name) {
  const Group* const group = FindGroup(name);
  Processes members = group == nullptr ? Processes() : group->peers;
  if (std::ranges::any_of(ConnectionsInGroup(&name), &CpgState::is_member))
    members.push_back(OwnAddress(CPG_REASON_UNDEFINED));
  std::ranges::sort(members, {}, kByNodeAndPid);
  for (cpg_address& member : members) member.reason = CPG_REASON_UNDEFINED;
  return members;
}

// The connection that is a member of the group, or null.
ServiceConnection* MemberOf(const Group& group) {
  for (ServiceConnection& each : ServiceConnections()) {
    const auto* const state = std::any_cast<CpgState>(&each.state);
    if (state != nullptr && state->is_member && each.IsAlive() && !each.is_finalized &&
        group.name && IsSameGroup(*state->group, *group.name))
      return &each;
  }
  return nullptr;
}

void SendTotemConfchg(ServiceConnection& to) {
  to.Send([&to, ids = TheCluster().members, ring = TheCluster().ring] {
    CallBack(StateOf(to).model.cpg_totem_confchg_fn, to.handle, cpg_ring_id{ids[0], ring},
             ids.size(), ids.data());
  });
}

cs_error_t OpenCpg(std::string_view function, uint64_t* handle, cpg_model_v1_data_t model,
                   void* context) {
  if ((model.flags & ~CPG_MODEL_V1_DELIVER_INITIAL_TOTEM_CONF) != 0) return CS_ERR_INVALID_PARAM;
  return OpenConnection(function, handle, CpgState{model},
                        {CMAPSIM_NAMED(model, cpg_deliver_fn), CMAPSIM_NAMED(model, cpg_confchg_fn),
                         CMAPSIM_NAMED(model, cpg_totem_confchg_fn)},
                        context);
}

void SendGroupConfchg(ServiceConnection& to, const cpg_name& group, Processes left,
                      Processes joined, Nanos delay_ns) {
  auto notify = [=, &to, members = MembersOfGroup(group)] {
    // libcpg passes arrays also for empty lists.
    const cpg_address none = {};
    const auto data = [&none](const Processes& list) { return list.empty() ? &none : list.data(); };
    CallBack(StateOf(to).model.cpg_confchg_fn, to.handle, &group, data(members), members.size(),
             data(left), left.size(), data(joined), joined.size());
  };
  to.Send(std::move(notify), delay_ns);
}

// Moves the processes that `moves` selects to the other list, and returns them with that reason.
Processes MoveProcesses(Processes& from, Processes& to, cpg_reason_t reason, const auto& moves) {
  Processes moved;
  for (const cpg_address& each : from) {
    if (moves(each.nodeid)) moved.push_back({each.nodeid, each.pid, reason});
  }
  std::erase_if(from, [&moves](const cpg_address& each) { return moves(each.nodeid); });
  std::ranges::sort(moved, {}, kByNodeAndPid);
  to.insert(to.end(), moved.begin(), moved.end());
  return moved;
}

// corosync reverses the join lists, which arrive in the order of the token. Any node can be the
// first to send. Here it is the last member, as in the comparisons of cc_peers_test.sh.
Processes InOrderOfJoinLists(Processes joined) {
  std::ranges::sort(joined, std::greater(), [](const cpg_address& each) {
    return std::tuple(each.nodeid != TheCluster().members.back(), each.nodeid, each.pid);
  });
  return joined;
}

// After a leave, corosync answers a join of another group with CS_ERR_BUSY, and libcpg repeats it
// for ever. That is not the program's defect, so it succeeds here.
cs_error_t Join(ServiceConnection& of, const cpg_name& group) {
  CpgState& state = StateOf(of);
  if ((state.group && !state.has_left) || !ConnectionsInGroup(&group).empty()) return CS_ERR_EXIST;
  state.group = group;
  state.has_left = false;
  state.is_member = true;
  state.joined_at = g_host->injector().calls();
  if (FindGroup(group) == nullptr) {
    const auto unnamed =
        std::ranges::find_if(g_groups, [](const Group& each) { return !each.name; });
    (unnamed == g_groups.end() ? g_groups.emplace_back() : *unnamed).name = group;
  }
  SendGroupConfchg(of, group, {}, {OwnAddress(CPG_REASON_JOIN)}, kRotation);
  if (std::exchange(state.model.flags, 0) != 0) SendTotemConfchg(of);
  return CS_OK;
}

cs_error_t Leave(ServiceConnection& of, const cpg_name& group) {
  CpgState& state = StateOf(of);
  if (!state.group || std::exchange(state.has_left, true)) return CS_ERR_NOT_EXIST;
  state.is_member = !IsSameGroup(*state.group, group);
  if (!state.is_member) SendGroupConfchg(of, group, {OwnAddress(CPG_REASON_LEAVE)}, {}, kRotation);
  return CS_OK;
}

// The block is of the sanitizer's own malloc, so that an access beyond its end is seen.
std::shared_ptr<char> CopyForProgram(std::string_view bytes) {
  std::shared_ptr<char> block(static_cast<char*>(std::malloc(bytes.size())), &std::free);
  std::ranges::copy(bytes, block.get());
  return block;
}

// Keeps the latest messages, for peers to copy.
void Remember(const std::string& message, std::vector<std::string>& sent) {
  constexpr size_t kMostRemembered = 16;
  if (RunningInput::Current()->extras().cluster_actions.empty()) return;
  if (sent.size() == kMostRemembered) sent.erase(sent.begin());
  sent.push_back(message);
}

// Sending takes time, as on a gigabit link, so that a program can send until a timer stops it.
cs_error_t Multicast(ServiceConnection& of, std::span<const iovec> parts) {
  constexpr Nanos kOfMessage = 10 * kMicrosecond;
  constexpr Nanos kOfByte = 8;
  const CpgState& state = StateOf(of);
  size_t size = 0;
  for (const iovec& part : parts) size += part.iov_len;
  const Nanos sending_ns = kOfMessage + kOfByte * static_cast<Nanos>(size);
  if (state.group && !state.has_left) {
    std::string message;
    for (const iovec& part : parts)
      message.append(static_cast<const char*>(part.iov_base), part.iov_len);
    Remember(message, FindGroup(*state.group)->sent);
    // A NUL follows the message, as it mostly does in libcpg's buffer.
    auto deliver = [&of, size, group = *state.group, id = TheCluster().local_id,
                    bytes = CopyForProgram({message.c_str(), size + 1})] {
      CallBack(StateOf(of).model.cpg_deliver_fn, of.handle, &group, id, kClientPid, bytes.get(),
               size);
    };
    of.Send(std::move(deliver), sending_ns + kRotation);
  } else if (size > kLongestAtomicMessage) {
    return CS_ERR_NOT_EXIST;  // libcpg awaits an answer only for a fragmented message
  }
  g_host->waits().Sleep(g_host->Now() + sending_ns, "cpg_mcast_joined");
  return CS_OK;
}

cs_error_t GetMembers(const cpg_name& group, cpg_address* members, int* count) {
  if (members == nullptr || count == nullptr) return CS_ERR_INVALID_PARAM;
  const Processes all = MembersOfGroup(group);
  *count = static_cast<int>(all.size());
  std::ranges::copy(all, members);
  return CS_OK;
}

cs_error_t BeginIteration(ServiceConnection& of, cpg_iteration_type_t type, const cpg_name* group,
                          cpg_iteration_handle_t* out) {
  if (out == nullptr || type < CPG_ITERATION_NAME_ONLY || type > CPG_ITERATION_ALL ||
      (type == CPG_ITERATION_ONE_GROUP) != (group != nullptr))
    return CS_ERR_INVALID_PARAM;
  CpgState& state = StateOf(of);
  *out = of.handle + (++state.iterations_begun << 32);  // the low 32 bits are the connection
  std::vector<cpg_iteration_description_t> all;
  for (const CpgState* const each : ConnectionsInGroup(group)) {
    if (each->is_member) all.push_back({*each->group, TheCluster().local_id, kClientPid});
  }
  for (const Group& each : g_groups) {
    if (!each.name || (group != nullptr && !IsSameGroup(*each.name, *group))) continue;
    for (const cpg_address& peer : each.peers) all.push_back({*each.name, peer.nodeid, peer.pid});
  }
  std::ranges::stable_sort(all, {}, kByNodeAndPid);
  // corosync puts a new group first, and a further process right behind the first of its group.
  auto& rest = state.iterations[*out];
  for (const cpg_iteration_description_t& one : all) {
    const auto first = std::find_if(rest.rbegin(), rest.rend(), [&one](const auto& other) {
      return IsSameGroup(one.group, other.group);
    });
    if (first == rest.rend()) {
      rest.push_back(type == CPG_ITERATION_NAME_ONLY ? cpg_iteration_description_t{one.group, 0, 0}
                                                     : one);
    } else if (type != CPG_ITERATION_NAME_ONLY) {
      rest.insert(first.base() - 1, one);
    }
  }
  return CS_OK;
}

// The handle of the connection that has this iteration, or 0, which is no handle.
cpg_handle_t OwnerOf(cpg_iteration_handle_t iteration) {
  for (const ServiceConnection& each : ServiceConnections()) {
    const auto* const state = std::any_cast<CpgState>(&each.state);
    if (state != nullptr && state->iterations.contains(iteration)) return each.handle;
  }
  return 0;
}

cs_error_t AdvanceIteration(std::string_view function, cpg_iteration_handle_t iteration,
                            cpg_iteration_description_t* out) {
  if (out == nullptr) return CS_ERR_INVALID_PARAM;
  return SendRequest(function, OwnerOf(iteration), [=](ServiceConnection& owner) {
    auto& rest = StateOf(owner).iterations[iteration];
    if (rest.empty()) return CS_ERR_NO_SECTIONS;
    *out = rest.back();
    rest.pop_back();
    return CS_OK;
  });
}

cs_error_t EndIteration(std::string_view function, cpg_iteration_handle_t iteration) {
  return SendRequest(function, OwnerOf(iteration), [=](ServiceConnection& owner) {
    StateOf(owner).iterations.erase(iteration);
    return CS_OK;
  });
}

// A row for a request with a parameter `group`, which libcpg checks before all else.
#define CMAPSIM_ASKED_OF_GROUP(name, parameters, ...)                                           \
  CMAPSIM_SERVED(                                                                               \
      name, parameters,                                                                         \
      group != nullptr && group->length > CPG_MAX_NAME_LENGTH                                   \
          ? CS_ERR_NAME_TOO_LONG                                                                \
          : SendRequest(function, handle, [&]([[maybe_unused]] ServiceConnection& connection) { \
              return __VA_ARGS__;                                                               \
            }))

}  // namespace

std::deque<Group>& TheGroups() { return g_groups; }

void ResetGroups() {
  g_groups.clear();
  g_restarted.clear();
}

void EndProcessesOfNode(uint32_t id) { g_restarted.push_back(id); }

void AnnounceGroupChange(const Group& group, const Processes& left, const Processes& joined) {
  ServiceConnection* const to = MemberOf(group);
  if (to != nullptr && left.size() + joined.size() > 0)
    SendGroupConfchg(*to, *group.name, left, joined, 0);
}

void DeliverToGroup(const Group& group, const cpg_address& sender, const std::string& message,
                    void (*on_delivery)()) {
  ServiceConnection* const to = MemberOf(group);
  if (to == nullptr) return;
  const std::shared_ptr<char> bytes = CopyForProgram(message);
  to->Send([=, name = *group.name, size = message.size()] {
    on_delivery();
    CallBack(StateOf(*to).model.cpg_deliver_fn, to->handle, &name, sender.nodeid, sender.pid,
             bytes.get(), size);
  });
}

// cpg_sync_activate: first all that have left, then all that have joined, and then the ring.
void SynchroniseGroups(const RingChange& change) {
  const auto is_member = [](uint32_t id) { return TheCluster().IsMember(id); };
  const auto has_left = [&](uint32_t id) {
    return !is_member(id) || std::ranges::count(change.left, id) > 0;
  };
  for (Group& group : g_groups) {
    AnnounceGroupChange(
        group, MoveProcesses(group.peers, group.unreachable, CPG_REASON_NODEDOWN, has_left), {});
    std::erase_if(group.unreachable, [](const cpg_address& each) {
      return std::ranges::count(g_restarted, each.nodeid) > 0;
    });
  }
  g_restarted.clear();
  for (Group& group : g_groups) {
    Processes joined = MoveProcesses(group.unreachable, group.peers, CPG_REASON_NODEUP, is_member);
    AnnounceGroupChange(group, {}, InOrderOfJoinLists(std::move(joined)));
  }
  for (ServiceConnection& each : ServiceConnections()) {
    if (each.service == "cpg" && !each.is_finalized) SendTotemConfchg(each);
  }
}

Functions CpgFunctions() {
  using Model = cpg_model_v1_data_t;
  return {
      CMAPSIM_COMMON_CALLS(cpg),
      CMAPSIM_CONTEXT_CALLS(cpg),
      CMAPSIM_SERVED(cpg_initialize, (auto handle, auto given),
                     OpenCpg(function, handle,
                             given == nullptr ? Model()
                                              : Model{CPG_MODEL_V1, given->cpg_deliver_fn,
                                                      given->cpg_confchg_fn, nullptr, 0},
                             nullptr)),
      CMAPSIM_SERVED(
          cpg_model_initialize, (auto handle, auto model, auto given, auto context),
          model != CPG_MODEL_V1
              ? CS_ERR_INVALID_PARAM
              : OpenCpg(function, handle,
                        given == nullptr ? Model() : *reinterpret_cast<Model*>(given), context)),
      CMAPSIM_ASKED(cpg_local_get, (auto handle, auto id), StoreAnswer(id, TheCluster().local_id)),
      CMAPSIM_ASKED_OF_GROUP(cpg_join, (auto handle, auto group), Join(connection, *group)),
      CMAPSIM_ASKED_OF_GROUP(cpg_leave, (auto handle, auto group), Leave(connection, *group)),
      CMAPSIM_ASKED(cpg_mcast_joined, (auto handle, auto, auto parts, auto count),
                    Multicast(connection, {parts, count})),
      CMAPSIM_ASKED_OF_GROUP(cpg_membership_get,
                             (auto handle, auto group, auto members, auto count),
                             GetMembers(*group, members, count)),
      CMAPSIM_ASKED_OF_GROUP(cpg_iteration_initialize,
                             (auto handle, auto type, auto group, auto out),
                             BeginIteration(connection, type, group, out)),
      CMAPSIM_SERVED(cpg_iteration_next, (auto iteration, auto out),
                     AdvanceIteration(function, iteration, out)),
      CMAPSIM_SERVED(cpg_iteration_finalize, (auto iteration), EndIteration(function, iteration)),
      CMAPSIM_SERVED(cpg_flow_control_state_get, (auto handle, auto state),
                     AnswerWithoutService(
                         function, handle,
                         [=](auto&) { return StoreAnswer(state, CPG_FLOW_CONTROL_DISABLED); })),
      CMAPSIM_SERVED(
          cpg_max_atomic_msgsize_get, (auto handle, auto size),
          AnswerWithoutService(function, handle,
                               [=](auto&) { return StoreAnswer(size, kLongestAtomicMessage); })),
  };
}

}  // namespace fuzz
}  // namespace cmapsim
