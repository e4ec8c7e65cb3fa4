#include "sim/service/model/votequorum.h"

#include <algorithm>
#include <cstdlib>
#include <string>
#include <utility>

namespace cmapsim::model {
namespace {

std::optional<bool> FlagOfKey(const KeyReader& keys, std::string_view key) {
  const auto number = keys.NumberOfType(key, ValueType::kUInt8);
  return number ? std::optional(*number != 0) : std::nullopt;
}

}  // namespace

Votequorum::Votequorum(const KeyReader& keys, const ClusterView& listed, uint32_t tracked_votes)
    : local_id_(listed.local_id),
      wait_for_all_(FlagOfKey(keys, "quorum.wait_for_all")),
      allows_downscale_(FlagOfKey(keys, "quorum.allow_downscale") == true),
      tracks_votes_(allows_downscale_ || FlagOfKey(keys, "quorum.expected_votes_tracking") == true),
      window_ms_(keys.NumberOfType("quorum.last_man_standing_window", ValueType::kUInt32)
                     .value_or(10'000)),
      is_last_man_standing_(FlagOfKey(keys, "quorum.last_man_standing") == true),
      tracked_votes_(tracked_votes) {
  ReadTieBreaker(keys);
  ReadConfiguration(keys, listed);
  if (WaitsForAll()) is_waiting_for_all_ = true;
  members_ = {local_id_};
  ReceiveNodeInfo(Node(local()), /*is_sender_quorate=*/false);
}

// parse_atb_string
void Votequorum::ReadTieBreaker(const KeyReader& keys) {
  if (FlagOfKey(keys, "quorum.auto_tie_breaker") != true) return;
  const std::string text = keys.Text("quorum.auto_tie_breaker_node");
  char* rest = nullptr;
  for (const char* at = text.c_str(); const long id = std::strtol(at, &rest, 10); at = rest)
    tie_breakers_.push_back(static_cast<uint32_t>(id));
  given_tie_breaker_ = text.empty() || text == "lowest" ? TieBreaker::kLowest
                       : text == "highest"              ? TieBreaker::kHighest
                       : tie_breakers_.empty()          ? TieBreaker::kNone
                                                        : TieBreaker::kList;
}

// votequorum_readconfig
void Votequorum::ReadConfiguration(const KeyReader& keys, const ClusterView& listed) {
  uint32_t of_nodelist = 0;
  for (const ListedNode& node : listed.nodes) of_nodelist += node.votes;
  uint32_t given = keys.NumberOfType("quorum.expected_votes", ValueType::kUInt32).value_or(0);
  is_two_node_given_ = FlagOfKey(keys, "quorum.two_node") == true;
  tie_breaker_ = given_tie_breaker_.value_or(TieBreaker::kNone);
  is_two_node_ = is_two_node_given_ && tie_breaker_ == TieBreaker::kNone;
  if (of_nodelist % 2 != 0 && !WaitsForAll()) tie_breaker_ = TieBreaker::kNone;

  const bool has_device = !keys.Text("quorum.device.model").empty();
  has_had_device_ = has_had_device_ || has_device;
  if (has_device && (device_flags_ & VOTEQUORUM_INFO_QDEVICE_REGISTERED) != 0)
    is_two_node_ = is_two_node_given_ = false;
  if (has_device) {
    device_can_operate_ = !is_two_node_given_ && !is_last_man_standing_ && !allows_downscale_ &&
                          tie_breaker_ == TieBreaker::kNone;
  }
  if (!has_device) {
    device_votes_ = 0;
  } else if (const auto votes = keys.NumberOfType("quorum.device.votes", ValueType::kUInt32)) {
    device_votes_ = *votes;
  } else if (given == 0 && of_nodelist == listed.nodes.size()) {
    device_votes_ = of_nodelist - 1;
    of_nodelist += device_votes_;
  }

  if (tracks_votes_) given = tracked_votes_;
  if (const ListedNode* const own = listed.Find(local_id_)) local().votes = own->votes;
  barrier_ = local().expected = given > 0 ? given : of_nodelist;
  if (!WaitsForAll() && is_waiting_for_all_) is_waiting_for_all_ = false;
}

const Votequorum::Node* Votequorum::Find(uint32_t id) const {
  const auto at = std::ranges::find(nodes_, id, &Node::id);
  return at == nodes_.end() ? nullptr : &*at;
}

// node_add_ordered puts a node with the highest id before the last one, and not behind it.
Votequorum::Node& Votequorum::FindOrAdd(uint32_t id) {
  auto at = std::ranges::find(nodes_, id, &Node::id);
  if (at != nodes_.end()) return *at;
  at = std::ranges::find_if(nodes_, [id](const Node& node) { return id < node.id; });
  if (at == nodes_.end() && !nodes_.empty()) --at;
  return *nodes_.insert(at, {.id = id});
}

uint32_t Votequorum::VotesOfMembers() const {
  uint32_t total = 0;
  for (const Node& node : nodes_) total += node.is_member ? node.votes : 0;
  return total;
}

uint32_t Votequorum::TotalVotes() const {
  const bool device_votes = (device_flags_ & VOTEQUORUM_INFO_QDEVICE_CAST_VOTE) != 0;
  return VotesOfMembers() + (device_votes ? device_votes_ : 0);
}

// calculate_quorum
uint32_t Votequorum::QuorumFor(uint32_t expected, uint32_t least) const {
  const bool device_votes = (device_flags_ & VOTEQUORUM_INFO_QDEVICE_CAST_VOTE) != 0;
  const auto voters = std::ranges::count(nodes_, true, &Node::is_member) + (device_votes ? 1 : 0);
  if (is_two_node_ && voters <= 2) return 1;
  return std::max(std::max(expected, TotalVotes()) / 2 + 1, least);
}

uint32_t Votequorum::HighestExpected() const {
  uint32_t highest = 0;
  for (const Node& node : nodes_) highest = std::max(highest, node.is_member ? node.expected : 0);
  return highest;
}

bool Votequorum::HasMember(uint32_t id) const {
  const Node* const node = Find(id);
  return node != nullptr && node->is_member;
}

// votequorum_sync_init
std::optional<uint32_t> Votequorum::BeginRing(const ClusterView& cluster) {
  is_synchronising_ = true;
  previous_members_ = std::exchange(members_, cluster.members);
  bool has_lost_node = false;
  for (Node& node : nodes_) {
    if (!cluster.IsMember(node.id)) has_lost_node |= std::exchange(node.is_member, false);
  }
  const bool may_win_tie =
      tie_breaker_ != TieBreaker::kNone && lowest_id_ && HasMember(*lowest_id_);
  const bool begins_window =
      (members_.size() >= quorum_ && has_lost_node) || (members_.size() <= quorum_ && may_win_tie);
  return is_last_man_standing_ && begins_window ? std::optional(window_ms_) : std::nullopt;
}

// votequorum_sync_process, on all members.
void Votequorum::ExchangeVotes(const ClusterView& cluster, const Reports& reports) {
  const bool was_quorate = is_quorate_;
  const uint32_t expected_before = expected();
  const bool has_quorate_side = was_quorate || std::ranges::any_of(reports, [](const auto& each) {
                                  return each.second.is_quorate;
                                });
  for (const uint32_t id : members_) {
    const Node* const known = Find(id);
    if (id == local_id_) {
      ReceiveNodeInfo(Node(*known), /*is_sender_quorate=*/false);
    } else if (const auto sent = reports.find(id); sent != reports.end()) {
      ReceiveNodeInfo({id, sent->second.votes, sent->second.expected}, sent->second.is_quorate);
      FindOrAdd(id).own_expected = has_quorate_side ? 0 : sent->second.expected;
    } else if (known != nullptr && known->is_member) {
      const uint32_t own_expected = known->own_expected;
      ReceiveNodeInfo({id, known->votes, std::max(own_expected, expected_before)}, was_quorate);
      FindOrAdd(id).own_expected = own_expected;
    } else {
      ReceiveNodeInfo({id, cluster.Find(id)->votes, expected_before}, /*is_sender_quorate=*/false);
    }
  }
}

// votequorum_sync_activate
void Votequorum::EndRing() {
  Recalculate(/*may_decrease=*/false);
  is_synchronising_ = false;
}

// votequorum_last_man_standing_timer_fn
void Votequorum::EndWindow() {
  if (is_last_man_standing_ && is_quorate_)
    Recalculate(/*may_decrease=*/true, /*by_current_nodes=*/true);
}

// votequorum_refresh_config, on each node whose keys have changed.
void Votequorum::Reconfigure(const KeyReader& keys, const ClusterView& listed, bool is_reload) {
  const Node before = local();
  const bool was_quorate = is_quorate_;
  ReadConfiguration(keys, listed);
  const Node after = local();
  const auto receive = [&](const Node& old, uint32_t votes) {
    ReceiveNodeInfo({old.id, votes, after.expected}, was_quorate);
    if (votes != old.votes) Recalculate(/*may_decrease=*/true);
    if (after.expected != before.expected) ReceiveExpectedVotes(after.expected);
  };
  receive(before, after.votes);
  for (const uint32_t id : members_) {
    const ListedNode* const node = listed.Find(id);
    if (is_reload && id != local_id_ && node != nullptr) receive(Node(*Find(id)), node->votes);
  }
}

void Votequorum::SetDeviceFlags(unsigned flags) {
  if (std::exchange(device_flags_, flags) != flags) Recalculate(/*may_decrease=*/false);
}

// message_handler_req_lib_votequorum_setexpected
cs_error_t Votequorum::SetExpected(uint32_t expected) {
  if (expected < TotalVotes() || (is_quorate_ && QuorumFor(expected) > TotalVotes()))
    return CS_ERR_INVALID_PARAM;
  ReceiveExpectedVotes(expected);
  return CS_OK;
}

// message_handler_req_lib_votequorum_setvotes
cs_error_t Votequorum::SetVotes(uint32_t id, uint32_t votes) {
  const bool is_of_device = id == VOTEQUORUM_QDEVICE_NODEID;
  if (!is_of_device && Find(id) == nullptr) return CS_ERR_NAME_NOT_FOUND;
  uint32_t& held = is_of_device ? device_votes_ : FindOrAdd(id).votes;
  const uint32_t before = std::exchange(held, votes);
  const uint32_t quorum = QuorumFor(HighestExpected());
  if (quorum < TotalVotes() / 2 || quorum > TotalVotes()) {
    held = before;
    return CS_ERR_INVALID_PARAM;
  }
  Recalculate(/*may_decrease=*/true);
  return CS_OK;
}

void Votequorum::CancelWaitForAll() {
  is_waiting_for_all_ = false;
  Recalculate(/*may_decrease=*/false);
}

Votequorum Votequorum::AsSeenBy(uint32_t id) const {
  Votequorum other = *this;
  other.local_id_ = id;
  other.device_flags_ = 0;
  other.on_quorum_change = other.on_expected_votes = [] {};
  return other;
}

void Votequorum::Assume(const Report& own) {
  SetExpectedOfMembers(own.expected);
  local().votes = own.votes;
  quorum_ = QuorumFor(own.expected);
  is_quorate_ = own.is_quorate;
  if (WaitsForAll()) is_waiting_for_all_ = !is_quorate_;
}

// message_handler_req_exec_votequorum_nodeinfo
void Votequorum::ReceiveNodeInfo(const Node& sent, bool is_sender_quorate) {
  const bool adopts = !is_quorate_ && is_sender_quorate;
  if (adopts) local().expected = sent.expected;
  const uint32_t its_expected = is_sender_quorate || tracks_votes_ ? sent.expected : expected();
  FindOrAdd(sent.id) = {sent.id, sent.votes, its_expected};
  if (sent.votes > 1) is_last_man_standing_ = false;
  Recalculate(/*may_decrease=*/adopts);
  if (WaitsForAll() && is_sender_quorate) is_waiting_for_all_ = false;
}

// message_handler_req_exec_votequorum_reconfigure
void Votequorum::ReceiveExpectedVotes(uint32_t expected) {
  SetExpectedOfMembers(expected);
  on_expected_votes();
  barrier_ = expected;
  if (tracks_votes_) local().expected = std::max(local().expected, tracked_votes_);
  Recalculate(/*may_decrease=*/true);
}

void Votequorum::SetExpectedOfMembers(uint32_t expected) {
  for (Node& node : nodes_) {
    if (node.is_member && expected > 0) node = {node.id, node.votes, expected};
  }
}

// recalculate_quorum
void Votequorum::Recalculate(bool may_decrease, bool by_current_nodes) {
  const auto count = static_cast<uint32_t>(std::ranges::count(nodes_, true, &Node::is_member));
  const uint32_t of_members = VotesOfMembers();
  if (of_members + device_votes_ > expected()) {
    local().expected = of_members + device_votes_;
    on_expected_votes();
  }
  if (tracks_votes_) tracked_votes_ = std::max(tracked_votes_, expected());

  const uint32_t voters = count + (device_votes_ > 0 ? 1 : 0);
  const uint32_t highest = !by_current_nodes   ? HighestExpected()
                           : allows_downscale_ ? std::max(barrier_, voters)
                                               : voters;
  quorum_ = QuorumFor(highest, may_decrease ? 0 : quorum_);
  if (by_current_nodes) SetExpectedOfMembers(voters);
  DecideQuorum(TotalVotes());
}

// are_we_quorate
void Votequorum::DecideQuorum(uint32_t total) {
  if (WaitsForAll() && is_waiting_for_all_ == true && total != expected()) return;
  bool is_quorate = total >= quorum_;
  if (is_quorate) {
    lowest_id_ = highest_id_ = local_id_;
    for (const Node& node : nodes_) {
      if (!node.is_member) continue;
      lowest_id_ = std::min(*lowest_id_, node.id);
      highest_id_ = std::max(*highest_id_, node.id);
    }
  }
  const bool is_tie = total == expected() / 2 &&
                      std::ssize(previous_members_) - std::ssize(members_) < int64_t{quorum_};
  constexpr unsigned kIsMaster =
      VOTEQUORUM_INFO_QDEVICE_MASTER_WINS | VOTEQUORUM_INFO_QDEVICE_CAST_VOTE;
  is_quorate = is_quorate || (is_tie && WinsTie()) || (device_flags_ & kIsMaster) == kIsMaster;
  if (WaitsForAll()) is_waiting_for_all_ = !is_quorate;
  if (std::exchange(is_quorate_, is_quorate) != is_quorate && !is_synchronising_)
    on_quorum_change();
}

// check_auto_tie_breaker
bool Votequorum::WinsTie() const {
  if (tie_breaker_ == TieBreaker::kLowest) return lowest_id_ && HasMember(*lowest_id_);
  if (tie_breaker_ == TieBreaker::kHighest) return highest_id_ && HasMember(*highest_id_);
  if (tie_breaker_ == TieBreaker::kNone) return false;
  for (const uint32_t id : tie_breakers_) {
    if (std::ranges::count(members_, id) > 0) return true;
    if (std::ranges::count(previous_members_, id) > 0) return false;
  }
  return false;
}

std::optional<votequorum_info> Votequorum::Info(uint32_t id) const {
  const Node* const node = Find(id == VOTEQUORUM_QDEVICE_NODEID ? local_id_ : id);
  if (node == nullptr) return std::nullopt;
  votequorum_info info = {};
  info.flags = node->id == local_id_ ? device_flags_ : 0;
  const bool device_votes = (info.flags & VOTEQUORUM_INFO_QDEVICE_CAST_VOTE) != 0;
  info.node_id = node->id;
  info.node_state = node->is_member ? VOTEQUORUM_NODESTATE_MEMBER : VOTEQUORUM_NODESTATE_DEAD;
  info.node_votes = node->votes;
  info.node_expected_votes = node->expected;
  info.highest_expected = HighestExpected();
  info.total_votes = VotesOfMembers() + (device_votes ? device_votes_ : 0);
  info.quorum = quorum_;
  info.qdevice_votes = device_votes_;
  if (is_two_node_) info.flags |= VOTEQUORUM_INFO_TWONODE;
  if (is_quorate_) info.flags |= VOTEQUORUM_INFO_QUORATE;
  if (WaitsForAll()) info.flags |= VOTEQUORUM_INFO_WAIT_FOR_ALL;
  if (is_last_man_standing_) info.flags |= VOTEQUORUM_INFO_LAST_MAN_STANDING;
  if (tie_breaker_ != TieBreaker::kNone) info.flags |= VOTEQUORUM_INFO_AUTO_TIE_BREAKER;
  if (allows_downscale_) info.flags |= VOTEQUORUM_INFO_ALLOW_DOWNSCALE;
  return info;
}

KeyValues Votequorum::Keys() const {
  KeyValues keys;
  const auto add = [&keys](const char* name, ValueType type, uint32_t number) {
    keys.emplace(std::string("runtime.votequorum.") + name, Value::Integer(type, number));
  };
  add("this_node_id", ValueType::kUInt32, local_id_);
  add("ev_barrier", ValueType::kUInt32, barrier_);
  add("two_node", ValueType::kUInt8, is_two_node_ ? 1 : 0);
  if (lowest_id_) add("lowest_node_id", ValueType::kUInt32, *lowest_id_);
  if (highest_id_) add("highest_node_id", ValueType::kUInt32, *highest_id_);
  if (is_waiting_for_all_)
    add("wait_for_all_status", ValueType::kUInt8, *is_waiting_for_all_ ? 1 : 0);
  if (given_tie_breaker_) add("atb_type", ValueType::kUInt32, static_cast<uint32_t>(tie_breaker_));
  if (has_had_device_) add("qdevice_can_operate", ValueType::kUInt8, device_can_operate_ ? 1 : 0);
  return keys;
}

}  // namespace cmapsim::model
