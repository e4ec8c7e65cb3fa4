#include "sim/cluster/init/links.h"

#include <algorithm>
#include <array>
#include <set>
#include <string>
#include <tuple>
#include <vector>

#include "sim/cluster/init/recorder.h"
#include "sim/plan/corosync/configuration_file.h"
#include "sim/world/init/node_links.h"
#include "sim/world/kernel/shared/memory.h"

namespace cmapsim {
inline namespace init {
namespace {

// corosync's default for `max_network_delay`.
constexpr Nanos kLongestDelay = 50 * kMillisecond;

void ApplyToLink(const ClusterPlan& plan, const ClusterStep& step, bool concerned, Link& link) {
  if (step.is_partition()) link.cut = false;
  if (!concerned) return;
  if (step.verb == Verb::kCut) link.cut = true;
  if (step.verb == Verb::kLatency) link.latency = step.duration;
  if (step.verb == Verb::kJitter) link.jitter = step.duration;
  if (step.verb == Verb::kLoss) link.loss = static_cast<uint32_t>(step.share_ppm);
  if (step.verb == Verb::kMtu) link.mtu = static_cast<uint32_t>(step.mtu_bytes);
  if (step.verb == Verb::kRate) link.rate = step.bits_per_second;
  if (step.verb != Verb::kHeal) return;
  const Nanos last_due = link.last_due;  // kept for the datagrams that are still in flight
  link = {};
  link.last_due = last_due;
  link.ordered = plan.ordered;
  link.latency = plan.latency;
  link.jitter = plan.jitter;
  link.loss = static_cast<uint32_t>(plan.loss);
}

// By node, the rings that its nodelist lacks, as sets of bits. Only the first process knows them.
std::array<uint32_t, kMostNodes> unlisted_rings;
NodeSet nodes_with_nodelist = 0;

// Whether the ring is open, and corosync has it at both ends. Hosts use all rings.
bool IsUsable(int from, int to, int ring) {
  const uint32_t unlisted = UnlistedRingsOf(from) | UnlistedRingsOf(to);
  return IsOpen(from, to, ring) &&
         (!Has(unlisted, ring) || !Has(nodes_with_nodelist, from) || !Has(nodes_with_nodelist, to));
}

bool IsDegraded(const Link& link) {
  return link.loss != 0 || (link.mtu != 0 && link.mtu < kMtu) || link.rate != 0 ||
         link.latency + link.jitter > kLongestDelay;
}

NodeSet NodesReachableBy(int node, bool (*works)(int from, int to, int ring)) {
  NodeSet reach = 0;
  for (int other = 0; other < TheNodes().count; ++other) {
    if (CanTalk(node, other, works)) reach |= Only(other);
  }
  return reach;
}

// Calls `visit` with the two ends of each link on the step's rings, and the link.
void ForEachLink(const ClusterPlan& plan, const ClusterStep& step, const auto& visit) {
  const std::vector<int> numbers = plan.links();
  const auto named = std::ranges::find(numbers, step.ring) - numbers.begin();
  for (int from = 0; from < plan.size(); ++from) {
    for (int to = 0; to < plan.size(); ++to) {
      for (int ring = 0; ring < MachineAt(to).addresses; ++ring) {
        if (step.ring < 0 || named == ring) visit(from, to, LinkAt(from, to, ring));
      }
    }
  }
}

bool IsDownAfter(const ClusterStep& step, int node) {
  if (!step.is_on(node)) return MachineAt(node).down;
  return step.verb == Verb::kDown || (MachineAt(node).down && step.verb != Verb::kHeal);
}

auto BehaviourOf(const Link& link) {
  return std::tuple(link.cut, link.latency, link.jitter, link.loss, link.rate,
                    link.mtu < kMtu ? link.mtu : 0);
}

}  // namespace

const char* WhyLinksWouldNotChange(const ClusterPlan& plan, const ClusterStep& step) {
  if (plan.Where([&](int node) { return IsDownAfter(step, node) != MachineAt(node).down; }) != 0)
    return nullptr;
  if (step.verb == Verb::kDown) return "the interface is already down";
  bool has_links = false;
  bool changes = false;
  ForEachLink(plan, step, [&](int from, int to, const Link& link) {
    if (from == to) return;
    Link changed = link;
    ApplyToLink(plan, step, step.Concerns(from, to), changed);
    has_links = has_links || step.Concerns(from, to);
    changes = changes || BehaviourOf(changed) != BehaviourOf(link);
  });
  if (changes) return nullptr;
  if (!has_links) return "it does not select any link between two nodes";
  if (step.verb == Verb::kCut) return "the links are already cut";
  if (step.verb == Verb::kHeal) return "the links are already healthy";
  return step.mtu_bytes >= kMtu ? "no packet exceeds 1500 bytes"
                                : "the links already have that setting";
}

void ChangeLinks(const ClusterPlan& plan, const ClusterStep& step) {
  for (int node = 0; node < plan.size(); ++node) MachineAt(node).down = IsDownAfter(step, node);
  ForEachLink(plan, step, [&](int from, int to, Link& link) {
    ApplyToLink(plan, step, step.Concerns(from, to), link);
  });
  TheNetwork().changed = true;
  for (int node = 0; node < plan.size(); ++node) {
    Backend().FollowMachine(node);
    Note(node, ev::Reach{ListedReachOf(node)});
  }
}

NodeSet ReachOf(int node) { return NodesReachableBy(node, &IsOpen); }
NodeSet ListedReachOf(int node) { return NodesReachableBy(node, &IsUsable); }

uint32_t RingsMissingIn(const ClusterPlan& plan, std::string_view configuration) {
  std::set<std::string> listed;
  for (const Setting& setting : ConfigurationFile(configuration).settings()) {
    if (setting.key.starts_with("nodelist.node.ring")) listed.emplace(NameOfSetting(setting.key));
  }
  if (listed.empty()) return 0;
  uint32_t missing = 0;
  const std::vector<int> numbers = plan.links();
  for (size_t ring = 0; ring < numbers.size(); ++ring) {
    if (listed.erase("ring" + std::to_string(numbers[ring]) + "_addr") == 0) missing |= 1U << ring;
  }
  // Report no ring as missing if the file has a new link number: that link may use any ring.
  return listed.empty() ? missing : 0;
}

uint32_t UnlistedRingsOf(int node) { return unlisted_rings.at(static_cast<size_t>(node)); }

void SetUnlistedRings(const ClusterPlan& plan, int node, uint32_t rings) {
  nodes_with_nodelist = plan.members();
  const NodeSet before = ListedReachOf(node);
  unlisted_rings.at(static_cast<size_t>(node)) = rings;
  if (ListedReachOf(node) == before) return;
  for (int each = 0; each < plan.size(); ++each) Note(each, ev::Reach{ListedReachOf(each)});
}

RingStates RingsBetween(int one, int other) {
  RingStates states;
  for (int ring = 0; ring < RingsOf(one, other); ++ring) {
    const Link& out = LinkAt(one, other, ring);
    const Link& in = LinkAt(other, one, ring);
    if (out.cut && in.cut) states.cut |= 1U << ring;
    if (IsOpen(one, other, ring) && IsOpen(other, one, ring) && !IsDegraded(out) && !IsDegraded(in))
      states.whole |= 1U << ring;
  }
  return states;
}

const char* WhyLinksExcuseInstability(NodeSet nodes) {
  for (int from = 0; from < TheNodes().count; ++from) {
    for (int to = 0; to < TheNodes().count; ++to) {
      if (from == to || !Has(nodes, from) || !Has(nodes, to)) continue;
      if (Has(ListedReachOf(from), to) &&
          (ListedReachOf(from) & nodes) != (ListedReachOf(to) & nodes)) {
        return "some nodes can reach a common peer, but not each other";
      }
      for (int ring = 0; ring < RingsOf(from, to); ++ring) {
        if (!IsUsable(from, to, ring)) continue;
        if (!IsUsable(to, from, ring)) return "a link works in one direction only";
        if (IsDegraded(LinkAt(from, to, ring)))
          return "a link is still slow or lossy, or has a reduced MTU";
      }
    }
  }
  return nullptr;
}

bool AnyLinkReorders(NodeSet nodes) {
  for (int from = 0; from < TheNodes().count; ++from) {
    for (int to = 0; to < TheNodes().count; ++to) {
      if (from == to || !Has(nodes, from) || !Has(nodes, to)) continue;
      for (int ring = 0; ring < RingsOf(from, to); ++ring) {
        const Link& link = LinkAt(from, to, ring);
        if (IsUsable(from, to, ring) && link.jitter != 0 && !link.ordered) return true;
      }
    }
  }
  return false;
}

}  // namespace init
}  // namespace cmapsim
