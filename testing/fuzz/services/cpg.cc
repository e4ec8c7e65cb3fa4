// The service CPG: see connections.h.
#include <corosync/cpg.h>
#include <sys/uio.h>

#include <algorithm>
#include <span>
#include <string>
#include <utility>

#include "sim/host/machine/virtual_host.h"
#include "sim/host/tasks/signals.h"
#include "testing/fuzz/services/cluster_events.h"
#include "testing/fuzz/services/connections.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

cs_error_t OpenCpg(std::string_view function, uint64_t* handle, cpg_model_v1_data_t model,
                   void* context) {
  if ((model.flags & ~CPG_MODEL_V1_DELIVER_INITIAL_TOTEM_CONF) != 0) return CS_ERR_INVALID_PARAM;
  return OpenConnection(function, handle, model,
                        {CMAPSIM_NAMED(model, cpg_deliver_fn), CMAPSIM_NAMED(model, cpg_confchg_fn),
                         CMAPSIM_NAMED(model, cpg_totem_confchg_fn)},
                        context);
}

cs_error_t Join(ServiceConnection& of, const cpg_name& group) {
  const bool wants_first_ring = std::get<cpg_model_v1_data_t>(of.callbacks).flags != 0;
  const cs_error_t result = TheGroups().Join(of.id, group, kClientPid, wants_first_ring);
  if (result != CS_OK) return result;
  of.group = group;
  NameGroupsInRecordedSteps();
  return CS_OK;
}

// Sending takes time, as on a gigabit link, so that a program can send until a timer stops it.
cs_error_t Multicast(const ServiceConnection& of, std::span<const iovec> parts) {
  constexpr Nanos kOfMessage = 10 * kMicrosecond;
  constexpr Nanos kOfByte = 8;
  std::string message;
  for (const iovec& part : parts)
    message.append(static_cast<const char*>(part.iov_base), part.iov_len);
  const Nanos sending_ns = kOfMessage + kOfByte * std::ssize(message);
  const cs_error_t result = TheGroups().Multicast(of.id, message, {}, sending_ns);
  // libcpg awaits an answer only for a fragmented message.
  if (result != CS_OK && message.size() > model::kLongestAtomicMessage) return result;
  if (result == CS_OK) RememberMessageOfProgram(*of.group, std::move(message));
  g_host->waits().Sleep(g_host->Now() + sending_ns, "cpg_mcast_joined");
  return CS_OK;
}

cs_error_t GetMembers(const cpg_name& group, cpg_address* members, int* count) {
  if (members == nullptr || count == nullptr) return CS_ERR_INVALID_PARAM;
  const model::Processes all = TheGroups().MembersForQuery(group);
  *count = static_cast<int>(all.size());
  std::ranges::copy(all, members);
  return CS_OK;
}

// The handle of an iteration has its number in the upper half, and its connection in the lower.
cs_error_t BeginIteration(ServiceConnection& of, cpg_iteration_type_t type, const cpg_name* group,
                          cpg_iteration_handle_t* out) {
  if (out == nullptr || type < CPG_ITERATION_NAME_ONLY || type > CPG_ITERATION_ALL ||
      (type == CPG_ITERATION_ONE_GROUP) != (group != nullptr))
    return CS_ERR_INVALID_PARAM;
  *out =
      of.handle + (TheGroups().BeginIteration(of.id, group, type == CPG_ITERATION_NAME_ONLY) << 32);
  of.iterations.insert(*out);
  return CS_OK;
}

cs_error_t AskOfIteration(std::string_view function, cpg_iteration_handle_t iteration,
                          const auto& answer) {
  const auto index = static_cast<uint32_t>(iteration);
  const bool is_open =
      index < ServiceConnections().size() && ConnectionWithId(index).iterations.contains(iteration);
  // 0 is no handle.
  return SendRequest(
      function, is_open ? ConnectionWithId(index).handle : 0,
      [&](ServiceConnection& owner) { return answer(owner, (iteration - owner.handle) >> 32); });
}

cs_error_t AdvanceIteration(std::string_view function, cpg_iteration_handle_t iteration,
                            cpg_iteration_description_t* out) {
  if (out == nullptr) return CS_ERR_INVALID_PARAM;
  return AskOfIteration(function, iteration, [out](ServiceConnection& owner, uint64_t number) {
    return TheGroups().AdvanceIteration(owner.id, number, *out);
  });
}

cs_error_t EndIteration(std::string_view function, cpg_iteration_handle_t iteration) {
  return AskOfIteration(function, iteration, [=](ServiceConnection& owner, uint64_t number) {
    owner.iterations.erase(iteration);
    return TheGroups().EndIteration(owner.id, number);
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
      CMAPSIM_ASKED_OF_GROUP(cpg_leave, (auto handle, auto group),
                             TheGroups().Leave(connection.id, *group)),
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
      CMAPSIM_SERVED(cpg_max_atomic_msgsize_get, (auto handle, auto size),
                     AnswerWithoutService(
                         function, handle,
                         [=](auto&) { return StoreAnswer(size, model::kLongestAtomicMessage); })),
  };
}

}  // namespace fuzz
}  // namespace cmapsim
