// Tests what a body can do with the service, faults and time, through a client of libcmap.
#include <corosync/cmap.h>
#include <fcntl.h>
#include <pthread.h>
#include <sys/eventfd.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cmapsim/gtest.hpp>
#include <csignal>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <string>
#include <thread>

namespace {

using namespace std::chrono_literals;  // NOLINT(google-build-using-namespace): units of time

class Cmap : public testing::Test {
 protected:
  void SetUp() override { ASSERT_EQ(cmap_initialize(&handle_), CS_OK); }
  void TearDown() override { cmap_finalize(handle_); }

  cs_error_t Read(const char* key, uint32_t& value) const {
    return cmap_get_uint32(handle_, key, &value);
  }
  static void OnChange(cmap_handle_t /*handle*/, cmap_track_handle_t /*track*/, int32_t /*event*/,
                       const char* /*key*/, cmap_notify_value /*now*/, cmap_notify_value /*before*/,
                       void* count) {
    ++*static_cast<int*>(count);
  }
  void Track(const char* key, int& count) const {
    cmap_track_handle_t track = 0;
    ASSERT_EQ(
        cmap_track_add(handle_, key, CMAP_TRACK_ADD | CMAP_TRACK_MODIFY, OnChange, &count, &track),
        CS_OK);
  }

