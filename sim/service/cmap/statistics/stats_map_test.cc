// Tests the statistics map through the service's interface, against what was observed of corosync
// 3.1.7. The plans statistics-* and idle-ring in fixtures/plans/recorded show what it counts,
// clears and tells.
#include <gtest/gtest.h>

#include <cstring>
#include <string>
#include <utility>
#include <vector>

#include "sim/service/cmap/service.h"

namespace cmapsim::cmap {
namespace {

using enum CsError;

constexpr char kActive[] = "stats.ipcs.global.active";

class StatsMapTest : public testing::Test {
 protected:
  StatsMapTest() {
    service_.SetNotify([this](ConnectionId to, const Notification& n) {
      told_ += std::to_string(to) + "/" + std::to_string(n.instance) + " " +
               std::to_string(n.event) + " " + std::string(n.key) + " " +
               FormatValue(n.new_value.type, n.new_value.bytes) + " " +
               FormatValue(n.old_value.type, n.old_value.bytes) + "\n";
    });
    service_.Connect(-1, Transport::kShm, kVirtualPeer);
    service_.Connect(1);
    EXPECT_EQ(service_.SetCurrentMap(1, 1), kOk);
  }

  uint64_t Number(std::string_view key) {
    ValueView value;
    EXPECT_EQ(service_.Get(1, key, 0, value), kOk) << key;
    uint64_t number = 0;
    std::memcpy(&number, value.bytes.data(), std::min(sizeof number, value.bytes.size()));
    return number;
  }
  void Track(std::string_view key, int32_t mask, uint64_t instance) {
    uint64_t handle = 0;
    EXPECT_EQ(service_.TrackAdd(1, key, mask, instance, handle), kOk);
  }
  std::vector<std::string> Keys(std::string_view prefix) {
    uint64_t handle = 0;
    EXPECT_EQ(service_.IterInit(1, prefix, handle), kOk);
    std::vector<std::string> keys;
    std::string_view key;
    while (service_.IterNext(1, handle, key, last_) == kOk) keys.emplace_back(key);
    EXPECT_EQ(service_.IterFinalize(1, handle), kOk);
    return keys;
  }
  std::string DrainNotifications() { return std::exchange(told_, ""); }

