// The service CPG: see connections.h. The program is the only process in its groups.
#include <corosync/cpg.h>
#include <sys/uio.h>

#include <algorithm>

#include "sim/api/fuzz/services/connections.h"
#include "sim/host/tasks/signals.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

struct CpgState {
  cpg_model_v1_data_t model;
  std::optional<cpg_name> group = {};
};

cpg_address OwnAddress(cpg_reason_t reason) { return {TheCluster().local_id, kClientPid, reason}; }

bool HasJoined(const cpg_name& group) {
  const auto text = [](const cpg_name& name) { return std::string_view(name.value, name.length); };
  return std::ranges::any_of(ServiceConnections(), [&](const ServiceConnection& each) {
    const auto* const state = std::any_cast<CpgState>(&each.state);
    return each.writing != nullptr && state != nullptr && state->group &&
           text(*state->group) == text(group);
  });
}

void SendRing(ServiceConnection& to) {
  const auto notify = std::any_cast<CpgState&>(to.state).model.cpg_totem_confchg_fn;
  if (notify == nullptr) return;
  to.Send([notify, &to, view = TheCluster()] {
    notify(to.handle, {view.ids[0], view.ring}, view.ids.size(), view.ids.data());
  });
}

cs_error_t OpenCpg(std::string_view function, uint64_t* handle, cpg_model_v1_data_t model,
                   void* context) {
  const cs_error_t result = OpenConnection(function, handle, CpgState{model}, context);
  if (result == CS_OK)
    ServiceConnections().back().on_members = [&to = ServiceConnections().back()](auto&) {
      SendRing(to);
    };
  return result;
}

cs_error_t ChangeGroup(ServiceConnection& of, const cpg_name& group, cpg_reason_t reason) {
  auto& [model, joined] = std::any_cast<CpgState&>(of.state);
  const size_t joins = reason == CPG_REASON_JOIN ? 1 : 0;
  if (group.length > CPG_MAX_NAME_LENGTH) return CS_ERR_NAME_TOO_LONG;
  if (joins == 1 && (joined || HasJoined(group))) return CS_ERR_EXIST;
  if (joins == 0 && !joined) return CS_ERR_NOT_EXIST;
  joined = joins == 1 ? std::optional(group) : std::nullopt;
  of.Send([=, &of, notify = model.cpg_confchg_fn, me = OwnAddress(reason)] {
    if (notify != nullptr) notify(of.handle, &group, &me, joins, &me, 1 - joins, &me, joins);
  });
  if ((std::exchange(model.flags, 0) & CPG_MODEL_V1_DELIVER_INITIAL_TOTEM_CONF) != 0) SendRing(of);
  return CS_OK;
}

cs_error_t Multicast(ServiceConnection& of, std::span<const iovec> parts) {
  const auto& state = std::any_cast<CpgState&>(of.state);
  if (!state.group) return CS_OK;  // libcpg waits for no answer
  std::string message;
  for (const iovec& part : parts)
    message.append(static_cast<const char*>(part.iov_base), part.iov_len);
  of.Send([=, &of, id = TheCluster().local_id]() mutable {
    if (state.model.cpg_deliver_fn != nullptr)
      state.model.cpg_deliver_fn(of.handle, &*state.group, id, kClientPid, message.data(),
                                 message.size());
  });
  return CS_OK;
}

cs_error_t GetMembers(const cpg_name& group, cpg_address* members, int* count) {
  if (members == nullptr || count == nullptr) return CS_ERR_INVALID_PARAM;
  *count = HasJoined(group) ? 1 : 0;
  std::fill_n(members, *count, OwnAddress(CPG_REASON_UNDEFINED));
  return CS_OK;
}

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
      CMAPSIM_ASKED(cpg_local_get, (auto handle, auto id), *id = TheCluster().local_id, CS_OK),
      CMAPSIM_ASKED(cpg_join, (auto handle, auto group),
                    ChangeGroup(connection, *group, CPG_REASON_JOIN)),
      CMAPSIM_ASKED(cpg_leave, (auto handle, auto group),
                    ChangeGroup(connection, *group, CPG_REASON_LEAVE)),
      CMAPSIM_ASKED(cpg_mcast_joined, (auto handle, auto, auto parts, auto count),
                    Multicast(connection, {parts, count})),
      CMAPSIM_ASKED(cpg_membership_get, (auto handle, auto group, auto members, auto count),
                    GetMembers(*group, members, count)),
      CMAPSIM_ASKED(cpg_flow_control_state_get, (auto handle, auto state),
                    *state = CPG_FLOW_CONTROL_DISABLED, CS_OK),
  };
}

}  // namespace fuzz
}  // namespace cmapsim
