// The CPG service: groups, their local processes, and their peers, which are the processes of other
// nodes. It follows exec/cpg.c, except that a connection gets no messages after it has left.
#pragma once

#include <corosync/cpg.h>

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/service/model/membership.h"

namespace cmapsim::model {

struct Group {
  // It may be unset until a local process joins. The first new group then takes this one's place.
  std::optional<cpg_name> name;
  Processes peers;
  // These run on nodes that are no members. They join again with their node.
  Processes unreachable;
};

[[nodiscard]] inline std::string_view TextOf(const cpg_name& name) {
  return {name.value, name.length};
}
[[nodiscard]] cpg_name GroupNamed(std::string_view text);

class Groups {
 public:
  Groups(const Membership& membership, Environment& environment)
      : membership_(membership), environment_(environment) {}

  void Connect(ConnectionId id) { connections_[id]; }
  // This is also cpg_finalize. An unknown id is ignored.
  void Disconnect(ConnectionId id);
  void DisconnectAll() { connections_.clear(); }

  // Requests. A group's name must not be too long.
  cs_error_t Join(ConnectionId id, const cpg_name& group, uint32_t pid, bool wants_first_ring);
  cs_error_t Leave(ConnectionId id, const cpg_name& group);
  // The message arrives one rotation of the token after `sending_ns`.
  cs_error_t Multicast(ConnectionId id, std::string bytes, Fragment fragment = {},
                       Nanos sending_ns = 0);
  [[nodiscard]] Processes MembersForQuery(const cpg_name& group);
  // `group` is null for all groups. Returns the iteration's number, from 1.
  [[nodiscard]] uint64_t BeginIteration(ConnectionId id, const cpg_name* group, bool names_only);
  cs_error_t AdvanceIteration(ConnectionId id, uint64_t number, cpg_iteration_description_t& out);
  cs_error_t EndIteration(ConnectionId id, uint64_t number);
  // Call this if a client gets its events before they are due.
  void CompleteJoin(ConnectionId id);

  // In the order in which they were first joined.
  [[nodiscard]] std::deque<Group>& all() { return groups_; }
  [[nodiscard]] Group& FindOrAdd(const cpg_name& name);
  // Returns false if the group is full.
  bool AddPeer(Group& group, uint32_t node, uint32_t pid);
  void RemovePeer(Group& group, uint32_t node, uint32_t pid, cpg_reason_t reason);
  void DeliverFromPeer(const Group& group, uint32_t node, uint32_t pid, std::string bytes);
  // The node's peers do not return. If it is a member, call this before the ring in which it
  // leaves.
  void EndProcessesOfNode(uint32_t id);
  // Moves the peers of the nodes that have left or joined, and announces that and the ring.
  void Synchronise(const RingChange& change);

 private:
  struct Connection {
    // corosync keeps the name after a leave, and so refuses to join that group again.
    std::optional<cpg_name> group;
    uint32_t pid = 0;
    bool has_left = false;
    bool is_member = false;  // it stays one if its leave has named another group
    bool has_first_ring = false;
    int64_t join_number = 0;
    Nanos join_done_ns = 0;  // until then its join has not come back
    // A fragmented message fails if the group changes meanwhile.
    bool has_changed_since_first_fragment = false;
    // What each iteration has yet to give, from the last to the first.
    std::map<uint64_t, std::vector<cpg_iteration_description_t>> iterations;
    uint64_t iterations_begun = 0;

    [[nodiscard]] bool IsIn(const cpg_name& name) const {
      return is_member && TextOf(*group) == TextOf(name);
    }
  };

  [[nodiscard]] const Group* Find(const cpg_name& name) const;
  [[nodiscard]] cpg_address AddressOf(const Connection& connection, cpg_reason_t reason) const;
  [[nodiscard]] Processes MembersOf(const cpg_name& name) const;
  [[nodiscard]] bool IsVisibleToQuery(Connection& connection);
  void Announce(const cpg_name& group, const Processes& left, const Processes& joined,
                Nanos delay_ns = 0, std::optional<ConnectionId> leaver = {});
  void Deliver(const GroupMessage& message, Nanos delay_ns);

  const Membership& membership_;
  Environment& environment_;
  std::map<ConnectionId, Connection> connections_;
  std::deque<Group> groups_;
  NodeIds restarted_;
  int64_t joins_ = 0;
};

}  // namespace cmapsim::model
