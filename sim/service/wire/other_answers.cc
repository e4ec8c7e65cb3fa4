#include "sim/service/wire/other_answers.h"

#include <algorithm>

#include "sim/service/cmap/cluster/cluster.h"
#include "sim/service/model/node_links.h"
#include "sim/service/wire/other_message.h"

namespace cmapsim::wire {
namespace {

class Fields {
 public:
  explicit Fields(std::string_view message) : message_(message) {}

  [[nodiscard]] std::string_view Bytes(size_t offset, size_t size) const {
    return message_.substr(std::min(offset, message_.size()), size);
  }
  template <typename T = uint32_t>
  [[nodiscard]] T Number(size_t offset) const {
    T number = 0;
    CopyBytes(&number, Bytes(offset, sizeof number));
    return number;
  }
  [[nodiscard]] std::string_view DeviceName(size_t offset) const {
    const std::string_view name = Bytes(offset, VOTEQUORUM_QDEVICE_MAX_NAME_LEN - 1);
    return name.substr(0, name.find('\0'));
  }
  // Each request with a group has it behind the header.
  [[nodiscard]] cpg_name Group() const {
    cpg_name group = {};
    group.length = std::min<uint32_t>(Number(16), sizeof group.value);
    CopyBytes(group.value, Bytes(24, sizeof group.value));
    return group;
  }

