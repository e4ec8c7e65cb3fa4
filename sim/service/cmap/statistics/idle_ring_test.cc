#include "sim/service/cmap/statistics/idle_ring.h"

#include <gtest/gtest.h>

namespace cmapsim::cmap {
namespace {

// Recorded from corosync 3.1.7 with one node: the values after this many rotations of the token.
TEST(IdleRingTest, CountsLikeTheRecordedDaemon) {
  struct Row {
    int rotations;
    uint64_t bytes, mean_ms;
  };
  // Startup took 41 tokens and 5616 bytes. The daemon measures the mean every 1.5 s.
  for (const Row& row : {Row{2, 5788 - 5616, 26}, Row{5, 6046 - 5616, 62}, Row{8, 6304 - 5616, 93},
                         Row{16, 6992 - 5616, 160}, Row{24, 7680 - 5616, 210}}) {
    IdleRing ring;
    ring.SetUptime(row.rotations * 561 * kMillisecond);
    EXPECT_EQ(ring.Counted("stats.srp.memb_merge_detect_tx"), row.rotations);
    EXPECT_EQ(ring.Counted("stats.knet.node1.link0.tx_data_bytes"), row.bytes);
    ring.SetUptime((row.rotations * 561 / 1500 + 1) * 1500 * kMillisecond);
    EXPECT_EQ(ring.Measured("stats.srp.mtt_rx_token"), row.mean_ms);
  }
}

TEST(IdleRingTest, WithoutAnUptimeNothingIsCounted) {
  const IdleRing ring;
  EXPECT_FALSE(ring.Counted("stats.srp.memb_merge_detect_tx"));
  EXPECT_FALSE(ring.Measured("stats.srp.mtt_rx_token"));
}

TEST(IdleRingTest, ForgetTokensRestartsTheMean) {
  IdleRing ring;
  ring.SetUptime(60 * kSecond);
  ring.ForgetTokens();
  EXPECT_EQ(ring.Measured("stats.srp.mtt_rx_token"), 0);
  ring.SetUptime(63 * kSecond);
  EXPECT_EQ(ring.Measured("stats.srp.mtt_rx_token"), 561);
}

}  // namespace
}  // namespace cmapsim::cmap
