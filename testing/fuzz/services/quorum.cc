// The services quorum and votequorum: see connections.h.
#include <corosync/quorum.h>
#include <corosync/votequorum.h>

#include <algorithm>

#include "sim/host/machine/virtual_host.h"
#include "testing/fuzz/services/connections.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

model::QuorumServices& TheQuorum() { return TheDaemon().quorum(); }

cs_error_t OpenVotequorum(std::string_view function, uint64_t* handle,
                          votequorum_callbacks_t given) {
  return OpenConnection(function, handle, given,
                        {CMAPSIM_NAMED(given, votequorum_quorum_notify_fn),
                         CMAPSIM_NAMED(given, votequorum_expectedvotes_notify_fn),
                         CMAPSIM_NAMED(given, votequorum_nodelist_notify_fn)});
}

cs_error_t OpenQuorum(std::string_view function, uint64_t* handle, quorum_model_t model,
                      const void* data, uint32_t* type, void* context) {
  if (model != QUORUM_MODEL_V0 && model != QUORUM_MODEL_V1) return CS_ERR_INVALID_PARAM;
  quorum_model_v0_data_t v0 = {};
  quorum_model_v1_data_t v1 = {};
  if (data != nullptr && model == QUORUM_MODEL_V0) v0 = *static_cast<const decltype(v0)*>(data);
  if (data != nullptr && model == QUORUM_MODEL_V1) v1 = *static_cast<const decltype(v1)*>(data);
  const cs_error_t result =
      OpenConnection(function, handle, model == QUORUM_MODEL_V0 ? Callbacks(v0) : Callbacks(v1),
                     {CMAPSIM_NAMED(v0, quorum_notify_fn), CMAPSIM_NAMED(v1, quorum_notify_fn),
                      CMAPSIM_NAMED(v1, nodelist_notify_fn)},
                     context);
  if (result == CS_OK && type != nullptr) *type = TheQuorum().Type();
  return result;
}

cs_error_t OpenQuorumWithModelV0(std::string_view function, uint64_t* handle,
                                 quorum_callbacks_t* given, uint32_t* type) {
  const quorum_model_v0_data_t data = {QUORUM_MODEL_V0,
                                       given == nullptr ? nullptr : given->quorum_notify_fn};
  return OpenQuorum(function, handle, data.model, &data, type, nullptr);
}

cs_error_t RegisterDevice(std::string_view name) {
  const cs_error_t result = TheQuorum().RegisterDevice(name);
  if (result == CS_OK) g_host->pretended().Note(Pretence::kQuorumDevice);
  return result;
}

// libvotequorum checks the names before it looks at the handle.
cs_error_t SendDeviceRequest(std::string_view function, uint64_t handle,
                             std::initializer_list<std::string_view> names, const Answer& answer) {
  const auto is_invalid = [](std::string_view name) {
    return name.empty() || name.size() >= VOTEQUORUM_QDEVICE_MAX_NAME_LEN;
  };
  if (std::ranges::any_of(names, is_invalid)) return CS_ERR_INVALID_PARAM;
  return SendRequest(function, handle, answer);
}

}  // namespace

Functions QuorumFunctions() {
  return {
      CMAPSIM_COMMON_CALLS(quorum),
      CMAPSIM_CONTEXT_CALLS(quorum),
      CMAPSIM_SERVED(quorum_initialize, (auto... arguments),
                     OpenQuorumWithModelV0(function, arguments...)),
      CMAPSIM_SERVED(quorum_model_initialize, (auto... arguments),
                     OpenQuorum(function, arguments...)),
      CMAPSIM_ASKED(quorum_getquorate, (auto handle, auto is_quorate),
                    StoreAnswer(is_quorate, TheQuorum().IsQuorate())),
      CMAPSIM_ASKED(quorum_trackstart, (auto handle, auto flags),
                    TheQuorum().TrackQuorum(connection.id, flags)),
      CMAPSIM_ASKED(quorum_trackstop, (auto handle), TheQuorum().StopTrackingQuorum(connection.id)),
      CMAPSIM_COMMON_CALLS(votequorum),
      CMAPSIM_CONTEXT_CALLS(votequorum),
      CMAPSIM_SERVED(
          votequorum_initialize, (auto handle, auto given),
          OpenVotequorum(function, handle, given == nullptr ? votequorum_callbacks_t() : *given)),
      CMAPSIM_ASKED(votequorum_getinfo, (auto handle, auto id, auto info),
                    TheQuorum().GetInfo(id, *info)),
      CMAPSIM_ASKED(votequorum_setexpected, (auto handle, auto votes),
                    TheQuorum().SetExpected(votes)),
      CMAPSIM_ASKED(votequorum_setvotes, (auto handle, auto id, auto votes),
                    TheQuorum().SetVotes(id, votes)),
      CMAPSIM_ASKED(votequorum_trackstart, (auto handle, auto context, auto flags),
                    TheQuorum().TrackVotes(connection.id, context, flags)),
      CMAPSIM_ASKED(votequorum_trackstop, (auto handle),
                    TheQuorum().StopTrackingVotes(connection.id)),
      CMAPSIM_SERVED(
          votequorum_qdevice_register, (auto handle, auto name),
          SendDeviceRequest(function, handle, {name}, [=](auto&) { return RegisterDevice(name); })),
      CMAPSIM_SERVED(votequorum_qdevice_unregister, (auto handle, auto name),
                     SendDeviceRequest(function, handle, {name},
                                       [=](auto&) { return TheQuorum().UnregisterDevice(name); })),
      CMAPSIM_SERVED(
          votequorum_qdevice_update, (auto handle, auto name, auto new_name),
          SendDeviceRequest(function, handle, {name, new_name},
                            [=](auto&) { return TheQuorum().RenameDevice(name, new_name); })),
      CMAPSIM_SERVED(
          votequorum_qdevice_master_wins, (auto handle, auto name, auto allows),
          SendDeviceRequest(function, handle, {name},
                            [=](auto&) { return TheQuorum().SetMasterWins(name, allows != 0); })),
      CMAPSIM_SERVED(
          votequorum_qdevice_poll, (auto handle, auto name, auto votes, auto ring),
          SendDeviceRequest(function, handle, {name},
                            [=](auto&) { return TheQuorum().PollDevice(name, votes != 0, ring); })),
  };
}

}  // namespace fuzz
}  // namespace cmapsim
