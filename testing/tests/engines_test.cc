// Where the cases of a property run, and that the virtual host and worlds agree on them.
#include <corosync/cmap.h>
#include <fcntl.h>
#include <gtest/gtest.h>
#include <poll.h>
#include <pthread.h>
#include <sys/eventfd.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <sys/syscall.h>
#include <syslog.h>
#include <unistd.h>

#include <chrono>
#include <cmapsim/rapidcheck.hpp>
#include <csetjmp>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <ctime>
#include <functional>
#include <map>
#include <random>
#include <sstream>
#include <string>
#include <thread>
#include <utility>
#include <vector>

namespace {

using namespace std::chrono_literals;
using Body = std::function<void()>;
using testing::internal::CaptureStderr;
using testing::internal::CaptureStdout;
using testing::internal::GetCapturedStderr;
using testing::internal::GetCapturedStdout;

struct Case : cmapsim::Result {
  std::string why_world;
};

Case RunCase(const Body& body) {
  return {cmapsim::internal::RunBody("case", body, &cmapsim_run_case).result,
          cmapsim::internal::Noted(CMAPSIM_NOTE_WORLD)};
}

bool Has(const std::string& text, const std::string& part) { return text.find(part) != text.npos; }

// The lines of the API level, without their times.
std::string EventsIn(const std::string& trace) {
  std::string events;
  std::istringstream lines(trace);
  for (std::string time, mark, rest; lines >> time >> mark && std::getline(lines, rest);) {
    if (mark != "|") events += mark + rest + "\n";
  }
  return events;
}

void ExpectSameOnBothEngines(const Body& body) {
  const Case hosted = RunCase(body);
  const cmapsim::Result world = cmapsim::Run("unit test", body);
  EXPECT_TRUE(hosted.passed) << hosted.message;
  EXPECT_EQ(hosted.why_world, "");
  EXPECT_EQ(EventsIn(hosted.trace), EventsIn(world.trace));
}

cmap_handle_t Connect() {
  cmap_handle_t handle = 0;
  CMAPSIM_CHECK(cmap_initialize(&handle) == CS_OK);
  return handle;
}

sigjmp_buf g_timeout;

TEST(LibraryCalls, HaveFaultsAfterAJumpOutOfACall) {
  ExpectSameOnBothEngines([] {
    cmapsim::AllowLeaks();  // libcmap never releases a connection whose dispatch has not returned
    const cmap_handle_t handle = Connect();
    std::signal(SIGUSR1, [](int /*signal*/) { siglongjmp(g_timeout, 1); });
    cmapsim::OnCall(cmap_dispatch).Signal(SIGUSR1);
    if (sigsetjmp(g_timeout, 1) == 0) cmap_dispatch(handle, CS_DISPATCH_BLOCKING);
    cmapsim::OnCall(cmap_inc).Fail(CS_ERR_BUSY);
    CMAPSIM_CHECK(cmap_inc(handle, "test.a") == CS_ERR_BUSY);
  });
}

TEST(LibraryCalls, StayPartsOfTheOuterCallAfterAJumpWithinAHandler) {
  const cmapsim::Result result = cmapsim::Run("unit test", [] {
    const cmap_handle_t handle = Connect();
    std::signal(SIGUSR1, [](int /*signal*/) {
      if (sigsetjmp(g_timeout, 1) == 0) siglongjmp(g_timeout, 1);
    });
    cmapsim::OnCall(cmap_get_string).Signal(SIGUSR1);
    char* name = nullptr;
    CMAPSIM_CHECK(cmap_get_string(handle, "totem.cluster_name", &name) == CS_OK);
    std::free(name);
    cmap_finalize(handle);
  });
  EXPECT_TRUE(result.passed) << result.message;
  EXPECT_FALSE(Has(EventsIn(result.trace), " get handle=")) << result.trace;
}

TEST(LibraryCalls, TheReportOfALeakNamesTheOpener) {
  constexpr int kLine = __LINE__ + 3;
  const Body leaks = [] {
    cmap_handle_t handle = 0;
    CMAPSIM_CHECK(cmap_initialize_map(&handle, CMAP_MAP_ICMAP) == CS_OK);
  };
  for (const std::string& message : {cmapsim::Run("leak", leaks).message, RunCase(leaks).message}) {
    EXPECT_TRUE(Has(message, "opened by cmap_initialize_map, called from ")) << message;
    EXPECT_TRUE(Has(message, "engines_test.cc:" + std::to_string(kLine))) << message;
  }
}

TEST(LibraryCalls, OnlyAFailureMentionsAClosedHandle) {
  const Body finalizes_twice = [] {
    const cmap_handle_t handle = Connect();
    cmap_finalize(handle);
    cmap_finalize(handle);
  };
  ExpectSameOnBothEngines(finalizes_twice);
  const Case failed = RunCase([&] {
    finalizes_twice();
    std::abort();
  });
  EXPECT_TRUE(Has(failed.message, "used connection h1, which cmap_finalize had already closed"))
      << failed.message;
}

void TrackKeys(cmap_handle_t handle, cmap_notify_fn_t notify, void* data = nullptr) {
  cmap_track_handle_t track = 0;
  cmap_track_add(handle, "app.", CMAP_TRACK_PREFIX | CMAP_TRACK_ADD | CMAP_TRACK_MODIFY, notify,
                 data, &track);
}

void TrackAndDispatch() {
  cmap_handle_t handle = 0;
  if (cmap_initialize(&handle) != CS_OK) return;
  TrackKeys(handle, [](auto, auto, auto, auto, auto, auto, auto) {});
  cmapsim::Set("app.a", uint32_t{1});
  cmapsim::Advance(3h);
  cmap_dispatch(handle, CS_DISPATCH_ALL);
  uint32_t value = 0;
  cmap_get_uint32(handle, "app.a", &value);
  cmap_finalize(handle);
}

TEST(Engines, AgreeOnTheService) {
  ExpectSameOnBothEngines([] {
    cmapsim::UsePlan(
        "cmapsim: 1\ntransport: socket\nadded_keys: [{key: app.b, value: uint8:1}]\n"
        "steps: [{op: set, by: service, key: app.b, value: uint8:2, after: 1h}]\n"
        "faults: [{fault: service.reply.error, error: CS_ERR_TRY_AGAIN, nth: 3}]\n");
    CMAPSIM_CHECK(cmapsim::Get("app.b") == "uint8:1");
    TrackAndDispatch();
    cmapsim::Stop();
    CMAPSIM_CHECK(cmapsim::ServiceState() == CMAPSIM_STOPPED && cmapsim::Get("app.b") == "uint8:2");
    cmapsim::Continue();
    cmapsim::Inject("service.process.pause, delay: 1m");
    cmapsim::After(1s, [] { cmapsim::Set("app.c", uint8_t{3}); });
    TrackAndDispatch();
    cmapsim::Kill();
    CMAPSIM_CHECK(cmapsim::ServiceState() == CMAPSIM_DEAD && cmapsim::Get("app.c") == "uint8:3");
    cmapsim::Start();
    CMAPSIM_CHECK(cmapsim::Get("app.b") == "uint8:1" && cmapsim::Get("app.c").empty());
    cmapsim_join_node(2, nullptr);
    const cmapsim_setting token = {"totem.token", "uint32:5000"};
    cmapsim_reload(&token, 1);
    CMAPSIM_CHECK(cmapsim::Get<uint32_t>("runtime.config.totem.token") == 5000);
  });
}

TEST(Engines, AgreeOnFaultsInLibcmapAndInIdleClients) {
  ExpectSameOnBothEngines([] {
    cmapsim::CatchSignal(SIGHUP, 0);
    cmapsim::OnCall(cmap_track_add).Delay(2s);
    cmapsim::OnCall(cmap_dispatch).Signal(SIGHUP);
    cmapsim::OnCall(cmap_get_uint32).ForKey("app.*").Fail(CS_ERR_NO_MEMORY);
    TrackAndDispatch();
    const cmap_handle_t handle = Connect();
    cmapsim::After(1s, [] { cmapsim::InjectNow("service.connection.close"); });
    CMAPSIM_CHECK(cmap_dispatch(handle, CS_DISPATCH_BLOCKING) == CS_ERR_LIBRARY);
    cmap_finalize(handle);
  });
}

TEST(Engines, AgreeOnEachGeneratedFault) {
  for (const std::string& fault : cmapsim::FairFaults()) {
    SCOPED_TRACE(fault);
    ExpectSameOnBothEngines([&] {
      cmapsim::AllowUnreachedFaults();
      cmapsim::Inject(fault);
      TrackAndDispatch();
    });
  }
}

// libqb then closes descriptor 0 again, and probes the pid of a service that is gone.
TEST(VirtualHost, KeepsACaseWithRepeatedFaults) {
  const Case end = RunCase([] {
    cmapsim_inject("host.socket.errno, errno: EMFILE", 1);
    cmapsim_inject("host.socket.errno, errno: EMFILE", 2);
    TrackAndDispatch();
    TrackAndDispatch();
    const cmap_handle_t handle = Connect();
    cmapsim::Kill();
    cmapsim::Start();
    cmap_dispatch(handle, CS_DISPATCH_ALL);
    cmap_finalize(handle);
  });
  EXPECT_TRUE(end.passed && end.why_world.empty()) << end.message << end.why_world;
}

TEST(Engines, LetAThreadContinueAfterItsChangeOfAKey) {
  ExpectSameOnBothEngines([] {
    const cmap_handle_t handle = Connect();
    TrackKeys(handle, [](auto, auto, auto, auto, auto, auto, auto) {});
    std::thread dispatcher([handle] { cmap_dispatch(handle, CS_DISPATCH_ONE); });
    cmapsim::Advance(1s);
    cmapsim::Set("app.a", uint32_t{1});
    const void* context = nullptr;
    cmap_context_get(handle, &context);
    dispatcher.join();
    cmapsim::After(1s, [handle, &context] {
      cmapsim::Set("app.a", uint32_t{2});
      cmap_context_get(handle, &context);
    });
    cmap_dispatch(handle, CS_DISPATCH_ONE);
    cmapsim::Advance(1s);
    cmap_finalize(handle);
  });
}

TEST(Engines, AgreeOnRandomNumbersAndTheWallClock) {
  const Body draws = [] {
    const cmap_handle_t handle = Connect();
    for (int i = 0; i < 2; ++i) {
      cmap_set_uint32(handle, "app.device", std::random_device()());
      cmap_set_int64(handle, "app.random", random());
      cmap_set_int64(handle, "app.time", std::time(nullptr));
    }
    cmap_finalize(handle);
  };
  ExpectSameOnBothEngines(draws);
  srandom(7);
  static_cast<void>(random());
  ExpectSameOnBothEngines([&] {
    cmapsim::Schedule{.seed = 5, .one_in = 0, .socket = false}.Begin();
    draws();
  });
}

TEST(VirtualHost, RepeatsRandomNumbersAndKeepsSignalHandlers) {
  const auto before = std::signal(SIGUSR1, SIG_IGN);
  const Body body = [] {
    std::raise(SIGUSR1);
    syslog(LOG_DEBUG, "this goes nowhere");
    cmapsim::Set("app.a", uint32_t{std::random_device()()});
    uint32_t value = 0;
    const cmap_handle_t handle = Connect();
    cmap_get_uint32(handle, "app.a", &value);
    cmap_finalize(handle);
  };
  const Case first = RunCase(body);
  EXPECT_TRUE(first.passed && first.why_world.empty()) << first.message << first.why_world;
  EXPECT_EQ(first.trace, RunCase(body).trace);
  std::signal(SIGUSR1, before);
}

TEST(VirtualHost, FindsEachKindOfFailure) {
  const std::map<std::string, Body> bodies = {
      {"expected: false", [] { CMAPSIM_CHECK(false); }},
      {"expected: !1", [] { cmapsim::After(1s, [] { CMAPSIM_CHECK(!1); }), sleep(2); }},
      {"deadlock", [] { poll(nullptr, 0, -1); }},
      {"SIGABRT", [] { std::abort(); }},
      {"exit 0", [] { std::exit(0); }},
      {"connection", [] { Connect(); }},
      {"descriptor", [] { eventfd(0, 0); }},
      {"1 connection",
       [] {
         int fd = -1;
         cmap_fd_get(Connect(), &fd);
         close(fd);
       }},
      {"thread", [] { std::thread([] { sleep(1); }).detach(); }}};
  for (const auto& [word, body] : bodies) {
    const Case end = RunCase(body);
    EXPECT_EQ(end.why_world, "a case failed") << word;
    EXPECT_TRUE(!end.passed && Has(end.message, word)) << word << ": " << end.message;
    EXPECT_EQ(end.trace, cmapsim::Run("unit test", body).trace);
  }
}

bool IsInWorld() {
  const int fd = eventfd(0, 0);
  close(fd);
  return fd < 64;
}

TEST(VirtualHost, LeavesTheVerdictOnOneThreadToAWorld) {
  const Case end = RunCase([] { CMAPSIM_CHECK(IsInWorld()); });
  EXPECT_TRUE(end.passed) << end.message;
  EXPECT_TRUE(Has(end.why_world, "but passed in a world")) << end.why_world;
}

TEST(VirtualHost, FailsACaseWithThreadsThatPassesInAWorld) {
  const Case end = RunCase([] {
    std::thread([] {}).join();
    CMAPSIM_CHECK(IsInWorld());
  });
  EXPECT_FALSE(end.passed);
  EXPECT_EQ(end.why_world, "");
  EXPECT_TRUE(Has(end.message, "IsInWorld()") && Has(end.message, "Thread switches"));
  EXPECT_TRUE(Has(end.trace, "result=64")) << end.trace;
}

[[gnu::noinline]] void CrashOnTheHost() {
  int* volatile nowhere = nullptr;
  if (!IsInWorld()) *nowhere = 1;
}

TEST(VirtualHost, ReportsItsCrashWithTheStack) {
  for (const bool fails_in_world : {false, true}) {
    const Case end = RunCase([=] {
      CrashOnTheHost();
      CMAPSIM_CHECK(!fails_in_world);
    });
    EXPECT_FALSE(end.passed);
    EXPECT_TRUE(Has(end.message, "SIGSEGV") && Has(end.message, "CrashOnTheHost")) << end.message;
    EXPECT_FALSE(Has(end.message, "Thread switches")) << end.message;
  }
}

TEST(VirtualHost, HidesNoSecondCloseOfAReusedNumber) {
  const Case end = RunCase([] {
    const int fd = eventfd(0, 0);
    close(fd);
    const int file = open("/dev/zero", O_RDONLY);
    close(fd);
    CMAPSIM_CHECK(close(file) == 0);
  });
  EXPECT_FALSE(end.passed);
  EXPECT_TRUE(Has(end.why_world, "close of a descriptor that is not open")) << end.why_world;
}

TEST(VirtualHost, LeavesToWorldsWhatItCannotDoExactly) {
  static bool is_destroyed = false;
  static pthread_key_t key = 0;
  ASSERT_EQ(pthread_key_create(&key, [](void* /*value*/) { is_destroyed = true; }), 0);
  const std::map<std::string, Body> bodies = {
      {"pthread key",
       [] {
         std::thread([] { pthread_setspecific(key, &key); }).join();
         CMAPSIM_CHECK(is_destroyed);
       }},
      {"getppid", [] { CMAPSIM_CHECK(syscall(SYS_getppid) >= 0); }},
      {"/run", [] { CMAPSIM_CHECK(access("/etc/../run", F_OK) == 0); }},
      {"poll of a descriptor",
       [] {
         pollfd closed = {eventfd(0, 0), POLLIN, 0};
         CMAPSIM_CHECK(close(closed.fd) == 0 && poll(&closed, 1, 0) == 1);
       }},
      {"system", [] { CMAPSIM_CHECK(std::system("exit 3") == 3 << 8); }},
      {"host.malloc.errno",
       [] {
         cmapsim_inject("host.malloc.errno, errno: ENOMEM", 1);
         void* volatile block = std::malloc(1);
         CMAPSIM_CHECK(block == nullptr);
       }},
      {"/dev/urandom", [] { close(open("/dev/urandom", O_RDONLY)); }},
      {"/sys/devices", [] { CMAPSIM_CHECK(sysconf(_SC_NPROCESSORS_ONLN) == 1); }},
      {"limit64",
       [] {
         const rlimit none = {0, 0};
         CMAPSIM_CHECK(setrlimit(RLIMIT_NOFILE, &none) == 0 && eventfd(0, 0) < 0);
       }},
      {"stack size",
       [] {
         pthread_attr_t attributes;
         pthread_attr_init(&attributes);
         pthread_attr_setstacksize(&attributes, 1 << 17);
         pthread_t thread;
         pthread_create(
             &thread, &attributes, [](void* none) { return none; }, nullptr);
         CMAPSIM_CHECK(pthread_join(thread, nullptr) == 0);
       }},
      {"a limit", [] {
         while (std::chrono::steady_clock::now().time_since_epoch() > 0s && cmapsim::Now() < 1ms) {
         }
       }}};
  for (const auto& [word, body] : bodies) {
    const Case end = RunCase(body);
    EXPECT_TRUE(end.passed) << word << ": " << end.message;
    EXPECT_TRUE(Has(end.why_world, word)) << word << ": " << end.why_world;
  }
}

TEST(VirtualHost, HasNoEffectBeforeAMove) {
  int ends[2];
  ASSERT_EQ(pipe2(ends, O_NONBLOCK), 0);
  std::FILE* const log = fdopen(ends[1], "w");
  CaptureStdout();
  CaptureStderr();
  const Case writes = RunCase([&] {
    std::fputs("out", stdout), std::fflush(stdout);
    std::fputs("error", stderr);
    std::fputs("ab", log);
  });
  const Case stays = RunCase([] { std::fputs("!", stdout), std::fputs("?", stderr); });
  EXPECT_EQ(GetCapturedStdout(), "out!");
  EXPECT_EQ(GetCapturedStderr(), "error?");
  EXPECT_TRUE(Has(writes.why_world, "write") && stays.why_world.empty()) << writes.why_world;
  const Case reads = RunCase([&] {
    char byte = 0;
    CMAPSIM_CHECK(read(ends[0], &byte, 1) == 1 && byte == 'a' && std::system(":") == 0);
  });
  EXPECT_TRUE(reads.passed) << reads.message;
  char rest[8];
  EXPECT_EQ(read(ends[0], rest, sizeof rest), 1);
  std::fclose(log);
  close(ends[0]);
}

TEST(Engines, BeginAPlanWithoutRunningTheBodyAgain) {
  auto* const runs = static_cast<int*>(
      mmap(nullptr, sizeof(int), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0));
  const Body body = [runs] {
    ++*runs;
    cmapsim::Schedule{.seed = 1, .one_in = 3, .socket = true}.Begin();
    TrackAndDispatch();
  };
  ExpectSameOnBothEngines(body);
  EXPECT_EQ(*runs, 2);
  munmap(runs, sizeof(int));
}

// RapidCheck reads this at the first property. The target's `env` would lose against .bazelrc.
[[maybe_unused]] const int kHasTenCases = setenv("RC_PARAMS", "seed=1 max_success=10", 1);

TEST(Property, SaysWhereItsCasesRanAndWhy) {
  int cases = 0;
  CaptureStderr();
  EXPECT_TRUE(rc::check([&cases] {
    const bool starts_program = ++cases == 4;
    cmapsim::Property([=] { CMAPSIM_CHECK(!starts_program || std::system(":") == 0); });
  }));
  EXPECT_TRUE(rc::check([] { cmapsim::Property([] {}); }));
  const std::string said = GetCapturedStderr();
  EXPECT_TRUE(Has(said,
                  "virtual host: 3; in worlds: 7, because a case needed a feature that the virtual "
                  "host does not provide: system\n"))
      << said;
  EXPECT_TRUE(Has(said, "cases on the virtual host: 10\n")) << said;
}

TEST(Property, ShrinksInWorlds) {
  int cases = 0;
  int hosted = 0;
  CaptureStderr();
  // Only the first case fails, so that more cases pass during shrinking than `max_success`.
  EXPECT_FALSE(rc::check([&] {
    *rc::gen::resize(rc::kNominalSize,
                     rc::gen::container<std::vector<int>>(8, rc::gen::positive<int>()));
    const bool fails = ++cases == 1;
    cmapsim::Property([=] {
      RC_ASSERT(!fails);
      RC_LOG() << (IsInWorld() ? "world" : "host");
    });
    hosted += cmapsim::internal::Noted(CMAPSIM_NOTE_LOG) == "host" ? 1 : 0;
  }));
  GetCapturedStderr();
  EXPECT_GT(cases, 20);
  EXPECT_EQ(hosted, 0);
}

class SharedProperty : public testing::TestWithParam<bool> {};

TEST_P(SharedProperty, BeginsOnTheVirtualHostInEachTest) {
  const bool holds = GetParam();
  CaptureStderr();
  EXPECT_EQ(rc::check([=] { cmapsim::Property([=] { RC_ASSERT(holds); }); }), holds);
  const std::string said = GetCapturedStderr();
  EXPECT_EQ(Has(said, "cases on the virtual host: 10\n"), holds) << said;
}

INSTANTIATE_TEST_SUITE_P(FailsAndThenHolds, SharedProperty, testing::Values(false, true));

}  // namespace
