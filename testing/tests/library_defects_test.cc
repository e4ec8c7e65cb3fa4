// Tests that the known defects of libcmap, libqb and GLib fail no correct test, on either engine.
#include <corosync/cmap.h>
#include <dlfcn.h>
#include <fcntl.h>
#include <poll.h>
#include <qb/qbloop.h>
#include <sys/eventfd.h>
#include <unistd.h>

#include <chrono>
#include <cmapsim/gtest.hpp>
#include <cstdlib>
#include <functional>
#include <string>
#include <thread>

// As in cmapsim/rapidcheck.hpp, this loads the virtual host.
extern "C" {
[[gnu::visibility("default")]] char cmapsim_has_properties = 1;
}

namespace {

using Body = std::function<void()>;

// Expects the verdict from a unit test and from the case of a property.
void ExpectVerdict(bool passes, Body body) {
  for (const auto run : {&cmapsim_run, &cmapsim_run_case}) {
    const cmapsim_result* const result = run(
        "defect", [](void* given) { (*static_cast<Body*>(given))(); }, &body);
    EXPECT_EQ(result->passed != 0, passes) << result->message;
  }
}

TEST(LibraryDefects, NoFaultCrashesTheLoopOfLibqb) {
  for (const std::string call : {"epoll_create1", "epoll_ctl", "pipe", "malloc", "calloc"}) {
    SCOPED_TRACE(call);
    ExpectVerdict(true, [&] {
      const std::string fault = "host." + call + ".errno, errno: ENOMEM";
      cmapsim_inject(call == "pipe" ? "host.pipe.errno, errno: EMFILE" : fault.c_str(), 0);
      qb_loop_destroy(qb_loop_create());
    });
  }
}

TEST(LibraryDefects, TheClientStillGetsTheFaultsOfItsLoop) {
  ExpectVerdict(false, [] {
    cmapsim::Inject("host.epoll_ctl.errno, errno: ENOSPC", 0);
    qb_loop_t* const loop = qb_loop_create();
    const int fd = eventfd(0, 0);
    if (qb_loop_poll_add(loop, QB_LOOP_MED, fd, POLLIN, nullptr, nullptr) != 0) std::abort();
    qb_loop_destroy(loop);
    close(fd);
  });
}

TEST(LibraryDefects, NoFaultAbortsAContextOfGlib) {
  void* const glib = dlopen("libglib-2.0.so.0", RTLD_NOW);
  ASSERT_NE(glib, nullptr) << dlerror();
  const auto create = reinterpret_cast<void* (*)()>(dlsym(glib, "g_main_context_new"));
  const auto release = reinterpret_cast<void (*)(void*)>(dlsym(glib, "g_main_context_unref"));
  ExpectVerdict(true, [&] {
    cmapsim::AllowUnreachedFaults();
    for (const std::string call : {"eventfd", "pipe", "pipe2"})
      cmapsim::Inject("host." + call + ".errno, errno: EMFILE", 0);
    release(create());
    CMAPSIM_CHECK(eventfd(0, 0) < 0);
  });
}

TEST(LibraryDefects, NoFailedAllocationCrashesTheFirstConnection) {
  for (int nth = 1; nth <= 3; ++nth) {
    ExpectVerdict(true, [nth] {
      cmapsim_inject("host.malloc.errno, errno: ENOMEM", nth);
      if (cmap_handle_t handle = 0; cmap_initialize(&handle) == CS_OK) cmap_finalize(handle);
    });
  }
}

TEST(LibraryDefects, AFailedConnectionLeavesDescriptorZeroOpen) {
  ExpectVerdict(true, [] {
    cmapsim::Inject("host.socket.errno, errno: EMFILE");
    cmap_handle_t handle = 0;
    CMAPSIM_CHECK(cmap_initialize(&handle) != CS_OK);
    CMAPSIM_CHECK(fcntl(STDIN_FILENO, F_GETFD) >= 0);
  });
}

TEST(LibraryDefects, ThreadsMayConnectAtOnce) {
  for (int seed = 1; seed <= 20; ++seed) {
    ExpectVerdict(true, [seed] {
      cmapsim::UsePlan("cmapsim: 1\nschedule: {one_in: 2}\nseed: " + std::to_string(seed) + "\n");
      const auto connect = [] {
        cmap_handle_t handle = 0;
        uint32_t version = 0;
        CMAPSIM_CHECK(cmap_initialize(&handle) == CS_OK);
        CMAPSIM_CHECK(cmap_get_uint32(handle, "totem.version", &version) == CS_OK);
        CMAPSIM_CHECK(cmap_finalize(handle) == CS_OK);
      };
      const std::jthread one(connect);
      const std::jthread other(connect);
    });
  }
}

TEST(LibraryDefects, GetStringReturnsNoValueOfAnotherType) {
  ExpectVerdict(true, [] {
    cmapsim::SetString("test.a", "abc");
    cmap_handle_t handle = 0;
    CMAPSIM_CHECK(cmap_initialize(&handle) == CS_OK);
    cmapsim::Inject("service.reply.delay, delay: 1s");
    cmapsim::After(std::chrono::milliseconds(500), [] { cmapsim::Set("test.a", UINT32_MAX); });
    char* text = nullptr;
    CMAPSIM_CHECK(cmap_get_string(handle, "test.a", &text) == CS_ERR_INVALID_PARAM);
    cmap_finalize(handle);
  });
}

}  // namespace
