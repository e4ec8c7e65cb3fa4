// Tests the faults that are aimed at a function of libcmap.
#include <corosync/cmap.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <cmapsim/gtest.hpp>
#include <csignal>
#include <cstdint>
#include <functional>
#include <string>
#include <thread>

namespace {

using namespace std::chrono_literals;  // NOLINT(google-build-using-namespace): units of time
using cmapsim::OnCall;

class Calls : public testing::Test {
 protected:
  void SetUp() override { ASSERT_EQ(cmap_initialize(&handle_), CS_OK); }
  void TearDown() override { EXPECT_EQ(cmap_finalize(handle_), CS_OK); }

  [[nodiscard]] cs_error_t Read(const char* key = "totem.version") const {
    uint32_t value = 0;
    return cmap_get_uint32(handle_, key, &value);
  }
  // Calls `on_change_` when test.a is added.
  void Track() {
    const cmap_notify_fn_t notify = [](cmap_handle_t, cmap_track_handle_t, int32_t, const char*,
                                       cmap_notify_value, cmap_notify_value,
                                       void* self) { static_cast<Calls*>(self)->on_change_(); };
    cmap_track_handle_t track = 0;
    ASSERT_EQ(cmap_track_add(handle_, "test.a", CMAP_TRACK_ADD, notify, this, &track), CS_OK);
  }

