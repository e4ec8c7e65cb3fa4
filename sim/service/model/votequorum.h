// How votequorum on the local node counts votes. It follows exec/votequorum.c of corosync 3.1.7,
// whose functions the comments name, and has neither I/O nor a clock.
//
//   Votequorum votes(keys, cluster);    // the daemon has started, and is alone
//   votes.BeginRing(cluster);
//   votes.EndRing();
//   votes.is_quorate();
//
// The other nodes have the same corosync.conf and no quorum device. Unlike in corosync, the quorum
// is not cut to eight bits.
#pragma once

#include <corosync/votequorum.h>

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <vector>

#include "sim/service/model/cluster_view.h"

namespace cmapsim::model {

class Votequorum {
 public:
  struct Node {
    uint32_t id = 0;
    uint32_t votes = 0;
    uint32_t expected = 0;
    bool is_member = true;
    // What the node itself expects, if it has merged while neither side was quorate. Otherwise 0.
    uint32_t own_expected = 0;
  };

  // What a node tells the others when a ring forms.
  struct Report {
    uint32_t votes = 0;
    uint32_t expected = 0;
    bool is_quorate = false;
  };
  using Reports = std::map<uint32_t, Report>;  // by node

  // `tracked_votes` is what an earlier process has stored for `expected_votes_tracking`.
  Votequorum(const KeyReader& keys, const ClusterView& listed, uint32_t tracked_votes = 0);

  // The cluster has new members. Returns the window of last_man_standing in milliseconds, if one
  // begins now. The caller then calls EndWindow.
  std::optional<uint32_t> BeginRing(const ClusterView& cluster);
  // The members exchange their votes. A new member without a report has just started.
  void ExchangeVotes(const ClusterView& cluster, const Reports& reports = {});
  void EndRing();
  void EndWindow();
  // The keys have changed: on all nodes in a reload, or else only on this one.
  void Reconfigure(const KeyReader& keys, const ClusterView& listed, bool is_reload);
  void SetDeviceFlags(unsigned flags);  // VOTEQUORUM_INFO_QDEVICE_*
  // Requests of clients.
  [[nodiscard]] cs_error_t SetExpected(uint32_t expected);
  [[nodiscard]] cs_error_t SetVotes(uint32_t id, uint32_t votes);
  void CancelWaitForAll();

  // The state of another member of the current ring.
  [[nodiscard]] Votequorum AsSeenBy(uint32_t id) const;
  // Continues from a report of this node, whatever the rings so far have given.
  void Assume(const Report& own);
  [[nodiscard]] Report report() const { return {Find(local_id_)->votes, expected(), is_quorate_}; }
  [[nodiscard]] const NodeIds& members() const { return members_; }
  // False if the options conflict with the configured quorum device.
  [[nodiscard]] bool device_can_operate() const { return device_can_operate_; }
  [[nodiscard]] bool is_quorate() const { return is_quorate_; }
  [[nodiscard]] bool is_synchronising() const { return is_synchronising_; }
  [[nodiscard]] uint32_t expected() const { return Find(local_id_)->expected; }
  [[nodiscard]] uint32_t tracked_votes() const { return tracked_votes_; }
  // All that have ever been members, in the order of corosync's list.
  [[nodiscard]] const std::vector<Node>& nodes() const { return nodes_; }
  // The answer of votequorum_getinfo, without the name of the device.
  [[nodiscard]] std::optional<votequorum_info> Info(uint32_t id) const;
  // The keys below `runtime.votequorum.`.
  [[nodiscard]] KeyValues Keys() const;

  // These are called when corosync notifies its clients. EndRing calls neither for the quorum.
  std::function<void()> on_quorum_change = [] {};
  std::function<void()> on_expected_votes = [] {};

 private:
  // The numbers are those of `runtime.votequorum.atb_type`.
  enum class TieBreaker : uint8_t { kNone, kLowest, kHighest, kList };

  [[nodiscard]] const Node* Find(uint32_t id) const;
  Node& FindOrAdd(uint32_t id);
  Node& local() { return FindOrAdd(local_id_); }
  [[nodiscard]] bool WaitsForAll() const { return wait_for_all_.value_or(is_two_node_given_); }
  [[nodiscard]] uint32_t VotesOfMembers() const;
  [[nodiscard]] uint32_t TotalVotes() const;
  [[nodiscard]] uint32_t QuorumFor(uint32_t expected, uint32_t least = 0) const;
  [[nodiscard]] uint32_t HighestExpected() const;
  [[nodiscard]] bool HasMember(uint32_t id) const;
  [[nodiscard]] bool WinsTie() const;
  void ReadTieBreaker(const KeyReader& keys);
  void ReadConfiguration(const KeyReader& keys, const ClusterView& listed);
  void ReceiveNodeInfo(const Node& sent, bool is_sender_quorate);
  void ReceiveExpectedVotes(uint32_t expected);
  void SetExpectedOfMembers(uint32_t expected);
  void Recalculate(bool may_decrease, bool by_current_nodes = false);
  void DecideQuorum(uint32_t total);

  uint32_t local_id_;
  // Only a start reads these options.
  const std::optional<bool> wait_for_all_;
  const bool allows_downscale_;
  const bool tracks_votes_;
  const uint32_t window_ms_;
  bool is_last_man_standing_;
  std::optional<TieBreaker> given_tie_breaker_;
  NodeIds tie_breakers_;

  TieBreaker tie_breaker_ = TieBreaker::kNone;
  bool is_two_node_given_ = false;
  bool is_two_node_ = false;
  bool has_had_device_ = false;
  bool device_can_operate_ = true;
  uint32_t device_votes_ = 0;
  unsigned device_flags_ = 0;
  uint32_t barrier_ = 0;
  uint32_t tracked_votes_;

  std::vector<Node> nodes_;
  NodeIds members_;
  NodeIds previous_members_;
  uint32_t quorum_ = 0;
  bool is_quorate_ = false;
  bool is_synchronising_ = false;
  std::optional<bool> is_waiting_for_all_;
  std::optional<uint32_t> lowest_id_;  // of the last quorate members
  std::optional<uint32_t> highest_id_;
};

}  // namespace cmapsim::model
