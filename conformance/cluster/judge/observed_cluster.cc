#include "conformance/cluster/judge/observed_cluster.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "conformance/cluster/plan/units.h"
#include "sim/cluster/plan/services.h"
#include "sim/plan/corosync/configuration_file.h"

namespace cmapsim {
inline namespace cluster {
namespace {

constexpr char kTransportKey[] = "totem.transport";

void Observe(const ClusterEvent& event, ObservedNode& node) {
  ObservedDaemon& daemon = node;
  switch (event.kind) {
    case EventKind::kStart:
      daemon = {.runs = true};
      node.has_power = true;
      node.awaited_until = 0;
      return;
    case EventKind::kShutdown:
      daemon.shuts_down = true;
      return;
    case EventKind::kStop:
      daemon.stops = true;
      return;
    case EventKind::kEnd:
      daemon = {};
      return;
    case EventKind::kKill:
      daemon = {};
      node.has_power = node.stays_out = node.has_rejoined = false;
      node.has_lost_power = true;
      node.held_until = 0;
      return;
    case EventKind::kPhase:
      daemon.phase = event.As<ev::Phase>().phase;
      daemon.phase_at = event.at;
      if (daemon.phase >= Phase::kMembership) daemon.synchronised = daemon.phase;
      return;
    case EventKind::kQuorum:
      if (event.As<ev::Quorum>().is_quorate && !daemon.last_quorum.is_quorate) {
        daemon.quorate_at = event.at;
        node.has_rejoined |= event.at < node.awaited_until;
      }
      daemon.last_quorum = event.As<ev::Quorum>();
      daemon.has_probe = true;
      return;
    case EventKind::kBlind:
      daemon.has_probe = false;
      return;
    case EventKind::kReach:
      node.reach = event.As<ev::Reach>().nodes;
      return;
    case EventKind::kHeld:
      node.held_until = std::max(node.held_until, event.As<ev::Held>().until);
      return;
    case EventKind::kEffect:
      node.may_have_edits |= event.As<ev::Effect>().effect == CommandEffect::kWritesFile;
      return;
    case EventKind::kRuns:
      if (IsOfService(event.If<ev::Runs>(), Service::kPacemaker)) node.stays_out = false;
      return;
    case EventKind::kStatus:
      if (PacemakerStaysDown(event)) node.stays_out = true;
      return;
    case EventKind::kSbdStaysOut:
    case EventKind::kSbdTimesOut:
      node.stays_out = true;
      return;
    default:
      return;
  }
}

}  // namespace

std::string SettingIn(const Settings& settings, const std::string& key, const std::string& usual) {
  return settings.contains(key) ? settings.at(key) : usual;
}

bool HasUdpu(const Settings& settings) { return SettingIn(settings, kTransportKey, "") == "udpu"; }

std::string CryptoIn(const Settings& settings) {
  const bool is_on = SettingIn(settings, "totem.secauth", "off") == "on";
  return SettingIn(settings, "totem.crypto_cipher", is_on ? "aes256" : "none") + " and " +
         SettingIn(settings, "totem.crypto_hash", is_on ? "sha256" : "none");
}

bool HasOnlyAddress(const Settings& settings, int node) {
  const auto has = [&](std::string_view name) {
    return settings.contains(fmt::format("nodelist.node.{}.{}", node, name));
  };
  return has("ring0_addr") && !has("nodeid") && !has("name");
}

uint32_t LinksOfNode(const Settings& settings, int node) {
  uint32_t links = 0;
  for (int link = 0; link < kMostPlannedRings; ++link) {
    if (settings.contains(fmt::format("nodelist.node.{}.ring{}_addr", node, link)))
      links |= 1U << link;
  }
  return links;
}

bool PacemakerStaysDown(const ClusterEvent& event) {
  const auto* const end = event.If<ev::Status>();
  return IsOfService(end, Service::kPacemaker) && end->status == kPacemakerStaysDown;
}

ObservedCluster::ObservedCluster(const ClusterPlan& plan, const std::vector<std::string>& files)
    : plan_(&plan), configurations_(plan.nodes.size()) {
  for (size_t i = 0; i < files.size(); ++i) configurations_.at(i).file = files[i];
}

void ObservedCluster::TakeEvent(const ClusterEvent& event) {
  if (event.kind == EventKind::kFormed) formed_ = event.at;
  if (event.kind == EventKind::kLook) looked_at_ = event.at;
  if (const auto* const step = event.If<ev::Step>()) {
    steps_taken_ = step->index + 1;
    if (plan_ != nullptr) EditFiles(plan_->steps.at(step->index));
  }
  if (event.node == kNoNode) return;
  const auto index = static_cast<size_t>(event.node);
  size_ = std::max(size_, event.node + 1);
  previous_ = nodes_.at(index);
  Observe(event, nodes_.at(index));
  if (const auto* const fence = event.If<ev::Fence>();
      fence && fence->target >= 0 && fence->target < size_) {
    bool& lacks = nodes_.at(static_cast<size_t>(fence->target)).lacks_storage;
    lacks = fence->effect == FenceEffect::kStorageOff ||
            (lacks && fence->effect != FenceEffect::kStorageOn);
  }
  if (const auto* const wait = event.If<ev::AwaitsWatchdog>();
      wait && wait->target >= 0 && wait->target < size_) {
    constexpr Nanos kTimeToDecide = 3 * kSecond;  // pacemaker begins a fencing within about 2 s
    ObservedNode& target = nodes_.at(static_cast<size_t>(wait->target));
    target.awaited_until = event.at + wait->duration;
    target.has_rejoined |=
        target.last_quorum.is_quorate && event.at < target.quorate_at + kTimeToDecide;
  }
  if (index < configurations_.size()) ReadFile(event, configurations_[index]);
}

NodeSet ObservedCluster::With(bool ObservedNode::*fact) const {
  NodeSet nodes = 0;
  for (int i = 0; i < size_; ++i) nodes |= (*this)[i].*fact ? Only(i) : 0;
  return nodes;
}

NodeSet ObservedCluster::quorate() const {
  NodeSet nodes = 0;
  for (int i = 0; i < size_; ++i) nodes |= (*this)[i].last_quorum.is_quorate ? Only(i) : 0;
  return nodes;
}

NodeSet ObservedCluster::InSplitBrain() const {
  const NodeSet active = quorate() & ~With(&ObservedNode::lacks_storage);
  NodeSet nodes = 0;
  for (int i = 0; i < size_; ++i) {
    for (int j = 0; j < i; ++j) {
      const NodeSet both = Only(i) | Only(j);
      if ((active & both) == both &&
          ((*this)[i].last_quorum.members & (*this)[j].last_quorum.members) == 0)
        nodes |= both;
    }
  }
  return nodes;
}

void ObservedCluster::EditFiles(const ClusterStep& step) {
  for (size_t i = 0; i < configurations_.size(); ++i) {
    if (!step.is_on(static_cast<int>(i))) continue;
    Configuration& own = configurations_[i];
    const ObservedNode& node = nodes_.at(i);
    if (step.has(StepRow::kKillsDaemon)) own.is_being_killed = true;
    if (step.has(StepRow::kReloadsSections)) own.file = WithSections(own.file, step.sections);
    const bool runs_on = node.runs && !node.shuts_down && !node.stops && !own.is_being_killed;
    if (step.has(StepRow::kStartsDaemon) && !runs_on) own.next_sections = step.sections;
  }
}

void ObservedCluster::ReadFile(const ClusterEvent& event, Configuration& configuration) {
  auto& [file, in_force, next_sections, is_being_killed] = configuration;
  const auto* const says = event.If<ev::Says>();
  if (event.kind == EventKind::kStart) {
    is_being_killed = false;
    file = WithSections(file, std::exchange(next_sections, {}));
    in_force = ConfigurationFile(file).Keys();
  } else if (const auto* const option = event.If<ev::QuorumOption>()) {
    file = WithSections(file, "quorum {\n" + option->name + ": " + option->value + "\n}\n");
  } else if (says != nullptr && says->meaning == LogMeaning::kReloads) {
    Settings before = std::exchange(in_force, ConfigurationFile(file).Keys());
    in_force.erase(kTransportKey);
    in_force.insert(before.extract(kTransportKey));
  }
}

}  // namespace cluster
}  // namespace cmapsim
