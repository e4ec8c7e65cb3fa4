// Small programs that run on Linux and on the virtual host, and must give the same results.
#include <gtest/gtest.h>
#include <linux/futex.h>
#include <sys/syscall.h>

#include <array>
#include <cstring>
#include <functional>
#include <string>
#include <thread>

#include "sim/host/files/epoll.h"
#include "sim/host/machine/test_host.h"
#include "sim/injection/c_library.h"

namespace cmapsim {
inline namespace host {
namespace {

class LikeLinux : public testing::Test {
 protected:
  void Compare(const std::function<void()>& program) {
    // The program runs in its own thread, so that its signal mask does not affect later tests.
    std::thread(program).join();
    const std::string on_linux = std::exchange(log_, "");
    TestHost& host = TestHost::Get();
    host.RunAsClient(program);
    EXPECT_EQ(host.ending(), "finished") << host->lacking();
    EXPECT_EQ(log_, on_linux);
    EXPECT_NE(on_linux, "");
  }
  void Note(const char* call, int64_t result) {
    log_ += std::string(call) + ": " + (result < 0 ? std::strerror(errno) : std::to_string(result));
    log_ += '\n';
  }

  // Notes whether the epoll is readable, and then up to `most` of its reports.
  void NoteReports(int epoll, int most = 8) {
    pollfd one = {epoll, POLLIN, 0};
    Note("readable", poll(&one, 1, 0));
    std::array<epoll_event, 8> reports;
    const int count = epoll_wait(epoll, reports.data(), most, 0);
    for (int i = 0; i < count; ++i) {
      Note("name", static_cast<int64_t>(reports[i].data.u64));
      Note("events", reports[i].events);
    }
  }

 private:
  std::string log_;
};
#define NOTE(call) Note(#call, static_cast<int64_t>(call))

int Ready(int fd) {
  pollfd one = {fd, POLLIN | POLLOUT | POLLRDNORM | POLLWRNORM, 0};
  return poll(&one, 1, 0) < 0 ? -1 : one.revents;
}
int Watch(int epoll, int fd, uint32_t events, uint64_t name = 1, int operation = EPOLL_CTL_ADD) {
  epoll_event event = {events, {.u64 = name}};
  return epoll_ctl(epoll, operation, fd, &event);
}
// The names of the ready files as decimal digits, in the order of the report.
int ReadyFileDigits(int epoll, int timeout_ms = 0) {
  std::array<epoll_event, 8> events;
  const int count = epoll_wait(epoll, events.data(), events.size(), timeout_ms);
  int names = 0;
  for (int i = 0; i < count; ++i) names = names * 10 + static_cast<int>(events[i].data.u32);
  return count < 0 ? -1 : names;
}
int64_t Count(int fd) {
  eventfd_t count = 0;
  return eventfd_read(fd, &count) < 0 ? -1 : static_cast<int64_t>(count);
}
int TypeOf(int fd) {
  struct stat status = {};
  return fstat(fd, &status) < 0 ? -1 : static_cast<int>(status.st_mode & S_IFMT);
}
void CloseAll(std::initializer_list<int> fds) {
  for (const int fd : fds) close(fd);
}
sigset_t Blocked(std::initializer_list<int> signals) {
  sigset_t set;
  sigemptyset(&set);
  for (const int signal : signals) sigaddset(&set, signal);
  pthread_sigmask(SIG_BLOCK, &set, nullptr);
  return set;
}

TEST_F(LikeLinux, APipeHasTwoEnds) {
  Compare([&] {
    std::array<int, 2> ends;
    std::array<char, 8> bytes = {};
    NOTE(pipe2(ends.data(), O_APPEND));
    NOTE(pipe2(ends.data(), O_NONBLOCK | O_CLOEXEC));
    const auto [from, to] = ends;
    for (const int fd : ends) {
      NOTE(fcntl(fd, F_GETFL));
      NOTE(fcntl(fd, F_GETFD));
      NOTE(TypeOf(fd));
      NOTE(Ready(fd));
    }
    NOTE(read(from, bytes.data(), 1));
    NOTE(read(from, bytes.data(), 0));
    NOTE(read(to, bytes.data(), 1));
    NOTE(write(from, "a", 1));
    NOTE(send(to, "a", 1, 0));
    NOTE(write(to, "abc", 3));
    NOTE(write(to, "de", 2));
    int waiting = 0;
    NOTE(ioctl(from, FIONREAD, &waiting) + waiting);
    NOTE(read(from, bytes.data(), 4));
    NOTE(bytes[3]);
    close(to);
    NOTE(Ready(from));
    NOTE(read(from, bytes.data(), 4));
    NOTE(Ready(from));
    NOTE(read(from, bytes.data(), 4));
    close(from);
  });
}

TEST_F(LikeLinux, APipeIsFullWhenItsPagesAreUsed) {
  Compare([&] {
    std::string bytes(100'000, 'x');
    for (const size_t size : {1, 3000, 4096, 5000, 100'000}) {
      std::array<int, 2> ends;
      NOTE(pipe2(ends.data(), O_NONBLOCK));
      ssize_t all = 0;
      // Stop after 8192 writes: two pages of single bytes show that small writes share a page.
      for (ssize_t taken = 0; taken >= 0 && all < 8192 * static_cast<ssize_t>(size); all += taken)
        taken = write(ends[1], bytes.data(), size);
      NOTE(all);
      NOTE(Ready(ends[1]));
      NOTE(read(ends[0], bytes.data(), 4096));
      NOTE(Ready(ends[1]));
      CloseAll({ends[0], ends[1]});
    }
  });
}

TEST_F(LikeLinux, ALongWriteWaitsForTheReaderAndFailsWithoutOne) {
  Compare([&] {
    const sigset_t broken = Blocked({SIGPIPE});
    const int signals = signalfd(-1, &broken, SFD_NONBLOCK);
    std::array<int, 2> ends;
    NOTE(pipe(ends.data()));
    const std::string bytes(200'000, 'x');
    std::thread reader([&] {
      std::array<char, 1000> part;
      for (ssize_t left = std::ssize(bytes); left > 0;) left -= read(ends[0], part.data(), 1000);
      close(ends[0]);
    });
    NOTE(write(ends[1], bytes.data(), bytes.size()));
    reader.join();
    NOTE(Ready(ends[1]));
    NOTE(write(ends[1], "x", 1));
    signalfd_siginfo info = {};
    NOTE(read(signals, &info, sizeof info));
    NOTE(info.ssi_signo);
    CloseAll({ends[1], signals});
  });
}

TEST_F(LikeLinux, AnEventfdCounts) {
  Compare([&] {
    NOTE(eventfd(0, O_APPEND));
    for (const int kind : {0, static_cast<int>(EFD_SEMAPHORE)}) {
      const int fd = eventfd(2, EFD_NONBLOCK | kind);
      char byte = 0;
      NOTE(Ready(fd));
      NOTE(fcntl(fd, F_GETFL));
      NOTE(read(fd, &byte, 1));
      NOTE(write(fd, &byte, 1));
      NOTE(eventfd_write(fd, UINT64_MAX));
      NOTE(eventfd_write(fd, 1));
      for (int i = 0; i < 4; ++i) NOTE(Count(fd));
      NOTE(Ready(fd));
      NOTE(eventfd_write(fd, UINT64_MAX - 1));
      NOTE(Ready(fd));
      NOTE(eventfd_write(fd, 1));
      close(fd);
    }
  });
}

TEST_F(LikeLinux, ATimerExpires) {
  Compare([&] {
    NOTE(timerfd_create(CLOCK_PROCESS_CPUTIME_ID, 0));
    for (const clockid_t clock : {CLOCK_MONOTONIC, CLOCK_REALTIME, CLOCK_BOOTTIME}) {
      const int fd = timerfd_create(clock, 0);
      const itimerspec invalid = {{}, {0, -1}};
      const itimerspec soon = {{}, {0, 1000}};
      const itimerspec hourly = {{3600, 0}, {3600, 0}};
      itimerspec left = {};
      NOTE(Ready(fd));
      NOTE(eventfd_write(fd, 1));
      NOTE(timerfd_settime(fd, 0, &invalid, nullptr));
      NOTE(timerfd_settime(fd, 0, &soon, nullptr));
      NOTE(Count(fd));  // waits
      NOTE(fcntl(fd, F_SETFL, O_NONBLOCK));
      NOTE(Count(fd));
      NOTE(timerfd_settime(fd, 0, &hourly, &left) + left.it_value.tv_nsec);
      NOTE(timerfd_gettime(fd, &left) + left.it_interval.tv_sec);
      NOTE(left.it_value.tv_sec > 1800);
      NOTE(Ready(fd));
      NOTE(timerfd_settime(fd, TFD_TIMER_ABSTIME, &soon, nullptr));  // a time in the past
      pollfd one = {fd, POLLIN, 0};
      NOTE(poll(&one, 1, -1));
      NOTE(Ready(fd));
      const itimerspec never = {};
      NOTE(timerfd_settime(fd, 0, &never, nullptr));
      NOTE(Ready(fd));
      close(fd);
    }
  });
}

TEST_F(LikeLinux, APeriodicTimerCountsWhatWasMissed) {
  Compare([&] {
    const int fd = timerfd_create(CLOCK_REALTIME, 0);
    itimerspec hourly = {{3600, 0}, {time(nullptr) - 9000, 0}};
    NOTE(timerfd_settime(fd, TFD_TIMER_ABSTIME, &hourly, nullptr));
    NOTE(Count(fd));
    NOTE(Ready(fd));
    NOTE(timerfd_gettime(fd, &hourly) + (hourly.it_value.tv_sec > 0));
    NOTE(hourly.it_value.tv_sec <= 1800);
    close(fd);
  });
}

TEST_F(LikeLinux, ASignalfdHasTheSignalsOfItsReader) {
  Compare([&] {
    const sigset_t one = Blocked({SIGUSR2});
    const sigset_t both = Blocked({SIGUSR1, SIGUSR2});
    const int fd = signalfd(-1, &one, SFD_NONBLOCK);
    std::array<signalfd_siginfo, 3> infos = {};
    NOTE(read(fd, infos.data(), sizeof infos));
    NOTE(raise(SIGUSR1));
    NOTE(Ready(fd));
    NOTE(raise(SIGUSR2) + raise(SIGUSR2));
    NOTE(Ready(fd));
    std::thread([&] { NOTE(Ready(fd)); }).join();
    NOTE(read(fd, infos.data(), 8));
    NOTE(signalfd(fd, &both, 0) == fd);
    NOTE(read(fd, infos.data(), sizeof infos));
    NOTE(infos[0].ssi_signo);
    NOTE(infos[1].ssi_signo);
    NOTE(infos[1].ssi_code == SI_TKILL);
    NOTE(infos[1].ssi_pid == static_cast<uint32_t>(getpid()));
    NOTE(Ready(fd));
    close(fd);
  });
}

TEST_F(LikeLinux, EpollReportsTheEdgesOfEachKindOfFile) {
  Compare([&] {
    const sigset_t set = Blocked({SIGUSR1});
    std::array<int, 2> ends;
    NOTE(pipe(ends.data()));
    const int epoll = epoll_create1(0);
    const int event = eventfd(0, 0);
    const int timer = timerfd_create(CLOCK_MONOTONIC, 0);
    const int signals = signalfd(-1, &set, 0);
    uint32_t name = 0;
    for (const int fd : {ends[0], event, timer, signals})
      NOTE(Watch(epoll, fd, EPOLLIN | EPOLLET, ++name));
    for (int round = 0; round < 2; ++round) {
      NOTE(ReadyFileDigits(epoll));
      NOTE(eventfd_write(event, 1));
      NOTE(write(ends[1], "x", 1));
      NOTE(ReadyFileDigits(epoll));
      const itimerspec soon = {{}, {0, 1000}};
      NOTE(timerfd_settime(timer, 0, &soon, nullptr));
      NOTE(ReadyFileDigits(epoll, -1));
      NOTE(raise(SIGUSR1));
      NOTE(ReadyFileDigits(epoll));
      NOTE(ReadyFileDigits(epoll));
      signalfd_siginfo info;
      NOTE(read(signals, &info, sizeof info));
    }
    close(ends[1]);
    NOTE(ReadyFileDigits(epoll));
    CloseAll({epoll, ends[0], event, timer, signals});
  });
}

TEST_F(LikeLinux, EpollFollowsAFileInEachMode) {
  Compare([&] {
    constexpr uint64_t kName = 0x1122334455667788;
    for (const uint32_t events : std::initializer_list<uint32_t>{
             EPOLLIN, EPOLLOUT, EPOLLIN | EPOLLET, EPOLLIN | EPOLLONESHOT}) {
      const int epoll = epoll_create1(0);
      const int second = epoll_create1(0);  // reports the level, whatever the first one does
      const int fd = eventfd(1, 0);
      const std::function<int64_t()> changes[] = {
          [&] { return Watch(epoll, fd, events, kName) + Watch(second, fd, EPOLLIN); },
          [&] { return eventfd_write(fd, 1); },
          [&] { return Watch(epoll, fd, events, kName, EPOLL_CTL_MOD); },
          // The file is read between its edge and the report.
          [&] { return eventfd_write(fd, 1) == 0 && Ready(epoll) >= 0 ? Count(fd) : -1; },
          [&] { return eventfd_write(fd, 1); },
          [&] { return Watch(epoll, fd, 0, kName, EPOLL_CTL_MOD); },
          [&] { return Watch(epoll, fd, events, kName, EPOLL_CTL_MOD); },
          [&] { return epoll_ctl(epoll, EPOLL_CTL_DEL, fd, nullptr); },
          // A closed file is forgotten, even if another one gets its number.
          [&] { return Watch(epoll, fd, events) == 0 ? close(fd) : -1; },
          [&] { return eventfd(1, 0) == fd; }, [&] { return Watch(epoll, fd, events); }};
      for (const auto& change : changes) {
        NOTE(change());
        for (const int each : {epoll, epoll, second}) NoteReports(each);
      }
      CloseAll({epoll, second, fd});
    }
  });
}

TEST_F(LikeLinux, EpollReportsAHangUpThatNobodyAskedFor) {
  Compare([&] {
    std::array<int, 2> ends;
    NOTE(pipe(ends.data()));
    const int epoll = epoll_create1(0);
    NOTE(Watch(epoll, ends[0], 0));
    NoteReports(epoll);
    close(ends[1]);
    NoteReports(epoll);
    CloseAll({epoll, ends[0]});
  });
}

TEST_F(LikeLinux, EpollKeepsReportsThatFindNoSpace) {
  Compare([&] {
    for (const uint32_t mode : {0U, static_cast<uint32_t>(EPOLLET)}) {
      const int epoll = epoll_create1(0);
      const std::array fds = {eventfd(0, 0), eventfd(0, 0), eventfd(0, 0)};
      uint64_t name = 0;
      for (const int fd : fds) NOTE(Watch(epoll, fd, EPOLLIN | mode, ++name));
      for (const int fd : fds) NOTE(eventfd_write(fd, 1));
      for (const int most : {1, 1, 2, 8}) NoteReports(epoll, most);
      CloseAll({epoll, fds[0], fds[1], fds[2]});
    }
  });
}

TEST_F(LikeLinux, EpollRefusesMistakes) {
  Compare([&] {
    const int epoll = epoll_create1(0);
    const int fd = eventfd(0, 0);
    NOTE(epoll_ctl(epoll, EPOLL_CTL_ADD, fd, nullptr));
    for (const int operation : {EPOLL_CTL_MOD, EPOLL_CTL_DEL, EPOLL_CTL_ADD, EPOLL_CTL_ADD, 77,
                                EPOLL_CTL_DEL, EPOLL_CTL_DEL}) {
      NOTE(Watch(epoll, fd, EPOLLIN, 1, operation));
    }
    CloseAll({epoll, fd});
  });
}

TEST_F(LikeLinux, EpollWatchesOtherSets) {
  Compare([&] {
    for (const uint32_t mode : {0U, static_cast<uint32_t>(EPOLLET)}) {
      const int outer = epoll_create1(0);
      const int inner = epoll_create1(0);
      const int event = eventfd(0, 0);
      NOTE(Watch(outer, outer, EPOLLIN));
      NOTE(Watch(outer, inner, EPOLLIN | mode, 1));
      NOTE(Watch(inner, outer, EPOLLIN));
      NOTE(Watch(inner, event, EPOLLIN, 2));
      NOTE(ReadyFileDigits(outer));
      for (int round = 0; round < 2; ++round) {
        NOTE(eventfd_write(event, 1));
        NOTE(Ready(inner));
        NOTE(ReadyFileDigits(outer));
        NOTE(ReadyFileDigits(outer));
      }
      NOTE(ReadyFileDigits(inner));
      NOTE(Count(event));
      NOTE(ReadyFileDigits(outer));
      NOTE(Count(inner));
      CloseAll({inner, outer, event});
    }
    std::array<int, 6> chain;
    for (size_t i = 0; i < chain.size(); ++i) {
      chain[i] = epoll_create1(0);
      if (i > 0) NOTE(Watch(chain[i], chain[i - 1], EPOLLIN));
    }
    for (const int fd : chain) close(fd);
  });
}

TEST_F(LikeLinux, AFutexWaitsUntilItIsWoken) {
  Compare([&] {
    std::atomic<uint32_t> word = 0;
    const auto futex = [&word](int operation, int value, const timespec* time) {
      return syscall(SYS_futex, &word, operation, value, time, nullptr, FUTEX_BITSET_MATCH_ANY);
    };
    const timespec soon = {0, 1000};
    NOTE(futex(FUTEX_WAIT_PRIVATE, 1, nullptr));
    NOTE(futex(FUTEX_WAIT_PRIVATE, 0, &soon));
    NOTE(futex(FUTEX_WAIT_BITSET_PRIVATE, 0, &soon));
    NOTE(futex(FUTEX_WAKE_PRIVATE, 1, nullptr));
    std::thread waker([&] {
      word = 1;
      futex(FUTEX_WAKE_PRIVATE, INT32_MAX, nullptr);
    });
    while (word == 0) futex(FUTEX_WAIT_PRIVATE, 0, nullptr);
    waker.join();
  });
}

TEST(EventFiles, AFaultReportsEverythingThatAnEpollWatches) {
  Epoll epoll;
  std::array<epoll_event, 8> reports = {{{EPOLLIN, {.u32 = 1}}, {EPOLLOUT, {.u32 = 2}}}};
  VirtualFile first(VirtualFile::Kind::kOfService);
  VirtualFile second(VirtualFile::Kind::kOfService);
  ASSERT_EQ(epoll.Control(EPOLL_CTL_ADD, first, &reports[0]), 0);
  ASSERT_EQ(epoll.Control(EPOLL_CTL_ADD, second, &reports[1]), 0);
  reports = {};
  EXPECT_EQ(epoll.ReportAllAsReady(reports.data(), 8, EPOLLERR), 2);
  for (const uint32_t i : {0, 1}) {
    EXPECT_TRUE(reports[i].events == EPOLLERR && reports[i].data.u32 == i + 1) << i;
  }
  EXPECT_EQ(epoll.ReportAllAsReady(reports.data(), 1, EPOLLERR), 1);
  EXPECT_EQ(epoll.ReportAllAsReady(reports.data(), 8, EPOLLET), 0);
}

TEST(EventFiles, APeriodicTimerDoesNotHideAStall) {
  TestHost& host = TestHost::Get();
  host.RunAsClient([&] {
    const int fd = timerfd_create(CLOCK_MONOTONIC, 0);
    const itimerspec each_minute = {{60, 0}, {60, 0}};
    timerfd_settime(fd, 0, &each_minute, nullptr);
    while (Count(fd) == 1) continue;
  });
  EXPECT_EQ(host.ending(), "stall read");
}

TEST(EventFiles, AChildThatSharesAPipeNeedsAWorld) {
  TestHost& host = TestHost::Get();
  host.RunAsClient([&] {
    std::array<int, 2> ends;
    if (pipe(ends.data()) == 0 && fork() == 0) _exit(0);
  });
  EXPECT_EQ(host->lacking(), "fork");
}

TEST_F(LikeLinux, InvalidTimesFail) {
  Compare([&] {
    for (const timespec wrong : {timespec{0, 1'500'000'000}, timespec{0, -1}}) {
      pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
      pthread_cond_t condition = PTHREAD_COND_INITIALIZER;
      pthread_rwlock_t lock = PTHREAD_RWLOCK_INITIALIZER;
      sem_t semaphore;
      sem_init(&semaphore, 0, 1);
      NOTE(nanosleep(&wrong, nullptr));
      NOTE(clock_nanosleep(CLOCK_MONOTONIC, TIMER_ABSTIME, &wrong, nullptr));
      NOTE(ppoll(nullptr, 0, &wrong, nullptr));
      NOTE(pselect(0, nullptr, nullptr, nullptr, &wrong, nullptr));
      NOTE(sem_timedwait(&semaphore, &wrong));
      NOTE(pthread_rwlock_timedrdlock(&lock, &wrong));
      NOTE(pthread_mutex_timedlock(&mutex, &wrong));
      NOTE(pthread_mutex_timedlock(&mutex, &wrong));
      NOTE(pthread_cond_timedwait(&condition, &mutex, &wrong));
    }
  });
}

TEST_F(LikeLinux, OtherInvalidArgumentsFail) {
  Compare([&] {
    timespec time = {};
    sem_t semaphore;
    NOTE(clock_nanosleep(99, 0, &time, nullptr));
    NOTE(clock_getres(99, &time));
    const sigset_t* volatile no_signals = nullptr;
    NOTE(signalfd(-1, no_signals, 0));
    NOTE(select(-1, nullptr, nullptr, nullptr, nullptr));
    NOTE(sem_init(&semaphore, 0, ~0U));
    NOTE(getrandom(&time, 1, 64));
    NOTE(sigaction(SIGSYS + 1, nullptr, nullptr));
    const int closed = eventfd(0, 0);
    close(closed);
    fd_set unusual = {};
    FD_SET(closed, &unusual);
    NOTE(pselect(closed + 1, nullptr, nullptr, &unusual, &time, nullptr));
  });
}

TEST_F(LikeLinux, ASeedGivesTheNumbersOfTheCLibrary) {
  Compare([&] {
    for (const unsigned seed : {7U, 7U, 0U}) {
      srand(seed);
      NOTE(rand());
      NOTE(random());
    }
  });
}

TEST_F(LikeLinux, IgnoringASignalDiscardsIt) {
  Compare([&] {
    sigset_t one = {};
    sigaddset(&one, SIGHUP);
    pthread_sigmask(SIG_BLOCK, &one, nullptr);
    const int fd = signalfd(-1, &one, SFD_NONBLOCK);
    raise(SIGHUP);
    signal(SIGHUP, signal(SIGHUP, SIG_IGN));
    NOTE(Ready(fd));
    close(fd);
  });
}

TEST_F(LikeLinux, AThreadGetsALargeStack) {
  Compare([&] {
    pthread_attr_t attributes;
    pthread_attr_init(&attributes);
    pthread_attr_setstacksize(&attributes, size_t{64} << 20);
    const auto deep = [](void* result) {
      std::array<char, size_t{20} << 20> table = {};
      asm volatile("" : : "r"(table.data()) : "memory");
      return result;
    };
    pthread_t thread;
    NOTE(pthread_create(&thread, &attributes, deep, nullptr));
    NOTE(pthread_join(thread, nullptr));
    NOTE(kill(getppid(), 0));
  });
}

}  // namespace
}  // namespace host
}  // namespace cmapsim
