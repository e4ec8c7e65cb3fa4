#include "testing/fuzz/services/membership.h"

#include <algorithm>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "sim/core/text.h"
#include "sim/service/cmap/rules.h"
#include "testing/fuzz/running_input.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

constexpr uint64_t kRingStep = 4;
// Each service needs a rotation of the token to synchronise.
constexpr Nanos kSynchronisationOfService = 100 * kMicrosecond;
constexpr std::string_view kMemberPrefix = "runtime.members.";
constexpr std::string_view kStatusSuffix = ".status";

// What one process of corosync knows.
struct DaemonState {
  Votequorum votes;
  QuorumDevice device = {};
  std::set<uint32_t> joined = {};  // according to `runtime.members`
  KeyValues published = {};        // the keys of votequorum, as it has last set them
  Nanos window_end_ns = 0;         // of last_man_standing
  Nanos synchronised_ns = 0;
  // What has happened since the last UpdateMembership.
  bool is_update_due = false;
  bool has_new_keys = false;
  bool has_reloaded = false;
  std::set<uint32_t> have_left = {};
};

constinit MembershipObserver g_observer = {};
std::optional<ClusterView> g_cluster;
std::optional<DaemonState> g_daemon;
std::set<uint32_t> g_known_nodes;  // listed, or joined, at some time of this run
std::vector<std::function<void()>> g_scheduled;
constinit uint64_t g_ring = 0;

std::string StatusOfNode(uint32_t id) {
  return TheKeys().Text(
      std::string(kMemberPrefix).append(std::to_string(id)).append(kStatusSuffix));
}

NodeIds ListedNodesAmong(const std::set<uint32_t>& ids) {
  NodeIds listed;
  for (const uint32_t id : ids) {
    if (g_cluster->Find(id) != nullptr) listed.push_back(id);
  }
  return listed;
}

void TakeMemberStep(uint32_t id, bool joined) {
  Step& step = RunningInput::Current()->AddLaterStep(Op::kMember);
  step.node = id;
  step.joined = joined;
  if (joined) step.name = g_cluster->Find(id)->links.begin()->second.address;
  g_host->CarryOut(step);
}

void TakeServiceStep(ServiceAction action) {
  Step& step = RunningInput::Current()->AddLaterStep(Op::kService);
  step.action = action;
  g_host->CarryOut(step);
}

// corosync has no link to a node that its nodelist does not have.
void EvictUnlistedNodes() {
  for (const ListedNode& node : g_cluster->nodes) g_known_nodes.insert(node.id);
  for (const uint32_t id : g_known_nodes) {
    if (g_cluster->Find(id) == nullptr && g_daemon->joined.erase(id) > 0) TakeMemberStep(id, false);
  }
}

// A key that the plan has removed stays away.
void PublishKeysOfVotequorum() {
  cmap::Service& service = g_host->service().maps();
  KeyValues keys = g_daemon->votes.Keys();
  for (const auto& [key, value] : keys) {
    const auto old = g_daemon->published.find(key);
    if (old != g_daemon->published.end() && old->second == value) continue;
    const auto held = service.Peek(key);
    if (!held || (held->type == value.type && held->bytes == value.bytes)) continue;
    service.SetByService(kIcmap, key, value.type, value.bytes);
    RunningInput::Current()->RecordFactOutsidePlan(
        "votequorum changed its keys, which happens under `cmapsim run` only with --corosync");
  }
  g_daemon->published = std::move(keys);
}

void BeginNextService() {
  if (!g_observer.has_clients()) return;
  g_daemon->synchronised_ns = g_host->Now() + TimeUntilSynchronised() + kSynchronisationOfService;
}

void SetWindowOfLastManStanding(std::optional<uint32_t> window_ms) {
  if (!window_ms) return;
  g_daemon->window_end_ns = g_host->Now() + *window_ms * kMillisecond;
  SetServiceTimer(g_daemon->window_end_ns, [end_ns = g_daemon->window_end_ns] {
    if (g_daemon->window_end_ns != end_ns) return;
    g_daemon->votes.EndWindow();
    PublishKeysOfVotequorum();
  });
}

