// Statistics that a daemon counts while it is alone in its ring: the token rotates, and nothing
// else happens.
//
//   IdleRing ring;
//   ring.SetUptime(10 * kSecond);
//   ring.Counted("stats.srp.memb_merge_detect_tx");   // 17 since the daemon started
//
// Recorded from corosync 3.1.7 with one node and a token timeout of 3 s (idle_ring_test.cc).
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "sim/core/time.h"

namespace cmapsim::cmap {

class IdleRing {
 public:
  static constexpr std::string_view kTokens = "stats.srp.orf_token_rx";
  static constexpr std::string_view kSentTokens = "stats.srp.orf_token_tx";

  explicit IdleRing(bool counts_sent_tokens = false) : counts_sent_tokens_(counts_sent_tokens) {}

  // Sets how long the daemon has run. With 0 the ring counts nothing.
  void SetUptime(Nanos uptime_ns) { uptime_ns_ = uptime_ns; }
  [[nodiscard]] bool turns() const { return uptime_ns_ > 0; }
  // Whether the statistic changes while the ring is idle.
  [[nodiscard]] bool Changes(std::string_view key) const;

  // For a counter: how much the ring has added since the daemon started.
  [[nodiscard]] std::optional<uint64_t> Counted(std::string_view key) const;
  // For a value that the daemon measures again every kStatsPeriod.
  [[nodiscard]] std::optional<uint64_t> Measured(std::string_view key) const;

  // Carries out `stats.clear.totem`: the daemon clears the arrival times of its tokens.
  void ForgetTokens();

 private:
  // What a rotation of the token adds to a counter. 0 for all other statistics.
  [[nodiscard]] uint64_t EachRotation(std::string_view key) const;

  bool counts_sent_tokens_;
  Nanos uptime_ns_ = 0;
  uint64_t first_tokens_ = 40;  // tokens during startup, which followed each other at once
  uint64_t forgotten_rotations_ = 0;
};

}  // namespace cmapsim::cmap
