// The service CPG: see connections.h. The program is the only process in its groups.
#include <corosync/cpg.h>
#include <sys/uio.h>

#include <algorithm>
#include <map>

#include "sim/host/machine/virtual_host.h"
#include "sim/host/tasks/signals.h"
#include "testing/fuzz/services/connections.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

// libcpg sends a longer message in parts.
constexpr uint32_t kLongestAtomicMessage = (1 << 20) - 1024;
// A join, a leave or a message comes back after a rotation of the token.
constexpr Nanos kRotation = 100 * kMicrosecond;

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

void SendTotemConfchg(ServiceConnection& to) {
  const auto notify = StateOf(to).model.cpg_totem_confchg_fn;
  to.Send([notify, &to, view = TheCluster()] {
    if (notify != nullptr)
      notify(to.handle, {view.ids[0], view.ring}, view.ids.size(), view.ids.data());
  });
}

cs_error_t OpenCpg(std::string_view function, uint64_t* handle, cpg_model_v1_data_t model,
                   void* context) {
  if ((model.flags & ~CPG_MODEL_V1_DELIVER_INITIAL_TOTEM_CONF) != 0) return CS_ERR_INVALID_PARAM;
  const cs_error_t result = OpenConnection(function, handle, CpgState{model}, context);
  if (result == CS_OK)
    ServiceConnections().back().on_members = [&to = ServiceConnections().back()](auto&) {
      SendTotemConfchg(to);
    };
  return result;
}

void SendGroupConfchg(ServiceConnection& to, const cpg_name& group, cpg_reason_t reason) {
  const size_t joins = reason == CPG_REASON_JOIN ? 1 : 0;
  const auto notify = [=, &to, member = OwnAddress(CPG_REASON_UNDEFINED), me = OwnAddress(reason)] {
    if (const cpg_confchg_fn_t callback = StateOf(to).model.cpg_confchg_fn)
      callback(to.handle, &group, &member, joins, &me, 1 - joins, &me, joins);
  };
  to.Send(notify, kRotation);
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
  SendGroupConfchg(of, group, CPG_REASON_JOIN);
  if (std::exchange(state.model.flags, 0) != 0) SendTotemConfchg(of);
  return CS_OK;
}

cs_error_t Leave(ServiceConnection& of, const cpg_name& group) {
  CpgState& state = StateOf(of);
  if (!state.group || std::exchange(state.has_left, true)) return CS_ERR_NOT_EXIST;
  state.is_member = !IsSameGroup(*state.group, group);
  if (!state.is_member) SendGroupConfchg(of, group, CPG_REASON_LEAVE);
  return CS_OK;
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
    auto deliver = [&of, group = *state.group, id = TheCluster().local_id,
                    message = std::move(message)]() mutable {
      if (const cpg_deliver_fn_t callback = StateOf(of).model.cpg_deliver_fn)
        callback(of.handle, &group, id, kClientPid, message.data(), message.size());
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
  *count =
      static_cast<int>(std::ranges::count(ConnectionsInGroup(&group), true, &CpgState::is_member));
  std::fill_n(members, *count, OwnAddress(CPG_REASON_UNDEFINED));
  return CS_OK;
}

cs_error_t BeginIteration(ServiceConnection& of, cpg_iteration_type_t type, const cpg_name* group,
                          cpg_iteration_handle_t* out) {
  if (out == nullptr || type < CPG_ITERATION_NAME_ONLY || type > CPG_ITERATION_ALL ||
      (type == CPG_ITERATION_ONE_GROUP) != (group != nullptr))
    return CS_ERR_INVALID_PARAM;
  CpgState& state = StateOf(of);
  *out = of.handle + (++state.iterations_begun << 32);  // the low 32 bits are the connection
  auto& rest = state.iterations[*out];
  const cpg_address member =
      type == CPG_ITERATION_NAME_ONLY ? cpg_address() : OwnAddress(CPG_REASON_UNDEFINED);
  for (const CpgState* const each : ConnectionsInGroup(group)) {
    if (each->is_member) rest.push_back({*each->group, member.nodeid, member.pid});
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
