// What a body can do beside the real corosync. real_corosync_test.sh runs it.
#include <corosync/cmap.h>
#include <corosync/cpg.h>

#include <cmapsim/gtest.hpp>
#include <cstdint>
#include <cstdlib>
#include <string>

namespace {

using namespace std::chrono_literals;  // NOLINT(google-build-using-namespace): units of time

cmap_handle_t Connect() {
  cmap_handle_t handle = 0;
  EXPECT_EQ(cmap_initialize(&handle), CS_OK);
  return handle;
}

// libqb would spin when the socket is full.
CMAPSIM_TEST(Real, LetsAClientMulticastDuringAPause) {
  cpg_handle_t handle = 0;
  cpg_callbacks_t callbacks = {};
  const cpg_name group = {1, "g"};
  ASSERT_EQ(cpg_initialize(&handle, &callbacks), CS_OK);
  ASSERT_EQ(cpg_join(handle, &group), CS_OK);
  cmapsim::Stop();
  cmapsim::After(1s, [] { cmapsim::Continue(); });
  char byte = 0;
  const iovec message = {&byte, 1};
  while (cmapsim::Now() < 1s)
    ASSERT_EQ(cpg_mcast_joined(handle, CPG_TYPE_AGREED, &message, 1), CS_OK);
  cpg_finalize(handle);
}

CMAPSIM_TEST(Real, HasKeysFaultsAndQuorum) {
  const cmap_handle_t handle = Connect();
  uint32_t value = 0;
  cmapsim::After(10s, [] { cmapsim::Set("test.a", uint32_t{7}); });
  EXPECT_EQ(cmap_get_uint32(handle, "test.a", &value), CS_ERR_NOT_EXIST);
  cmapsim::Advance(11s);
  cmapsim::Inject("service.reply.error, error: CS_ERR_BUSY", 2);
  EXPECT_EQ(cmap_get_uint32(handle, "test.a", &value), CS_OK);
  EXPECT_EQ(value, 7);
  EXPECT_EQ(cmap_get_uint32(handle, "test.a", &value), CS_ERR_BUSY);
  EXPECT_EQ(cmap_set_string(handle, "test.b", "blue"), CS_OK);
  EXPECT_EQ(cmapsim::Get("test.b"), "string:\"blue\"");
  cmapsim::Delete("test.b");
  EXPECT_EQ(cmapsim::Get("test.b"), "");
  EXPECT_EQ(std::system("PATH=$PATH:/usr/sbin; corosync-quorumtool -s | grep 'Quorate: *Yes'"), 0);
  cmap_finalize(handle);
}

CMAPSIM_TEST(Real, StopsDiesAndComesBack) {
  cmapsim::UsePlan("cmapsim: 1\ntransport: socket\nadded_keys: [{key: test.a, value: uint8:1}]\n");
  cmap_handle_t handle = Connect();
  cmapsim::Stop();
  cmapsim::After(1s, [] { cmapsim::Continue(); });
  EXPECT_EQ(cmap_inc(handle, "test.a"), CS_OK);
  EXPECT_EQ(cmapsim::Now() / 1s, 1);
  EXPECT_EQ(cmapsim::Get("test.a"), "uint8:2");
  cmapsim::Kill();
  EXPECT_NE(cmap_inc(handle, "test.a"), CS_OK);
  cmap_finalize(handle);
  cmapsim::Start();
  handle = Connect();
  EXPECT_EQ(cmapsim::Get("test.a"), "uint8:1");
  cmap_finalize(handle);
}

CMAPSIM_TEST(Real, TakesChangesWhateverFaultsHaveDone) {
  const cmap_handle_t handle = Connect();
  cmapsim::Inject("service.process.pause, delay: 1s");
  cmapsim::After(500ms, [] { cmapsim::Set("test.a", uint32_t{7}); });
  EXPECT_EQ(cmap_set_uint8(handle, "test.b", 1), CS_OK);
  cmapsim::Advance(1s);
  EXPECT_EQ(cmapsim::Get("test.a"), "uint32:7");
  cmapsim::Inject("service.process.kill");
  EXPECT_NE(cmap_inc(handle, "test.a"), CS_OK);
  EXPECT_EQ(cmapsim::ServiceState(), CMAPSIM_DEAD);
  cmapsim::Set("test.a", uint32_t{8});
  EXPECT_EQ(cmapsim::Get("test.a"), "");
  cmap_finalize(handle);
}

CMAPSIM_TEST(Real, FailsCallsAndReloads) {
  ASSERT_TRUE(cmapsim::IsRealCorosync());
  cmapsim::UsePlan(
      "cmapsim: 1\nsteps: [{op: reload, after: 1s, keys: [{key: totem.token, value: "
      "uint32:4000}]}]");
  cmapsim::Advance(2s);
  const cmap_handle_t handle = Connect();
  cmapsim::OnCall(cmap_get).Fail(CS_ERR_BUSY);
  EXPECT_EQ(cmapsim::Get<uint32_t>("totem.token"), 4000);  // cmapsim's own call does not count
  size_t size = 0;
  EXPECT_EQ(cmap_get(handle, "totem.token", nullptr, &size, nullptr), CS_ERR_BUSY);
  cmapsim::Reload({{"totem.token", uint32_t{5000}}});
  EXPECT_EQ(cmapsim::Get<uint32_t>("runtime.config.totem.token"), 5000);
  EXPECT_EQ(cmapsim::Get<uint8_t>("config.reload_in_progress"), 0);
  cmap_finalize(handle);
}

// The script runs this test alone, with two nodes.
CMAPSIM_TEST(TwoNodes, LeaveAndJoin) {
  cmapsim::LeaveNode(2);
  EXPECT_EQ(cmapsim::Get<std::string>("runtime.members.2.status"), "left");
  cmapsim::JoinNode(2);
  EXPECT_EQ(cmapsim::Get<std::string>("runtime.members.2.status"), "joined");
  cmapsim::JoinNode(2);
  EXPECT_EQ(cmapsim::Get<uint32_t>("runtime.members.2.join_count"), 2);
}

TEST(Real, RefusesANodeThatIsNotConfigured) {
  const cmapsim::Result result = cmapsim::Run("join", [] { cmapsim::JoinNode(7); });
  EXPECT_NE(result.message.find("invalid node id 7"), std::string::npos) << result.message;
}

TEST(Real, TellsWhatItCannotDo) {
  const cmapsim::Result result =
      cmapsim::Run("read-only", [] { cmapsim::Set("totem.version", uint32_t{3}); });
  EXPECT_NE(result.message.find("read-only in the real corosync"), std::string::npos)
      << result.message;
}

}  // namespace
