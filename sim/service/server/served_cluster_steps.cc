// The part of ServedCluster that starts the model, and takes the steps of other nodes and peers.
#include <algorithm>
#include <string>
#include <vector>

#include "sim/plan/operations.h"
#include "sim/service/cmap/cluster/cluster.h"
#include "sim/service/model/cluster_keys.h"
#include "sim/service/server/served_cluster.h"

namespace cmapsim::server {
namespace {

bool IsOfNodelist(std::string_view key) { return key.starts_with("nodelist."); }

}  // namespace

bool OutlivesCorosync(const Step& step, const Plan& plan, const LastingCluster& lasting) {
  return NeedsCluster(step.op) || (step.op == Op::kMember &&
                                   (lasting.plain.has_model_run() || lasting.others.needs_model() ||
                                    plan.cluster != PlannedCluster()));
}

// The start ---------------------------------------------------------------------------------------

void ServedCluster::BeginProcess(std::optional<Nanos> downtime_ns, std::span<const Step> reloads) {
  downtime_ns_ = downtime_ns;
  for (const Step& reload : reloads) OnReload(reload);
  if (plan_.cluster != PlannedCluster() ||
      (downtime_ns && (lasting_.has_model_run() || others_.needs_model())))
    Start();
}

void ServedCluster::Start() {
  if (daemon_) return;
  PrepareKeysOfMembers();
  model::AddImpliedVotequorum(plan_, maps_);
  daemon_.emplace(maps_, static_cast<model::Environment&>(*this), lasting_.stored).Start();
  remote_votes_.Stop(daemon_->membership().cluster().local_id);
  SaveVotes();
  model::Groups& groups = daemon_->groups();
  for (const auto& [number, peer] : others_.peers()) {
    if (peer.is_in_group)
      groups.AddPeer(groups.FindOrAdd(model::GroupNamed(peer.group)), peer.node, peer.pid);
  }
}

// A restart brings back the initial keys, whatever the other nodes have done since.
void ServedCluster::PrepareKeysOfMembers() {
  for (const auto& [id, is_running] : others_.running()) {
    if (is_running) ListIfUnknown(id, {});
  }
  const model::ClusterView listed = ReadCluster(keys_);
  others_.EndProcessesOf(listed.local_id);
  others_.SetRunning(listed.local_id, true);
  RecordRunningNodes(listed);
  if (!downtime_ns_) return;
  for (const model::ListedNode& node : listed.nodes) {
    if (node.id == listed.local_id) continue;
    FollowOtherNodes(listed, node.id, {});
    if (ShouldBeMember(listed, node.id)) continue;
    // The new process has never seen that node.
    for (const char* const name : {"config_version", "ip", "join_count", "status"})
      maps_.DeleteByService(kIcmap, model::PrefixOfMember(node.id) + name);
  }
  RestoreRemoteVotes(listed);
}

void ServedCluster::SaveVotes() {
  remote_votes_.Save(daemon_->membership().votes(), lasting_.votes);
}

void ServedCluster::RestoreRemoteVotes(const model::ClusterView& listed) {
  remote_votes_.Restore(lasting_.votes, keys_);
  // After a short outage, the other nodes have formed no ring without this one.
  if (downtime_ns_ >= keys_.Number("runtime.config.totem.token") * kMillisecond)
    remote_votes_.Stop(listed.local_id);
  for (const model::ListedNode& node : listed.nodes) {
    if (node.id == listed.local_id) continue;
    others_.IsRunning(node.id) == true ? remote_votes_.Start(node.id, keys_)
                                       : remote_votes_.Stop(node.id);
  }
  remote_votes_.FormRings(listed, others_);
}

// Other nodes -------------------------------------------------------------------------------------

// If a plan has no `runtime.members`, each listed node is a member.
bool ServedCluster::HasJoined(uint32_t id) const {
  const std::string status = keys_.Text(model::PrefixOfMember(id) + "status");
  if (!status.empty()) return status != "left";
  return !keys_.Has(model::PrefixOfMember(ReadCluster(keys_).local_id) + "status");
}

void ServedCluster::RecordRunningNodes(const model::ClusterView& listed) {
  for (const model::ListedNode& node : listed.nodes) {
    if (!others_.IsRunning(node.id)) others_.SetRunning(node.id, HasJoined(node.id));
  }
}

bool ServedCluster::ShouldBeMember(const model::ClusterView& listed, uint32_t id) const {
  return others_.IsRunning(id) == true && listed.Find(id) != nullptr &&
         others_.CanTalk(listed.local_id, id);
}

// As long as the user has not written a nodelist, a node that joins is added to it.
void ServedCluster::ListIfUnknown(uint32_t id, const std::string& address) {
  if (has_reloaded_nodelist_ || !model::HasDefaultCluster(plan_) ||
      std::ranges::any_of(plan_.added_keys, &IsOfNodelist, &FirstKey::key))
    return;
  const model::ClusterView listed = ReadCluster(keys_);
  if (listed.Find(id) != nullptr) return;
  const std::string node = "nodelist.node." + std::to_string(listed.nodes.size()) + ".";
  const std::vector<FirstKey> keys = {
      {node + "name", Value::String("node" + std::to_string(id))},
      {node + "nodeid", Value::Integer(ValueType::kUInt32, id)},
      {node + "ring0_addr",
       Value::String(address.empty() ? "127.0.0." + std::to_string(id & 0xff) : address)}};
  maps_.configuration().Edit(keys, {});
  for (const FirstKey& one : keys)
    maps_.SetByService(kIcmap, one.key, one.value.type, one.value.bytes);
  if (daemon_) daemon_->membership().OnReload();
}

void ServedCluster::OnReload(const Step& reload) {
  has_reloaded_nodelist_ = has_reloaded_nodelist_ ||
                           std::ranges::any_of(reload.keys, &IsOfNodelist, &FirstKey::key) ||
                           std::ranges::any_of(reload.deleted, &IsOfNodelist);
  if (daemon_) daemon_->membership().OnReload();
}

// A node that a reload has removed can still be stopped.
bool ServedCluster::NamesUnknownNode(const Step& step, const model::ClusterView& listed) const {
  if (step.op == Op::kMember && step.node == listed.local_id) return true;
  const bool needs_listing = StartsNode(step) || step.op == Op::kJoinGroup;
  return std::ranges::any_of(NodesNamedBy(step), [&](uint32_t id) {
    const bool is_known = others_.IsRunning(id) || keys_.Has(model::PrefixOfMember(id) + "status");
    return listed.Find(id) == nullptr && (needs_listing || !is_known);
  });
}

void ServedCluster::SetMemberStatus(uint32_t id, bool has_joined, const std::string& address) {
  cmap::ChangeMember(maps_, id, has_joined, address);
}

void ServedCluster::FollowOtherNodes(const model::ClusterView& listed, uint32_t id,
                                     const std::string& address) {
  const bool joins = ShouldBeMember(listed, id);
  if (joins == HasJoined(id)) return;
  if (!joins) return SetMemberStatus(id, false, {});
  const model::ListedNode& node = *listed.Find(id);
  const std::string member = model::PrefixOfMember(id);
  const bool is_new = !keys_.Has(member + "ip");
  SetMemberStatus(id, true, address.empty() ? node.links.begin()->second.address : address);
  if (!is_new || !address.empty()) return;
  // Setting an equal value notifies nobody.
  const Value version = Value::Integer(ValueType::kUInt64, keys_.Number("totem.config_version"));
  maps_.SetByService(kIcmap, member + "ip", ValueType::kString, node.TextOfAddresses());
  maps_.SetByService(kIcmap, member + "config_version", version.type, version.bytes);
}

void ServedCluster::ChangeMembership(const Step& step, const model::ClusterView& listed) {
  if (step.op == Op::kReset && step.node == listed.local_id) return EndProcessSoon(kMillisecond);
  static_cast<void>(others_.Take(step));
  const model::Membership& membership = daemon_->membership();
  const bool was_killed = step.node != 0 && daemon_->ForgetKill(step.node);
  const bool ends_node =
      was_killed || step.op == Op::kReset || (step.op == Op::kMember && !step.joined);
  if (ends_node) {
    daemon_->groups().EndProcessesOfNode(step.node);
    remote_votes_.Stop(step.node);
    if (HasJoined(step.node)) SetMemberStatus(step.node, false, {});
    if (StartsNode(step)) remote_votes_.Start(step.node, keys_);
  }
  for (const model::ListedNode& node : listed.nodes) {
    if (node.id == listed.local_id || (step.node != 0 && step.node != node.id)) continue;
    FollowOtherNodes(listed, node.id, step.name);
    if (others_.IsRunning(node.id) != true || others_.CanTalk(listed.local_id, node.id) ||
        remote_votes_.Has(node.id))
      continue;
    if (step.node == 0 && membership.cluster().IsMember(node.id)) {
      remote_votes_.Separate(node.id, membership.votes());
    } else {
      remote_votes_.Start(node.id, keys_);
    }
  }
  remote_votes_.FormRings(listed, others_);
  SaveVotes();
}

model::Votequorum::Reports ServedCluster::TakeReportsOfJoiners() {
  return remote_votes_.TakeReportsOf(daemon_->membership().cluster().members);
}

void ServedCluster::OnNodeKilled(uint32_t id) {
  Step change;
  change.op = Op::kMember;
  change.node = id;
  change.joined = false;
  static_cast<void>(others_.Take(change));
  host_.OnChangeOfOtherNodes(change);
}

// Steps -------------------------------------------------------------------------------------------

cmap::CsError ServedCluster::TakeStepOfPeer(const Step& step) {
  daemon_->membership().Update();
  RunDueTimers();
  const cmap::CsError result = others_.Take(step);
  if (result != cmap::CsError::kOk) return result;
  const model::OtherNodes::Peer& peer = others_.peers().at(step.peer);
  model::Groups& groups = daemon_->groups();
  model::Group& group = groups.FindOrAdd(model::GroupNamed(peer.group));
  if (step.op == Op::kJoinGroup)
    return groups.AddPeer(group, peer.node, peer.pid) ? result : cmap::CsError::kNoMemory;
  if (step.op == Op::kLeaveGroup) {
    groups.RemovePeer(group, peer.node, peer.pid, CPG_REASON_LEAVE);
  } else {
    StoreForPeers(peer.group, peer.node, peer.pid, step.bytes);
    groups.DeliverFromPeer(group, peer.node, peer.pid, step.bytes);
  }
  return result;
}

std::optional<cmap::CsError> ServedCluster::TakeStep(const Step& step) {
  if (!ChangesMembership(step) && !IsOfGroupPeer(step.op)) return std::nullopt;
  if (!daemon_ && !NeedsCluster(step.op)) {
    static_cast<void>(others_.Take(step));
    return std::nullopt;
  }
  Start();
  if (step.op == Op::kMember && step.joined) ListIfUnknown(step.node, step.name);
  const model::ClusterView listed = ReadCluster(keys_);
  if (NamesUnknownNode(step, listed)) return cmap::CsError::kNotExist;
  RecordRunningNodes(listed);
  if (IsOfGroupPeer(step.op)) return TakeStepOfPeer(step);
  ChangeMembership(step, listed);
  return cmap::CsError::kOk;
}

std::string ServedCluster::AnswerQuestion(int64_t question) {
  if (question == kAsksForMembers) Start();
  if (is_ending_ || Holds(std::nullopt)) return std::string(kUnsettled);
  std::string answer = "CS_OK";
  if (question != kAsksForMembers) return answer;
  for (const uint32_t id : daemon_->membership().cluster().members)
    answer += " " + std::to_string(id);
  return answer;
}

}  // namespace cmapsim::server
