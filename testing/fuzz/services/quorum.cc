// The services quorum and votequorum: see connections.h.
#include <corosync/quorum.h>
#include <corosync/votequorum.h>

#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

#include "testing/fuzz/services/connections.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

struct VotequorumState {
  votequorum_callbacks_t callbacks;
  uint64_t context = 0;  // of votequorum_trackstart
};

void ForEachTracker(std::string_view service, const auto& send) {
  for (ServiceConnection& each : ServiceConnections()) {
    if (each.is_tracking && each.IsAlive() && each.service == service) send(each);
  }
}

quorum_ring_id CurrentRing() { return {TheCluster().members[0], TheCluster().ring}; }

// Only the model V1 has this event.
void SendQuorumNodelist(ServiceConnection& to, const RingChange& change) {
  const auto* const model = std::any_cast<quorum_model_v1_data_t>(&to.state);
  if (model == nullptr) return;
  to.Send([=, &to, ring = CurrentRing(), ids = TheCluster().members] {
    CallBack(model->nodelist_notify_fn, to.handle, ring, ids.size(), ids.data(),
             change.joined.size(), change.joined.data(), change.left.size(), change.left.data());
  });
}

void SendQuorum(ServiceConnection& to) {
  to.Send([&to, is_quorate = TheVotes().is_quorate(), ring = CurrentRing(),
           ids = TheCluster().members]() mutable {
    if (const auto* const old = std::any_cast<quorum_notification_fn_t>(&to.state))
      return CallBack(*old, to.handle, is_quorate, ring.seq, ids.size(), ids.data());
    CallBack(std::any_cast<quorum_model_v1_data_t&>(to.state).quorum_notify_fn, to.handle,
             is_quorate, ring, ids.size(), ids.data());
  });
}

VotequorumState& VotesStateOf(ServiceConnection& connection) {
  return std::any_cast<VotequorumState&>(connection.state);
}

void SendVotequorumNodelist(ServiceConnection& to, uint64_t context) {
  to.Send([=, &to, ring = CurrentRing(), ids = TheCluster().members]() mutable {
    CallBack(VotesStateOf(to).callbacks.votequorum_nodelist_notify_fn, to.handle, context,
             votequorum_ring_id_t{ring.nodeid, ring.seq}, ids.size(), ids.data());
  });
}

void SendVotes(ServiceConnection& to, uint64_t context) {
  std::vector<votequorum_node_t> nodes;
  for (const Votequorum::Node& node : TheVotes().nodes()) {
    const uint32_t state = node.is_member ? VOTEQUORUM_NODESTATE_MEMBER : VOTEQUORUM_NODESTATE_DEAD;
    nodes.push_back({node.id, state});
  }
  if (!TheDevice().name().empty()) nodes.push_back({VOTEQUORUM_QDEVICE_NODEID, 0});
  to.Send([=, &to, is_quorate = TheVotes().is_quorate()]() mutable {
    CallBack(VotesStateOf(to).callbacks.votequorum_quorum_notify_fn, to.handle, context, is_quorate,
             nodes.size(), nodes.data());
  });
}

bool WantsCurrentState(unsigned flags) {
  return (flags & (CS_TRACK_CURRENT | CS_TRACK_CHANGES)) != 0;
}

cs_error_t StartTracking(ServiceConnection& connection, unsigned flags) {
  if (connection.is_tracking) return CS_ERR_EXIST;
  connection.is_tracking = (flags & (CS_TRACK_CHANGES | CS_TRACK_CHANGES_ONLY)) != 0;
  return CS_OK;
}

cs_error_t TrackQuorum(ServiceConnection& connection, unsigned flags) {
  if (WantsCurrentState(flags)) {
    SendQuorumNodelist(connection, {});
    SendQuorum(connection);
  }
  return StartTracking(connection, flags);
}

cs_error_t TrackVotes(ServiceConnection& connection, uint64_t context, unsigned flags) {
  if (WantsCurrentState(flags)) {
    SendVotequorumNodelist(connection, context);
    SendVotes(connection, context);
  }
  if (!connection.is_tracking) VotesStateOf(connection).context = context;
  return StartTracking(connection, flags);
}

cs_error_t StopTracking(ServiceConnection& connection) {
  connection.is_tracking = false;
  return CS_OK;
}