  Service service_{FreshCorosyncKeys()};
  ValueView last_;
  std::string told_;
};

TEST_F(StatsMapTest, HasTheKeysOfAFreshDaemonAndOfConnections) {
  EXPECT_EQ(Keys("").size(), 95U + 2 * 13U);
  EXPECT_EQ(Keys("stats.srp.").size(), 30U);
  EXPECT_EQ(Number("stats.srp.operational_entered"), 1U);
  EXPECT_EQ(Keys("stats.ipcs.").front(), kActive);
  EXPECT_EQ(Keys("stats.ipcs.service0.4241.0x1.").size(), 13U);
  service_.Connect(2);
  EXPECT_EQ(Keys("stats.ipcs.service0.4242.0x3.").size(), 13U);
  service_.Disconnect(2);
  EXPECT_EQ(Keys("stats.ipcs.service0.4242.0x3.").size(), 0U);
}

TEST_F(StatsMapTest, AnswersForConnectionsThatAPlanDescribes) {
  const std::string real = "stats.ipcs.service0.977.0x555702290c30.";
  const std::string simulated = "stats.ipcs.service0.102.0x2.";
  const Value seven = Value::Integer(ValueType::kUInt64, 7);
  for (const std::string& prefix : {real, simulated})
    service_.SetByService(kStatsMap, prefix + "requests", seven.type, seven.bytes);
  service_.SetByService(kStatsMap, simulated + "procname", ValueType::kString, "sbd");
  EXPECT_EQ(Number(real + "requests"), 7U);
  EXPECT_EQ(Number(simulated + "requests"), 7U);
}

// Observed: the response to the clearing request is the first one that is counted again.
TEST_F(StatsMapTest, ClearingResetsTheCountsOfOpenConnections) {
  EXPECT_EQ(service_.Set(1, "stats.clear.ipc", ValueType::kUInt8, "\1"), kOk);
  EXPECT_EQ(Number("stats.ipcs.service0.4242.0x2.requests"), 1U);
  EXPECT_EQ(Number("stats.ipcs.service0.4242.0x2.responses"), 2U);
  EXPECT_EQ(Number(kActive), 0U);
  service_.Connect(2);
  service_.Disconnect(2);
  EXPECT_EQ(Number(kActive), 0U);
  EXPECT_EQ(Number("stats.ipcs.global.closed"), 1U);
}

// The mask is ignored. The newest tracker is told first, and the new value is sent twice.
TEST_F(StatsMapTest, TellsOfNewValuesAtTheNextUpdate) {
  Track(kActive, kTrackAdd, 7);
  Track(kActive, 0, 8);
  Track("stats.ipcs.global.", kTrackAdd | kTrackDelete | kTrackModify | kTrackPrefix, 9);
  EXPECT_FALSE(service_.StatsUpdateDue());
  service_.Connect(2);
  EXPECT_EQ(DrainNotifications(), "");
  EXPECT_TRUE(service_.StatsUpdateDue());
  service_.UpdateStats();
  EXPECT_EQ(DrainNotifications(), "1/8 2 " + std::string(kActive) + " uint64:3 uint64:3\n1/7 2 " +
                                      std::string(kActive) + " uint64:3 uint64:3\n");
  EXPECT_FALSE(service_.StatsUpdateDue());
}

TEST_F(StatsMapTest, TellsDeletedTrackersNothing) {
  uint64_t handle = 0;
  uint64_t instance = 0;
  EXPECT_EQ(service_.TrackAdd(1, kActive, kTrackModify, 7, handle), kOk);
  EXPECT_EQ(service_.TrackDelete(1, handle, instance), kOk);
  EXPECT_EQ(instance, 7U);
  service_.Connect(2);
  EXPECT_FALSE(service_.StatsUpdateDue());
  EXPECT_EQ(service_.SetCurrentMap(2, 1), kOk);
  EXPECT_EQ(service_.TrackAdd(2, kActive, kTrackModify, 7, handle), kOk);
  service_.Disconnect(2);
  EXPECT_FALSE(service_.StatsUpdateDue()) << "the tracker went with its connection";
}

TEST_F(StatsMapTest, IgnoresTheBufferSizeAndIteratesStringsWithLengthZero) {
  ValueView value;
  EXPECT_EQ(service_.Get(1, kActive, 1, value), kOk);
  EXPECT_EQ(value.bytes.size(), 8U);
  EXPECT_EQ(Keys("stats.ipcs.service0.4242.0x2.procname").size(), 1U);
  EXPECT_EQ(last_.type, ValueType::kString);
  EXPECT_EQ(last_.bytes.size(), 0U);
  EXPECT_EQ(service_.Get(1, "stats.ipcs.service0.4242.0x2.procname", 0, value), kOk);
  EXPECT_EQ(value.bytes, std::string_view("client\0", 7));
}

TEST_F(StatsMapTest, RestartsWithTheService) {
  Track(kActive, kTrackModify, 7);
  service_.Connect(2);
  service_.Restart(FreshCorosyncKeys());
  service_.Connect(1);
  EXPECT_EQ(service_.SetCurrentMap(1, 1), kOk);
  EXPECT_EQ(Number(kActive), 1U);
  EXPECT_EQ(Number("stats.ipcs.service0.4242.0x1.requests"), 3U);
  EXPECT_FALSE(service_.StatsUpdateDue());
}

// Otherwise a client that waits for ever would end as a stall, and not as a deadlock.
TEST_F(StatsMapTest, NoUpdateIsDueForAStatisticThatTheRingLeavesAlone) {
  service_.SetUptime(3 * kSecond);
  Track("stats.srp.mcast_tx", kTrackModify, 7);
  EXPECT_FALSE(service_.StatsUpdateDue());
}

}  // namespace
}  // namespace cmapsim::cmap
