// Prints what Linux answers to calls on timers, pipes, locks and owners of descriptors.
// run_processes_test runs it with and without a world: both must print the same.
#include <fcntl.h>
#include <linux/futex.h>
#include <poll.h>
#include <signal.h>
#include <sys/epoll.h>
#include <sys/eventfd.h>
#include <sys/ioctl.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/timerfd.h>
#include <sys/uio.h>

#include <array>
#include <cstdint>
#include <cstdlib>
#include <string>
#include <string_view>

#include "sim/world/kernel/tests/printing.h"
#include "sim/world/kernel/tests/sections.h"

namespace {

using Ends = std::array<int, 2>;

Ends Pipe() {
  Ends ends = {};
  if (pipe(ends.data()) != 0) std::abort();
  return ends;
}

int StartTimer(long first_ms, long interval_ms) {
  const int fd = timerfd_create(CLOCK_MONOTONIC, 0);
  const itimerspec spec = {{0, interval_ms * 1'000'000}, {0, first_ms * 1'000'000}};
  timerfd_settime(fd, 0, &spec, nullptr);
  return fd;
}

long Expirations(int fd) {
  uint64_t count = 0;
  return read(fd, &count, sizeof count) < 0 ? -1 : static_cast<long>(count);
}

bool GetsReady(int fd, int timeout_ms) {
  pollfd polled = {fd, POLLIN, 0};
  return poll(&polled, 1, timeout_ms) == 1;
}

void Timers() {
  const int periodic = StartTimer(1, 1);
  usleep(20'000);
  Print("all expirations", Expirations(periodic) >= 20);
  close(periodic);
  const int unset = timerfd_create(CLOCK_MONOTONIC, 0);
  Print("a new timer with the old number", GetsReady(unset, 10));
  const itimerspec never = {{}, {INT64_MAX, 0}};
  timerfd_settime(unset, TFD_TIMER_ABSTIME, &never, nullptr);
  Print("at the end of time", GetsReady(unset, 1));
  itimerspec left = {};
  Print("no timer", timerfd_gettime(Pipe()[0], &left));
}

void CopiedTimer() {
  const int original = StartTimer(10, 0);
  const int copy = dup(original);
  close(original);
  Print("a copy", GetsReady(copy, 5000));
}

void InheritedTimers() {
  const int unset = timerfd_create(CLOCK_MONOTONIC, 0);
  const int inherited = StartTimer(10, 0);
  const pid_t child = Child([&] {
    dup2(inherited, STDIN_FILENO);
    return execl("/proc/self/exe", "timer", "read", nullptr);
  });
  close(inherited);
  Print("after fork and exec", StatusOf(child));
  const itimerspec soon = {{}, {0, 10'000'000}};
  StatusOf(Child([&] { return timerfd_settime(unset, 0, &soon, nullptr); }));
  Print("set by a child that has ended", GetsReady(unset, 5000));

  itimerspec left = {};
  sigevent silent = {};
  silent.sigev_notify = SIGEV_NONE;
  const itimerspec later = {{}, {1000, 0}};
  timer_t timer = {};
  int made = 0;
  for (int i = 0; i < 300; ++i) {
    made += timer_create(CLOCK_MONOTONIC, &silent, &timer) == 0 &&
            timer_settime(timer, 0, &later, nullptr) == 0;
  }
  Print("timers", made);
  Print("a child has none", StatusOf(Child([&] { return timer_gettime(timer, &left) != 0; })));
}

void LongWrite() {
  const Ends ends = Pipe();
  std::string first(100'000, 'a');
  std::string second(100'001, 'b');
  const pid_t reader = Child([&] {
    close(ends[1]);
    std::string got;
    std::array<char, 5000> bytes;
    for (ssize_t n = 0; (n = read(ends[0], bytes.data(), bytes.size())) > 0;) {
      got.append(bytes.data(), static_cast<size_t>(n));
    }
    return got == first + second ? 0 : 1;
  });
  const std::array<iovec, 3> parts = {
      {{first.data(), first.size()}, {nullptr, 0}, {second.data(), second.size()}}};
  Print("writev", writev(ends[1], parts.data(), parts.size()));
  close(ends[1]);
  Print("in order", StatusOf(reader));
}

void Refusals() {
  const Ends ends = Pipe();
  std::array<char, 8> bytes = {};
  Print("read no bytes", read(ends[0], bytes.data(), 0));
  Print("read the wrong end", read(ends[1], bytes.data(), 1));
  Print("write the wrong end", write(ends[0], bytes.data(), 1));
  Print("half a counter", read(eventfd(0, 0), bytes.data(), 4));
  Print("read an epoll instance", read(epoll_create1(0), bytes.data(), 8));
  Print("write a timer", write(timerfd_create(CLOCK_MONOTONIC, 0), bytes.data(), 8));
  const std::array<uint32_t, 2> words = {};
  const auto* const odd = reinterpret_cast<const char*>(words.data()) + 1;
  Print("an odd futex", syscall(SYS_futex, odd, FUTEX_WAIT, 0, nullptr));
  Print("no bits", syscall(SYS_futex, words.data(), FUTEX_WAIT_BITSET, 0, nullptr, nullptr, 0));
}

void RefusalsOfRawCalls() {
  const Ends ends = Pipe();
  const std::array<uint32_t, 2> words = {};
  Print("splice into itself", splice(ends[0], nullptr, ends[1], nullptr, 1, 0));
  Print("half a mask", syscall(SYS_rt_sigsuspend, words.data(), 4));
  Print("poll nothing", syscall(SYS_poll, nullptr, 1, -1));
  Print("random bytes for nowhere", syscall(SYS_getrandom, nullptr, 1, 0));
}

void NamedPipes(const std::string& directory) {
  const std::string name = directory + "/fifo";
  mkfifo(name.c_str(), 0600);
  const Ends ends = Pipe();
  char byte = 0;
  const pid_t late = Child([&] {
    const int fd = open(name.c_str(), O_WRONLY);
    return read(ends[0], &byte, 1) == 1 && write(fd, "x", 1) == 1 ? 0 : 1;
  });
  const int reader = open(name.c_str(), O_RDONLY);
  Print("open before the first byte", write(ends[1], "x", 1));
  Print("that byte", read(reader, &byte, 1));
  StatusOf(late);
  close(reader);
  for (const int mode : {O_RDONLY, O_WRONLY}) {
    const pid_t waits = Child([&] { return close(open(name.c_str(), mode)); });
    usleep(10'000);
    close(open(name.c_str(), mode == O_RDONLY ? O_WRONLY : O_RDONLY));
    Print("the other end was open for a moment", StatusOf(waits));
  }
  const pid_t writer = Child([&] { return close(open(name.c_str(), O_WRONLY)); });
  usleep(10'000);
  const int at_once = open(name.c_str(), O_RDONLY | O_NONBLOCK);
  Print("a reader that does not wait", StatusOf(writer));
  close(at_once);
  unlink(name.c_str());
}

int Lock(int fd, int command, short type, off_t byte) {
  struct flock lock = {
      .l_type = type, .l_whence = SEEK_SET, .l_start = byte, .l_len = 1, .l_pid = 0};
  return fcntl(fd, command, &lock) != 0 ? -1 : lock.l_pid;
}

void Locks() {
  const int fd = memfd_create("locks", 0);
  const Ends ends = Pipe();
  // If two processes wait for each other's lock, the later one gets EDEADLK.
  const auto is_refused = [&](off_t own, off_t other) {
    const bool refused = Lock(fd, F_SETLKW, F_WRLCK, other) < 0 && errno == EDEADLK;
    Lock(fd, F_SETLKW, F_UNLCK, own);
    return refused ? 1 : 0;
  };
  Lock(fd, F_SETLK, F_WRLCK, 0);
  const pid_t child = Child([&] {
    Lock(fd, F_SETLK, F_WRLCK, 1);
    return write(ends[1], "x", 1) == 1 ? is_refused(1, 0) : 2;
  });
  GetsReady(ends[0], -1);
  Print("the child has the lock", Lock(fd, F_GETLK, F_WRLCK, 1) == child);
  const int refused = is_refused(0, 1);
  Print("refusals of a deadlock", refused + WEXITSTATUS(StatusOf(child)));
}

void Owners() {
  Ends ends = {};
  socketpair(AF_UNIX, SOCK_STREAM, 0, ends.data());
  sigset_t io;
  sigemptyset(&io);
  sigaddset(&io, SIGIO);
  sigprocmask(SIG_BLOCK, &io, nullptr);
  Print("F_SETOWN", fcntl(ends[0], F_SETOWN, getpid()));
  Print("F_GETOWN", fcntl(ends[0], F_GETOWN) == getpid());
  fcntl(ends[0], F_SETFL, O_ASYNC);
  const pid_t writer = Child([&] { return write(ends[1], "x", 1) == 1 ? pause() : 1; });
  Print("SIGIO", sigwaitinfo(&io, nullptr));
  Print("FIOSETOWN", ioctl(ends[1], FIOSETOWN, &writer));
  int owner = 0;
  Print("SIOCGPGRP", ioctl(ends[1], SIOCGPGRP, &owner) == 0 && owner == writer);
  setpgid(writer, writer);
  Print("a group", fcntl(ends[1], F_SETOWN, -writer) == 0 && fcntl(ends[1], F_GETOWN) == -writer);
  kill(writer, SIGKILL);
  StatusOf(writer);
  Print("nobody", fcntl(ends[1], F_SETOWN, writer));
}

const Sections kSections = {{"Timers", &Timers, Needs::kHost},
                            {"CopiedTimer", &CopiedTimer, Needs::kIdleMachine},
                            {"InheritedTimers", &InheritedTimers, Needs::kWorld},
                            {"LongWrite", &LongWrite, Needs::kWorld},
                            {"Refusals", &Refusals, Needs::kHost},
                            {"RefusalsOfRawCalls", &RefusalsOfRawCalls, Needs::kWorld},
                            {"Locks", &Locks, Needs::kWorld},
                            {"Owners", &Owners, Needs::kWorld}};

}  // namespace

int main(int argc, char** argv) {
  if (argc != 2) return 2;
  if (argv[1] == std::string_view("read")) return Expirations(STDIN_FILENO) == 1 ? 0 : 1;
  kSections.Run();
  NamedPipes(argv[1]);
  return 0;
}
