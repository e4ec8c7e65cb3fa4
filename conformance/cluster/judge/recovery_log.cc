#include "conformance/cluster/judge/recovery_log.h"

#include <algorithm>
#include <iterator>
#include <optional>
#include <string_view>

#include "conformance/cluster/judge/daemon_log.h"
#include "sim/core/text.h"

namespace cmapsim {
inline namespace cluster {
namespace {

std::optional<std::string_view> WordAfter(std::string_view line, std::string_view before) {
  const size_t at = line.find(before);
  if (at == line.npos) return std::nullopt;
  line.remove_prefix(at + before.size());
  return TakeTo(line, " ()");
}

std::optional<uint32_t> HexAfter(std::string_view line, std::string_view before) {
  return ParseNumber<uint32_t>(WordAfter(line, before).value_or(""), 16);
}

}  // namespace

void RecoveryLog::Take(const ClusterEvent& event) {
  if (event.kind == EventKind::kStep) broken_off_ = 0;
  if (event.kind != EventKind::kLog) return;
  const std::string& line = event.text;
  if (const auto reason = WordAfter(line, "entering GATHER state from ")) {
    if (reason == "14") ++broken_off_;
    // The timeouts of consensus, and of the token in a ring or in a commit.
    if (reason == "0" || reason == "2" || reason == "4") broken_off_ = 0;
    return;
  }
  Recovery& recovery = recoveries_[event.node];
  if (HasAnyOf(line, {"entering RECOVERY state"})) recovery = {};
  if (const auto ring = WordAfter(line, "previous ringid (")) recovery.last_ring = *ring;
  if (const auto delivered = HexAfter(line, " high delivered ")) {
    OldRing& ring = recovery.rings[recovery.last_ring];
    ring.received = std::min(ring.received, HexAfter(line, "] aru ").value_or(*delivered));
    ring.delivered = std::max(ring.delivered, *delivered);
  }
  if (const auto number = HexAfter(line, "old ring seqno ")) recovery.recovered.insert(*number);
  if (!HasAnyOf(line, {"entering OPERATIONAL state"})) return;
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
