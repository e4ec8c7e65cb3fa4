#include "sim/service/model/membership.h"

#include <algorithm>
#include <string>
#include <utility>

#include "sim/core/text.h"
#include "sim/service/cmap/rules.h"
#include "sim/service/model/cluster_keys.h"

namespace cmapsim::model {
namespace {

constexpr uint64_t kRingStep = 4;
// Each service needs a rotation of the token to synchronise.
constexpr Nanos kSynchronisationOfService = 100 * kMicrosecond;
constexpr std::string_view kMemberPrefix = "runtime.members.";
constexpr std::string_view kStatusSuffix = ".status";
constexpr std::string_view kCancelWaitForAll = "quorum.cancel_wait_for_all";

// votequorum reads these only when it starts.
constexpr std::string_view kFixedOptions[] = {
    "quorum.allow_downscale",       "quorum.auto_tie_breaker",
    "quorum.auto_tie_breaker_node", "quorum.expected_votes_tracking",
    "quorum.last_man_standing",     "quorum.last_man_standing_window",
    "quorum.wait_for_all"};

}  // namespace

Membership::Membership(cmap::Service& maps, Environment& environment, Observer& observer,
                       StoredState& stored)
    : maps_(maps),
      environment_(environment),
      observer_(observer),
      stored_(stored),
      keys_([&maps](std::string_view key) { return maps.Peek(key); }) {}

std::string Membership::StatusOfNode(uint32_t id) const {
  return keys_.Text(PrefixOfMember(id) + "status");
}

NodeIds Membership::ListedNodesAmong(const std::set<uint32_t>& ids) const {
  NodeIds listed;
  for (const uint32_t id : ids) {
    if (cluster_.Find(id) != nullptr) listed.push_back(id);
  }
  return listed;
}

void Membership::SetMemberStatus(uint32_t id, bool has_joined) {
  environment_.SetMemberStatus(id, has_joined,
                               has_joined ? cluster_.Find(id)->links.begin()->second.address : "");
}

// corosync has no link to a node that its nodelist does not have.
void Membership::EvictUnlistedNodes() {
  for (const ListedNode& node : cluster_.nodes) known_nodes_.insert(node.id);
  for (const uint32_t id : known_nodes_) {
    if (cluster_.Find(id) == nullptr && process_->joined.erase(id) > 0) SetMemberStatus(id, false);
  }
}

// A key that the plan has removed stays away.
void Membership::PublishKeysOfVotequorum() {
  stored_.tracked_votes = votes().tracked_votes();
  KeyValues keys = votes().Keys();
  for (const auto& [key, value] : keys) {
    const auto old = process_->published.find(key);
    if (old != process_->published.end() && old->second == value) continue;
    const auto held = maps_.Peek(key);
    if (!held || (held->type == value.type && held->bytes == value.bytes)) continue;
    maps_.SetByService(kIcmap, key, value.type, value.bytes);
    environment_.OnVotequorumKeySet();
  }
  process_->published = std::move(keys);
}

void Membership::BeginNextService() {
  if (!observer_.HasHadClients()) return;
  process_->synchronised_ns =
      environment_.Now() + TimeUntilSynchronised() + kSynchronisationOfService;
}

void Membership::SetWindowOfLastManStanding(std::optional<uint32_t> window_ms) {
  if (!window_ms) return;
  const Nanos end_ns = process_->window_end_ns = environment_.Now() + *window_ms * kMillisecond;
  environment_.SetTimer(end_ns, [this, end_ns] {
    if (process_->window_end_ns != end_ns) return;
    process_->votes.EndWindow();
    PublishKeysOfVotequorum();
  });
}

// The order is that of the services' numbers, as in corosync's sync.c.
void Membership::FormRing(NodeIds members, const RingChange& change) {
  cluster_.members = std::move(members);
  cluster_.ring = stored_.ring += kRingStep;
  SetWindowOfLastManStanding(process_->votes.BeginRing(cluster_));
  process_->device.AwaitPollForNewRing(keys_);
  BeginNextService();
  observer_.OnRingOfCpg(change);
  BeginNextService();
  observer_.OnRingOfQuorum(change);
  process_->votes.ExchangeVotes(cluster_, environment_.TakeReportsOfJoiners());
  BeginNextService();
}

// votequorum ends a ring's synchronisation once the device has polled with it, or has timed out.
void Membership::EndRingUnlessDeviceIsAwaited() {
  if (!votes().is_synchronising() || device().IsAwaited()) return;
  process_->votes.EndRing();
  observer_.OnQuorum();
}

void Membership::ScheduleUpdate() {
  if (!std::exchange(process_->is_update_due, true))
    environment_.SetTimer(environment_.Now(), [this] { Update(); });
}

void Membership::OnKeyChanged(std::string_view key, const cmap::ValueView* value) {
  if (is_starting_) return;
  if (key.starts_with("nodelist.") || key.starts_with("quorum.")) {
    process_->has_new_keys = true;
    return ScheduleUpdate();
  }
  if (!key.starts_with(kMemberPrefix) || !key.ends_with(kStatusSuffix)) return;
  key.remove_prefix(kMemberPrefix.size());
  const auto id = ParseNumber<uint32_t>(key.substr(0, key.find('.')));
  if (!id || *id == cluster_.local_id || value == nullptr || value->type != ValueType::kString)
    return;
  // Any client can write this key, so other values say nothing about the node.
  const std::string_view status = cmap::BeforeNul(value->bytes);
  if (status == "joined") process_->joined.insert(*id);
  if (status == "left" && process_->joined.erase(*id) > 0) process_->have_left.insert(*id);
  known_nodes_.insert(*id);
  ScheduleUpdate();
}

void Membership::OnReload() {
  process_->has_reloaded = true;
  ScheduleUpdate();
}

// A new process is alone at first. The nodes that the keys name then join, before any client can
// connect, and those that have left do so after that.
void Membership::Start() {
  const bool is_restart = stored_.ring != 0;
  is_starting_ = true;
  cluster_ = ReadCluster(keys_);
  process_.emplace(Process{.votes = Votequorum(keys_, cluster_, stored_.tracked_votes),
                           .device = QuorumDevice(environment_),
                           .has_votequorum = keys_.Has(kProviderKey)});
  if (has_votequorum()) maps_.MakeReadOnly(kFixedOptions);
  cluster_.members = {cluster_.local_id};
  cluster_.ring = stored_.ring = std::max<uint64_t>(stored_.ring, 1) + kRingStep;
  std::set<uint32_t> seen = {cluster_.local_id};
  process_->joined = seen;
  // If a plan has no `runtime.members`, each listed node is a member.
  const bool has_statuses = !StatusOfNode(cluster_.local_id).empty();
  for (const ListedNode& node : cluster_.nodes) known_nodes_.insert(node.id);
  for (const uint32_t id : known_nodes_) {
    const std::string status = StatusOfNode(id);
    if (status.empty() && (has_statuses || cluster_.Find(id) == nullptr)) continue;
    seen.insert(id);
    if (status != "left") process_->joined.insert(id);
  }
  EvictUnlistedNodes();
  for (NodeIds members : {ListedNodesAmong(seen), ListedNodesAmong(process_->joined)}) {
    if (members == cluster_.members) continue;
    FormRing(std::move(members), {});
    EndRingUnlessDeviceIsAwaited();
  }
  observer_.OnRingOfCpg({});
  process_->synchronised_ns = 0;
  process_->votes.on_quorum_change = [this] { observer_.OnQuorum(); };
  process_->votes.on_expected_votes = [this] { observer_.OnExpectedVotes(); };
  // The first keys already describe the cluster of all nodes, or have values of the user's plan.
  if (!is_restart && cluster_.members.size() == cluster_.nodes.size())
    process_->published = votes().Keys();
  PublishKeysOfVotequorum();
  is_starting_ = false;
}

cs_error_t Membership::ChangeVotes(
    const std::function<cs_error_t(Votequorum&, QuorumDevice&)>& request) {
  const cs_error_t result = request(process_->votes, process_->device);
  if (result == CS_OK) CountVotesOfDevice();
  return result;
}

void Membership::CountVotesOfDevice() {
  process_->votes.SetDeviceFlags(device().Flags());
  EndRingUnlessDeviceIsAwaited();
  PublishKeysOfVotequorum();
  const Nanos timeout_ns = device().alive_until_ns();
  if (timeout_ns <= environment_.Now()) return;
  environment_.SetTimer(timeout_ns, [this, timeout_ns] {
    if (device().alive_until_ns() == timeout_ns) CountVotesOfDevice();
  });
}

// votequorum_refresh_config
void Membership::ApplyNewKeys() {
  const bool has_reloaded = std::exchange(process_->has_reloaded, false);
  if (!process_->has_new_keys && !has_reloaded) return;
  if (has_votequorum() && keys_.NumberOfType(kCancelWaitForAll, ValueType::kUInt8) > 0U) {
    maps_.SetByService(kIcmap, kCancelWaitForAll, ValueType::kUInt8, std::string(1, '\0'));
    process_->votes.CancelWaitForAll();
  }
  process_->has_new_keys = false;
  ClusterView listed = ReadCluster(keys_);
  process_->votes.Reconfigure(keys_, listed, has_reloaded);
  if (has_reloaded && listed.Find(cluster_.local_id) != nullptr)
    cluster_.nodes = std::move(listed.nodes);
}

void Membership::Update() {
  if (!process_->is_update_due) return;
  ApplyNewKeys();
  EvictUnlistedNodes();
  process_->is_update_due = false;

  NodeIds members = ListedNodesAmong(process_->joined);
  const std::set<uint32_t> have_left = std::exchange(process_->have_left, {});
  RingChange change;
  for (const uint32_t id : cluster_.members) {
    if (have_left.contains(id) || !std::ranges::binary_search(members, id))
      change.left.push_back(id);
  }
  for (const uint32_t id : members) {
    if (have_left.contains(id) || !cluster_.IsMember(id)) change.joined.push_back(id);
  }
  if (change.left.empty() && change.joined.empty()) return PublishKeysOfVotequorum();
  FormRing(std::move(members), change);
  // A `member` step sets this key even if the cluster is not quorate, so correct it.
  process_->published.erase("runtime.votequorum.highest_node_id");
  CountVotesOfDevice();
}

void Membership::ChangeMembers(const NodeIds& leaving, const NodeIds& joining) {
  for (const uint32_t id : leaving) SetMemberStatus(id, false);
  for (const uint32_t id : joining) SetMemberStatus(id, true);
  Update();
}

Nanos Membership::TimeUntilSynchronised() const {
  return std::max<Nanos>(process_->synchronised_ns - environment_.Now(), 0);
}

void Membership::Send(ConnectionId to, Event event, Nanos delay_ns) const {
  environment_.Send(to, std::move(event), TimeUntilSynchronised() + delay_ns);
}

}  // namespace cmapsim::model