// The order is that of the services' numbers, as in corosync's sync.c.
void FormRing(NodeIds members, const RingChange& change) {
  g_cluster->members = std::move(members);
  g_cluster->ring = g_ring += kRingStep;
  SetWindowOfLastManStanding(g_daemon->votes.BeginRing(*g_cluster));
  g_daemon->device.AwaitPollForNewRing(TheKeys());
  BeginNextService();
  g_observer.on_ring_of_cpg(change);
  BeginNextService();
  g_observer.on_ring_of_quorum(change);
  g_daemon->votes.ExchangeVotes(*g_cluster);
  BeginNextService();
}

// votequorum ends a ring's synchronisation once the device has polled with it, or has timed out.
void EndRingUnlessDeviceIsAwaited() {
  if (!g_daemon->votes.is_synchronising() || g_daemon->device.IsAwaited()) return;
  g_daemon->votes.EndRing();
  g_observer.on_quorum();
}

void ScheduleUpdate() {
  if (!std::exchange(g_daemon->is_update_due, true))
    SetServiceTimer(g_host->Now(), &UpdateMembership);
}

void WatchKey(std::string_view key, const cmap::ValueView* value) {
  if (key.starts_with("nodelist.") || key.starts_with("quorum.")) {
    g_daemon->has_new_keys = true;
    return ScheduleUpdate();
  }
  if (!key.starts_with(kMemberPrefix) || !key.ends_with(kStatusSuffix)) return;
  key.remove_prefix(kMemberPrefix.size());
  const auto id = ParseNumber<uint32_t>(key.substr(0, key.find('.')));
  if (!id || *id == g_cluster->local_id || value == nullptr || value->type != ValueType::kString)
    return;
  // Any client can write this key, so other values say nothing about the node.
  const std::string_view status = cmap::BeforeNul(value->bytes);
  if (status == "joined") g_daemon->joined.insert(*id);
  if (status == "left" && g_daemon->joined.erase(*id) > 0) g_daemon->have_left.insert(*id);
  g_known_nodes.insert(*id);
  ScheduleUpdate();
}

// A new process is alone at first. The nodes that the keys name then join, before any client can
// connect, and those that have left do so after that.
void StartDaemon() {
  const bool is_restart = g_daemon.has_value();
  const uint32_t tracked_votes = is_restart ? g_daemon->votes.tracked_votes() : 0;
  g_cluster = ReadCluster(TheKeys());
  g_daemon.emplace(DaemonState{.votes = Votequorum(TheKeys(), *g_cluster, tracked_votes)});
  g_cluster->members = {g_cluster->local_id};
  g_cluster->ring = g_ring += kRingStep;
  std::set<uint32_t> seen = {g_cluster->local_id};
  g_daemon->joined = seen;
  // If a plan has no `runtime.members`, each listed node is a member.
  const bool has_statuses = !StatusOfNode(g_cluster->local_id).empty();
  for (const ListedNode& node : g_cluster->nodes) g_known_nodes.insert(node.id);
  for (const uint32_t id : g_known_nodes) {
    const std::string status = StatusOfNode(id);
    if (status.empty() && (has_statuses || g_cluster->Find(id) == nullptr)) continue;
    seen.insert(id);
    if (status != "left") g_daemon->joined.insert(id);
  }
  EvictUnlistedNodes();
  for (NodeIds members : {ListedNodesAmong(seen), ListedNodesAmong(g_daemon->joined)}) {
    if (members == g_cluster->members) continue;
    FormRing(std::move(members), {});
    EndRingUnlessDeviceIsAwaited();
  }
  g_observer.on_ring_of_cpg({});
  g_daemon->synchronised_ns = 0;
  g_daemon->votes.on_quorum_change = g_observer.on_quorum;
  g_daemon->votes.on_expected_votes = g_observer.on_expected_votes;
  // The first keys already describe the cluster of all nodes, or have values of the user's plan.
  if (!is_restart && g_cluster->members.size() == g_cluster->nodes.size()) {
    g_daemon->published = g_daemon->votes.Keys();
  } else {
    PublishKeysOfVotequorum();
  }
  g_host->service().maps().SetWatch(&WatchKey);
}

void AfterServiceDeath() {
  g_host->service().maps().SetWatch(nullptr);
  g_observer.on_death();
}

void AfterServiceRestart() { g_daemon ? StartDaemon() : g_cluster.reset(); }

void AfterReload() {
  if (!g_daemon) return g_cluster.reset();
  g_daemon->has_reloaded = true;
  ScheduleUpdate();
}

void RunScheduled(int64_t number) {
  std::exchange(g_scheduled[static_cast<size_t>(number)], nullptr)();
}

}  // namespace

