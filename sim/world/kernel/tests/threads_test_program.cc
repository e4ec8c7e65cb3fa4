// Prints what Linux answers to threads that wait for locks, signals and closed descriptors.
// run_processes_test runs it with and without a world: both must print the same.
#include <linux/futex.h>
#include <netinet/in.h>
#include <poll.h>
#include <pthread.h>
#include <semaphore.h>
#include <signal.h>
#include <sys/epoll.h>
#include <sys/eventfd.h>
#include <sys/mman.h>
#include <sys/select.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/timerfd.h>
#include <sys/uio.h>

#include <algorithm>
#include <array>
#include <atomic>
#include <chrono>
#include <csetjmp>
#include <cstdint>
#include <cstdlib>
#include <ctime>
#include <fstream>
#include <functional>
#include <string>
#include <thread>

#include "sim/world/kernel/tests/printing.h"
#include "sim/world/kernel/tests/sections.h"

namespace {

using Ends = std::array<int, 2>;

Ends NewPipe() {
  Ends ends = {};
  if (pipe(ends.data()) != 0) std::abort();
  return ends;
}

// Returns when the thread sleeps or has ended. Virtual time passes only if all threads wait.
void AwaitSleepOf(const std::atomic<pid_t>& thread) {
  for (std::string state = "R"; thread == 0 || state == "R" || state == "D";) {
    usleep(2000);
    if (g_is_on_virtual_host) return;
    std::ifstream stat("/proc/self/task/" + std::to_string(thread) + "/stat");
    if (!(stat >> state >> state >> state)) state = "gone";
  }
}

// A thread that is blocked in a call once the constructor has returned.
class Waiter {
 public:
  explicit Waiter(const std::function<long()>& call)
      : thread_([this, call] {
          id_ = gettid();
          result_ = call();
          error_ = errno;
          has_returned_ = true;
        }) {
    AwaitSleepOf(id_);
  }
  void PrintIfWaiting(const char* after) const {
    AwaitSleepOf(id_);
    Print(after, has_returned_ ? 0 : 1);
  }
  void PrintResult(const char* what) {
    thread_.join();
    errno = error_;
    Print(what, result_);
  }
  pthread_t handle() { return thread_.native_handle(); }