  cmap_handle_t handle_ = 0;
};

CMAPSIM_TEST_F(Cmap, SeesKeysThatTheTestSets) {
  uint32_t value = 0;
  EXPECT_EQ(Read("test.a", value), CS_ERR_NOT_EXIST);
  cmapsim::Set("test.a", uint32_t{7});
  EXPECT_EQ(Read("test.a", value), CS_OK);
  EXPECT_EQ(value, 7);
  cmapsim::Set("totem.version", uint32_t{3});  // read-only for clients
  EXPECT_EQ(Read("totem.version", value), CS_OK);
  EXPECT_EQ(value, 3);
  cmapsim::Delete("test.a");
  EXPECT_EQ(Read("test.a", value), CS_ERR_NOT_EXIST);
}

CMAPSIM_TEST_F(Cmap, SetsKeysThatTheTestCanRead) {
  EXPECT_EQ(cmapsim::Get("test.a"), "");
  EXPECT_EQ(cmap_set_string(handle_, "test.a", "blue sky"), CS_OK);
  EXPECT_EQ(cmapsim::Get("test.a"), "string:\"blue\\x20sky\"");
  cmapsim::SetString("test.a", "blue sky");
  EXPECT_EQ(cmapsim::Get("test.a"), "string:\"blue\\x20sky\"");
  cmapsim::Set("test.a", -1.5);
  double value = 0;
  EXPECT_EQ(cmap_get_double(handle_, "test.a", &value), CS_OK);
  EXPECT_EQ(value, -1.5);
}

CMAPSIM_TEST(Service, SetsALongTextWithoutTakingAFaultOfTheClient) {
  cmapsim::Inject("host.malloc.errno, errno: ENOMEM");
  cmapsim_set_string("test.a", "a text that needs a block of its own");
  void* const volatile block = std::malloc(1);
  EXPECT_EQ(block, nullptr);
  std::free(block);
}

CMAPSIM_TEST_F(Cmap, HasAFreshServiceInEachTest) { EXPECT_EQ(cmapsim::Get("test.a"), ""); }

CMAPSIM_TEST_F(Cmap, WaitsWhileTheTestActs) {
  int changes = 0;
  Track("test.a", changes);
  int calls = 0;
  cmapsim::After(24h, [&] {
    EXPECT_EQ(cmapsim::Now() / 1h, 24);
    ++calls;
    cmapsim::Set("test.a", uint32_t{7});
  });
  EXPECT_EQ(cmap_dispatch(handle_, CS_DISPATCH_ONE), CS_OK);
  EXPECT_EQ(changes, 1);
  EXPECT_EQ(calls, 1);
}

// While the function of After runs, the client waits inside libcmap and holds its locks.
CMAPSIM_TEST_F(Cmap, CanBeUsedByFunctionsThatRunLater) {
  int changes = 0;
  Track("test.a", changes);
  cmapsim::After(1h, [this] { EXPECT_EQ(cmap_set_uint32(handle_, "test.a", 7), CS_OK); });
  EXPECT_EQ(cmap_dispatch(handle_, CS_DISPATCH_ONE), CS_OK);
  EXPECT_EQ(changes, 1);
}

CMAPSIM_TEST_F(Cmap, LosesAServiceThatIsKilled) {
  uint32_t value = 0;
  cmapsim::Kill();
  EXPECT_NE(Read("totem.version", value), CS_OK);
  cmap_handle_t second = 0;
  EXPECT_NE(cmap_initialize(&second), CS_OK);
  cmapsim::Start();
  ASSERT_EQ(cmap_initialize(&second), CS_OK);
  EXPECT_EQ(cmap_finalize(second), CS_OK);
}

CMAPSIM_TEST_F(Cmap, WaitsForAServiceThatIsStopped) {
  uint32_t value = 0;
  cmapsim::Stop();
  cmapsim::After(2s, [] { cmapsim::Continue(); });
  EXPECT_EQ(Read("totem.version", value), CS_OK);
  EXPECT_EQ(cmapsim::Now() / 1s, 2);
}

CMAPSIM_TEST_F(Cmap, MeetsTheFaultThatTheTestInjects) {
  uint32_t value = 0;
  cmapsim::Inject("service.reply.error, error: CS_ERR_NO_MEMORY", 2);
  EXPECT_EQ(Read("totem.version", value), CS_OK);
  EXPECT_EQ(Read("totem.version", value), CS_ERR_NO_MEMORY);
  EXPECT_EQ(Read("totem.version", value), CS_OK);
  // This fault has a count of its own, which starts here.
  cmapsim::Inject("service.reply.error, error: CS_ERR_BUSY");
  EXPECT_EQ(Read("totem.version", value), CS_ERR_BUSY);
  cmapsim::Inject("host.socket.errno, errno: EMFILE", 0);
  cmap_handle_t second = 0;
  EXPECT_NE(cmap_initialize(&second), CS_OK);
  EXPECT_NE(cmapsim::Trace().find("host.socket.errno nth="), std::string::npos);
}

CMAPSIM_TEST_F(Cmap, HasKeysThatTheTestCanReadWhileItStandsStill) {
  cmapsim::Set("test.a", uint32_t{7});
  cmapsim::Stop();
  EXPECT_EQ(cmapsim::Get("test.a"), "uint32:7");
  cmapsim::Continue();
  cmapsim::Set("test.a", uint32_t{8});
  cmapsim::Inject("service.process.kill");
  EXPECT_NE(cmap_set_uint32(handle_, "test.a", 9), CS_OK);
  EXPECT_EQ(cmapsim::Get("test.a"), "uint32:8");
  EXPECT_EQ(cmapsim::Get("test.b"), "");
}

CMAPSIM_TEST_F(Cmap, TakesAChangeWhenItsPauseIsOver) {
  cmapsim::Inject("service.process.pause, delay: 1m");
  std::thread client([this] { EXPECT_EQ(cmap_set_uint32(handle_, "test.b", 1), CS_OK); });
  cmapsim::Advance(1s);
  EXPECT_EQ(cmapsim::ServiceState(), CMAPSIM_STOPPED);
  cmapsim::Set("test.a", uint32_t{7});
  EXPECT_EQ(cmapsim::Now() / 1min, 1);
  EXPECT_EQ(cmapsim::Get("test.a"), "uint32:7");
  client.join();
}

CMAPSIM_TEST_F(Cmap, DropsChangesDuringARestart) {
  cmapsim::Set("test.a", uint32_t{7});
  cmapsim::Inject("service.process.restart, delay: 1m");
  EXPECT_NE(cmap_inc(handle_, "test.a"), CS_OK);
  EXPECT_EQ(cmapsim::ServiceState(), CMAPSIM_DEAD);
  cmapsim::Set("test.b", uint32_t{8});
  cmapsim::Advance(1min);
  EXPECT_EQ(cmapsim::ServiceState(), CMAPSIM_RUNNING);
  EXPECT_EQ(cmapsim::Get("test.b"), "");
  cmapsim::Delete("test.a");
}

// Libqb cannot remove the files of the dead service.
CMAPSIM_TEST_F(Cmap, IsNotBlamedForFilesOfLibqb) {
  cmapsim::Inject("host.open.errno, errno: ENFILE", 0);
  cmapsim::Inject("service.process.kill");
  EXPECT_NE(cmap_inc(handle_, "test.a"), CS_OK);
}

class Suite : public testing::Test {
 protected:
  static void SetUpTestSuite() { ++open_; }
  static void TearDownTestSuite() { --open_; }

