// What a link does to packets, and the order in which they arrive.
#include <gtest/gtest.h>

#include <array>
#include <vector>

#include "sim/core/random.h"
#include "sim/world/kernel/network/arrivals.h"
#include "sim/world/kernel/shared/link_faults.h"

namespace cmapsim {
inline namespace kernel {
namespace {

class LinkTest : public ::testing::Test {
 protected:
  std::optional<Nanos> Send(size_t size, Nanos now = 0, size_t fragments = 1) {
    return Departure(link_, size, fragments, now, [this] { return random_.Next(); });
  }
  Nanos Arrive(Nanos sent) {
    return Arrival(link_, sent, [this] { return random_.Next(); });
  }

  Link link_ = {};
  Random random_{1};
};

TEST_F(LinkTest, ASmallMtuDropsLargerPacketsAndFullFragments) {
  link_.mtu = 1200;
  EXPECT_EQ(Send(1200, 5), 5);
  EXPECT_FALSE(Send(1201));
  EXPECT_FALSE(Send(4000, 0, 3));
  link_.mtu = kMtu;
  EXPECT_TRUE(Send(4000, 0, 3));
}

TEST_F(LinkTest, ADatagramIsLostWithAnyOfItsFragments) {
  link_.loss = kTotalLoss / 10;
  for (const auto& [fragments, arriving] : {std::pair<size_t, int>(1, 9000), {5, 5905}}) {
    int arrived = 0;
    for (int i = 0; i < 10'000; ++i) arrived += Send(100, 0, fragments) ? 1 : 0;
    EXPECT_NEAR(arrived, arriving, 150);
  }
}

TEST_F(LinkTest, ARateQueuesPacketsAndDropsThoseThatWouldWaitTooLong) {
  link_.rate = 80'000;  // 100 ms for 1000 bytes
  EXPECT_EQ(Send(1000), 100 * kMillisecond);
  EXPECT_EQ(Send(1000), 200 * kMillisecond);
  EXPECT_EQ(Send(1000), 300 * kMillisecond);
  EXPECT_FALSE(Send(1000));
  EXPECT_EQ(Send(1000, 100 * kMillisecond), 400 * kMillisecond);
  EXPECT_EQ(Send(1000, kSecond), 1100 * kMillisecond);
}

TEST_F(LinkTest, JitterStaysInItsBoundsAndReordersUnlessTheLinkIsOrdered) {
  for (const bool ordered : {false, true}) {
    link_ = {};
    link_.ordered = ordered;
    link_.latency = 100;
    link_.jitter = 50;
    std::vector<Nanos> dues;
    for (Nanos sent = 0; sent < 200; ++sent) {
      EXPECT_GE(dues.emplace_back(Arrive(sent)), sent + 100);
      EXPECT_LE(dues.back(), sent + 150);
    }
    EXPECT_EQ(std::ranges::is_sorted(dues), ordered);
  }
}

class ArrivalsTest : public ::testing::Test {
 protected:
  void Add(Nanos due, int node) { arrivals_.Add({due, 0, node, {}, {}}); }
  std::vector<int> Nodes() {
    std::vector<int> nodes;
    while (arrivals_.next_due() != kNever) nodes.push_back(arrivals_.Take().node);
    return nodes;
  }

  std::array<Datagram, 6> storage_ = {};
  int count_ = 0;
  uint64_t sent_ = 0;
  DatagramQueue arrivals_{storage_, count_, sent_};
};

TEST_F(ArrivalsTest, OfEqualInstantsTheFirstSentArrivesFirst) {
  for (int node = 0; node < 5; ++node) Add(9, node);
  EXPECT_FALSE(arrivals_.is_full());
  Add(8, 5);
  EXPECT_TRUE(arrivals_.is_full());
  EXPECT_EQ(arrivals_.next_due(), 8);
  EXPECT_EQ(Nodes(), (std::vector{5, 0, 1, 2, 3, 4}));
}

TEST_F(ArrivalsTest, ANodeThatGoesOffLosesOnlyItsOwn) {
  for (const auto& [due, node] : {std::pair(1, 0), {5, 1}, {2, 0}, {6, 2}, {7, 3}, {3, 4}})
    Add(due, node);
  int lost = 0;
  arrivals_.RemoveTo(0, [&](const Datagram&) { ++lost; });
  EXPECT_EQ(lost, 2);
  EXPECT_EQ(Nodes(), (std::vector{4, 1, 2, 3}));
}

}  // namespace
}  // namespace kernel
}  // namespace cmapsim
