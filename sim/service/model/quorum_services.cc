#include "sim/service/model/quorum_services.h"

#include <optional>
#include <utility>
#include <vector>

namespace cmapsim::model {
namespace {

bool WantsCurrentState(unsigned flags) {
  return (flags & (CS_TRACK_CURRENT | CS_TRACK_CHANGES)) != 0;
}

bool WantsChanges(unsigned flags) {
  return (flags & (CS_TRACK_CHANGES | CS_TRACK_CHANGES_ONLY)) != 0;
}

}  // namespace

void QuorumServices::Disconnect(ConnectionId id) {
  of_model_v1_.erase(id);
  quorum_trackers_.erase(id);
  vote_trackers_.erase(id);
}

void QuorumServices::DisconnectAll() {
  of_model_v1_.clear();
  quorum_trackers_.clear();
  vote_trackers_.clear();
}

// quorum ------------------------------------------------------------------------------------------

uint32_t QuorumServices::Type() const {
  return membership_.has_votequorum() ? QUORUM_SET : QUORUM_FREE;
}

bool QuorumServices::IsQuorate() const {
  return !membership_.has_votequorum() || membership_.votes().is_quorate();
}

void QuorumServices::SendQuorumNodes(ConnectionId to, const RingChange& change) const {
  if (of_model_v1_.contains(to)) membership_.Send(to, QuorumNodes{membership_.ring(), change});
}

void QuorumServices::SendQuorum(ConnectionId to) const {
  membership_.Send(
      to, QuorumState{IsQuorate(), membership_.has_votequorum() ? membership_.ring() : Ring()});
}

cs_error_t QuorumServices::TrackQuorum(ConnectionId id, unsigned flags) {
  if (WantsCurrentState(flags)) {
    SendQuorumNodes(id, {});
    SendQuorum(id);
  }
  if (quorum_trackers_.contains(id)) return CS_ERR_EXIST;
  if (WantsChanges(flags)) quorum_trackers_.insert(id);
  return CS_OK;
}

// corosync reports no error if the connection does not track.
cs_error_t QuorumServices::StopTrackingQuorum(ConnectionId id) {
  quorum_trackers_.erase(id);
  return CS_OK;
}

// votequorum --------------------------------------------------------------------------------------

void QuorumServices::SendVotes(ConnectionId to, uint64_t context) const {
  std::vector<votequorum_node_t> nodes;
  for (const Votequorum::Node& node : membership_.votes().nodes()) {
    const uint32_t state = node.is_member ? VOTEQUORUM_NODESTATE_MEMBER : VOTEQUORUM_NODESTATE_DEAD;
    nodes.push_back({node.id, state});
  }
  if (!membership_.device().name().empty()) nodes.push_back({VOTEQUORUM_QDEVICE_NODEID, 0});
  membership_.Send(to, VoteState{context, IsQuorate(), std::move(nodes)});
}

cs_error_t QuorumServices::GetInfo(uint32_t node, votequorum_info& info) const {
  const std::optional<votequorum_info> known = membership_.votes().Info(node);
  info = known.value_or(votequorum_info());
  if (!known) return CS_ERR_NOT_EXIST;
  membership_.device().name().copy(info.qdevice_name, sizeof info.qdevice_name);
  return CS_OK;
}

cs_error_t QuorumServices::SetExpected(uint32_t expected) {
  return membership_.ChangeVotes([=](auto& votes, auto&) { return votes.SetExpected(expected); });
}

cs_error_t QuorumServices::SetVotes(uint32_t node, uint32_t votes) {
  return membership_.ChangeVotes([=](auto& all, auto&) { return all.SetVotes(node, votes); });
}

cs_error_t QuorumServices::TrackVotes(ConnectionId id, uint64_t context, unsigned flags) {
  if (WantsCurrentState(flags)) {
    membership_.Send(id, Voters{context, membership_.ring()});
    SendVotes(id, context);
  }
  if (vote_trackers_.contains(id)) return CS_ERR_EXIST;
  if (WantsChanges(flags)) vote_trackers_[id] = context;
  return CS_OK;
}

cs_error_t QuorumServices::StopTrackingVotes(ConnectionId id) {
  return vote_trackers_.erase(id) > 0 ? CS_OK : CS_ERR_NOT_EXIST;
}

cs_error_t QuorumServices::RegisterDevice(std::string_view name) {
  if (!membership_.votes().device_can_operate()) return CS_ERR_ACCESS;
  return membership_.ChangeVotes([=](auto&, auto& device) { return device.Register(name); });
}

cs_error_t QuorumServices::UnregisterDevice(std::string_view name) {
  return membership_.ChangeVotes([=](auto&, auto& device) { return device.Unregister(name); });
}

cs_error_t QuorumServices::RenameDevice(std::string_view name, std::string_view new_name) {
  return membership_.ChangeVotes(
      [=](auto&, auto& device) { return device.Rename(name, new_name); });
}

cs_error_t QuorumServices::SetMasterWins(std::string_view name, bool master_wins) {
  if (!membership_.votes().device_can_operate()) return CS_ERR_ACCESS;
  return membership_.ChangeVotes(
      [=](auto&, auto& device) { return device.SetMasterWins(name, master_wins); });
}

cs_error_t QuorumServices::PollDevice(std::string_view name, bool casts_vote,
                                      votequorum_ring_id_t ring) {
  if (!membership_.votes().device_can_operate()) return CS_ERR_ACCESS;
  const Ring current = membership_.ring();
  const bool knows_ring = ring.nodeid == current.node && ring.seq == current.number;
  return membership_.ChangeVotes([&](auto&, auto& device) {
    return device.Poll(name, casts_vote, knows_ring, membership_.keys());
  });
}

// Notifications -----------------------------------------------------------------------------------

void QuorumServices::AnnounceNodes(const RingChange& change) const {
  for (const ConnectionId to : quorum_trackers_) SendQuorumNodes(to, change);
  for (const auto& [to, context] : vote_trackers_)
    membership_.Send(to, Voters{context, membership_.ring()});
}

void QuorumServices::AnnounceQuorum() const {
  if (!membership_.has_votequorum()) return;
  for (const ConnectionId to : quorum_trackers_) SendQuorum(to);
  for (const auto& [to, context] : vote_trackers_) SendVotes(to, context);
}

void QuorumServices::AnnounceExpectedVotes() const {
  for (const auto& [to, context] : vote_trackers_)
    membership_.Send(to, ExpectedVotes{context, membership_.votes().expected()});
}

}  // namespace cmapsim::model
