// Tests whose bodies end in every wrong way. bad_bodies_test.sh has the expected result of each.

// This header comes first, because it must notice a GoogleTest that is included after it.
// clang-format off
#include <cmapsim/rapidcheck.hpp>
// clang-format on

#include <corosync/cmap.h>
#include <gmock/gmock.h>
#include <poll.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cmapsim/gtest.hpp>
#include <csetjmp>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <functional>
#include <mutex>
#include <stdexcept>
#include <string>
#include <thread>

namespace {

cmap_handle_t Connect() {
  cmap_handle_t handle = 0;
  EXPECT_EQ(cmap_initialize(&handle), CS_OK);
  return handle;
}

CMAPSIM_TEST(Bad, Expects) {
  EXPECT_EQ(1, 2) << "first";
  EXPECT_EQ(3, 4) << "second";
}
CMAPSIM_TEST(Bad, Asserts) { ASSERT_TRUE(false); }
CMAPSIM_TEST(Bad, Skips) { GTEST_SKIP() << "no reason"; }
CMAPSIM_TEST(Bad, Exits) { std::exit(0); }
CMAPSIM_TEST(Bad, ExitsAtOnce) { _exit(3); }
CMAPSIM_TEST(Bad, Crashes) {
  volatile int* volatile nowhere = nullptr;
  *nowhere = 1;  // NOLINT(clang-analyzer-core.NullDereference)
}
CMAPSIM_TEST(Bad, Aborts) { std::abort(); }
CMAPSIM_TEST(Bad, Throws) { throw std::runtime_error("thrown"); }
CMAPSIM_TEST(Bad, Forks) { static_cast<void>(fork()); }
CMAPSIM_TEST(Bad, ForksAndWaits) {
  if (fork() != 0) wait(nullptr);
}
CMAPSIM_TEST(Bad, LeavesAChild) {
  if (fork() == 0) {
    pause();
    _exit(0);
  }
}
CMAPSIM_TEST(Bad, LeavesADaemon) { EXPECT_EQ(std::system("sleep 10 &"), 0); }
CMAPSIM_TEST(Bad, WaitsForAScript) { EXPECT_EQ(std::system("kill -STOP $$"), 0); }
CMAPSIM_TEST(Bad, WaitsForAStoppedService) {
  cmapsim::UsePlan("cmapsim: 1\nhorizon: 1h\n");
  const cmap_handle_t handle = Connect();
  cmapsim::Stop();
  cmap_set_uint8(handle, "test.a", 1);
}
CMAPSIM_TEST(Bad, ReplacesItself) { execl("/bin/true", "true", nullptr); }
CMAPSIM_TEST(Bad, WaitsForEver) {
  cmap_handle_t handle = Connect();
  cmap_dispatch(handle, CS_DISPATCH_ONE);
}
CMAPSIM_TEST(Bad, LocksInTwoOrders) {
  std::mutex first;
  std::mutex second;
  const std::scoped_lock holds_first(first);
  const std::jthread other([&] {
    const std::scoped_lock holds_second(second);
    const std::scoped_lock wants_first(first);
  });
  sleep(1);
  const std::scoped_lock wants_second(second);
}
CMAPSIM_TEST(Bad, CallsForEver) {
  int fd = -1;
  cmap_fd_get(Connect(), &fd);
  for (pollfd event = {fd, POLLIN, 0};;) poll(&event, 1, 0);
}
CMAPSIM_TEST(Bad, RetriesForever) {
  const std::string key(CMAP_KEYNAME_MAXLEN, '\1');  // its escapes fill the trace quickly
  for (int tries = 1; cmap_inc(0, key.c_str()) != CS_OK; ++tries) {
    if (tries % 100 == 0) sleep(1);
  }
}
CMAPSIM_TEST(Bad, ComputesForEver) {
  volatile bool ever = true;
  while (ever) {
  }
}
std::jmp_buf g_outside;
TEST(Bad, Jumps) {
  if (setjmp(g_outside) != 0) FAIL() << "the body came out of its process";
  cmapsim::RunTest([] { std::longjmp(g_outside, 1); });
}
void Later(const std::function<void()>& function) {
  cmapsim::After(std::chrono::seconds(1), function);
  cmapsim::Advance(std::chrono::seconds(2));
}
TEST(Bad, JumpsLater) {
  if (setjmp(g_outside) != 0) FAIL() << "the body came out of its process";
  cmapsim::RunTest([] { Later([] { std::longjmp(g_outside, 1); }); });
}
CMAPSIM_TEST(Bad, ThrowsLater) {
  Later([] { throw std::runtime_error("thrown"); });
}

// These tests do not look at what Run and rc::check return, unless they print it.
TEST(Bad, ExpectsInRun) {
  const bool passed = cmapsim::Run("run", [] { Later([] { EXPECT_EQ(5, 6); }); }).passed;
  std::printf("passed: %d\n", passed);
}
TEST(Bad, AssertsForRapidCheckInRun) {
  cmapsim::Run("run", [] { RC_ASSERT(7 == 8); });
}
// Its smallest failing number is 10.
void ForNumbers(void (*run)(const std::function<void()>&), void (*body)(int)) {
  rc::check([&] {
    const int number = *rc::gen::resize(rc::kNominalSize, rc::gen::inRange(0, 1000)).as("number");
    run([&] { body(number); });
  });
}
void Expect(int number) { EXPECT_LT(number, 10); }
TEST(Bad, ExpectsInAProperty) { ForNumbers(cmapsim::Property, Expect); }
TEST(Bad, ExpectsInAPropertyByRunTest) { ForNumbers(cmapsim::RunTest, Expect); }
TEST(Bad, ExpectsInAPropertyByRun) {
  ForNumbers([](const auto& body) { cmapsim::Run("run", body); }, Expect);
}
TEST(Bad, MissesACallInAProperty) {
  ForNumbers(cmapsim::Property, [](int number) {
    testing::MockFunction<void()> mock;
    EXPECT_CALL(mock, Call());
    if (number < 10) mock.Call();
  });
}
TEST(Bad, AssertsInAThreadOfAProperty) {
  ForNumbers(cmapsim::RunTest,
             [](int number) { std::thread([=] { RC_ASSERT(number < 10); }).join(); });
}
TEST(Bad, LogsAndEndsInAProperty) {
  ForNumbers(cmapsim::RunTest, [](int number) {
    RC_LOG() << "logged " << number << '.';
    if (number >= 10) _exit(3);
  });
}
TEST(Bad, SkipsInAProperty) {
  ForNumbers(cmapsim::Property, [](int /*number*/) { GTEST_SKIP() << "no reason"; });
}
struct Mixed : testing::Test {
  static void SetUpTestSuite() {}
};
TEST(Mixed, BeginsWithAnotherMacro) {}
CMAPSIM_TEST_F(Mixed, IsNotSetUp) {}

// These ignore the result of rc::check.
TEST(Bad, CrashesInAProperty) {
  rc::check([] { cmapsim::Property([] { std::abort(); }); });
}
TEST(Bad, ChecksInAProperty) {
  rc::check([] { cmapsim::Property([] { CMAPSIM_CHECK(1 == 2); }); });
}

CMAPSIM_TEST(Bad, SurvivesADeathTest) {
  testing::FLAGS_gtest_death_test_style = "threadsafe";
  EXPECT_DEATH(cmapsim::Now(), "");
}
CMAPSIM_TEST(Bad, DiesInADeathTest) {
  testing::FLAGS_gtest_death_test_style = "threadsafe";
  ASSERT_DEATH((std::fputs("no quorum", stderr), std::abort()), "no quorum");
}

// As in a fixture, the mock outlasts the body.
struct Lasting {
  MOCK_METHOD(void, Changed, ());
};
TEST(Bad, MissesACallOfALastingMock) {
  Lasting mock;
  cmapsim::RunTest([&] { EXPECT_CALL(mock, Changed()); });
}
TEST(Bad, CallsALastingMock) {
  Lasting mock;
  cmapsim::RunTest([&] {
    EXPECT_CALL(mock, Changed());
    mock.Changed();
  });
}
TEST(Bad, ExpectsOutsideOfTheBody) {
  Lasting mock;
  EXPECT_CALL(mock, Changed());
  cmapsim::RunTest([&] {
    EXPECT_CALL(mock, Changed());
    mock.Changed();
  });
  mock.Changed();
}
TEST(Bad, DiscardsWithALastingMock) {
  Lasting mock;
  EXPECT_TRUE(rc::check([&](bool is_wanted) {
    cmapsim::Property([&] {
      EXPECT_CALL(mock, Changed());
      RC_PRE(is_wanted);
      mock.Changed();
    });
  }));
}

CMAPSIM_TEST(Bad, DoesNotReachAFault) {
  cmapsim::Inject("host.connect.errno, errno: EACCES");
  cmapsim::Inject("service.reply.error, error: CS_ERR_TRY_AGAIN");
  cmap_handle_t handle = 0;
  EXPECT_NE(cmap_initialize(&handle), CS_OK);
}

CMAPSIM_TEST(Bad, SkipsBeforeAFault) {
  cmapsim::Inject("service.process.kill");
  GTEST_SKIP();
}

CMAPSIM_TEST(Bad, LeavesAConnection) { Connect(); }
CMAPSIM_TEST(Bad, MayLeaveAConnection) {
  cmapsim::AllowLeaks();
  Connect();
}
CMAPSIM_TEST(Bad, MisspellsAFault) { cmapsim::Inject("service.proces.kill"); }
CMAPSIM_TEST(Bad, MisspellsAFaultForNow) { cmapsim::InjectNow("service.proces.kill"); }
CMAPSIM_TEST(Bad, SetsKeysOfADeadService) {
  cmapsim::Kill();
  cmapsim::Set("test.a", uint32_t{1});
}
CMAPSIM_TEST(Bad, SetsATextWithoutAType) { cmapsim::Set("test.a", "node1"); }
TEST(Bad, SetsWithoutABody) { cmapsim::Set("test.a", uint32_t{1}); }
CMAPSIM_TEST(Bad, HasAPlanAndAThread) {
  cmapsim::UsePlan("cmapsim: 1\nadded_keys: [{key: test.a, value: uint8:1}]\n");
  cmapsim::After(std::chrono::hours(1), [] {});
  EXPECT_EQ(cmapsim::Get("test.a"), "uint8:1");
}
CMAPSIM_TEST(Bad, ComesAfterAllOthers) { cmap_finalize(Connect()); }

}  // namespace
