#include "sim/service/cmap/cluster/cluster.h"

#include <gtest/gtest.h>

#include <fstream>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/plan/yaml/plan_yaml.h"
#include "sim/service/cmap/peer_step.h"
#include "sim/service/cmap/rules.h"
#include "sim/service/cmap/store.h"

namespace cmapsim::cmap {
namespace {

// "string:"joined"", "uint32:1", or "unset".
std::string DescribeValue(const ValueView& value) {
  if (value.bytes.empty()) return "unset";
  if (value.type != ValueType::kString) return FormatValue({value.type, std::string(value.bytes)});
  return "string:\"" + std::string(value.bytes.substr(0, value.bytes.size() - 1)) + "\"";
}

Value Number(uint32_t number) { return Value::Integer(ValueType::kUInt32, number); }

// What a daemon was told, and the events that it then sent.
struct Recorded {
  std::string change;
  std::vector<std::string> events;
};

std::vector<Recorded> ReadRecording(const std::string& path) {
  std::vector<Recorded> all;
  std::ifstream file(path);
  for (std::string line; std::getline(file, line);) {
    if (line.starts_with("## ")) {
      all.push_back({line.substr(3), {}});
    } else if (!line.starts_with("# ")) {
      all.back().events.push_back(line);
    }
  }
  return all;
}

// A fresh service with a tracker of all keys. DrainNotifications() returns the events since the
// last call.
class ClusterTest : public testing::Test {
 protected:
  ClusterTest() {
    service_.SetNotify([this](ConnectionId, const Notification& n) {
      const std::string event = n.event == kTrackAdd      ? "ADD "
                                : n.event == kTrackDelete ? "DELETE "
                                                          : "MODIFY ";
      told_.push_back(event + std::string(n.key) + " " + DescribeValue(n.new_value) + " " +
                      DescribeValue(n.old_value));
    });
    service_.Connect(kPeer);
    uint64_t track = 0;
    service_.TrackAdd(kPeer, "", kTrackAdd | kTrackDelete | kTrackModify | kTrackPrefix, 0, track);
  }

  void SetFirst(const std::string& key, const Value& value) {
    service_.SetByService(kIcmap, key, value.type, value.bytes);
  }
  void ApplyPeerStep(const std::string& step) {
    const auto plan = ParsePlan("cmapsim: 1\nsteps:\n  - " + step + "\n", step);
    ASSERT_TRUE(plan) << plan.error();
    EXPECT_EQ(CarryOut(service_, kPeer, plan->steps.front()), CsError::kOk);
  }
  std::vector<std::string> DrainNotifications() { return std::exchange(told_, {}); }