 private:
  std::string_view message_;
};

std::string Status(int32_t id, cs_error_t result) {
  return OtherMessage(id, kReplyHead, result).Take();
}

std::string NumberReply(int32_t id, uint32_t number, cs_error_t result = CS_OK) {
  return OtherMessage(id, 32, result).Put(24, number).Take();
}

// corosync's reply to a request that it does not have.
std::string Unknown() { return Status(0, CS_ERR_INVALID_PARAM); }

// CPG ---------------------------------------------------------------------------------------------

std::string MembersReply(const model::Processes& members) {
  return OtherMessage(3, 32 + kAddressSize * members.size())
      .PutCount(24, members.size())
      .PutProcesses(32, members)
      .Take();
}

std::string BeginIteration(model::Groups& groups, model::ConnectionId id, const Fields& fields) {
  const cpg_name group = fields.Group();
  const uint32_t type = fields.Number(152);
  const uint64_t number = groups.BeginIteration(
      id, type == CPG_ITERATION_ONE_GROUP ? &group : nullptr, type == CPG_ITERATION_NAME_ONLY);
  return OtherMessage(9, 32).Put(24, number).Take();
}

std::string AdvanceIteration(model::Groups& groups, model::ConnectionId id, uint64_t number) {
  cpg_iteration_description_t next = {};
  const cs_error_t result = groups.AdvanceIteration(id, number, next);
  return OtherMessage(10, 168, result)
      .PutGroup(24, next.group)
      .Put(160, next.nodeid)
      .Put(164, next.pid)
      .Take();
}

cs_error_t MulticastFragment(model::Groups& groups, model::ConnectionId id, const Fields& fields) {
  const uint32_t position = fields.Number(48);
  if (position < model::Fragment::kFirst || position > model::Fragment::kLast)
    return CS_ERR_INVALID_PARAM;
  return groups.Multicast(id, std::string(fields.Bytes(56, fields.Number(40))),
                          {static_cast<model::Fragment::Position>(position), fields.Number(32)});
}

std::string AnswerCpg(model::Daemon& daemon, model::ConnectionId id, std::string_view name,
                      const Fields& fields) {
  model::Groups& groups = daemon.groups();
  if (name == "mcast") {
    groups.Multicast(id, std::string(fields.Bytes(40, fields.Number(32))));
    return {};
  }
  if (name == "join") {
    const bool wants_ring = (fields.Number(160) & CPG_MODEL_V1_DELIVER_INITIAL_TOTEM_CONF) != 0;
    return Status(0, groups.Join(id, fields.Group(), fields.Number(152), wants_ring));
  }
  if (name == "leave") return Status(1, groups.Leave(id, fields.Group()));
  if (name == "membership_get") return MembersReply(groups.MembersForQuery(fields.Group()));
  if (name == "local_get") return NumberReply(7, daemon.membership().cluster().local_id);
  if (name == "iteration_initialize") return BeginIteration(groups, id, fields);
  if (name == "iteration_next") return AdvanceIteration(groups, id, fields.Number<uint64_t>(16));
  if (name == "iteration_finalize")
    return Status(11, groups.EndIteration(id, fields.Number<uint64_t>(16)));
  if (name == "partial_mcast") return Status(18, MulticastFragment(groups, id, fields));
  if (name != "finalize") return Unknown();
  // The connection stays open until the client closes it.
  groups.Disconnect(id);
  groups.Connect(id);
  return Status(12, CS_OK);
}

// quorum and votequorum ---------------------------------------------------------------------------

std::string AnswerQuorum(model::QuorumServices& quorum, model::ConnectionId id,
                         std::string_view name, const Fields& fields) {
  if (name == "getquorate") return NumberReply(0, quorum.IsQuorate() ? 1 : 0);
  if (name == "trackstart") return Status(1, quorum.TrackQuorum(id, fields.Number(16)));
  if (name == "trackstop") return Status(2, quorum.StopTrackingQuorum(id));
  if (name == "gettype") return NumberReply(4, quorum.Type());
  if (name != "model_gettype") return Unknown();
  const uint32_t model = fields.Number(16);
  if (model == QUORUM_MODEL_V1) quorum.UseModelV1(id);
  return NumberReply(5, quorum.Type(), model <= QUORUM_MODEL_V1 ? CS_OK : CS_ERR_INVALID_PARAM);
}

std::string InfoReply(const model::QuorumServices& quorum, uint32_t node) {
  votequorum_info info = {};
  const cs_error_t result = quorum.GetInfo(node, info);
  const uint32_t numbers[] = {
      info.node_id,          info.node_state,  info.node_votes, info.node_expected_votes,
      info.highest_expected, info.total_votes, info.quorum,     info.flags,
      info.qdevice_votes};
  return OtherMessage(1, 320, result).PutIds(24, numbers).PutBytes(60, info.qdevice_name).Take();
}

cs_error_t ChangeVotequorum(model::QuorumServices& quorum, model::ConnectionId id,
                            std::string_view name, const Fields& fields) {
  if (name == "setexpected") return quorum.SetExpected(fields.Number(16));
  if (name == "setvotes") return quorum.SetVotes(fields.Number(20), fields.Number(16));
  if (name == "trackstart")
    return quorum.TrackVotes(id, fields.Number<uint64_t>(16), fields.Number(24));
  if (name == "trackstop") return quorum.StopTrackingVotes(id);
  const std::string_view device = fields.DeviceName(16);
  if (name == "qdevice_register") return quorum.RegisterDevice(device);
  if (name == "qdevice_unregister") return quorum.UnregisterDevice(device);
  if (name == "qdevice_update") return quorum.RenameDevice(device, fields.DeviceName(271));
  if (name == "qdevice_master_wins") return quorum.SetMasterWins(device, fields.Number(272) != 0);
  if (name != "qdevice_poll") return CS_ERR_INVALID_PARAM;
  return quorum.PollDevice(device, fields.Number(272) != 0,
                           {fields.Number(280), fields.Number<uint64_t>(288)});
}

// cfg ---------------------------------------------------------------------------------------------

std::string RingStatusReply(const model::Membership& membership) {
  constexpr size_t kMostRings = 16, kNameSize = 128, kStatusSize = 512;
  constexpr size_t kNames = 32, kStatuses = kNames + kMostRings * kNameSize;
  const std::vector<model::RingStatus> rings = StatusOfRings(membership);
  OtherMessage reply(0, kStatuses + kMostRings * kStatusSize);
  for (size_t i = 0; i < rings.size(); ++i) {
    reply.PutBytes(kNames + i * kNameSize, rings[i].name.substr(0, kNameSize - 1));
    reply.PutBytes(kStatuses + i * kStatusSize, rings[i].status.substr(0, kStatusSize - 1));
  }
  return reply.PutCount(24, rings.size()).Take();
}

std::string AddressesReply(const model::Membership& membership, uint32_t node) {
  const auto addresses = AddressesOfNode(membership, node);
  if (!addresses) return NumberReply(11, 0, CS_ERR_NOT_EXIST);
  constexpr size_t kSize = sizeof(model::LinkAddress::bytes);
  OtherMessage reply(11, 32 + kSize * addresses->size());
  for (size_t i = 0; i < addresses->size(); ++i) reply.Put(32 + i * kSize, (*addresses)[i].bytes);
  return reply.Put(24, addresses->front().family).PutCount(28, addresses->size()).Take();
}

std::string NodeStatusReply(const model::Membership& membership, uint32_t node, uint32_t version) {
  corosync_cfg_node_status_v1 status = {};
  const cs_error_t result = GetNodeStatus(membership, node, status);
  if (result != CS_OK) return NumberReply(16, 0, result);
  if (version != CFG_NODE_STATUS_V1) return NumberReply(16, 0, CS_ERR_NOT_SUPPORTED);
  return OtherMessage(16, kReplyHead + sizeof status)
      .PutBytes(kReplyHead, {reinterpret_cast<const char*>(&status), sizeof status})
      .Take();
}

// corosync.conf is as the last `reload` step has left it.
cs_error_t ReloadConfiguration(model::Membership& membership, cmap::Service& maps) {
  cmap::Reload(maps, {}, {});
  membership.OnReload();
  return static_cast<cs_error_t>(membership.keys().Number("config.reload_status"));
}

std::string AnswerShutdown(model::Shutdown& shutdown, model::ConnectionId id, std::string_view name,
                           uint32_t flags) {
  if (name == "replyto_shutdown") return Status(13, shutdown.Reply(id, flags != 0));
  if (name == "trackstart") {
    shutdown.Track(id);
    return Status(2, CS_OK);
  }
  if (name == "trackstop") {
    shutdown.Disconnect(id);
    return Status(3, CS_OK);
  }
  if (name != "try_shutdown") return Unknown();
  const auto result = shutdown.Request(id, flags > COROSYNC_CFG_SHUTDOWN_FLAG_IMMEDIATE
                                               ? COROSYNC_CFG_SHUTDOWN_FLAG_REQUEST
                                               : static_cast<corosync_cfg_shutdown_flags_t>(flags));
  return result ? EncodeShutdownReply(*result) : std::string();
}

std::string AnswerCfg(model::Daemon& daemon, cmap::Service& maps, model::ConnectionId id,
                      std::string_view name, const Fields& fields) {
  model::Membership& membership = daemon.membership();
  const uint32_t argument = fields.Number(16);
  if (name == "ring_status_get") return RingStatusReply(membership);
  if (name == "ring_reenable") return Status(1, CS_ERR_NOT_SUPPORTED);
  if (name == "kill_node") return Status(8, daemon.KillNode(argument));
  if (name == "get_node_addrs") return AddressesReply(membership, argument);
  if (name == "local_get") return NumberReply(12, membership.cluster().local_id);
  if (name == "reload_config") return Status(14, ReloadConfiguration(membership, maps));
  if (name == "reopen_log_files") return Status(15, CS_OK);
  if (name == "node_status_get") return NodeStatusReply(membership, argument, fields.Number(24));
  return AnswerShutdown(daemon.shutdown(), id, name, argument);
}

}  // namespace

std::string EncodeShutdownReply(cs_error_t result) { return Status(9, result); }

std::string AnswerOther(model::Daemon& daemon, cmap::Service& maps, model::ConnectionId connection,
                        const OtherRequest& request, std::string_view message) {
  const Fields fields(message);
  switch (request.service) {
    case model::Service::kCfg:
      return AnswerCfg(daemon, maps, connection, request.name, fields);
    case model::Service::kCpg:
      return AnswerCpg(daemon, connection, request.name, fields);
    case model::Service::kQuorum:
      return AnswerQuorum(daemon.quorum(), connection, request.name, fields);
    case model::Service::kVotequorum:
      break;
  }
  if (request.name == "getinfo") return InfoReply(daemon.quorum(), fields.Number(16));
  return Status(0, ChangeVotequorum(daemon.quorum(), connection, request.name, fields));
}

}  // namespace cmapsim::wire
