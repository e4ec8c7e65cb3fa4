// Tests reloads, changes of the membership, and typed reads of keys in a test's body.
#include <corosync/cmap.h>

#include <cmapsim/gtest.hpp>
#include <cstdint>
#include <random>
#include <string>
#include <vector>

namespace {

using cmapsim::Get;

CMAPSIM_TEST(Cluster, ReloadsAndNotifiesTrackers) {
  EXPECT_FALSE(cmapsim::IsRealCorosync());
  cmap_handle_t handle = 0;
  ASSERT_EQ(cmap_initialize(&handle), CS_OK);
  const cmap_notify_fn_t notify = [](cmap_handle_t, cmap_track_handle_t, int32_t, const char*,
                                     cmap_notify_value now, cmap_notify_value, void* seen) {
    *static_cast<std::string*>(seen) += std::to_string(*static_cast<const uint8_t*>(now.data));
  };
  std::string seen;
  cmap_track_handle_t track = 0;
  ASSERT_EQ(cmap_track_add(handle, "config.reload_in_progress", CMAP_TRACK_ADD | CMAP_TRACK_MODIFY,
                           notify, &seen, &track),
            CS_OK);
  cmapsim::Reload({{"totem.token", uint32_t{5000}}, {"logging.debug", "string:\"on\""}});
  EXPECT_EQ(cmap_dispatch(handle, CS_DISPATCH_ALL), CS_OK);
  EXPECT_EQ(seen, "10");
  EXPECT_EQ(Get<uint32_t>("runtime.config.totem.token"), 5000);
  cmapsim::Reload();
  EXPECT_EQ(Get<std::string>("logging.debug"), "on");
  cmapsim::Reload({}, {"logging."});
  EXPECT_EQ(Get("logging.debug"), "");
  cmap_finalize(handle);
}

CMAPSIM_TEST(Cluster, LetsANodeJoinAndLeave) {
  cmapsim::JoinNode(2, "10.0.0.2");
  EXPECT_EQ(Get<std::string>("runtime.members.2.status"), "joined");
  EXPECT_NE(Get<std::string>("runtime.members.2.ip").find("10.0.0.2"), std::string::npos);
  cmapsim::LeaveNode(2);
  EXPECT_EQ(Get<std::string>("runtime.members.2.status"), "left");
}

CMAPSIM_TEST(Get, ReturnsEachKindOfValue) {
  cmapsim::Set("test.a", int8_t{-3});
  EXPECT_EQ(Get<int8_t>("test.a"), -3);
  cmapsim::Set("test.a", 0.25);
  EXPECT_EQ(Get<double>("test.a"), 0.25);
  cmapsim::SetString("test.a", "a \"b\"");
  EXPECT_EQ(Get<std::string>("test.a"), "a \"b\"");
  cmapsim::Set("test.a", "binary:00ff");
  EXPECT_EQ(Get<std::vector<uint8_t>>("test.a"), (std::vector<uint8_t>{0, 255}));
}

TEST(RandomDevice, RepeatsInEachRunOfATest) {
  const auto draw = [] {
    std::random_device device;
    const unsigned first = device();
    CMAPSIM_CHECK(device() != first);
    cmapsim::Set("test.a", first);
    cmapsim_report(CMAPSIM_SKIPPED, "", 0, Get("test.a").c_str());
  };
  const cmapsim::Result first = cmapsim::Run("first", draw);
  EXPECT_TRUE(first.passed) << first.message;
  EXPECT_EQ(cmapsim::Run("second", draw).message, first.message);
}

}  // namespace