cs_error_t OpenVotequorum(std::string_view function, uint64_t* handle,
                          votequorum_callbacks_t given) {
  return OpenConnection(function, handle, VotequorumState{given},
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
  const cs_error_t result = OpenConnection(
      function, handle, model == QUORUM_MODEL_V0 ? std::any(v0.quorum_notify_fn) : std::any(v1),
      {CMAPSIM_NAMED(v0, quorum_notify_fn), CMAPSIM_NAMED(v1, quorum_notify_fn),
       CMAPSIM_NAMED(v1, nodelist_notify_fn)},
      context);
  if (result == CS_OK && type != nullptr) *type = QUORUM_SET;
  return result;
}

cs_error_t OpenQuorumWithModelV0(std::string_view function, uint64_t* handle,
                                 quorum_callbacks_t* given, uint32_t* type) {
  const quorum_model_v0_data_t data = {QUORUM_MODEL_V0,
                                       given == nullptr ? nullptr : given->quorum_notify_fn};
  return OpenQuorum(function, handle, data.model, &data, type, nullptr);
}

cs_error_t GetVotes(uint32_t id, votequorum_info& info) {
  const std::optional<votequorum_info> known = TheVotes().Info(id);
  info = known.value_or(votequorum_info());
  if (!known) return CS_ERR_NOT_EXIST;
  TheDevice().name().copy(info.qdevice_name, sizeof info.qdevice_name);
  return CS_OK;
}

// libvotequorum checks the names before it looks at the handle.
cs_error_t SendDeviceRequest(std::string_view function, uint64_t handle,
                             std::initializer_list<std::string_view> names, const Answer& answer) {
  const auto is_invalid = [](std::string_view name) {
    return name.empty() || name.size() >= VOTEQUORUM_QDEVICE_MAX_NAME_LEN;
  };
  if (std::ranges::any_of(names, is_invalid)) return CS_ERR_INVALID_PARAM;
  return SendRequest(function, handle, [&answer](ServiceConnection& connection) {
    const cs_error_t result = answer(connection);
    if (result == CS_OK) CountVotesOfDevice();
    return result;
  });
}

bool IsCurrentRing(votequorum_ring_id_t ring) {
  return ring.nodeid == CurrentRing().nodeid && ring.seq == CurrentRing().seq;
}

}  // namespace

void AnnounceNodelists(const RingChange& change) {
  ForEachTracker("quorum", [&change](ServiceConnection& to) { SendQuorumNodelist(to, change); });
  ForEachTracker("votequorum", [](ServiceConnection& to) {
    SendVotequorumNodelist(to, VotesStateOf(to).context);
  });
}

void AnnounceQuorum() {
  ForEachTracker("quorum", &SendQuorum);
  ForEachTracker("votequorum",
                 [](ServiceConnection& to) { SendVotes(to, VotesStateOf(to).context); });
}

void AnnounceExpectedVotes() {
  ForEachTracker("votequorum", [](ServiceConnection& to) {
    to.Send([&to, state = VotesStateOf(to), expected = TheVotes().expected()] {
      CallBack(state.callbacks.votequorum_expectedvotes_notify_fn, to.handle, state.context,
               expected);
    });
  });
}

Functions QuorumFunctions() {
  return {
      CMAPSIM_COMMON_CALLS(quorum),
      CMAPSIM_CONTEXT_CALLS(quorum),
      CMAPSIM_SERVED(quorum_initialize, (auto... arguments),
                     OpenQuorumWithModelV0(function, arguments...)),
      CMAPSIM_SERVED(quorum_model_initialize, (auto... arguments),
                     OpenQuorum(function, arguments...)),
      CMAPSIM_ASKED(quorum_getquorate, (auto handle, auto is_quorate),
                    StoreAnswer(is_quorate, TheVotes().is_quorate())),
      CMAPSIM_ASKED(quorum_trackstart, (auto handle, auto flags), TrackQuorum(connection, flags)),
      CMAPSIM_ASKED(quorum_trackstop, (auto handle), StopTracking(connection)),
      CMAPSIM_COMMON_CALLS(votequorum),
      CMAPSIM_CONTEXT_CALLS(votequorum),
      CMAPSIM_SERVED(
          votequorum_initialize, (auto handle, auto given),
          OpenVotequorum(function, handle, given == nullptr ? votequorum_callbacks_t() : *given)),
      CMAPSIM_ASKED(votequorum_getinfo, (auto handle, auto id, auto info), GetVotes(id, *info)),
      CMAPSIM_ASKED(votequorum_trackstart, (auto handle, auto context, auto flags),
                    TrackVotes(connection, context, flags)),
      CMAPSIM_ASKED(votequorum_trackstop, (auto handle),
                    std::exchange(connection.is_tracking, false) ? CS_OK : CS_ERR_NOT_EXIST),
      CMAPSIM_SERVED(votequorum_qdevice_register, (auto handle, auto name),
                     SendDeviceRequest(function, handle, {name},
                                       [=](auto&) { return TheDevice().Register(name); })),
      CMAPSIM_SERVED(votequorum_qdevice_unregister, (auto handle, auto name),
                     SendDeviceRequest(function, handle, {name},
                                       [=](auto&) { return TheDevice().Unregister(name); })),
      CMAPSIM_SERVED(votequorum_qdevice_update, (auto handle, auto name, auto new_name),
                     SendDeviceRequest(function, handle, {name, new_name},
                                       [=](auto&) { return TheDevice().Rename(name, new_name); })),
      CMAPSIM_SERVED(
          votequorum_qdevice_master_wins, (auto handle, auto name, auto allows),
          SendDeviceRequest(function, handle, {name},
                            [=](auto&) { return TheDevice().SetMasterWins(name, allows != 0); })),
      CMAPSIM_SERVED(votequorum_qdevice_poll, (auto handle, auto name, auto votes, auto ring),
                     SendDeviceRequest(function, handle, {name},
                                       [=](auto&) {
                                         return TheDevice().Poll(name, votes != 0,
                                                                 IsCurrentRing(ring), TheKeys());
                                       })),
  };
}

}  // namespace fuzz
}  // namespace cmapsim
