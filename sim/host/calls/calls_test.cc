// Compares the table of interposed calls with the functions that are defined. A call of a row
// without a definition would reach the real host unnoticed.
#include <dlfcn.h>
#include <gtest/gtest.h>
#include <sys/epoll.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include <array>
#include <mutex>
#include <set>
#include <string>

#include "sim/host/calls/carry_out.h"
#include "sim/host/machine/test_host.h"
#include "sim/host/process/imports.h"

namespace cmapsim {
inline namespace host {
namespace {

#define INTERPOSED(how, name, ...) ROW(name)
#define CALLS(name, ...) ROW(name)
#define SAME_AS CALLS
#define BY_HAND CALLS

std::string FileThatDefines(const char* name) {
  Dl_info info = {};
  void* address = dlsym(RTLD_DEFAULT, name);
  return address != nullptr && dladdr(address, &info) != 0 ? info.dli_fname : "nothing";
}

TEST(CallsTest, EveryRowOfTheTableIsDefinedHere) {
  const std::string ours = FileThatDefines("main");
#define ROW(name) EXPECT_EQ(FileThatDefines(#name), ours) << #name;
#include "sim/host/calls/interposed.inc"
#include "sim/injection/composed/composed.inc"
#undef ROW
}

// Whether the C library offers the name to programs: not GLIBC_PRIVATE.
bool IsPublic(const std::string& name) {
  for (const char* const version :
       {"GLIBC_2.2.5", "GLIBC_2.2.6", "GLIBC_2.3.2", "GLIBC_2.3.3", "GLIBC_2.3.4", "GLIBC_2.4",
        "GLIBC_2.7", "GLIBC_2.8", "GLIBC_2.9", "GLIBC_2.15", "GLIBC_2.16", "GLIBC_2.28",
        "GLIBC_2.33", "GLIBC_2.34", "GLIBC_2.35"}) {
    if (dlvsym(RTLD_NEXT, name.c_str(), version) != nullptr) return true;
  }
  return false;
}

// The C library has many names for one function: with the suffix 64, fortified (_chk), or internal
// (with leading underscores). A program's call must be interposed under each name.
TEST(CallsTest, EveryAliasOfACallHasARow) {
  std::set<std::string> rows;
#define ROW(name) rows.insert(#name);
#define PASSING(name, reason) rows.insert(#name);
#include "sim/host/calls/interposed.inc"
#include "sim/host/calls/passing.inc"
#include "sim/injection/composed/composed.inc"
#undef ROW
#undef PASSING
  int others = 0;
  for (const std::string& name : std::set<std::string>(rows)) {
    for (const std::string& other :
         {"__" + name, "__" + name + "_chk", name + "64", "__" + name + "64", "__" + name + "_2",
          "__" + name + "64_2", "__" + name + "64_chk", name + "_time64"}) {
      if (!IsPublic(other)) continue;
      ++others;
      EXPECT_TRUE(rows.contains(other)) << other << " has no row, and " << name << " has";
    }
  }
  EXPECT_GT(others, 40);
}

// Otherwise a fault of that call would not be injected, and the plan would not move into a world.
TEST(CallsTest, EveryCallThatAWorldCountsIsKnownHere) {
#define COUNTED(how, name, ...) EXPECT_TRUE(IsKnownImport(#name)) << #name;
#include "sim/injection/counted/counted.inc"
}

TEST(CallsTest, WhatTheHostLacksEndsTheRunAndDoesNothing) {
  std::array<int, 2> ends = {-1, -1};
  TestHost& host = TestHost::Get();
  host.RunAsClient([&] { ends[0] = socketpair(AF_UNIX, SOCK_STREAM, 0, ends.data()); });
  EXPECT_EQ(host.ending(), "limit world");
  EXPECT_EQ(host->lacking(), "socketpair");
  EXPECT_EQ(ends[1], -1);
}

// This is no LikeLinux test, because older versions of Linux accept a longer chain if it is built
// from the outermost epoll inwards.
TEST(CallsTest, AChainOfEpollsHasAtMostFive) {
  std::vector<int> results;
  TestHost& host = TestHost::Get();
  results.reserve(5);
  host.RunAsClient([&] {
    for (int i = 0, outer = epoll_create1(0); i < 5; ++i) {
      epoll_event event = {EPOLLIN, {}};
      const int inner = epoll_create1(0);
      results.push_back(epoll_ctl(std::exchange(outer, inner), EPOLL_CTL_ADD, inner, &event));
    }
  });
  EXPECT_EQ(results, (std::vector{0, 0, 0, 0, -1}));
}

TEST(CallsTest, TheFirstThreadHasTheNumberOfItsProcess) {
  bool is_same = false;
  TestHost& host = TestHost::Get();
  host.RunAsClient([&] { is_same = gettid() == getpid(); });
  EXPECT_TRUE(is_same);
}

TEST(CallsTest, AWriteToAStreamThatHasEndedRaisesSigpipe) {
  TestHost& host = TestHost::Get();
  for (const int flags : {0, static_cast<int>(MSG_NOSIGNAL)}) {
    host.RunAsClient([&] {
      const sockaddr_un address = {.sun_family = AF_UNIX, .sun_path = "\0cmap"};
      const int fd = socket(AF_UNIX, SOCK_STREAM, 0);
      if (connect(fd, reinterpret_cast<const sockaddr*>(&address), sizeof address) == 0) {
        shutdown(fd, SHUT_WR);
        send(fd, "x", 1, flags);
      }
    });
    EXPECT_EQ(host.ending(), flags == 0 ? "crash SIGPIPE" : "finished") << host.trace();
  }
}

TEST(CallsTest, AReadIsShortOnlyIfItFindsMore) {
  Plan plan;
  plan.faults = {{.kind = FaultKind::kHostShort, .call = LibcCall::read, .nth = 0, .size = 3}};
  std::array<ssize_t, 2> results = {};
  TestHost& host = TestHost::Get();
  const auto client = [&] {
    std::array<int, 2> ends = {};
    std::array<char, 9> bytes = {};
    if (pipe(ends.data()) != 0) return;
    for (size_t i = 0; i < results.size(); ++i) {
      if (write(ends[1], "abcd", 3 + i) > 0) results[i] = read(ends[0], bytes.data(), bytes.size());
    }
  };
  host.RunAsClient(client, plan);
  EXPECT_EQ(results, (std::array<ssize_t, 2>{3, 3}));
  EXPECT_EQ(host.trace().find("host.read.short nth=1"), std::string::npos) << host.trace();
  EXPECT_NE(host.trace().find("host.read.short nth=2"), std::string::npos) << host.trace();
}

// It does not call kill(2) itself, which would hit the machine if it were not interposed.
TEST(CallsTest, ASignalToAllProcessesSparesItsSender) {
  TestHost& host = TestHost::Get();
  host.Run([&] {
    EXPECT_EQ(SignalProcess(*host, -1, SIGTERM), -ESRCH);
    host->OnReturn();
  });
  EXPECT_EQ(host.ending(), "finished");
}

TEST(CallsTest, AHandlersWritevDoesNotChangeTheMessageOfAWaitingOne) {
  static std::array<int, 2> ends;
  static std::array<char, 65536> bytes;  // enough to fill a pipe
  static constexpr auto kWrite = [](char letter) {
    const iovec part = {&letter, 1};
    return writev(ends[1], &part, 1);
  };
  Plan plan;
  plan.faults = {{.kind = FaultKind::kHostSignal, .call = LibcCall::writev, .number = SIGUSR1}};
  const auto client = [] {
    signal(SIGUSR1, [](int) {
      if (read(ends[0], bytes.data(), bytes.size()) > 0) kWrite('h');
    });
    ASSERT_EQ(pipe(ends.data()), 0);
    ASSERT_EQ(write(ends[1], bytes.data(), bytes.size()), std::ssize(bytes));
    ASSERT_EQ(kWrite('w'), 1);
    ASSERT_EQ(read(ends[0], bytes.data(), bytes.size()), 2);
  };
  TestHost::Get().RunAsClient(client, plan);
  EXPECT_STREQ(bytes.data(), "hw");
}

TEST(CallsTest, AOnceFunctionThatThrewRunsAgain) {
  int runs = 0;
  TestHost& host = TestHost::Get();
  host.RunAsClient([&] {
    std::once_flag flag;
    const auto throws_at_first = [&] {
      if (++runs == 1) throw 0;
    };
    EXPECT_THROW(std::call_once(flag, throws_at_first), int);
    std::call_once(flag, throws_at_first);
    std::call_once(flag, throws_at_first);
  });
  EXPECT_EQ(host.ending(), "finished");
  EXPECT_EQ(runs, 2);
}

TEST(CallsTest, AFunctionWithoutARowComesFromTheCLibrary) {
  EXPECT_NE(FileThatDefines("getgrnam"), FileThatDefines("main"));
}

}  // namespace
}  // namespace host
}  // namespace cmapsim