 private:
  std::atomic<pid_t> id_ = 0;
  std::atomic<bool> has_returned_ = false;
  long result_ = 0;
  int error_ = 0;
  std::thread thread_;
};

// The events of the descriptor, or the result of poll if there are none.
long PollOne(int fd, int timeout_ms = -1) {
  pollfd one = {fd, POLLIN, 0};
  const int ready = poll(&one, 1, timeout_ms);
  return ready == 1 ? one.revents : ready;
}

void HandleUserSignal(int flags) {
  struct sigaction action = {};
  action.sa_handler = [](int /*signal*/) {};
  action.sa_flags = flags;
  sigaction(SIGUSR1, &action, nullptr);
}

timespec InAnHour() { return {time(nullptr) + 3600, 0}; }

void CloseDuringPoll() {
  Ends ends = NewPipe();
  Waiter written([&] { return PollOne(ends[0]); });
  close(ends[0]);
  written.PrintIfWaiting("poll waits after close");
  Print("the pipe still has a reader", write(ends[1], "x", 1));
  written.PrintResult("woken by the closed file");
  Print("now it has none", PollOne(ends[1], 0));
  close(ends[1]);

  ends = NewPipe();
  Waiter hung_up([&] { return PollOne(ends[0]); });
  close(ends[0]);
  close(ends[1]);
  hung_up.PrintResult("woken by closing the other end");

  const int counter = eventfd(0, 0);
  ends = NewPipe();
  Waiter reused([&] {
    std::array<pollfd, 2> both = {{{counter, POLLIN, 0}, {ends[0], POLLIN, 0}}};
    return poll(both.data(), both.size(), -1);
  });
  close(counter);
  Print("the number is reused", eventfd(1, 0) == counter);
  reused.PrintIfWaiting("the new file does not wake poll");
  Print("write", write(ends[1], "x", 1));
  reused.PrintResult("but it counts afterwards");

  HandleUserSignal(0);
  Waiter interrupted([&] { return PollOne(ends[1]); });
  close(ends[1]);
  pthread_kill(interrupted.handle(), SIGUSR1);
  interrupted.PrintResult("woken by a signal");
}

void CloseBeforeTimeout() {
  const int counter = eventfd(0, 0);
  Waiter timed([&] {
    const auto begin = std::chrono::steady_clock::now();
    PollOne(counter, 50);
    return std::chrono::steady_clock::now() - begin >= std::chrono::milliseconds(50);
  });
  close(counter);
  timed.PrintResult("poll waits for its timeout");
}

void CloseDuringOtherWaits() {
  const int counter = eventfd(0, 0);
  Ends ends = NewPipe();
  Waiter selects([&] {
    fd_set reads = {};
    FD_SET(ends[0], &reads);
    FD_SET(counter, &reads);
    // Only newer versions of Linux count the closed descriptor too.
    return select(std::max(ends[0], counter) + 1, &reads, nullptr, nullptr, nullptr) > 0;
  });
  close(ends[0]);
  selects.PrintIfWaiting("select waits after close");
  eventfd_write(counter, 1);
  selects.PrintResult("select");
  eventfd_t count = 0;
  eventfd_read(counter, &count);
  close(ends[1]);

  ends = NewPipe();
  char byte = 0;
  Waiter reads([&] { return read(ends[0], &byte, 1); });
  close(ends[0]);
  reads.PrintIfWaiting("read waits after close");
  Print("write", write(ends[1], "x", 1));
  reads.PrintResult("read");
  close(ends[1]);

  const int epoll = epoll_create1(0);
  epoll_event event = {EPOLLIN, {}};
  epoll_ctl(epoll, EPOLL_CTL_ADD, counter, &event);
  Waiter epolls([&] { return epoll_wait(epoll, &event, 1, -1); });
  close(epoll);
  epolls.PrintIfWaiting("epoll_wait waits after close");
  eventfd_write(counter, 1);
  epolls.PrintResult("epoll_wait");
}

void ReplaceDuringWaits() {
  Ends ends = {};
  socketpair(AF_UNIX, SOCK_STREAM, 0, ends.data());
  char byte = 0;
  Waiter receives([&] { return recv(ends[0], &byte, 1, 0); });
  dup2(eventfd(1, 0), ends[0]);
  receives.PrintIfWaiting("recv waits after dup2");
  Print("send", send(ends[1], "x", 1, 0));
  receives.PrintResult("recv");
  Print("the end of the socket", recv(ends[1], &byte, 1, 0));

  const int timer = timerfd_create(CLOCK_MONOTONIC, 0);
  const int copy = dup(timer);
  Waiter polls([&] { return PollOne(copy); });
  syscall(SYS_close_range, copy, copy, 0);
  polls.PrintIfWaiting("poll waits after close_range");
  const itimerspec soon = {{}, {0, 1'000'000}};
  timerfd_settime(timer, 0, &soon, nullptr);
  close(timer);
  polls.PrintResult("a closed timer expires");
}

void CloseDuringAccept() {
  const int listener = socket(AF_INET, SOCK_STREAM, 0);
  sockaddr_in address = {AF_INET, 0, {htonl(INADDR_LOOPBACK)}, {}};
  auto* const generic = reinterpret_cast<sockaddr*>(&address);
  socklen_t size = sizeof address;
  Print("listen", bind(listener, generic, size) + listen(listener, 1) +
                      getsockname(listener, generic, &size));
  const int first = socket(AF_INET, SOCK_STREAM, 0);
  const int second = socket(AF_INET, SOCK_STREAM, 0);
  Waiter accepts([&] { return accept(listener, nullptr, nullptr) >= 0; });
  close(listener);
  accepts.PrintIfWaiting("accept waits after close");
  Print("connect", connect(first, generic, size));
  accepts.PrintResult("accept");
  Print("connect again", connect(second, generic, size));
}

void MutexTypes() {
  for (const int type : {PTHREAD_MUTEX_RECURSIVE, PTHREAD_MUTEX_ERRORCHECK}) {
    pthread_mutexattr_t attributes;
    pthread_mutex_t mutex;
    pthread_mutexattr_init(&attributes);
    pthread_mutexattr_settype(&attributes, type);
    pthread_mutex_init(&mutex, &attributes);
    for (int i = 0; i < 2; ++i) Print("lock", pthread_mutex_lock(&mutex));
    Waiter([&] { return pthread_mutex_trylock(&mutex); }).PrintResult("another thread's trylock");
    Waiter([&] { return pthread_mutex_unlock(&mutex); }).PrintResult("another thread's unlock");
    for (int i = 0; i < 3; ++i) Print("unlock", pthread_mutex_unlock(&mutex));
  }
}

void ClockOfCondition() {
  pthread_condattr_t attributes;
  pthread_cond_t condition;
  pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
  pthread_condattr_init(&attributes);
  pthread_condattr_setclock(&attributes, CLOCK_MONOTONIC);
  pthread_cond_init(&condition, &attributes);
  timespec until = {};
  clock_gettime(CLOCK_MONOTONIC, &until);
  until.tv_sec += 3600;
  Waiter waits([&] {
    pthread_mutex_lock(&mutex);
    return pthread_cond_timedwait(&condition, &mutex, &until) + pthread_mutex_unlock(&mutex);
  });
  Print("destroy the mutex of a wait", pthread_mutex_destroy(&mutex));
  pthread_cond_signal(&condition);
  Print("destroy after a signal", pthread_cond_destroy(&condition));
  waits.PrintResult("signalled before the monotonic deadline");
}

void RobustMutex() {
  pthread_mutexattr_t attributes;
  pthread_mutex_t mutex;
  pthread_mutexattr_init(&attributes);
  pthread_mutexattr_setrobust(&attributes, PTHREAD_MUTEX_ROBUST);
  pthread_mutex_init(&mutex, &attributes);
  Waiter([&] { return pthread_mutex_trylock(&mutex); }).PrintResult("the owner ends");
  Print("lock", pthread_mutex_lock(&mutex));
  Print("recover", pthread_mutex_consistent(&mutex) + pthread_mutex_unlock(&mutex));
}

void ReadBesideWriter(pthread_rwlock_t lock) {
  pthread_rwlock_rdlock(&lock);
  Waiter writer([&] { return pthread_rwlock_wrlock(&lock) + pthread_rwlock_unlock(&lock); });
  const int error = pthread_rwlock_tryrdlock(&lock);
  Print("read while a writer waits", error);
  if (error == 0) pthread_rwlock_unlock(&lock);
  pthread_rwlock_unlock(&lock);
  writer.PrintResult("the writer");
}
void PreferReaders() { ReadBesideWriter(PTHREAD_RWLOCK_INITIALIZER); }
void PreferWriters() { ReadBesideWriter(PTHREAD_RWLOCK_WRITER_NONRECURSIVE_INITIALIZER_NP); }

void ReadBehindTimedWriter() {
  pthread_rwlock_t lock = PTHREAD_RWLOCK_WRITER_NONRECURSIVE_INITIALIZER_NP;
  pthread_rwlock_rdlock(&lock);
  timespec until = {};
  clock_gettime(CLOCK_REALTIME, &until);
  until = {until.tv_sec + (until.tv_nsec >= 900'000'000 ? 1 : 0),
           (until.tv_nsec + 100'000'000) % 1'000'000'000};
  Waiter writer([&] { return pthread_rwlock_timedwrlock(&lock, &until); });
  Print("read when the writer gives up", pthread_rwlock_rdlock(&lock));
  writer.PrintResult("the timed writer");
}

void HandOverToWriter() {
  pthread_rwlock_t lock = PTHREAD_RWLOCK_INITIALIZER;
  bool has_written = false;
  pthread_rwlock_rdlock(&lock);
  Waiter writer([&] {
    has_written = pthread_rwlock_wrlock(&lock) == 0;
    return pthread_rwlock_unlock(&lock);
  });
  pthread_rwlock_unlock(&lock);
  pthread_rwlock_rdlock(&lock);
  Print("the waiting writer was first", has_written);
  pthread_rwlock_unlock(&lock);
  writer.PrintResult("the writer");
}

void MaskWithoutWait() {
  HandleUserSignal(0);
  sigset_t one = {};
  sigset_t none = {};
  sigaddset(&one, SIGUSR1);
  sigprocmask(SIG_BLOCK, &one, nullptr);
  raise(SIGUSR1);
  epoll_event event = {};
  Print("epoll_pwait", epoll_pwait(epoll_create1(0), &event, 1, 0, &none));
  const timespec at_once = {};
  Print("ppoll", ppoll(nullptr, 0, &at_once, &none));
  sigprocmask(SIG_UNBLOCK, &one, nullptr);
}

bool IsBlockedNow(int signal) {
  sigset_t now = {};
  sigprocmask(SIG_BLOCK, nullptr, &now);
  return sigismember(&now, signal) == 1;
}

// Makes a system call below a frame that is larger than the kernel's own stack.
void HandleWithLargeFrame(int signal) {
  std::array<volatile char, 3 << 20> frame;
  for (size_t i = 0; i < frame.size(); i += 64) frame[i] = 1;
  Print("the handler of", signal);
  Print("it has the mask of the wait", IsBlockedNow(SIGHUP) && !IsBlockedNow(SIGTERM));
}

void HandlersAfterMaskedWaits() {
  static sigjmp_buf back;
  sigset_t usual = {};
  sigset_t of_wait = {};
  sigset_t before = {};
  for (const int number : {SIGUSR1, SIGUSR2, SIGTERM}) sigaddset(&usual, number);
  sigaddset(&of_wait, SIGHUP);
  sigprocmask(SIG_SETMASK, &usual, &before);
  signal(SIGUSR1, &HandleWithLargeFrame);
  signal(SIGUSR2, &HandleWithLargeFrame);
  const timespec at_once = {};
  const std::function<int()> waits[] = {
      [&] { return sigsuspend(&of_wait); }, [&] { return ppoll(nullptr, 0, nullptr, &of_wait); },
      [&] { return pselect(0, nullptr, nullptr, nullptr, &at_once, &of_wait); }};
  for (const auto& wait : waits) {
    for (const bool has_two : {false, true}) {
      raise(SIGUSR1);
      if (has_two) raise(SIGUSR2);
      Print("the wait", wait());
      Print("the mask is restored", IsBlockedNow(SIGTERM) && !IsBlockedNow(SIGHUP));
    }
  }
  signal(SIGUSR1, [](int /*signal*/) { siglongjmp(back, 1); });
  static int jumps = 0;
  sigsetjmp(back, 1);
  if (++jumps < 500 && raise(SIGUSR1) == 0) sigsuspend(&of_wait);
  Print("jumps out of sigsuspend", jumps);
  sigprocmask(SIG_SETMASK, &before, nullptr);
}

void TwoSignals() {
  static volatile sig_atomic_t order = 0;
  sigset_t both = {};
  for (const int number : {SIGUSR1, SIGUSR2}) {
    signal(number, [](int caught) { order = order * 100 + caught; });
    sigaddset(&both, number);
    sigprocmask(SIG_BLOCK, &both, nullptr);
    raise(number);
  }
  sigprocmask(SIG_UNBLOCK, &both, nullptr);
  Print("the order of two handlers", order);
}

void InvalidArguments() {
  const Ends ends = NewPipe();
  const volatile int too_many = -1;
  const iovec nothing = {};
  char* volatile nowhere = nullptr;
  Print("writev", writev(ends[1], &nothing, too_many));
  Print("write", write(ends[1], nowhere + 8, 1));
  sem_t full;
  sem_init(&full, 0, INT32_MAX);
  Print("sem_post", sem_post(&full));
}

void RestartOfTimedWaits() {
  HandleUserSignal(SA_RESTART);
  sem_t semaphore;
  sem_init(&semaphore, 0, 0);
  const timespec until = InAnHour();
  Waiter timed([&] { return sem_timedwait(&semaphore, &until); });
  pthread_kill(timed.handle(), SIGUSR1);
  timed.PrintResult("sem_timedwait with SA_RESTART");
  HandleUserSignal(0);
  const uint32_t word = 0;
  Waiter at_futex([&] { return syscall(SYS_futex, &word, FUTEX_WAIT_PRIVATE, 0, nullptr); });
  pthread_kill(at_futex.handle(), SIGUSR1);
  at_futex.PrintResult("futex without SA_RESTART");
}

void CompleteSleep() {
  timespec duration = {0, 1000};
  Print("nanosleep", nanosleep(&duration, &duration));
  Print("the remainder is not written", duration.tv_nsec);
}

void HandlerOfFault() {
  static sigjmp_buf back;
  const auto before = signal(SIGSEGV, [](int /*signal*/) { siglongjmp(back, 1); });
  void* const page = mmap(nullptr, 4096, PROT_NONE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
  if (sigsetjmp(back, 1) == 0) *static_cast<volatile char*>(page) = 1;
  Print("the handler has run", signal(SIGSEGV, before) != SIG_ERR);
}

void SignalInformation() {
  static int code = 0;
  struct sigaction action = {};
  action.sa_sigaction = [](int, siginfo_t* information, void*) { code = information->si_code; };
  action.sa_flags = SA_SIGINFO;
  sigaction(SIGUSR2, &action, nullptr);
  raise(SIGUSR2);
  Print("sent by raise", code == SI_TKILL);
}

void DestructorOfKey() {
  static std::atomic<bool> is_destroyed = false;
  pthread_key_t key = 0;
  pthread_key_create(&key, [](void* /*value*/) { is_destroyed = true; });
  std::thread([&] { pthread_setspecific(key, &key); }).join();
  Print("a key's destructor runs before the join", is_destroyed);
}

void SmallDefaultStack() {
  pthread_attr_t before;
  pthread_attr_t small;
  pthread_getattr_default_np(&before);
  pthread_attr_init(&small);
  pthread_attr_setstacksize(&small, 256 << 10);
  Print("pthread_setattr_default_np", pthread_setattr_default_np(&small));
  std::thread([] {}).join();
  pthread_setattr_default_np(&before);
}

const Sections kSections = {{"CloseDuringPoll", &CloseDuringPoll, Needs::kHost},
                            {"CloseBeforeTimeout", &CloseBeforeTimeout, Needs::kHost},
                            {"CloseDuringOtherWaits", &CloseDuringOtherWaits, Needs::kHost},
                            {"ReplaceDuringWaits", &ReplaceDuringWaits, Needs::kIdleMachine},
                            {"CloseDuringAccept", &CloseDuringAccept, Needs::kWorld},
                            {"MutexTypes", &MutexTypes, Needs::kHost},
                            {"ClockOfCondition", &ClockOfCondition, Needs::kHost},
                            {"RobustMutex", &RobustMutex, Needs::kWorld},
                            {"PreferReaders", &PreferReaders, Needs::kHost},
                            {"PreferWriters", &PreferWriters, Needs::kIdleMachine},
                            {"ReadBehindTimedWriter", &ReadBehindTimedWriter, Needs::kIdleMachine},
                            {"HandOverToWriter", &HandOverToWriter, Needs::kCase},
                            {"MaskWithoutWait", &MaskWithoutWait, Needs::kHost},
                            {"HandlersAfterMaskedWaits", &HandlersAfterMaskedWaits, Needs::kWorld},
                            {"TwoSignals", &TwoSignals, Needs::kWorld},
                            {"InvalidArguments", &InvalidArguments, Needs::kHost},
                            {"RestartOfTimedWaits", &RestartOfTimedWaits, Needs::kCase},
                            {"CompleteSleep", &CompleteSleep, Needs::kHost},
                            {"HandlerOfFault", &HandlerOfFault, Needs::kWorld},
                            {"SignalInformation", &SignalInformation, Needs::kWorld},
                            {"DestructorOfKey", &DestructorOfKey, Needs::kHost},
                            {"SmallDefaultStack", &SmallDefaultStack, Needs::kWorld}};

}  // namespace

int main() {
  kSections.Run();
  return 0;
}
