// Tests that the report of a failed test shows its cause.
#include <corosync/cmap.h>
#include <fcntl.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <unistd.h>

#include <cmapsim/gtest.hpp>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <functional>
#include <initializer_list>
#include <string>

namespace {

// Expects that the body fails, and that its report has these texts in this order.
std::string ExpectReport(std::initializer_list<std::string> texts,
                         const std::function<void()>& body) {
  const cmapsim::Result result = cmapsim::Run("report", body);
  EXPECT_FALSE(result.passed);
  size_t at = 0;
  for (const std::string& text : texts) {
    at = result.message.find(text, at);
    EXPECT_NE(at, std::string::npos) << text << " is missing in\n" << result.message;
  }
  return result.message;
}

TEST(Report, ListsEarlyFaultsChangesAndErrors) {
  const std::string message = ExpectReport(
      {"Earlier faults", "set CS_OK key=test.a value=uint32:20\n", "key=test.a\n",
       "* 0 service.reply.error", "CS_ERR_BUSY", "set_uint8 handle=h1 key=test.b value=uint8:1",
       "member CS_OK node=2 status=joined", "key=test.missing  (last of 100 occurrences)",
       "CS_ERR_NOT_EXIST", "The end of the trace:\n  ...\n"},
      [] {
        cmapsim::Set("test.a", uint32_t{20});
        cmap_handle_t handle = 0;
        uint32_t value = 0;
        cmap_initialize(&handle);
        cmapsim::Inject("service.reply.error, error: CS_ERR_BUSY");
        cmap_get_uint32(handle, "test.a", &value);
        cmap_set_uint8(handle, "test.b", 1);
        cmapsim::JoinNode(2);
        for (int i = 0; i < 100; ++i) cmap_get_uint32(handle, "test.missing", &value);
        for (int i = 0; i < 100; ++i) cmap_get_uint32(handle, "totem.version", &value);
        CMAPSIM_CHECK(false);
      });
  EXPECT_GT(message.find("totem.version"), message.find("The end of the trace:"));
  EXPECT_LT(message.size(), 4000);
}

TEST(Report, HasThePlanOfATestThatHasCrashed) {
  const std::string message = ExpectReport(
      {"The plan, for", "service.reply.error", "nth: 3", "libcmap.call.error", "nth: 2", "op: set",
       "after: 1", "key: test.a", "\n...\n"},
      [] {
        cmap_handle_t handle = 0;
        uint32_t value = 0;
        uint8_t small = 0;
        cmap_initialize(&handle);
        cmap_get_uint32(handle, "totem.version", &value);
        cmap_get_uint8(handle, "test.a", &small);
        cmapsim::Inject("service.reply.error, error: CS_ERR_BUSY");
        cmapsim::Inject("libcmap.call.error, function: cmap_get_uint8, error: CS_ERR_BUSY");
        cmapsim::Inject("host.pipe.errno, errno: EMFILE");
        cmap_get_uint32(handle, "totem.version", &value);
        cmap_get_uint8(handle, "test.a", &small);
        cmapsim::Advance(std::chrono::seconds(1));
        cmapsim::Set("test.a", uint32_t{20});
        std::abort();
      });
  EXPECT_EQ(message.find("host.pipe.errno"), std::string::npos) << "it was never injected";
}

TEST(Report, NamesTheKeyOfAPlansStep) {
  ExpectReport({"@ 0 delete CS_ERR_NOT_EXIST key=test.a"}, [] {
    cmapsim::UsePlan("cmapsim: 1\nsteps: [{op: delete, by: peer, after: 1s, key: test.a}]\n");
    cmapsim::Advance(std::chrono::seconds(2));
    CMAPSIM_CHECK(false);
  });
}

TEST(Report, NamesTheCallBehindEachLeak) {
  ExpectReport({"handle h1 (cmap_initialize_map)"}, [] {
    cmap_handle_t handle = 0;
    cmap_initialize_map(&handle, CMAP_MAP_STATS);
  });
  ExpectReport({"6 file descriptors", "(pipe)", "(socketpair)", "(fcntl)", "50 (dup2)",
                "/dev/shm/mine (shm_open"},
               [] {
                 int fds[2];
                 CMAPSIM_CHECK(pipe(fds) == 0 && socketpair(AF_UNIX, SOCK_STREAM, 0, fds) == 0);
                 CMAPSIM_CHECK(fcntl(fds[0], F_DUPFD, 40) == 40 && dup2(fds[0], 50) == 50);
                 const int file = shm_open("/mine", O_CREAT | O_RDWR, 0600);
                 close(file);
               });
  ExpectReport({"a process (fork)"}, [] {
    if (fork() == 0) _exit(0);
  });
  ExpectReport({"a process (popen"}, [] { CMAPSIM_CHECK(popen("true", "r") != nullptr); });
}

TEST(Report, ExplainsTheTextOfInject) {
  const auto expect = [](const std::string& text, const std::string& problem) {
    ExpectReport({'"' + text + "\": ", problem}, [&] { cmapsim::Inject(text); });
  };
  expect("service.reply.error: CS_ERR_BUSY", "missing comma after service.reply.error");
  expect("service.reply.error error: CS_ERR_BUSY", "missing comma after service.reply.error");
  expect("service.reply.error, error=CS_ERR_BUSY", "\"error=CS_ERR_BUSY\" is not a field");
  expect("service.reply.error, error: CS_ERR_BUSSY", "did you mean \"CS_ERR_BUSY\"");
  expect("service.process.kill, nth: 2", "the second argument");
  expect("{fault: service.process.kill}", "expected the fault's name followed by its fields");
  expect("host.poll.ready, revents: [IN, HOP]", "HOP");
}

TEST(Report, ExplainsAWrongKeyOrSetting) {
  ExpectReport({"test.a is missing; expected a value of type uint32"},
               [] { cmapsim::Get<uint32_t>("test.a"); });
  ExpectReport({"totem.version is uint32:2; expected a value of type string"},
               [] { cmapsim::Get<std::string>("totem.version"); });
  ExpectReport({"corosync.conf cannot store the value of totem.token"}, [] {
    cmapsim::Reload({{"totem.token", 1.5}});
  });
  ExpectReport({"cmapsim_join_node: the service is not running"}, [] {
    cmapsim::Kill();
    cmapsim::JoinNode(2);
  });
}

}  // namespace
