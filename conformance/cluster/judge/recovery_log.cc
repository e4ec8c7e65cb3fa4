#include "conformance/cluster/judge/recovery_log.h"

#include <algorithm>
#include <iterator>

namespace cmapsim {
inline namespace cluster {

void RecoveryLog::FollowSynchronisation(const ClusterEvent& event) {
  has_formed_ = has_formed_ || event.kind == EventKind::kFormed;
  if (event.kind == EventKind::kStart) synchronised_[event.node] = Phase::kReady;
  if (const auto* entered = event.If<ev::Phase>(); entered && entered->phase >= Phase::kMembership)
    synchronised_[event.node] = entered->phase;
  const auto* const says = event.If<ev::Says>();
  if (says == nullptr || says->meaning != LogMeaning::kNewRing) return;
  if (has_formed_ && synchronised_[event.node] != Phase::kReady)
    interrupted_at_ = std::min(interrupted_at_, event.at);
  if (synchronised_[event.node] == Phase::kCmap) after_abort_.emplace(event.node, says->name);
}

void RecoveryLog::FollowForming(const ClusterEvent& event) {
  if (event.kind == EventKind::kStep) broken_off_ = 0;
  if (event.kind == EventKind::kKill || event.kind == EventKind::kEnd) forming_.erase(event.node);
  const auto* const says = event.If<ev::Says>();
  if (says == nullptr) return;
  if (says->meaning == LogMeaning::kGathersInRecovery) ++broken_off_;
  if (says->meaning == LogMeaning::kGathersAtTimeout) broken_off_ = 0;
  Forming& node = forming_[event.node];
  if (says->meaning == LogMeaning::kEndsRecovery) {
    node.has_ended_early =
        std::exchange(node.has_broken_off, false) && says->received < says->message;
    if (node.has_ended_early) early_ends_.push_back(event.at);
  }
  if (says->phase == Phase::kNone) return;
  const bool gathers = says->phase == Phase::kGather;
  node.joins = gathers && says->meaning == LogMeaning::kPhase ? node.joins + 1 : 0;
  node.has_broken_off |= gathers && node.phase == Phase::kRecovery;
  if (gathers || says->phase == Phase::kReady) node.has_ended_early = false;
  node.phase = says->phase;
}

bool RecoveryLog::HasEndedEarly(Nanos from, Nanos to) const {
  return std::ranges::any_of(early_ends_, [&](Nanos at) { return at >= from && at <= to; });
}

std::optional<std::string> RecoveryLog::IdOfStall(const std::string& clause) const {
  if (broken_off_ >= kManyRecoveries) return clause + "/failed-list";
  for (const auto& [index, node] : forming_) {
    if (node.joins >= kManyJoins) return clause + "/join-storm";
    if (node.has_ended_early) return clause + "/old-count";
  }
  return std::nullopt;
}

void RecoveryLog::Take(const ClusterEvent& event) {
  FollowSynchronisation(event);
  FollowForming(event);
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