 public:
  static inline int open_ = 0;
};
CMAPSIM_TEST_F(Suite, IsSetUp) { EXPECT_EQ(open_, 1); }
CMAPSIM_TEST_F(Suite, IsSetUpOnce) { EXPECT_EQ(open_, 1); }
TEST(NextSuite, FindsTheOtherTornDown) { EXPECT_EQ(Suite::open_, 0); }

TEST(Leaks, AreNamedUnlessTheyAreOfLibqb) {
  const cmapsim::Result result = cmapsim::Run("leaks", [] {
    cmapsim::Inject("host.mmap.errno, errno: ENOMEM", 2);
    cmap_handle_t handle = 0;
    CMAPSIM_CHECK(cmap_initialize(&handle) != CS_OK);
    CMAPSIM_CHECK(eventfd(0, 0) >= 0);
    close(open("/dev/shm/mine", O_CREAT | O_WRONLY, 0600));
  });
  EXPECT_NE(result.message.find("leaked 1 file descriptor: "), std::string::npos) << result.message;
  EXPECT_NE(result.message.find(" (eventfd).\nThe test leaked 1 file: /dev/shm/mine ("),
            std::string::npos)
      << result.message;
}

// The output of a script.
std::string Shell(const std::string& script) {
  std::FILE* const pipe = popen(("PATH=$PATH:/usr/sbin; " + script).c_str(), "r");
  std::string output;
  for (int c = std::fgetc(pipe); c != EOF; c = std::fgetc(pipe)) output += static_cast<char>(c);
  pclose(pipe);
  return output;
}

CMAPSIM_TEST_F(Cmap, HearsOfAScriptThatHasSlept) {
  int changes = 0;
  Track("test.a", changes);
  std::thread script([] { Shell("sleep 3600; corosync-cmapctl -s test.a u32 7"); });
  EXPECT_EQ(cmap_dispatch(handle_, CS_DISPATCH_ONE), CS_OK);
  script.join();
  EXPECT_EQ(changes, 1);
  EXPECT_EQ(cmapsim::Now() / 1s, 3600);
  EXPECT_EQ(cmapsim::Get("test.a"), "uint32:7");
}

CMAPSIM_TEST(Children, MeetTheFaultsThatNameThem) {
  const std::string get = "corosync-cmapctl -g totem.version >/dev/null 2>&1; printf $?; ";
  EXPECT_EQ(Shell(get), "0");
  cmapsim::Inject("host.connect.errno, errno: EACCES, process: corosync-cmapctl", 2);
  EXPECT_EQ(Shell(get + get + get), "010");
  // The service does not care who asks.
  cmapsim::Inject("service.accept.refuse, errno: EACCES");
  EXPECT_EQ(Shell(get + get), "10");
}

CMAPSIM_TEST(Children, MeetAFaultThatCameAfterTheirStart) {
  cmapsim::After(
      1s, [] { cmapsim::Inject("host.socket.errno, errno: EMFILE, process: service_test"); });
  const pid_t child = fork();
  if (child == 0) {
    cmapsim::Set("test.a", uint32_t{7});
    sleep(2);
    cmap_handle_t handle = 0;
    _exit(cmap_initialize(&handle) == CS_OK ? 1 : 0);
  }
  int status = -1;
  EXPECT_EQ(waitpid(child, &status, 0), child);
  EXPECT_EQ(status, 0);
  EXPECT_EQ(cmapsim::Get("test.a"), "uint32:7");
}

CMAPSIM_TEST(Threads, ReachTheBodyBySignals) {
  std::signal(SIGUSR1, [](int /*signal*/) {});
  cmapsim::After(1min, [body = pthread_self()] { EXPECT_EQ(pthread_kill(body, SIGUSR1), 0); });
  EXPECT_EQ(pause(), -1);
  EXPECT_EQ(cmapsim::Now() / 1s, 60);
}

TEST(Traces, AreTheSameInEachRun) {
  const auto body = [] { Shell("corosync-cmapctl -s test.a str $$ & date; wait"); };
  const cmapsim::Result first = cmapsim::Run("first", body);
  EXPECT_NE(first.trace.find("request=set key=test.a"), std::string::npos) << first.trace;
  EXPECT_EQ(first.trace, cmapsim::Run("second", body).trace);
}

CMAPSIM_TEST(Time, GoesBeyondTheHorizonIfTheTestAsks) {
  cmapsim::Advance(1000 * 24h);
  EXPECT_EQ(cmapsim::Now() / 24h, 1000);
}

CMAPSIM_TEST(Time, PassesAtOnce) {
  const auto begin = std::chrono::steady_clock::now();
  const auto before = cmapsim::Now();
  cmapsim::Advance(24h);
  EXPECT_EQ((cmapsim::Now() - before) / 1h, 24);
  EXPECT_EQ((std::chrono::steady_clock::now() - begin) / 1h, 24);
  sleep(3600);
  EXPECT_EQ((cmapsim::Now() - before) / 1h, 25);
}

CMAPSIM_TEST(Plan, GivesKeysFaultsAndSteps) {
  cmapsim::UsePlan(
      "cmapsim: 1\n"
      "transport: socket\n"
      "added_keys: [{key: test.a, value: uint32:7}]\n"
      "faults: [{fault: service.reply.error, error: CS_ERR_BUSY, nth: 1}]\n"
      "steps: [{op: set, by: service, after: 1h, key: test.b, value: uint32:8}]\n");
  EXPECT_EQ(cmapsim::Get("test.a"), "uint32:7");
  cmap_handle_t handle = 0;
  ASSERT_EQ(cmap_initialize(&handle), CS_OK);
  uint32_t value = 0;
  EXPECT_EQ(cmap_get_uint32(handle, "test.a", &value), CS_ERR_BUSY);
  cmapsim::Advance(1h);
  EXPECT_EQ(cmap_get_uint32(handle, "test.b", &value), CS_OK);
  EXPECT_EQ(value, 8);
  cmap_finalize(handle);
}

}  // namespace
