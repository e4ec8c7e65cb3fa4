// The requests and notifications of quorum (exec/vsf_quorum.c) and votequorum (exec/votequorum.c).
#pragma once

#include <corosync/quorum.h>
#include <corosync/votequorum.h>

#include <cstdint>
#include <map>
#include <set>
#include <string_view>

#include "sim/service/model/membership.h"

namespace cmapsim::model {

class QuorumServices {
 public:
  explicit QuorumServices(Membership& membership) : membership_(membership) {}

  // An unknown id is ignored.
  void Disconnect(ConnectionId id);
  void DisconnectAll();

  // quorum. Without a provider, the cluster is always quorate, and its view is empty.
  [[nodiscard]] uint32_t Type() const;
  [[nodiscard]] bool IsQuorate() const;
  // Only the model V1 gets QuorumNodes.
  void UseModelV1(ConnectionId id) { of_model_v1_.insert(id); }
  [[nodiscard]] bool UsesModelV1(ConnectionId id) const { return of_model_v1_.contains(id); }
  cs_error_t TrackQuorum(ConnectionId id, unsigned flags);
  cs_error_t StopTrackingQuorum(ConnectionId id);

  // votequorum
  cs_error_t GetInfo(uint32_t node, votequorum_info& info) const;
  cs_error_t SetExpected(uint32_t expected);
  cs_error_t SetVotes(uint32_t node, uint32_t votes);
  cs_error_t TrackVotes(ConnectionId id, uint64_t context, unsigned flags);
  cs_error_t StopTrackingVotes(ConnectionId id);
  cs_error_t RegisterDevice(std::string_view name);
  cs_error_t UnregisterDevice(std::string_view name);
  cs_error_t RenameDevice(std::string_view name, std::string_view new_name);
  cs_error_t SetMasterWins(std::string_view name, bool master_wins);
  cs_error_t PollDevice(std::string_view name, bool casts_vote, votequorum_ring_id_t ring);

  // See Membership::Observer.
  void AnnounceNodes(const RingChange& change) const;
  void AnnounceQuorum() const;
  void AnnounceExpectedVotes() const;

 private:
  void SendQuorumNodes(ConnectionId to, const RingChange& change) const;
  void SendQuorum(ConnectionId to) const;
  void SendVotes(ConnectionId to, uint64_t context) const;

  Membership& membership_;
  std::set<ConnectionId> of_model_v1_;
  std::set<ConnectionId> quorum_trackers_;
  std::map<ConnectionId, uint64_t> vote_trackers_;  // with their contexts
};

}  // namespace cmapsim::model
