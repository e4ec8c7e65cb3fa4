// The services quorum and votequorum: see connections.h. The cluster is always quorate.
#include <corosync/quorum.h>
#include <corosync/votequorum.h>

#include <algorithm>

#include "testing/fuzz/services/connections.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

using NodeIds = std::vector<uint32_t>;

NodeIds NodeIdsExcept(NodeIds ids, const NodeIds& others) {
  std::erase_if(ids, [&others](uint32_t id) { return std::ranges::count(others, id) > 0; });
  return ids;
}

void SendQuorum(ServiceConnection& to, const NodeIds& before) {
  NodeIds ids = TheCluster().ids;
  const quorum_ring_id ring = {ids[0], TheCluster().ring};
  if (const auto* const old = std::any_cast<quorum_notification_fn_t>(&to.state)) {
    return to.Send([=, &to]() mutable {
      if (*old != nullptr) (*old)(to.handle, 1, ring.seq, ids.size(), ids.data());
    });
  }
  const auto model = std::any_cast<quorum_model_v1_data_t>(to.state);
  to.Send([=, &to, joined = NodeIdsExcept(ids, before), left = NodeIdsExcept(before, ids)] {
    if (model.nodelist_notify_fn == nullptr) return;
    model.nodelist_notify_fn(to.handle, ring, ids.size(), ids.data(), joined.size(), joined.data(),
                             left.size(), left.data());
  });
  to.Send([=, &to] {
    if (model.quorum_notify_fn != nullptr)
      model.quorum_notify_fn(to.handle, 1, ring, ids.size(), ids.data());
  });
}

void SendVotes(ServiceConnection& to, uint64_t context) {
  const auto given = std::any_cast<votequorum_callbacks_t>(to.state);
  NodeIds ids = TheCluster().ids;
  std::vector<votequorum_node_t> nodes;
  for (const uint32_t id : ids) nodes.push_back({id, VOTEQUORUM_NODESTATE_MEMBER});
  if (!TheDevice().name().empty()) nodes.push_back({VOTEQUORUM_QDEVICE_NODEID, 0});
  to.Send(
      [=, &to, notify = given.votequorum_nodelist_notify_fn, ring = TheCluster().ring]() mutable {
        if (notify != nullptr) notify(to.handle, context, {ids[0], ring}, ids.size(), ids.data());
      });
  to.Send([=, &to, notify = given.votequorum_quorum_notify_fn]() mutable {
    if (notify != nullptr) notify(to.handle, context, 1, nodes.size(), nodes.data());
  });
}

cs_error_t StartTracking(ServiceConnection& connection, unsigned flags,
                         const std::function<void(const NodeIds&)>& send) {
  if ((flags & (CS_TRACK_CURRENT | CS_TRACK_CHANGES)) != 0) send(TheCluster().ids);
  if (connection.on_members) return CS_ERR_EXIST;
  if ((flags & (CS_TRACK_CHANGES | CS_TRACK_CHANGES_ONLY)) != 0) connection.on_members = send;
  return CS_OK;
}

cs_error_t StopTracking(ServiceConnection& connection) {
  connection.on_members = nullptr;
  return CS_OK;
}

cs_error_t OpenQuorum(std::string_view function, uint64_t* handle, quorum_model_t model,
                      const void* data, uint32_t* type, void* context) {
  if (model != QUORUM_MODEL_V0 && model != QUORUM_MODEL_V1) return CS_ERR_INVALID_PARAM;
  std::any state = quorum_notification_fn_t();
  if (model == QUORUM_MODEL_V1) state = quorum_model_v1_data_t();
  if (data != nullptr && model == QUORUM_MODEL_V0)
    state = static_cast<const quorum_model_v0_data_t*>(data)->quorum_notify_fn;
  if (data != nullptr && model == QUORUM_MODEL_V1)
    state = *static_cast<const quorum_model_v1_data_t*>(data);
  const cs_error_t result = OpenConnection(function, handle, std::move(state), context);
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
  const ClusterView& cluster = TheCluster();
  const ListedNode* const node =
      cluster.Find(id == VOTEQUORUM_QDEVICE_NODEID ? cluster.local_id : id);
  info = {};
  if (node == nullptr) return CS_ERR_NOT_EXIST;
  const ClusterVotes votes = ReadVotes(TheKeys(), cluster);
  const bool is_local = node->id == cluster.local_id;
  const unsigned device_flags = is_local ? TheDevice().Flags() : 0;
  const bool device_votes = (device_flags & VOTEQUORUM_INFO_QDEVICE_CAST_VOTE) != 0;
  info.node_id = node->id;
  info.node_state = VOTEQUORUM_NODESTATE_MEMBER;
  info.node_votes = node->votes;
  info.total_votes = votes.of_nodes + (device_votes ? votes.of_device : 0);
  info.qdevice_votes = votes.of_device;
  TheDevice().name().copy(info.qdevice_name, sizeof info.qdevice_name);
  info.highest_expected = votes.expected;
  // The other nodes have no registered quorum device, so its votes are not added for them.
  info.node_expected_votes = is_local ? votes.expected : std::max(votes.configured, votes.of_nodes);
  info.flags = VOTEQUORUM_INFO_QUORATE | votes.flags | device_flags;
  const bool is_pair = (info.flags & VOTEQUORUM_INFO_TWONODE) != 0 && cluster.ids.size() <= 2;
  // Cap the quorum at the total, so that the cluster stays quorate whatever the keys say.
  info.quorum = is_pair ? 1 : std::min(votes.expected / 2 + 1, info.total_votes);
  return CS_OK;
}

// libvotequorum checks the names before it looks at the handle.
cs_error_t SendDeviceRequest(std::string_view function, uint64_t handle,
                             std::initializer_list<std::string_view> names, const Answer& answer) {
  const auto is_invalid = [](std::string_view name) {
    return name.empty() || name.size() >= VOTEQUORUM_QDEVICE_MAX_NAME_LEN;
  };
  return std::ranges::any_of(names, is_invalid) ? CS_ERR_INVALID_PARAM
                                                : SendRequest(function, handle, answer);
}

bool IsCurrentRing(votequorum_ring_id_t ring) {
  return ring.nodeid == TheCluster().ids[0] && ring.seq == TheCluster().ring;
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
      CMAPSIM_ASKED(quorum_getquorate, (auto handle, auto is_quorate), StoreAnswer(is_quorate, 1)),
      CMAPSIM_ASKED(
          quorum_trackstart, (auto handle, auto flags),
          StartTracking(connection, flags,
                        [&connection](const NodeIds& before) { SendQuorum(connection, before); })),
      CMAPSIM_ASKED(quorum_trackstop, (auto handle), StopTracking(connection)),
      CMAPSIM_COMMON_CALLS(votequorum),
      CMAPSIM_CONTEXT_CALLS(votequorum),
      CMAPSIM_SERVED(
          votequorum_initialize, (auto handle, auto given),
          OpenConnection(function, handle, given == nullptr ? votequorum_callbacks_t() : *given)),
      CMAPSIM_ASKED(votequorum_getinfo, (auto handle, auto id, auto info), GetVotes(id, *info)),
      CMAPSIM_ASKED(votequorum_trackstart, (auto handle, auto context, auto flags),
                    StartTracking(connection, flags,
                                  [&connection, context](const NodeIds&) {
                                    SendVotes(connection, context);
                                  })),
      CMAPSIM_ASKED(votequorum_trackstop, (auto handle),
                    std::exchange(connection.on_members, nullptr) ? CS_OK : CS_ERR_NOT_EXIST),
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
