#include "sim/service/cmap/statistics/idle_ring.h"

#include <algorithm>

#include "sim/service/cmap/types.h"

namespace cmapsim::cmap {
namespace {

// runtime.config.totem.hold of a fresh daemon: an idle ring holds its token for this long.
constexpr Nanos kRotation = 561 * kMillisecond;
// The daemon takes the mean over at most this many tokens (TOTEM_TOKEN_STATS_MAX without the two at
// the end).
constexpr uint64_t kMostTokens = 98;

// Each rotation sends a token of 57 bytes and a merge message of 29.
struct Counter {
  std::string_view key;
  uint64_t each_rotation;
};
constexpr Counter kCounters[] = {
    {"stats.knet.node1.link0.tx_data_bytes", 86},
    {"stats.knet.node1.link0.tx_data_packets", 2},
    {"stats.knet.node1.link0.tx_total_bytes", 86},
    {"stats.knet.node1.link0.tx_total_packets", 2},
    {"stats.srp.memb_merge_detect_rx", 1},
    {"stats.srp.memb_merge_detect_tx", 1},
    {IdleRing::kTokens, 1},
};

constexpr std::string_view kMeanTime = "stats.srp.mtt_rx_token";
constexpr std::string_view kSinceToken = "stats.srp.time_since_token_last_received";

uint64_t Rotations(Nanos uptime_ns) { return static_cast<uint64_t>(uptime_ns / kRotation); }

}  // namespace

uint64_t IdleRing::EachRotation(std::string_view key) const {
  if (counts_sent_tokens_ && key == kSentTokens) key = kTokens;
  for (const Counter& counter : kCounters) {
    if (counter.key == key) return counter.each_rotation;
  }
  return 0;
}

bool IdleRing::Changes(std::string_view key) const {
  return key == kMeanTime || key == kSinceToken || EachRotation(key) != 0;
}

std::optional<uint64_t> IdleRing::Counted(std::string_view key) const {
  const uint64_t each = turns() ? EachRotation(key) : 0;
  if (each == 0) return std::nullopt;
  return each * Rotations(uptime_ns_);
}

std::optional<uint64_t> IdleRing::Measured(std::string_view key) const {
  const Nanos measured_ns = uptime_ns_ - uptime_ns_ % kStatsPeriod;
  if (measured_ns == 0) return std::nullopt;
  if (key == kSinceToken) return static_cast<uint64_t>(measured_ns % kRotation / kMillisecond);
  if (key != kMeanTime) return std::nullopt;
  const uint64_t rotations = Rotations(measured_ns);
  if (rotations <= forgotten_rotations_) return 0;
  const uint64_t slow = rotations - forgotten_rotations_;
  return std::min(slow, kMostTokens) * static_cast<uint64_t>(kRotation / kMillisecond) /
         std::min(slow + first_tokens_, kMostTokens);
}

void IdleRing::ForgetTokens() {
  first_tokens_ = 0;
  forgotten_rotations_ = Rotations(uptime_ns_);
}

}  // namespace cmapsim::cmap
