#include "sim/init/cluster/links.h"

#include <algorithm>
#include <vector>

#include "sim/init/cluster/recorder.h"
#include "sim/kernel/shared/memory.h"

namespace cmapsim {
inline namespace init {
namespace {

// corosync's default for `max_network_delay`.
constexpr Nanos kLongestDelay = 50 * kMillisecond;

Link& LinkAt(int from, int to, int ring) {
  return TheNetwork()
      .links[static_cast<size_t>(from)][static_cast<size_t>(to)][static_cast<size_t>(ring)];
}

void Change(const ClusterPlan& plan, const ClusterStep& step, bool concerned, Link& link) {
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

bool IsOpen(int from, int to, int ring) {
  return !MachineAt(from).down && !MachineAt(to).down && !LinkAt(from, to, ring).cut;
}

int RingsOf(int one, int other) {
  return std::min(MachineAt(one).addresses, MachineAt(other).addresses);
}

}  // namespace

void ChangeLinks(const ClusterPlan& plan, const ClusterStep& step) {
  const std::vector<int> numbers = plan.links();
  const auto named = std::ranges::find(numbers, step.ring) - numbers.begin();
  for (int from = 0; from < plan.size(); ++from) {
    if (step.is_on(from)) {
      if (step.verb == Verb::kDown) MachineAt(from).down = true;
      if (step.verb == Verb::kHeal) MachineAt(from).down = false;
    }
    for (int to = 0; to < plan.size(); ++to) {
      for (int ring = 0; ring < MachineAt(to).addresses; ++ring) {
        if (step.ring >= 0 && named != ring) continue;
        Change(plan, step, step.Concerns(from, to), LinkAt(from, to, ring));
      }
    }
  }
  TheNetwork().changed = true;
  for (int node = 0; node < plan.size(); ++node) {
    Backend().FollowMachine(node);
    Note(node, ev::Reach{ReachOf(node)});
  }
}

NodeSet ReachOf(int node) {
  NodeSet reach = Only(node);
  for (int other = 0; other < TheNodes().count; ++other) {
    for (int ring = 0; ring < RingsOf(node, other); ++ring) {
      if (IsOpen(node, other, ring) && IsOpen(other, node, ring)) reach |= Only(other);
    }
  }
  return reach;
}

const char* ProblemOfLinks(NodeSet nodes) {
  for (int from = 0; from < TheNodes().count; ++from) {
    for (int to = 0; to < TheNodes().count; ++to) {
      if (from == to || !Has(nodes, from) || !Has(nodes, to)) continue;
      if (Has(ReachOf(from), to) && (ReachOf(from) & nodes) != (ReachOf(to) & nodes)) {
        return "some nodes reach each other only through others";
      }
      for (int ring = 0; ring < RingsOf(from, to); ++ring) {
        if (!IsOpen(from, to, ring)) continue;
        if (!IsOpen(to, from, ring)) return "a link works in one direction only";
        const Link& link = LinkAt(from, to, ring);
        if (link.loss != 0 || (link.mtu != 0 && link.mtu < kMtu) || link.rate != 0 ||
            link.latency + link.jitter > kLongestDelay) {
          return "a link is still slow, lossy or of a smaller MTU";
        }
      }
    }
  }
  return nullptr;
}

bool Reorders(NodeSet nodes) {
  for (int from = 0; from < TheNodes().count; ++from) {
    for (int to = 0; to < TheNodes().count; ++to) {
      if (from == to || !Has(nodes, from) || !Has(nodes, to)) continue;
      for (int ring = 0; ring < RingsOf(from, to); ++ring) {
        const Link& link = LinkAt(from, to, ring);
        if (IsOpen(from, to, ring) && link.jitter != 0 && !link.ordered) return true;
      }
    }
  }
  return false;
}

}  // namespace init
}  // namespace cmapsim