  static constexpr ConnectionId kPeer = -1;
  Service service_{FreshCorosyncKeys()};
  std::vector<std::string> told_;
};

TEST_F(ClusterTest, ReloadsAndWhatClientsSetMatchTheRecordingOfADaemon) {
  const auto recording = ReadRecording("sim/service/cmap/cluster/reloads_seen_live.txt");
  EXPECT_EQ(recording.size(), 31U);
  for (const auto& [change, events] : recording) {
    ApplyPeerStep(change);
    EXPECT_EQ(DrainNotifications(), events) << change;
  }
}

TEST_F(ClusterTest, ADaemonThatStartsAgainReadsTheEditedFile) {
  const auto plan = ParsePlan(
      "cmapsim: 1\nsteps:\n"
      "  - {op: reload, keys: [{key: totem.token, value: uint32:5000}]}\n"
      "  - {op: reload, deleted: [logging.], keys: [{key: totem.netmtu, value: uint32:1400}]}\n",
      "reloads");
  ASSERT_TRUE(plan) << plan.error();
  service_.Restart(FreshCorosyncKeys());
  StartAfter(service_, plan->steps);
  const auto held = [this](std::string_view key) {
    const auto value = service_.Peek(key);
    return value ? DescribeValue(*value) : "nothing";
  };
  EXPECT_EQ(held("runtime.config.totem.token"), "uint32:5000");
  EXPECT_EQ(held("runtime.config.totem.interface.0.knet_ping_timeout"), "uint32:2500");
  EXPECT_EQ(held("totem.netmtu"), "uint32:1400");
  EXPECT_EQ(held("totem.interface.0.bindnetaddr"), "string:\"127.0.0.1\"");
  EXPECT_EQ(held("nodelist.local_node_pos"), "uint32:0");
  EXPECT_EQ(held("logging.to_stderr"), "nothing");
  EXPECT_EQ(held("config.reload_status"), "nothing");
}

// The daemon's own tracker of totem. is older than those of clients.
TEST_F(ClusterTest, TrackersHearOfAReactionBeforeOrAfterItsCause) {
  const auto last_told = [this](std::string_view key, int32_t mask) {
    service_.Connect(2);
    service_.SetNotify([this](ConnectionId to, const Notification& n) {
      told_.push_back(std::to_string(to) + " " + std::string(n.key));
    });
    uint64_t track = 0;
    service_.TrackAdd(2, key, mask, 0, track);
    service_.AdjustByService(kIcmap, "totem.token", 1);
    service_.Disconnect(2);
    std::vector<std::string> told = DrainNotifications();
    std::erase_if(told, [](const std::string& line) { return line == "-1 totem.token"; });
    return std::pair(told.front(), told.back());
  };
  SetFirst("totem.token", Number(5000));
  DrainNotifications();
  const std::string cause = "2 totem.token";
  constexpr int32_t kAll = kTrackModify | kTrackPrefix;
  EXPECT_EQ(last_told("totem.token", kTrackModify).first, cause);
  EXPECT_EQ(last_told("totem.t", kAll).first, cause);
  EXPECT_EQ(last_told("totem.", kAll).second, cause);
  EXPECT_EQ(last_told("tot", kAll).second, cause);
}

// A line with ## names the change of membership that caused the events below it.
TEST_F(ClusterTest, MembershipChangesMatchTheRecordingOfADaemon) {
  for (const char* const key : {"tx", "rx"}) {
    const std::string name = std::string("runtime.services.votequorum.0.") + key;
    SetFirst(name, Value::Integer(ValueType::kUInt64, name.ends_with("tx") ? 2 : 3));
  }
  SetFirst("runtime.votequorum.highest_node_id", Number(1));
  DrainNotifications();
  const auto recording = ReadRecording("sim/service/cmap/cluster/members_seen_live.txt");
  EXPECT_EQ(recording.size(), 5U);
  for (const auto& [change, events] : recording) {
    ChangeMember(service_, 2, change.starts_with("join"), "10.0.0.2");
    EXPECT_EQ(DrainNotifications(), events) << change;
  }
}

TEST_F(ClusterTest, MessagesAreCountedAlikeWithoutATracker) {
  Service untracked(FreshCorosyncKeys());
  const auto counters_after_joins = [](Service& service) {
    for (const uint32_t node : {2, 3, 4}) ChangeMember(service, node, true, "");
    std::vector<std::string> counters;
    service.ForEachKeyBelow("runtime.services.", [&](std::string_view key, const ValueView& value) {
      counters.push_back(std::string(key) + " " + DescribeValue(value));
    });
    return counters;
  };
  const uint32_t before = NumberOf(untracked.Peek("runtime.services.cpg.5.rx")->bytes);
  EXPECT_EQ(counters_after_joins(untracked), counters_after_joins(service_));
  EXPECT_EQ(NumberOf(untracked.Peek("runtime.services.cpg.5.rx")->bytes), before + 2 + 3 + 4);
}

TEST_F(ClusterTest, TheKeysBelowAPrefixIncludeThePrefixItself) {
  for (const char* const key : {"app", "app.", "app.a", "app.bc", "apq.a"})
    SetFirst(key, Number(1));
  const auto below = [this](std::string_view prefix) {
    std::string keys;
    service_.ForEachKeyBelow(
        prefix, [&](std::string_view key, const ValueView&) { keys.append(key).append(" "); });
    return keys;
  };
  EXPECT_EQ(below("app."), "app. app.a app.bc ");
  EXPECT_EQ(below("app.b"), "app.bc ");
  EXPECT_EQ(below("ap"), "app app. app.a app.bc apq.a ");
  EXPECT_EQ(below("app.c"), "");
}

TEST_F(ClusterTest, TheStatisticsShowThatMembersChange) {
  const std::string link = "stats.knet.node2.link0.connected";
  service_.SetByService(kStatsMap, link, ValueType::kUInt8, std::string(1, '\0'));
  service_.Connect(2);
  service_.SetCurrentMap(2, kStatsMap);
  ChangeMember(service_, 2, true, "");
  ValueView value;
  EXPECT_EQ(service_.Get(2, link, 0, value), CsError::kOk);
  EXPECT_EQ(DescribeValue(value), "uint8:1");
  EXPECT_EQ(service_.Get(2, "stats.srp.operational_entered", 0, value), CsError::kOk);
  EXPECT_EQ(DescribeValue(value), "uint64:2");
}

}  // namespace
}  // namespace cmapsim::cmap
