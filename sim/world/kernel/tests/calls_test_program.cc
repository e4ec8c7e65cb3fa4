// Prints what Linux answers to calls that wait, signal or name things. run_world_test runs it with
// and without a world: both must print the same.
#include <fcntl.h>
#include <poll.h>
#include <pthread.h>
#include <semaphore.h>
#include <signal.h>
#include <sys/epoll.h>
#include <sys/eventfd.h>
#include <sys/file.h>
#include <sys/mman.h>
#include <sys/select.h>
#include <sys/signalfd.h>
#include <sys/socket.h>
#include <sys/time.h>
#include <sys/timerfd.h>
#include <sys/uio.h>
#include <sys/un.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <condition_variable>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <mutex>
#include <string>
#include <thread>

#include "sim/world/kernel/tests/printing.h"
#include "sim/world/kernel/tests/sections.h"

namespace {

volatile sig_atomic_t caught = 0;

void Catch(int signal) { caught = caught * 100 + signal; }

void Handle(int signal, int flags) {
  struct sigaction action = {};
  action.sa_handler = &Catch;
  action.sa_flags = flags;
  sigaction(signal, &action, nullptr);
}

void Pipes() {
  std::array<int, 2> ends;
  Print("pipe", pipe(ends.data()));
  const pid_t writer = Child([&] {
    const std::string bytes(200'000, 'x');
    close(ends[0]);
    return write(ends[1], bytes.data(), bytes.size()) == 200'000 ? 3 : 4;
  });
  close(ends[1]);
  std::string got(300'000, '\0');
  size_t size = 0;
  for (ssize_t n = 0; (n = read(ends[0], got.data() + size, got.size() - size)) > 0;) {
    size += static_cast<size_t>(n);
  }
  Print("read", static_cast<long>(size));
  Print("writer", StatusOf(writer));
  close(ends[0]);
  Print("killed by SIGPIPE", StatusOf(Child([&] {
          signal(SIGPIPE, SIG_DFL);
          return pipe(ends.data()) + close(ends[0]) + static_cast<int>(write(ends[1], "x", 1));
        })));
}

void BrokenPipe() {
  caught = 0;
  char byte = 0;
  std::array<int, 2> closed;
  Print("pipe2", pipe2(closed.data(), O_NONBLOCK));
  Print("read nothing", read(closed[0], &byte, 1));
  close(closed[0]);
  Handle(SIGPIPE, 0);
  Print("write to nobody", write(closed[1], "x", 1));
  Print("caught", caught);
  Print("write to nothing", write(-1, &byte, 1));
  Print("read from nothing", read(-1, &byte, 1));
}

// A handler on a stack of its own, which makes calls, gets another signal, and learns who sent it.
std::array<char, 65536> handler_stack;
pid_t sender = 0;

void OnOwnStack(int signal, siginfo_t* information, void* /*context*/) {
  const char here = 0;
  const bool on_stack =
      &here >= handler_stack.data() && &here < handler_stack.data() + handler_stack.size();
  if (signal == SIGUSR1) raise(SIGUSR2);
  sender = information->si_pid;
  caught = caught % 100 * 10 + (on_stack ? 1 : 2);
}

void HandlerStacks() {
  caught = 0;
  const stack_t stack = {
      .ss_sp = handler_stack.data(), .ss_flags = 0, .ss_size = handler_stack.size()};
  Print("sigaltstack", sigaltstack(&stack, nullptr));
  struct sigaction action = {};
  action.sa_sigaction = &OnOwnStack;
  action.sa_flags = SA_SIGINFO | SA_ONSTACK;
  sigaction(SIGUSR1, &action, nullptr);
  sigaction(SIGUSR2, &action, nullptr);
  raise(SIGUSR1);
  Print("on their own stack", caught);
  Print("sent by itself", sender == getpid());
  const pid_t child = Child([] {
    for (int i = 0; i < 100; ++i) kill(getppid(), SIGUSR2);
    return 0;
  });
  int status = -1;
  while (waitpid(child, &status, 0) != child) {
  }
  Print("sent by the child", sender == child);
  struct sigaction old = {};
  sigaction(SIGUSR1, nullptr, &old);
  Print("the handler", old.sa_sigaction == &OnOwnStack);
  Print("its flags", old.sa_flags & (SA_SIGINFO | SA_ONSTACK | SA_RESTART));
  signal(SIGUSR1, SIG_DFL);
  signal(SIGUSR2, SIG_DFL);
}

sigset_t Block(int signal) {
  sigset_t set;
  sigemptyset(&set);
  sigaddset(&set, signal);
  sigprocmask(SIG_BLOCK, &set, nullptr);
  return set;
}

void OwnSignals() {
  caught = 0;
  Handle(SIGUSR1, 0);
  Print("raise", raise(SIGUSR1));
  Print("caught", caught);
  const sigset_t set = Block(SIGUSR1);
  kill(getpid(), SIGUSR1);
  Print("blocked", caught);
  sigprocmask(SIG_UNBLOCK, &set, nullptr);
  Print("unblocked", caught);
}

void AwaitedSignals() {
  const sigset_t set = Block(SIGUSR1);
  kill(getpid(), SIGUSR1);
  const timespec at_once = {};
  Print("sigtimedwait", sigtimedwait(&set, nullptr, &at_once));
  Print("none left", sigtimedwait(&set, nullptr, &at_once));
}

void SignalsOfChildren() {
  Handle(SIGUSR1, 0);
  Handle(SIGUSR2, SA_RESTART);
  const sigset_t set = Block(SIGUSR1);
  const int fd = signalfd(-1, &set, 0);
  const pid_t sender = Child([] { return kill(getppid(), SIGUSR1); });
  signalfd_siginfo got = {};
  Print("signalfd", read(fd, &got, sizeof got));
  Print("from the child", got.ssi_pid == static_cast<uint32_t>(sender));
  StatusOf(sender);
  const pid_t second = Child([] { return kill(getppid(), SIGUSR1); });
  // Older versions of Linux refuse to split a record.
  const std::array<iovec, 2> parts = {{{&got, 4}, {&got.ssi_errno, sizeof got - 4}}};
  const iovec whole = {&got, sizeof got};
  Print("readv of a signalfd", readv(fd, parts.data(), 2) > 0 || readv(fd, &whole, 1) > 0);
  Print("from the child", got.ssi_pid == static_cast<uint32_t>(second));
  StatusOf(second);
  // A handler interrupts a wait, but not a read with SA_RESTART.
  caught = 0;
  sigset_t none;
  sigemptyset(&none);
  const pid_t interrupts = Child([] { return kill(getppid(), SIGUSR1); });
  Print("sigsuspend", sigsuspend(&none));
  Print("caught", caught);
  StatusOf(interrupts);
  sigprocmask(SIG_UNBLOCK, &set, nullptr);
  std::array<int, 2> ends;
  static_cast<void>(pipe(ends.data()));
  const pid_t restarts = Child([&] {
    usleep(50'000);
    kill(getppid(), SIGUSR2);
    usleep(50'000);
    return write(ends[1], "x", 1) == 1 ? 0 : 1;
  });
  char byte = 0;
  Print("read goes on", read(ends[0], &byte, 1));
  Print("caught", caught);
  StatusOf(restarts);
  Print("exit 7", StatusOf(Child([] { return 7; })));
  Print("SIGTERM", StatusOf(Child([] { return raise(SIGTERM); })));
  Print("SIGSEGV", WTERMSIG(StatusOf(Child([] { return kill(getpid(), SIGSEGV); }))));
  const pid_t stopped = Child([] { return raise(SIGSTOP); });
  int status = 0;
  waitpid(stopped, &status, WUNTRACED);
  Print("stopped", WIFSTOPPED(status) ? WSTOPSIG(status) : -1);
  Print("continue", kill(stopped, SIGCONT));
  Print("ended", StatusOf(stopped));
  Print("no such process", kill(stopped, 0));
  Print("no child", waitpid(-1, nullptr, 0));
}

void Alarms() {
  caught = 0;
  Handle(SIGALRM, 0);
  const itimerval soon = {.it_interval = {}, .it_value = {.tv_sec = 0, .tv_usec = 20'000}};
  const sigset_t set = Block(SIGALRM);
  Print("setitimer", setitimer(ITIMER_REAL, &soon, nullptr));
  sigset_t none;
  sigemptyset(&none);
  Print("sigsuspend", sigsuspend(&none));
  Print("caught", caught);
  const int fd = timerfd_create(CLOCK_MONOTONIC, 0);
  fd_set reads;
  FD_ZERO(&reads);
  FD_SET(fd, &reads);
  setitimer(ITIMER_REAL, &soon, nullptr);
  Print("pselect", pselect(fd + 1, &reads, nullptr, nullptr, nullptr, &none));
  Print("its set stays", FD_ISSET(fd, &reads));
  sigprocmask(SIG_UNBLOCK, &set, nullptr);
  const itimerval never = {.it_interval = {}, .it_value = {.tv_sec = INT64_MAX, .tv_usec = 0}};
  Print("the longest timer", setitimer(ITIMER_REAL, &never, nullptr));
  Print("it does not expire", usleep(1000));
}

constexpr itimerspec kOnce = {.it_interval = {}, .it_value = {.tv_sec = 0, .tv_nsec = 20'000'000}};
constexpr itimerspec kNoTime = {.it_interval = {},
                                .it_value = {.tv_sec = 0, .tv_nsec = 2'000'000'000}};

void TimerDescriptors() {
  const int fd = timerfd_create(CLOCK_MONOTONIC, 0);
  timerfd_settime(fd, 0, &kOnce, nullptr);
  pollfd polled = {fd, POLLIN, 0};
  Print("poll a timer", poll(&polled, 1, 5000));
  uint64_t times = 0;
  Print("timerfd", read(fd, &times, sizeof times) > 0 ? static_cast<long>(times) : -1);
  const int passed = timerfd_create(CLOCK_REALTIME, 0);
  const itimerspec earlier = {.it_interval = {},
                              .it_value = {.tv_sec = time(nullptr) - 5, .tv_nsec = 0}};
  timerfd_settime(passed, TFD_TIMER_ABSTIME, &earlier, nullptr);
  Print("an instant that has passed", read(passed, &times, sizeof times));
  Print("no time", timerfd_settime(passed, 0, &kNoTime, nullptr));
}

void PosixTimers() {
  timer_t timer = {};
  sigevent event = {};
  event.sigev_notify = SIGEV_SIGNAL;
  event.sigev_signo = SIGUSR1;
  event.sigev_value.sival_int = 42;
  Print("timer_create", timer_create(CLOCK_MONOTONIC, &event, &timer));
  const sigset_t set = Block(SIGUSR1);
  Print("no time", timer_settime(timer, 0, &kNoTime, nullptr));
  timer_settime(timer, 0, &kOnce, nullptr);
  siginfo_t got = {};
  Print("sigwaitinfo", sigwaitinfo(&set, &got));
  Print("its value", got.si_value.sival_int);
  sigprocmask(SIG_UNBLOCK, &set, nullptr);
  timer_delete(timer);
}

void SocketPair() {
  std::array<int, 2> ends;
  Print("socketpair", socketpair(AF_UNIX, SOCK_STREAM, 0, ends.data()));
  pollfd polled = {ends[0], POLLIN | POLLOUT, 0};
  Print("poll", poll(&polled, 1, -1));
  Print("revents", polled.revents);
  fd_set reads;
  FD_ZERO(&reads);
  FD_SET(ends[0], &reads);
  timeval soon = {.tv_sec = 0, .tv_usec = 10'000};
  Print("select", select(ends[0] + 1, &reads, nullptr, nullptr, &soon));
  const int epoll = epoll_create1(0);
  epoll_event event = {.events = EPOLLIN | EPOLLET, .data = {.u64 = 9}};
  Print("epoll_ctl", epoll_ctl(epoll, EPOLL_CTL_ADD, ends[0], &event));
  std::thread sender([&] {
    usleep(20'000);
    static_cast<void>(send(ends[1], "hello", 5, 0));
  });
  Print("epoll_wait", epoll_wait(epoll, &event, 1, -1));
  sender.join();
  std::array<char, 8> bytes = {};
  Print("peek", recv(ends[0], bytes.data(), bytes.size(), MSG_PEEK));
  Print("recv", recv(ends[0], bytes.data(), bytes.size(), 0));
  const timeval limit = {.tv_sec = 0, .tv_usec = 10'000};
  setsockopt(ends[0], SOL_SOCKET, SO_RCVTIMEO, &limit, sizeof limit);
  Print("recv in vain", recv(ends[0], bytes.data(), bytes.size(), 0));
  close(ends[1]);
  Print("end", recv(ends[0], bytes.data(), bytes.size(), 0));
}

void SharedCounter() {
  const int counter = eventfd(0, 0);
  const pid_t child = Child([&] {
    const uint64_t value = 5;
    usleep(10'000);
    return write(counter, &value, sizeof value) == sizeof value ? 0 : 1;
  });
  uint64_t value = 0;
  Print("eventfd", read(counter, &value, sizeof value));
  Print("its value", static_cast<long>(value));
  StatusOf(child);
}

void Names() {
  const std::string name = "calls-test-" + std::to_string(getpid());
  sockaddr_un address = {};
  address.sun_family = AF_UNIX;
  name.copy(address.sun_path + 1, sizeof address.sun_path - 1);
  const int listener = socket(AF_UNIX, SOCK_STREAM, 0);
  const auto* const generic = reinterpret_cast<const sockaddr*>(&address);
  const auto size = static_cast<socklen_t>(sizeof(sa_family_t) + 1 + name.size());
  Print("bind", bind(listener, generic, size));
  Print("bind again", bind(socket(AF_UNIX, SOCK_STREAM, 0), generic, size));
  Print("listen", listen(listener, 1));
  const pid_t client = Child([&] {
    const int fd = socket(AF_UNIX, SOCK_STREAM, 0);
    return connect(fd, generic, size) == 0 && write(fd, "x", 1) == 1 ? 0 : 1;
  });
  const int accepted = accept(listener, nullptr, nullptr);
  ucred peer = {};
  socklen_t length = sizeof peer;
  getsockopt(accepted, SOL_SOCKET, SO_PEERCRED, &peer, &length);
  Print("the peer is the child", peer.pid == client);
  length = sizeof address;
  getsockname(accepted, reinterpret_cast<sockaddr*>(&address), &length);
  Print("its name",
        length == size && name.compare(0, name.size(), address.sun_path + 1, name.size()) == 0);
  Print("client", StatusOf(client));
  address.sun_path[1] = '?';
  Print("connect to nobody", connect(socket(AF_UNIX, SOCK_STREAM, 0), generic, size));

  const std::string file = "/" + name;
  const int shared = shm_open(file.c_str(), O_CREAT | O_RDWR, 0600);
  Print("shm_open", shared >= 0);
  Print("its file", access(("/dev/shm" + file).c_str(), R_OK));
  Print("flock", flock(shared, LOCK_EX));
  std::array<int, 2> ends;
  static_cast<void>(pipe(ends.data()));
  const pid_t locks = Child([&] {
    const int own = shm_open(file.c_str(), O_RDWR, 0600);
    if (flock(own, LOCK_EX | LOCK_NB) == 0 || errno != EWOULDBLOCK) return 1;
    if (write(ends[1], "x", 1) != 1) return 2;
    return flock(own, LOCK_EX) == 0 ? 0 : 3;
  });
  char byte = 0;
  Print("it is locked", read(ends[0], &byte, 1));
  flock(shared, LOCK_UN);
  Print("locked later", StatusOf(locks));
  Print("shm_unlink", shm_unlink(file.c_str()));
}

void Conditions() {
  std::mutex mutex;
  std::condition_variable condition;
  int turn = 0;
  std::thread other([&] {
    for (int i = 0; i < 100; ++i) {
      std::unique_lock lock(mutex);
      condition.wait(lock, [&] { return turn % 2 == 1; });
      ++turn;
      condition.notify_one();
    }
  });
  for (int i = 0; i < 100; ++i) {
    std::unique_lock lock(mutex);
    condition.wait(lock, [&] { return turn % 2 == 0; });
    ++turn;
    condition.notify_one();
  }
  other.join();
  Print("turns", turn);
  sem_t never;
  sem_init(&never, 0, 0);
  timespec until = {};
  clock_gettime(CLOCK_REALTIME, &until);
  Print("sem_timedwait", sem_timedwait(&never, &until));
}

void Cancellation() {
  pthread_t sleeper = {};
  sem_t begins;
  sem_init(&begins, 0, 0);
  const auto sleep_for_ever = [](void* given) -> void* {
    sem_post(static_cast<sem_t*>(given));
    for (;;) pause();
  };
  pthread_create(&sleeper, nullptr, sleep_for_ever, &begins);
  sem_wait(&begins);
  void* outcome = nullptr;
  Print("pthread_cancel", pthread_cancel(sleeper));
  Print("pthread_join", pthread_join(sleeper, &outcome));
  Print("it was cancelled", outcome == PTHREAD_CANCELED);
}

void SharedSemaphores() {
  void* const memory =
      mmap(nullptr, 4096, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
  auto* const semaphores = static_cast<sem_t*>(memory);
  sem_init(&semaphores[0], 1, 0);
  sem_init(&semaphores[1], 1, 0);
  const pid_t child = Child([&] {
    for (int i = 0; i < 100; ++i) {
      sem_wait(&semaphores[0]);
      sem_post(&semaphores[1]);
    }
    return 0;
  });
  for (int i = 0; i < 100; ++i) {
    sem_post(&semaphores[0]);
    sem_wait(&semaphores[1]);
  }
  Print("semaphores between processes", StatusOf(child));
}

// A world answers these by shortcuts from here on. Returns whether that has changed getppid.
bool CallOften() {
  const auto* const code = reinterpret_cast<const volatile unsigned char*>(&getppid);
  const unsigned char before = *code;
  long kept = 0;
  Handle(SIGUSR1, 0);
  for (int i = 0; i < 100; ++i) {
    std::array<int, 2> ends;
    char byte = 0;
    kept += pipe(ends.data()) + write(ends[1], "x", 1) - read(ends[0], &byte, 1);
    kept += poll(nullptr, 0, 0) + close(ends[0]) + close(ends[1]) + usleep(1);
    caught = 0;
    kept += kill(getpid(), SIGUSR1) + caught - SIGUSR1;
    // Linux changes only rax, rcx and r11.
    long number = i;
    double real = i;
    asm volatile("sub $128, %%rsp; call *%2; add $128, %%rsp"
                 : "+d"(number), "+x"(real)
                 : "b"(&getppid)
                 : "rax", "rcx", "r11", "memory");
    kept += number == i && real == i ? 1 : 0;
  }
  caught = 0;
  Print("frequent calls that kept all registers", kept);
  // In glibc's posix_fallocate, two instructions stand between the load of the call's number and
  // `syscall`. The shortcut must run them too.
  const int file = memfd_create("often", 0);
  for (int i = 0; i < 100; ++i) kept += posix_fallocate(file, i, 7) + lseek(file, 0, SEEK_END);
  Print("sizes after posix_fallocate", kept + close(file));
  return *code != before;
}

const Sections kSections = {{"Pipes", &Pipes, Needs::kWorld},
                            {"BrokenPipe", &BrokenPipe, Needs::kHost},
                            {"HandlerStacks", &HandlerStacks, Needs::kWorld},
                            {"OwnSignals", &OwnSignals, Needs::kHost},
                            {"AwaitedSignals", &AwaitedSignals, Needs::kIdleMachine},
                            {"SignalsOfChildren", &SignalsOfChildren, Needs::kWorld},
                            {"Alarms", &Alarms, Needs::kIdleMachine},
                            {"TimerDescriptors", &TimerDescriptors, Needs::kHost},
                            {"PosixTimers", &PosixTimers, Needs::kWorld},
                            {"SocketPair", &SocketPair, Needs::kIdleMachine},
                            {"SharedCounter", &SharedCounter, Needs::kWorld},
                            {"Names", &Names, Needs::kWorld},
                            {"Conditions", &Conditions, Needs::kHost},
                            {"Cancellation", &Cancellation, Needs::kIdleMachine},
                            {"SharedSemaphores", &SharedSemaphores, Needs::kWorld}};

}  // namespace

int main(int argc, char** /*argv*/) {
  if (argc == 1) kSections.Run();
  const bool has_shortcut = CallOften();
  if (argc > 1) return has_shortcut ? 0 : 1;
  kSections.Run();
  return 0;
}
