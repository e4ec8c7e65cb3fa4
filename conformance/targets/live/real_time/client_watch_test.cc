#include "conformance/targets/live/real_time/client_watch.h"

#include <gtest/gtest.h>
#include <poll.h>
#include <sched.h>
#include <semaphore.h>
#include <signal.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cstdlib>
#include <ctime>

namespace cmapsim {
inline namespace targets {
namespace {

TEST(OperationUnderWay, ReadsTheClientsLastLine) {
  EXPECT_EQ(OperationUnderWay(""), "no call");
  EXPECT_EQ(OperationUnderWay("0 > 0 initialize connection=0\n"), "initialize");
  EXPECT_EQ(OperationUnderWay("0 > 0 initialize connection=0\n0 < 0 CS_OK handle=h1\n"), "no call");
  EXPECT_EQ(OperationUnderWay("0 > 1 get_uint8 connection=0 key=a\n0 @ 2 service CS_OK\n"),
            "get_uint8");
  EXPECT_EQ(OperationUnderWay("0 > 3 dispatch connection=0 mode=ALL\n0 ! 1 handle=h1\n0 ~ 1\n"),
            "dispatch");
}

TEST(ReadSleepingCall, SaysWhetherTheSleepEndsByItself) {
  struct Case {
    std::string_view name;
    SleepingCall expected;
    void (*sleep)();
  };
  const Case cases[] = {
      {"poll for a minute",
       {.ends = true, .polls = true, .timeout_ms = 60'000},
       [] { poll(nullptr, 0, 60'000); }},
      {"poll for ever", {.polls = true}, [] { poll(nullptr, 0, -1); }},
      {"nanosleep", {.ends = true}, [] { sleep(60); }},
      {"pause", {}, [] { pause(); }},
      {"a semaphore for ever",
       {},
       [] {
         sem_t semaphore;
         sem_init(&semaphore, 0, 0);
         sem_wait(&semaphore);
       }},
      {"a semaphore for a minute",
       {.ends = true},
       [] {
         sem_t semaphore;
         sem_init(&semaphore, 0, 0);
         const timespec until = {time(nullptr) + 60, 0};
         sem_timedwait(&semaphore, &until);
       }},
  };
  for (const Case& c : cases) {
    const pid_t child = fork();
    if (child == 0) {
      c.sleep();
      _exit(0);
    }
    while (ReadProcess(child).state != 'S') usleep(100);
    EXPECT_TRUE(ReadSleepingCall(child) == c.expected) << c.name;
    kill(child, SIGKILL);
    waitpid(child, nullptr, 0);
  }
  EXPECT_FALSE(ReadSleepingCall(-1).has_value());
}

TEST(ProcessCpuTime, IsTheSameByProcAndByItsClock) {
  const Nanos before = ProcessCpuTimeInProc(getpid());
  volatile uint64_t work = 0;
  while (ProcessCpuTime(getpid()) < before + 100 * kMillisecond) work = work + 1;
  // The margin allows for ticks of 10 ms.
  EXPECT_GE(ProcessCpuTimeInProc(getpid()), before + 80 * kMillisecond);
  EXPECT_EQ(ProcessCpuTimeInProc(-1), 0);
}

// A child that returns each byte that it receives.
class AnsweringChild {
 public:
  AnsweringChild() {
    if (pipe(to_child_) != 0 || pipe(from_child_) != 0) abort();
    pid_ = fork();
    if (pid_ != 0) return;
    char byte = 0;
    while (read(to_child_[0], &byte, 1) == 1 && write(from_child_[1], &byte, 1) == 1) {
    }
    _exit(0);
  }
  ~AnsweringChild() {
    kill(pid_, SIGKILL);
    waitpid(pid_, nullptr, 0);
    for (const int fd : {to_child_[0], to_child_[1], from_child_[0], from_child_[1]}) close(fd);
  }
  AnsweringChild(const AnsweringChild&) = delete;
  AnsweringChild& operator=(const AnsweringChild&) = delete;

  [[nodiscard]] pid_t pid() const { return pid_; }
  void Wake() const {
    char byte = 0;
    ASSERT_EQ(write(to_child_[1], &byte, 1), 1);
    ASSERT_EQ(read(from_child_[0], &byte, 1), 1);
    while (ReadProcess(pid_).state != 'S') sched_yield();
  }

 private:
  int to_child_[2];
  int from_child_[2];
  pid_t pid_;
};

TEST(StuckDaemonWatch, NoticesADaemonThatNothingWakes) {
  constexpr int kLooks = 1000;
  const AnsweringChild daemon;
  StuckDaemonWatch watch;
  for (int i = 0; i < kLooks; ++i) {
    daemon.Wake();
    ASSERT_FALSE(watch.IsStuck(daemon.pid())) << "look " << i;
  }
  bool stuck = false;
  for (int i = 0; i < kLooks && !stuck; ++i) stuck = watch.IsStuck(daemon.pid());
  EXPECT_TRUE(stuck);
}

TEST(StuckDaemonWatch, LooksLessOftenWhereDaemonsAreKnownToGetStuck) {
  const auto looks = [](bool known) {
    const AnsweringChild daemon;
    daemon.Wake();
    StuckDaemonWatch watch;
    int count = 1;
    while (!watch.IsStuck(daemon.pid(), known)) ++count;
    return count;
  };
  EXPECT_EQ(looks(false), 200);
  EXPECT_EQ(looks(true), 50);
}

}  // namespace
}  // namespace targets
}  // namespace cmapsim
