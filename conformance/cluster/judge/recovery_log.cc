#include "conformance/cluster/judge/recovery_log.h"

#include <algorithm>
#include <iterator>

namespace cmapsim {
inline namespace cluster {

void RecoveryLog::FollowSynchronisation(const ClusterEvent& event, const ObservedCluster& cluster) {
  const auto* const says = event.If<ev::Says>();
  if (says == nullptr || says->meaning != LogMeaning::kNewRing) return;
  const Phase synchronised = cluster[event.node].synchronised;
  if (cluster.formed() && synchronised != Phase::kReady)
    interrupted_at_ = std::min(interrupted_at_, event.at);
  if (synchronised == Phase::kCmap) after_abort_.emplace(event.node, says->name);
}

void RecoveryLog::FollowForming(const ClusterEvent& event, const ObservedCluster& cluster) {
  if (event.kind == EventKind::kStep) broken_off_ = 0;
  if (event.kind == EventKind::kKill || event.kind == EventKind::kEnd) forming_.erase(event.node);
  const auto* const says = event.If<ev::Says>();
  if (says == nullptr) return;
  if (says->meaning == LogMeaning::kGathersInRecovery) ++broken_off_;
  if (says->meaning == LogMeaning::kGathersAtTimeout) broken_off_ = 0;
  Forming& node = forming_[event.node];
  const auto stalls_by = [&](std::string_view cause) {
    node.cause = cause;
    node.stalls_until = INT64_MAX;
  };
  if (says->meaning == LogMeaning::kEndsRecovery && std::exchange(node.has_broken_off, false) &&
      says->received < says->message) {
    stalls_by("old-count");
    early_ends_.push_back(event);
  }
  if (says->meaning == LogMeaning::kMergesJoin && ++node.joins >= kManyJoins)
    stalls_by("join-storm");
  if (says->phase == Phase::kNone) return;
  const bool gathers = says->phase == Phase::kGather;
  if (!gathers || says->meaning == LogMeaning::kGathersAtTimeout) node.joins = 0;
  node.has_broken_off |= gathers && cluster[event.node].phase == Phase::kRecovery;
  if (says->phase == Phase::kReady) node.stalls_until = std::min(node.stalls_until, event.at);
}

bool RecoveryLog::HasEndedEarly(NodeSet nodes, Nanos from, Nanos to) const {
  return std::ranges::any_of(early_ends_, [&](TimeAndNode end) {
    return Has(nodes, end.node) && end.at >= from && end.at <= to;
  });
}

std::optional<std::string> RecoveryLog::IdOfStall(const std::string& clause, NodeSet nodes,
                                                  Nanos since) const {
  if (broken_off_ >= kManyRecoveries) return clause + "/failed-list";
  for (const auto& [index, node] : forming_) {
    if (Has(nodes, index) && !node.cause.empty() && node.stalls_until >= since)
      return clause + "/" + std::string(node.cause);
  }
  return std::nullopt;
}

void RecoveryLog::TakeEvent(const ClusterEvent& event, const ObservedCluster& cluster) {
  FollowSynchronisation(event, cluster);
  FollowForming(event, cluster);
  const auto* const says = event.If<ev::Says>();
  if (says == nullptr) return;
  Recovery& recovery = recoveries_[event.node];
  if (says->phase == Phase::kRecovery) recovery = {};
  if (says->meaning == LogMeaning::kOldRing) recovery.last_ring = says->name;
  if (says->meaning == LogMeaning::kOldMessages) {
    OldRing& ring = recovery.rings[recovery.last_ring];
    ring.received = std::min(ring.received, says->received);
    ring.delivered = std::max(ring.delivered, says->message);
  }
  if (says->meaning == LogMeaning::kRecovers) recovery.recovered.insert(says->message);
  if (says->meaning != LogMeaning::kOperational) return;
  for (const auto& [id, ring] : recovery.rings) {
    if (ring.delivered <= ring.received) continue;
    const auto count = std::distance(recovery.recovered.upper_bound(ring.received),
                                     recovery.recovered.upper_bound(ring.delivered));
    if (count < int64_t{ring.delivered - ring.received}) misses_[event.node].push_back(event.at);
  }
}

bool RecoveryLog::HasMissed(int node, Nanos from, Nanos to) const {
  const auto found = misses_.find(node);
  return found != misses_.end() &&
         std::ranges::any_of(found->second, [&](Nanos at) { return at >= from && at <= to; });
}

}  // namespace cluster
}  // namespace cmapsim
