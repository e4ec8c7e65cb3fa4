// Tests that the leak check finds the test's own leaks and nothing else, on both engines.
#include <corosync/cmap.h>
#include <dirent.h>
#include <dlfcn.h>
#include <fcntl.h>
#include <gmock/gmock.h>
#include <qb/qbloop.h>
#include <sys/epoll.h>
#include <sys/eventfd.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <syslog.h>
#include <threads.h>
#include <unistd.h>

#include <array>
#include <cmapsim/gtest.hpp>
#include <cmapsim/rapidcheck.hpp>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <ctime>
#include <fstream>
#include <functional>
#include <string>
#include <thread>

namespace {

using Body = std::function<void()>;
using testing::HasSubstr;
using testing::Not;

// The message of a unit test. The case of a property must have the same verdict.
std::string MessageOf(const Body& body) {
  const cmapsim::Result unit = cmapsim::Run("unit test", body);
  const cmapsim::Result one_case =
      cmapsim::internal::RunBody("case", body, &cmapsim_run_case).result;
  EXPECT_EQ(unit.passed, one_case.passed) << unit.message << one_case.message;
  return unit.message;
}

bool HasLastCaseRunOnHost() { return cmapsim::internal::Noted(CMAPSIM_NOTE_WORLD).empty(); }

cmap_handle_t Connect() {
  cmap_handle_t handle = 0;
  CMAPSIM_CHECK(cmap_initialize(&handle) == CS_OK);
  return handle;
}

void StartThread() { std::thread(&pause).detach(); }

// Passes a descriptor to this process, and closes all but the one that it receives.
void ReceiveDescriptor() {
  std::array<int, 2> pair;
  socketpair(AF_UNIX, SOCK_DGRAM, 0, pair.data());
  alignas(cmsghdr) std::array<char, CMSG_SPACE(sizeof(int))> control = {};
  msghdr message = {};
  message.msg_control = control.data();
  message.msg_controllen = control.size();
  cmsghdr* const head = CMSG_FIRSTHDR(&message);
  head->cmsg_len = CMSG_LEN(sizeof(int));
  head->cmsg_level = SOL_SOCKET;
  head->cmsg_type = SCM_RIGHTS;
  const int sent = STDERR_FILENO;
  std::memcpy(CMSG_DATA(head), &sent, sizeof sent);
  CMAPSIM_CHECK(sendmsg(pair[0], &message, 0) == 0 && recvmsg(pair[1], &message, 0) == 0);
  for (const int fd : pair) close(fd);
}

TEST(Leaks, EveryDescriptorCounts) {
  const std::pair<const char*, Body> rows[] = {
      {"(open /etc/passwd)", [] { CMAPSIM_CHECK(open("/etc/passwd", O_RDONLY) >= 0); }},
      {"(open /etc/passwd)", [] { CMAPSIM_CHECK(std::fopen("/etc/passwd", "r") != nullptr); }},
      {"(open /etc/passwd)", [] { CMAPSIM_CHECK(*new std::ifstream("/etc/passwd")); }},
      {"(open /etc/passwd)", [] { syscall(SYS_open, "/etc/passwd", O_RDONLY); }},
      {"(open /etc)", [] { CMAPSIM_CHECK(opendir("/etc") != nullptr); }},
      {"(open ", [] { CMAPSIM_CHECK(std::tmpfile() != nullptr); }},
      {"(dup", [] { CMAPSIM_CHECK(dup(STDERR_FILENO) >= 0); }},
      {"40 (dup2", [] { dup2(STDERR_FILENO, 40); }},
      {"40 (fcntl", [] { fcntl(STDERR_FILENO, F_DUPFD, 40); }},
      {"(socket)", [] { socket(AF_INET, SOCK_DGRAM, 0); }},
      {"(epoll_create)", [] { epoll_create1(0); }},
      {"(memfd_create", [] { memfd_create("name", 0); }},
      {"(recvmsg", &ReceiveDescriptor},
      {"(eventfd)", [] { std::thread([] { eventfd(0, 0); }).join(); }},
      {"(pipe)", [] {
         std::array<int, 2> ends;
         CMAPSIM_CHECK(pipe(ends.data()) == 0 && close(ends[0]) == 0);
       }}};
  for (const auto& [name, body] : rows) {
    const std::string message = MessageOf(body);
    EXPECT_THAT(message, HasSubstr("The test leaked 1 file descriptor: ")) << name;
    EXPECT_THAT(message, HasSubstr(name));
  }
}

TEST(Leaks, TheReportNamesThePlaceAndTheKind) {
  const int line = __LINE__ + 2;
  const std::string message = MessageOf([] {
    CMAPSIM_CHECK(std::fopen("/etc/passwd", "r") != nullptr);
    StartThread();
  });
  EXPECT_THAT(message, HasSubstr("leaks_test.cc:" + std::to_string(line)));
  EXPECT_THAT(message, HasSubstr("StartThread.\n"));
  EXPECT_THAT(message, HasSubstr("AllowLeaks(CMAPSIM_LEAK_THREADS | CMAPSIM_LEAK_DESCRIPTORS)"));
}

TEST(Leaks, TheReportNamesEachPlaceOnce) {
  const std::string message = MessageOf([] {
    for (int fd = 0; fd < 70 && fd >= 0;) fd = eventfd(0, 0);
  });
  EXPECT_THAT(message, HasSubstr("was opened at"));
  EXPECT_EQ(message.find("was opened at"), message.rfind("was opened at"));
}

TEST(Leaks, AThreadOfC11Counts) {
  EXPECT_THAT(MessageOf([] {
                thrd_t thread;
                thrd_create(
                    &thread, [](void* /*none*/) { return pause(); }, nullptr);
              }),
              HasSubstr("left 1 thread running"));
}

TEST(Leaks, AConnectionCountsEvenWithoutItsDescriptor) {
  EXPECT_THAT(MessageOf([] {
                int fd = -1;
                cmap_fd_get(Connect(), &fd);
                close(fd);
              }),
              HasSubstr("leaked 1 connection"));
}

TEST(Leaks, AHandlerThatInterruptsLibcmapCounts) {
  EXPECT_THAT(MessageOf([] {
                const cmap_handle_t handle = Connect();
                std::signal(SIGUSR1, [](int /*signal*/) { CMAPSIM_CHECK(eventfd(0, 0) >= 0); });
                cmapsim::Inject("service.reply.delay, delay: 1s");
                cmapsim::OnCall(cmap_inc).Signal(SIGUSR1);
                cmap_inc(handle, "test.a");
                cmap_finalize(handle);
              }),
              HasSubstr("(eventfd)"));
}

TEST(Leaks, ReplacingAnInheritedDescriptorIsNoLeak) {
  const int log = fcntl(STDERR_FILENO, F_DUPFD, 300);
  EXPECT_EQ(MessageOf([log] {
              const int other = open("/dev/zero", O_WRONLY);
              dup2(other, log);
              close(other);
              close(log);
              CMAPSIM_CHECK(fcntl(STDERR_FILENO, F_DUPFD, log) == log);
              close(STDIN_FILENO);
              CMAPSIM_CHECK(open("/dev/null", O_RDONLY) == STDIN_FILENO);
              CMAPSIM_CHECK(std::freopen("/dev/null", "w", stdout) != nullptr);
            }),
            "");
  close(log);
}

TEST(Leaks, TheDescriptorsOfAChildAreNotTheTests) {
  EXPECT_EQ(MessageOf([] {
              CMAPSIM_CHECK(pclose(popen("exec 7</dev/null", "r")) == 0);
              if (fork() == 0) _exit(eventfd(0, 0));
              wait(nullptr);
            }),
            "");
}

TEST(Leaks, TheCLibraryMayKeepWhatNoCallerCanRelease) {
  EXPECT_EQ(MessageOf([] { syslog(LOG_DEBUG, "from a test"); }), "");
  EXPECT_EQ(MessageOf([] {
              sigevent event = {};
              event.sigev_notify = SIGEV_THREAD;
              event.sigev_notify_function = [](sigval /*value*/) {};
              timer_t timer = {};
              CMAPSIM_CHECK(timer_create(CLOCK_MONOTONIC, &event, &timer) == 0);
              timer_delete(timer);
            }),
            "");
}

TEST(Leaks, MappingsAreNotChecked) {
  EXPECT_EQ(MessageOf([] {
              CMAPSIM_CHECK(mmap(nullptr, 4096, PROT_READ, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0) !=
                            MAP_FAILED);
            }),
            "");
}

TEST(Leaks, AnInstalledLibraryMayKeepItsDescriptors) {
  EXPECT_EQ(MessageOf([] { qb_loop_create(); }), "");
  EXPECT_TRUE(HasLastCaseRunOnHost());
}

TEST(Leaks, GLibMayKeepItsContextAndItsThreadButACallbackMayNot) {
  void* const glib = dlopen("libglib-2.0.so.0", RTLD_NOW);
  if (glib == nullptr) GTEST_SKIP() << "GLib is not installed";
  using Callback = int (*)(void*);
  const auto watch =
      reinterpret_cast<int (*)(int, Callback, void*)>(dlsym(glib, "g_unix_signal_add"));
  const auto iterate =
      reinterpret_cast<int (*)(void*, int)>(dlsym(glib, "g_main_context_iteration"));
  const auto handles_signal = [&](Callback callback) {
    return MessageOf([&] {
      watch(SIGUSR1, callback, nullptr);
      std::raise(SIGUSR1);
      while (iterate(nullptr, 1) == 0) {
      }
    });
  };
  EXPECT_EQ(handles_signal([](void* /*none*/) { return 0; }), "");
  const std::string message =
      handles_signal([](void* /*none*/) { return eventfd(0, 0) < 0 ? 1 : 0; });
  EXPECT_THAT(message, HasSubstr("leaked 1 file descriptor"));
  EXPECT_THAT(message, Not(HasSubstr("thread running")));
}

TEST(Leaks, EachKindCanBeAllowedAlone) {
  const std::pair<cmapsim_leak, Body> kinds[] = {
      {CMAPSIM_LEAK_CONNECTIONS, &Connect},
      {CMAPSIM_LEAK_DESCRIPTORS, [] { eventfd(0, 0); }},
      {CMAPSIM_LEAK_FILES, [] { close(creat("/dev/shm/mine", 0600)); }},
      {CMAPSIM_LEAK_THREADS, &StartThread},
      {CMAPSIM_LEAK_PROCESSES, [] {
         if (fork() == 0) _exit(0);
       }}};
  for (const auto& row : kinds) {
    const auto with = [&row](int allowed) {
      return MessageOf([&] {
        cmapsim::AllowLeaks(allowed);
        row.second();
      });
    };
    EXPECT_EQ(with(row.first), "");
    EXPECT_THAT(with(CMAPSIM_LEAK_ALL & ~row.first), HasSubstr("If that is intended")) << row.first;
  }
  EXPECT_THAT(MessageOf([] { cmapsim::AllowLeaks(64); }), HasSubstr("expected a combination"));
}

TEST(Leaks, AreIgnoredAfterRcSucceed) {
  EXPECT_TRUE(rc::check([] {
    cmapsim::Property([] {
      Connect();
      RC_SUCCEED("enough");
    });
  }));
}

}  // namespace