void ResetMembership(const MembershipObserver& observer) {
  g_observer = observer;
  g_host->service().SetOtherServices(
      {&AfterServiceDeath, &AfterServiceRestart, &AfterReload, &RunScheduled});
  g_host->service().maps().SetWatch(nullptr);
  g_cluster.reset();
  g_daemon.reset();
  g_known_nodes.clear();
  g_scheduled.clear();
  g_ring = 1;
}

void FollowMembership() {
  if (!g_daemon) StartDaemon();
}

const KeyReader& TheKeys() {
  static const auto* const keys =
      new KeyReader([](std::string_view key) { return g_host->service().maps().Peek(key); });
  return *keys;
}

const ClusterView& TheCluster() {
  if (!g_cluster) g_cluster = ReadCluster(TheKeys());
  return *g_cluster;
}

const Votequorum& TheVotes() { return g_daemon->votes; }

QuorumDevice& TheDevice() { return g_daemon->device; }

void CountVotesOfDevice() {
  g_daemon->votes.SetDeviceFlags(TheDevice().Flags());
  EndRingUnlessDeviceIsAwaited();
  PublishKeysOfVotequorum();
  const Nanos timeout_ns = TheDevice().alive_until_ns();
  if (timeout_ns <= g_host->Now()) return;
  SetServiceTimer(timeout_ns, [timeout_ns] {
    if (TheDevice().alive_until_ns() == timeout_ns) CountVotesOfDevice();
  });
}

void UpdateMembership() {
  DaemonState& daemon = *g_daemon;
  if (!daemon.is_update_due) return;
  const bool has_reloaded = std::exchange(daemon.has_reloaded, false);
  if (std::exchange(daemon.has_new_keys, false) || has_reloaded) {
    ClusterView listed = ReadCluster(TheKeys());
    daemon.votes.Reconfigure(TheKeys(), listed, has_reloaded);
    if (has_reloaded && listed.Find(g_cluster->local_id) != nullptr)
      g_cluster->nodes = std::move(listed.nodes);
  }
  EvictUnlistedNodes();
  daemon.is_update_due = false;

  NodeIds members = ListedNodesAmong(daemon.joined);
  const std::set<uint32_t> have_left = std::exchange(daemon.have_left, {});
  RingChange change;
  for (const uint32_t id : g_cluster->members) {
    if (have_left.contains(id) || !std::ranges::binary_search(members, id))
      change.left.push_back(id);
  }
  for (const uint32_t id : members) {
    if (have_left.contains(id) || !g_cluster->IsMember(id)) change.joined.push_back(id);
  }
  if (change.left.empty() && change.joined.empty()) return PublishKeysOfVotequorum();
  FormRing(std::move(members), change);
  // A `member` step sets this key even if the cluster is not quorate, so correct it.
  daemon.published.erase("runtime.votequorum.highest_node_id");
  CountVotesOfDevice();
}

void ChangeMembers(const NodeIds& leaving, const NodeIds& joining) {
  for (const uint32_t id : leaving) TakeMemberStep(id, false);
  for (const uint32_t id : joining) TakeMemberStep(id, true);
  UpdateMembership();
}

void ShutDownService(bool is_fault) {
  const auto after = [is_fault](Nanos delay_ns) {
    if (is_fault) RunningInput::Current()->ExtendPlan(g_host->Now() + delay_ns);
    return g_host->Now() + delay_ns;
  };
  SetServiceTimer(after(kMillisecond), [after] {
    TakeServiceStep(ServiceAction::kKill);
    RunAt(after(kSecond), [] { TakeServiceStep(ServiceAction::kStart); });
  });
}

Nanos TimeUntilSynchronised() {
  return std::max<Nanos>(g_daemon->synchronised_ns - g_host->Now(), 0);
}

void RunAt(Nanos at_ns, std::function<void()> function) {
  g_host->time().At(at_ns, TimelineEventKind::kOtherServices, std::ssize(g_scheduled));
  g_scheduled.push_back(std::move(function));
}

void SetServiceTimer(Nanos at_ns, std::function<void()> function) {
  RunAt(at_ns, [pid = g_host->service().pid(), function = std::move(function)] {
    if (g_host->service().alive() && g_host->service().pid() == pid) function();
  });
}

}  // namespace fuzz
}  // namespace cmapsim
