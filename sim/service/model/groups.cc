#include "sim/service/model/groups.h"

#include <algorithm>
#include <functional>
#include <memory>
#include <tuple>
#include <utility>

namespace cmapsim::model {
namespace {

// A join, a leave or a message comes back after a rotation of the token.
constexpr Nanos kRotation = 100 * kMicrosecond;

// corosync keeps all processes in this order.
constexpr auto kByNodeAndPid = [](const auto& each) { return std::pair(each.nodeid, each.pid); };

// Moves the processes that `moves` selects to the other list, and returns them with that reason.
Processes MoveProcesses(Processes& from, Processes& to, cpg_reason_t reason, const auto& moves) {
  Processes moved;
  for (const cpg_address& each : from) {
    if (moves(each.nodeid)) moved.push_back({each.nodeid, each.pid, reason});
  }
  std::erase_if(from, [&moves](const cpg_address& each) { return moves(each.nodeid); });
  std::ranges::sort(moved, {}, kByNodeAndPid);
  to.insert(to.end(), moved.begin(), moved.end());
  return moved;
}

// corosync reverses the join lists, which arrive in the order of the token. Any node can be the
// first to send. Here it is the last member, as in the comparisons of cc_peers_test.sh.
Processes InOrderOfJoinLists(Processes joined, uint32_t last_member) {
  std::ranges::sort(joined, std::greater(), [last_member](const cpg_address& each) {
    return std::tuple(each.nodeid != last_member, each.nodeid, each.pid);
  });
  return joined;
}

}  // namespace

cpg_name GroupNamed(std::string_view text) {
  cpg_name name = {};
  name.length = static_cast<uint32_t>(text.copy(name.value, sizeof name.value));
  return name;
}

const Group* Groups::Find(const cpg_name& name) const {
  const auto at = std::ranges::find_if(groups_, [&name](const Group& each) {
    return each.name && TextOf(*each.name) == TextOf(name);
  });
  return at == groups_.end() ? nullptr : &*at;
}

Group& Groups::FindOrAdd(const cpg_name& name) {
  if (const Group* const known = Find(name)) return *const_cast<Group*>(known);
  const auto unnamed = std::ranges::find_if(groups_, [](const Group& each) { return !each.name; });
  Group& group = unnamed == groups_.end() ? groups_.emplace_back() : *unnamed;
  group.name = name;
  return group;
}

cpg_address Groups::AddressOf(const Connection& connection, cpg_reason_t reason) const {
  return {membership_.cluster().local_id, connection.pid, reason};
}

Processes Groups::MembersOf(const cpg_name& name) const {
  const Group* const group = Find(name);
  Processes members = group == nullptr ? Processes() : group->peers;
  for (const auto& [id, connection] : connections_) {
    if (connection.IsIn(name)) members.push_back(AddressOf(connection, CPG_REASON_UNDEFINED));
  }
  std::ranges::sort(members, {}, kByNodeAndPid);
  for (cpg_address& member : members) member.reason = CPG_REASON_UNDEFINED;
  return members;
}

void Groups::Announce(const cpg_name& group, const Processes& left, const Processes& joined,
                      Nanos delay_ns, std::optional<ConnectionId> leaver) {
  if (left.empty() && joined.empty()) return;
  for (auto& [id, connection] : connections_) {
    if (!connection.IsIn(group) && id != leaver) continue;
    connection.has_changed_since_first_fragment = true;
    membership_.Send(id, GroupChange{group, MembersOf(group), left, joined}, delay_ns);
  }
}

void Groups::Deliver(const GroupMessage& message, Nanos delay_ns) {
  for (const auto& [id, connection] : connections_) {
    if (connection.IsIn(message.group)) membership_.Send(id, message, delay_ns);
  }
}

// Requests ----------------------------------------------------------------------------------------

void Groups::Disconnect(ConnectionId id) {
  const auto gone = connections_.extract(id);
  if (!gone || !gone.mapped().is_member) return;
  Announce(*gone.mapped().group, {AddressOf(gone.mapped(), CPG_REASON_PROCDOWN)}, {}, kRotation);
}

// After a leave, corosync answers a join of another group with CS_ERR_BUSY, and libcpg repeats it
// for ever. That is not the program's defect, so it succeeds here.
cs_error_t Groups::Join(ConnectionId id, const cpg_name& group, uint32_t pid,
                        bool wants_first_ring) {
  Connection& connection = connections_.at(id);
  const bool is_in_group = std::ranges::any_of(connections_, [&](const auto& each) {
    return each.second.pid == pid && each.second.group &&
           TextOf(*each.second.group) == TextOf(group);
  });
  if (is_in_group || (connection.group && !connection.has_left)) return CS_ERR_EXIST;
  // libcpg's reply to cpg_membership_get has no room for more.
  if (MembersOf(group).size() >= CPG_MEMBERS_MAX) return CS_ERR_NO_SPACE;
  connection.group = group;
  connection.pid = pid;
  connection.has_left = false;
  connection.is_member = true;
  connection.join_number = ++joins_;
  connection.join_done_ns = environment_.Now() + kRotation;
  static_cast<void>(FindOrAdd(group));
  Announce(group, {}, {AddressOf(connection, CPG_REASON_JOIN)}, kRotation);
  if (wants_first_ring && !std::exchange(connection.has_first_ring, true))
    membership_.Send(id, RingOfGroups{membership_.ring()});
  return CS_OK;
}

cs_error_t Groups::Leave(ConnectionId id, const cpg_name& group) {
  Connection& connection = connections_.at(id);
  if (!connection.group || std::exchange(connection.has_left, true)) return CS_ERR_NOT_EXIST;
  if (!connection.IsIn(group)) return CS_OK;
  connection.is_member = false;
  Announce(group, {AddressOf(connection, CPG_REASON_LEAVE)}, {}, kRotation, id);
  return CS_OK;
}

cs_error_t Groups::Multicast(ConnectionId id, std::string bytes, Fragment fragment,
                             Nanos sending_ns) {
  Connection& connection = connections_.at(id);
  // The connection's own join is such a change, if it has yet to come back.
  if (fragment.position == Fragment::kFirst)
    connection.has_changed_since_first_fragment = !IsVisibleToQuery(connection);
  if (fragment.position != Fragment::kWhole && connection.has_changed_since_first_fragment)
    return CS_ERR_INTERRUPT;
  if (!connection.group || connection.has_left) return CS_ERR_NOT_EXIST;
  const GroupMessage message = {*connection.group, membership_.cluster().local_id, connection.pid,
                                std::make_shared<const std::string>(std::move(bytes)), fragment};
  environment_.OnMulticast(message);
  Deliver(message, sending_ns + kRotation);
  return CS_OK;
}

// A request takes time too, so only the first query can come before the join.
bool Groups::IsVisibleToQuery(Connection& connection) {
  return std::exchange(connection.join_done_ns, 0) <= environment_.Now();
}

void Groups::CompleteJoin(ConnectionId id) {
  if (const auto at = connections_.find(id); at != connections_.end()) at->second.join_done_ns = 0;
}

Processes Groups::MembersForQuery(const cpg_name& group) {
  Processes members = MembersOf(group);
  for (auto& [id, connection] : connections_) {
    if (!connection.IsIn(group) || IsVisibleToQuery(connection)) continue;
    const auto hidden = kByNodeAndPid(AddressOf(connection, CPG_REASON_UNDEFINED));
    std::erase_if(members, [&](const cpg_address& each) { return kByNodeAndPid(each) == hidden; });
  }
  return members;
}

uint64_t Groups::BeginIteration(ConnectionId id, const cpg_name* group, bool names_only) {
  const auto is_wanted = [group](const cpg_name& name) {
    return group == nullptr || TextOf(name) == TextOf(*group);
  };
  std::map<int64_t, cpg_iteration_description_t> by_join;
  for (auto& [each, local] : connections_) {
    if (local.is_member && is_wanted(*local.group) && IsVisibleToQuery(local))
      by_join[local.join_number] = {*local.group, membership_.cluster().local_id, local.pid};
  }
  std::vector<cpg_iteration_description_t> all;
  all.reserve(by_join.size());
  for (const auto& [number, local] : by_join) all.push_back(local);
  for (const Group& each : groups_) {
    if (!each.name || !is_wanted(*each.name)) continue;
    for (const cpg_address& peer : each.peers) all.push_back({*each.name, peer.nodeid, peer.pid});
  }
  std::ranges::stable_sort(all, {}, kByNodeAndPid);
  // corosync puts a new group first, and a further process right behind the first of its group.
  Connection& connection = connections_.at(id);
  auto& rest = connection.iterations[++connection.iterations_begun];
  for (const cpg_iteration_description_t& one : all) {
    const auto first = std::find_if(rest.rbegin(), rest.rend(), [&one](const auto& other) {
      return TextOf(one.group) == TextOf(other.group);
    });
    if (first == rest.rend()) {
      rest.push_back(names_only ? cpg_iteration_description_t{one.group, 0, 0} : one);
    } else if (!names_only) {
      rest.insert(first.base() - 1, one);
    }
  }
  return connection.iterations_begun;
}

cs_error_t Groups::AdvanceIteration(ConnectionId id, uint64_t number,
                                    cpg_iteration_description_t& out) {
  if (!connections_.at(id).iterations.contains(number)) return CS_ERR_LIBRARY;
  auto& rest = connections_.at(id).iterations.at(number);
  if (rest.empty()) return CS_ERR_NO_SECTIONS;
  out = rest.back();
  rest.pop_back();
  return CS_OK;
}

cs_error_t Groups::EndIteration(ConnectionId id, uint64_t number) {
  return connections_.at(id).iterations.erase(number) > 0 ? CS_OK : CS_ERR_LIBRARY;
}

// Peers -------------------------------------------------------------------------------------------

bool Groups::AddPeer(Group& group, uint32_t node, uint32_t pid) {
  const auto locals = std::ranges::count_if(connections_, [&group](const auto& each) {
    return group.name && each.second.IsIn(*group.name);
  });
  // Keep room for at least one local process.
  const size_t others = group.peers.size() + group.unreachable.size();
  if (others + static_cast<size_t>(std::max<int64_t>(locals, 1)) >= CPG_MEMBERS_MAX) return false;
  const cpg_address peer = {node, pid, CPG_REASON_JOIN};
  const bool is_reachable = membership_.cluster().IsMember(node);
  (is_reachable ? group.peers : group.unreachable).push_back(peer);
  if (is_reachable && group.name) Announce(*group.name, {}, {peer});
  return true;
}

void Groups::RemovePeer(Group& group, uint32_t node, uint32_t pid, cpg_reason_t reason) {
  const auto is_it = [=](const cpg_address& each) {
    return each.nodeid == node && each.pid == pid;
  };
  std::erase_if(group.unreachable, is_it);
  if (std::erase_if(group.peers, is_it) > 0 && group.name)
    Announce(*group.name, {{node, pid, reason}}, {});
}

void Groups::DeliverFromPeer(const Group& group, uint32_t node, uint32_t pid, std::string bytes) {
  if (group.name && membership_.cluster().IsMember(node))
    Deliver({*group.name, node, pid, std::make_shared<const std::string>(std::move(bytes))}, 0);
}

void Groups::EndProcessesOfNode(uint32_t id) {
  if (membership_.cluster().IsMember(id)) return restarted_.push_back(id);
  for (Group& group : groups_)
    std::erase_if(group.unreachable, [id](const cpg_address& each) { return each.nodeid == id; });
}

// cpg_sync_activate: first all that have left, then all that have joined, and then the ring.
void Groups::Synchronise(const RingChange& change) {
  const ClusterView& cluster = membership_.cluster();
  const auto is_member = [&](uint32_t id) { return cluster.IsMember(id); };
  const auto has_left = [&](uint32_t id) {
    return !is_member(id) || std::ranges::count(change.left, id) > 0;
  };
  for (Group& group : groups_) {
    const Processes left =
        MoveProcesses(group.peers, group.unreachable, CPG_REASON_NODEDOWN, has_left);
    if (group.name) Announce(*group.name, left, {});
    std::erase_if(group.unreachable, [this](const cpg_address& each) {
      return std::ranges::count(restarted_, each.nodeid) > 0;
    });
  }
  restarted_.clear();
  for (Group& group : groups_) {
    Processes joined = MoveProcesses(group.unreachable, group.peers, CPG_REASON_NODEUP, is_member);
    if (group.name)
      Announce(*group.name, {}, InOrderOfJoinLists(std::move(joined), cluster.members.back()));
  }
  for (const auto& [id, connection] : connections_)
    membership_.Send(id, RingOfGroups{membership_.ring()});
}

}  // namespace cmapsim::model