  cmap_handle_t handle_ = 0;
  std::function<void()> on_change_;
};

// The arguments are zeros and null pointers, so the call crashes or fails if it reaches libcmap.
template <typename... Parameters>
void ExpectFailure(cs_error_t (*function)(Parameters...)) {
  OnCall(function).Fail(CS_ERR_BUSY);
  EXPECT_EQ(function(Parameters()...), CS_ERR_BUSY);
}

CMAPSIM_TEST(OnCall, FailsEveryFunction) {
  [](auto... functions) {
    (ExpectFailure(functions), ...);
  }(cmap_initialize, cmap_initialize_map, cmap_finalize, cmap_fd_get, cmap_dispatch,
    cmap_context_get, cmap_context_set, cmap_delete, cmap_inc, cmap_dec, cmap_iter_init,
    cmap_iter_next, cmap_iter_finalize, cmap_track_add, cmap_track_delete, cmap_get, cmap_get_int8,
    cmap_get_uint8, cmap_get_int16, cmap_get_uint16, cmap_get_int32, cmap_get_uint32,
    cmap_get_int64, cmap_get_uint64, cmap_get_float, cmap_get_double, cmap_get_string, cmap_set,
    cmap_set_int8, cmap_set_uint8, cmap_set_int16, cmap_set_uint16, cmap_set_int32, cmap_set_uint32,
    cmap_set_int64, cmap_set_uint64, cmap_set_float, cmap_set_double, cmap_set_string);
}

CMAPSIM_TEST_F(Calls, FailWithoutAnEffect) {
  OnCall(cmap_set_uint32).Fail(CS_ERR_ACCESS);
  EXPECT_EQ(cmap_set_uint32(handle_, "test.a", 1), CS_ERR_ACCESS);
  EXPECT_EQ(cmapsim::Get("test.a"), "");
  cmapsim_fail_call("cmap_get_uint32", nullptr, 1, CS_ERR_BUSY);
  uint32_t value = 77;
  errno = EDOM;
  EXPECT_EQ(cmap_get_uint32(handle_, "totem.version", &value), CS_ERR_BUSY);
  EXPECT_EQ(errno, EDOM);
  EXPECT_EQ(value, 77);
  EXPECT_NE(cmapsim::Trace().find("* 1 libcmap.call.error nth=1 function=cmap_get_uint32\n"),
            std::string::npos);
  OnCall(cmap_finalize).Fail(CS_ERR_TRY_AGAIN);
  EXPECT_EQ(cmap_finalize(handle_), CS_ERR_TRY_AGAIN);
  EXPECT_EQ(Read(), CS_OK);
}

CMAPSIM_TEST_F(Calls, CountFromNowOnAndByKey) {
  EXPECT_EQ(Read(), CS_OK);
  OnCall(cmap_get_uint32).ForKey("totem.[uv]*").Nth(2).Fail(CS_ERR_BUSY);
  EXPECT_EQ(Read(), CS_OK);
  EXPECT_EQ(Read("test.a"), CS_ERR_NOT_EXIST);
  EXPECT_EQ(Read(), CS_ERR_BUSY);
  EXPECT_EQ(Read(), CS_OK);
}

CMAPSIM_TEST_F(Calls, GetTheLaterOfTwoErrors) {
  OnCall(cmap_get_uint32).Always().Fail(CS_ERR_BUSY);
  OnCall(cmap_get_uint32).Nth(2).Fail(CS_ERR_ACCESS);
  EXPECT_EQ(Read(), CS_ERR_BUSY);
  EXPECT_EQ(Read(), CS_ERR_ACCESS);
  EXPECT_EQ(Read(), CS_ERR_BUSY);
}

CMAPSIM_TEST_F(Calls, OfLibcmapItselfDoNotCount) {
  OnCall(cmap_get).Fail(CS_ERR_BUSY);
  EXPECT_EQ(Read(), CS_OK);
  size_t size = 0;
  EXPECT_EQ(cmap_get(handle_, "totem.version", nullptr, &size, nullptr), CS_ERR_BUSY);
}

CMAPSIM_TEST_F(Calls, CountInCallbacksThreadsAndChildren) {
  OnCall(cmap_get_uint32).Nth(3).Fail(CS_ERR_BUSY);
  const pid_t child = fork();
  if (child == 0) _exit(Read());
  int status = 0;
  waitpid(child, &status, 0);
  EXPECT_EQ(WEXITSTATUS(status), CS_OK);
  on_change_ = [this] { EXPECT_EQ(Read(), CS_OK); };
  Track();
  cmapsim::Set("test.a", uint32_t{1});
  EXPECT_EQ(cmap_dispatch(handle_, CS_DISPATCH_ONE), CS_OK);
  std::thread([this] { EXPECT_EQ(Read(), CS_ERR_BUSY); }).join();
}

CMAPSIM_TEST_F(Calls, StartLate) {
  OnCall(cmap_get_uint32).Delay(2h);
  cmapsim::After(1h, [] { cmapsim::Set("test.a", uint32_t{1}); });
  EXPECT_EQ(Read("test.a"), CS_OK);
  EXPECT_EQ(cmapsim::Now() / 1min, 120);
}

CMAPSIM_TEST_F(Calls, ThatFailInALoopLetOtherThreadsRun) {
  bool is_over = false;
  OnCall(cmap_get_uint32).Always().Fail(CS_ERR_TRY_AGAIN);
  cmapsim::After(1us, [&is_over] { is_over = true; });
  while (!is_over) ASSERT_EQ(Read(), CS_ERR_TRY_AGAIN);
}

std::chrono::nanoseconds g_signal_time = -1ns;

void RecordSignalTime() {
  std::signal(SIGHUP, [](int) { g_signal_time = cmapsim::Now(); });
}

CMAPSIM_TEST_F(Calls, GetASignalWhileTheyWait) {
  RecordSignalTime();
  on_change_ = [] {};
  Track();
  OnCall(cmap_dispatch).Signal(SIGHUP);
  cmapsim::After(1h, [] { cmapsim::Set("test.a", uint32_t{1}); });
  EXPECT_EQ(cmap_dispatch(handle_, CS_DISPATCH_ONE), CS_OK);
  EXPECT_GE(g_signal_time, 0ns);
  EXPECT_LT(g_signal_time, 1s);
}

CMAPSIM_TEST_F(Calls, GetASignalAsTheyReturnIfOnlyACallbackWaits) {
  RecordSignalTime();
  on_change_ = [] { sleep(60); };
  Track();
  cmapsim::Set("test.a", uint32_t{1});
  OnCall(cmap_dispatch).Signal(SIGHUP);
  EXPECT_EQ(cmap_dispatch(handle_, CS_DISPATCH_ALL), CS_OK);
  EXPECT_GE(g_signal_time, 1min);
}

void ExpectMessage(const std::string& expected, const std::function<void()>& body) {
  const cmapsim::Result result = cmapsim::Run("wrong", body);
  EXPECT_FALSE(result.passed);
  EXPECT_NE(result.message.find(expected), std::string::npos) << result.message;
}

cs_error_t NotOfLibcmap() { return CS_OK; }

TEST(WrongOnCall, RefusesWrongArguments) {
  ExpectMessage("cmap_iter_next has no key argument",
                [] { OnCall(cmap_iter_next).ForKey("a").Fail(CS_ERR_BUSY); });
  ExpectMessage("bad glob", [] { OnCall(cmap_get).ForKey("a[").Fail(CS_ERR_BUSY); });
  ExpectMessage("Nth counts from 1", [] { OnCall(cmap_get).Nth(0).Fail(CS_ERR_BUSY); });
  ExpectMessage("expected an error", [] { OnCall(cmap_get).Fail(CS_OK); });
  ExpectMessage("negative", [] { OnCall(cmap_get).Delay(-1s); });
  ExpectMessage("unknown signal", [] { OnCall(cmap_get).Signal(0); });
  ExpectMessage("a function of corosync's libraries",
                [] { OnCall(NotOfLibcmap).Fail(CS_ERR_BUSY); });
  ExpectMessage("did you mean \"cmap_dispatch\"",
                [] { cmapsim_fail_call("cmap_dispach", nullptr, 1, CS_ERR_BUSY); });
}

TEST(WrongOnCall, FailsATestThatNeverReachesTheFault) {
  ExpectMessage("for call 2 of cmap_inc with the key a.* was never injected",
                [] { OnCall(cmap_inc).ForKey("a.*").Nth(2).Fail(CS_ERR_BUSY); });
}

class Parameter : public testing::TestWithParam<uint32_t> {
 protected:
  // This works only inside the test's world.
  Parameter() { cmapsim::Set("test.a", GetParam()); }
  static void SetUpTestSuite() { is_set_up_ = true; }

  static inline bool is_set_up_ = false;
};

CMAPSIM_TEST_P(Parameter, ReachesTheFixture) {
  EXPECT_TRUE(is_set_up_);
  EXPECT_EQ(cmapsim::Get<uint32_t>("test.a"), GetParam());
}

INSTANTIATE_TEST_SUITE_P(Two, Parameter, testing::Values(1, 2));

}  // namespace
