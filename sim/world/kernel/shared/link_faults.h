// What a link does to a packet. The kernel and the router of real nodes share it.
//
//   if (auto sent = Departure(link, size, 1, now, random)) due = Arrival(link, *sent, random);
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>

#include "sim/world/kernel/shared/network_state.h"

namespace cmapsim {
inline namespace kernel {

inline constexpr uint32_t kTotalLoss = 1'000'000;

// Draws whether the link loses any of a datagram's fragments. `random` returns a random number.
[[nodiscard]] bool IsLost(const Link& link, size_t fragments, const auto& random) {
  if (link.loss == 0) return false;
  uint64_t arrives = kTotalLoss;
  while (fragments-- > 0) arrives = arrives * (kTotalLoss - link.loss) / kTotalLoss;
  return random() % kTotalLoss < kTotalLoss - arrives;
}

// When a packet's last byte is on the link; nothing if it is dropped. `size` includes IP headers.
[[nodiscard]] std::optional<Nanos> Departure(Link& link, size_t size, size_t fragments, Nanos now,
                                             const auto& random) {
  constexpr Nanos kLongestQueue = 200 * kMillisecond;  // a rate-limited link drops the rest
  if (link.mtu != 0 && std::min<size_t>(size, kMtu) > link.mtu) return std::nullopt;
  if (IsLost(link, fragments, random)) return std::nullopt;
  if (link.rate == 0) return now;
  if (link.busy_until > now + kLongestQueue) return std::nullopt;
  return link.busy_until =
             std::max(now, link.busy_until) + static_cast<Nanos>(size) * 8 * kSecond / link.rate;
}

// When a packet that left at `sent` arrives: after latency and jitter, and in order if required.
[[nodiscard]] Nanos Arrival(Link& link, Nanos sent, const auto& random) {
  Nanos due = sent + link.latency;
  if (link.jitter > 0)
    due += static_cast<Nanos>(random() % (static_cast<uint64_t>(link.jitter) + 1));
  if (link.ordered) link.last_due = due = std::max(due, link.last_due);
  return due;
}

}  // namespace kernel
}  // namespace cmapsim
