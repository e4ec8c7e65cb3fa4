#include "sim/plan/client/process_state.h"

#include <fcntl.h>
#include <pthread.h>
#include <sched.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/time.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <climits>
#include <clocale>
#include <cstring>
#include <string_view>

#include "sim/plan/client/client_task.h"

namespace cmapsim {
inline namespace client {
namespace {

constexpr std::array kLimits = {RLIMIT_NOFILE, RLIMIT_CORE, RLIMIT_STACK, RLIMIT_MEMLOCK};
constexpr std::array kCommonSignals = {SIGHUP,  SIGINT,  SIGQUIT, SIGUSR1, SIGUSR2,
                                       SIGPIPE, SIGALRM, SIGTERM, SIGCHLD};

template <typename... Numbers>
uint64_t Digest(Numbers... numbers) {
  const uint64_t all[] = {static_cast<uint64_t>(numbers)...};
  return std::hash<std::string_view>()({reinterpret_cast<const char*>(all), sizeof all});
}

uint64_t DigestOfText(const char* text) { return std::hash<std::string_view>()(text); }

uint64_t FirstBitsOf(const sigset_t& set) { return set.__val[0]; }

// The settings that a process can restore.
struct Settings {
  Settings() : mask(umask(0)) {
    umask(mask);
    if (getcwd(directory, sizeof directory) == nullptr) directory[0] = '\0';
    for (size_t i = 0; i < kLimits.size(); ++i) getrlimit(kLimits[i], &limits[i]);
    prctl(PR_GET_NAME, name);
    pthread_setcancelstate(PTHREAD_CANCEL_DISABLE, &cancellation);
    pthread_setcancelstate(cancellation, nullptr);
  }

  mode_t mask;
  char directory[PATH_MAX];
  std::array<rlimit, kLimits.size()> limits = {};
  char name[kMaxProcessName + 1] = {};
  int cancellation = 0;
  int priority = getpriority(PRIO_PROCESS, 0);
  int policy = sched_getscheduler(0);
};

uint64_t DigestOfRealAction(int signal) {
  struct sigaction action = {};
  return sigaction(signal, nullptr, &action) == 0 ? DigestOfAction(signal, action) : 0;
}

uint64_t RealMask() {
  sigset_t blocked = {};
  pthread_sigmask(SIG_BLOCK, nullptr, &blocked);
  return FirstBitsOf(blocked);
}

// The ends of a socketpair(2) have no names.
bool HasNamedPeer(int fd) {
  sockaddr_storage peer = {};
  socklen_t size = sizeof peer;
  return getpeername(fd, reinterpret_cast<sockaddr*>(&peer), &size) == 0 &&
         size > sizeof peer.ss_family;
}

bool UsesSignal(const Plan& plan, int signal) {
  const auto injects = [signal](const Fault& fault) {
    return fault.kind == FaultKind::kHostSignal && fault.number == signal;
  };
  return std::ranges::any_of(plan.faults, injects) ||
         std::ranges::count(StepsById(plan), signal, &Step::signal) > 0;
}

}  // namespace

uint64_t DigestOfAction(int signal, const struct sigaction& action) {
  // Hash only these flags, because the C library adds SA_RESTORER to each action that it sets.
  constexpr int kFlags = SA_SIGINFO | SA_RESTART | SA_NODEFER | SA_RESETHAND | SA_ONSTACK;
  if (action.sa_handler == SIG_DFL) return 0;
  if (action.sa_handler == SIG_IGN) return Digest(signal);
  return Digest(signal, reinterpret_cast<uintptr_t>(action.sa_handler), action.sa_flags & kFlags,
                FirstBitsOf(action.sa_mask));
}

uint64_t DigestOfDescriptor(int fd, bool closes_on_exec, bool is_blocking_socket) {
  return closes_on_exec && !is_blocking_socket ? 0 : Digest(fd, closes_on_exec, is_blocking_socket);
}

uint64_t DigestOfRealDescriptor(int fd) {
  const int own_flags = fcntl(fd, F_GETFD);
  if (own_flags < 0) return 0;
  const int flags = fcntl(fd, F_GETFL);
  if (fd <= STDERR_FILENO) return Digest(fd, own_flags, flags);
  return DigestOfDescriptor(fd, (own_flags & FD_CLOEXEC) != 0,
                            (flags & O_NONBLOCK) == 0 && HasNamedPeer(fd));
}

uint64_t DigestOfSettings() {
  const Settings now;
  uint64_t digest =
      Digest(now.mask, DigestOfText(now.directory), DigestOfText(now.name), now.cancellation,
             now.priority, now.policy, DigestOfText(std::setlocale(LC_ALL, nullptr)));
  for (const rlimit& limit : now.limits) digest = Digest(digest, limit.rlim_cur, limit.rlim_max);
  for (char** at = environ; at != nullptr && *at != nullptr; ++at) digest += DigestOfText(*at);
  return digest;
}

uint64_t DigestOfCommonSignals() {
  uint64_t digest = RealMask();
  for (const int signal : kCommonSignals) digest += DigestOfRealAction(signal);
  return digest;
}

void RestoreSettings() {
  if (fcntl(STDIN_FILENO, F_GETFD) < 0) open("/dev/null", O_RDONLY);
  static const Settings first;
  static const int flags[] = {fcntl(0, F_GETFL), fcntl(1, F_GETFL), fcntl(2, F_GETFL)};
  umask(S_IWGRP | S_IWOTH | S_IXOTH);
  [[maybe_unused]] const int may_be_gone = chdir(first.directory);
  for (size_t i = 0; i < kLimits.size(); ++i) {
    rlimit limit = first.limits[i];
    if (limit.rlim_cur == limit.rlim_max && limit.rlim_cur > 0) --limit.rlim_cur;
    setrlimit(kLimits[i], &limit);
  }
  prctl(PR_SET_NAME, first.name);
  pthread_setcancelstate(first.cancellation, nullptr);
  // Restoring the priority and the policy may fail, because only root can undo some changes.
  setpriority(PRIO_PROCESS, 0, first.priority);
  const sched_param no_priority = {};
  sched_setscheduler(0, first.policy, &no_priority);
  for (int fd = 0; fd <= STDERR_FILENO; ++fd) {
    fcntl(fd, F_SETFL, flags[fd]);
    fcntl(fd, F_SETFD, 0);
  }
}

OwnSignals::OwnSignals(const Plan& plan) {
  const bool handles = plan.seed % 3 == 1;
  const bool blocks = plan.seed % 3 == 2;
  has_alarm = handles;
  action.sa_handler = [](int signal) { raise(signal); };
  action.sa_flags = SA_RESETHAND | SA_NODEFER;
  for (const int signal : kCommonSignals) {
    if (UsesSignal(plan, signal)) continue;
    if (handles) handled.push_back(signal);
    // The handler of SIGCHLD must not interrupt a call when a child ends.
    if (blocks || (handles && signal == SIGCHLD)) sigaddset(&blocked, signal);
  }
}

ProcessState ClientEnvironment::CaptureProcessState() {
  constexpr int kDescriptors = 48;  // check no more, because each one costs system calls
  ProcessState state = {.mask = RealMask(), .settings = DigestOfSettings()};
  for (int signal = 1; signal <= SIGSYS; ++signal) state.handlers += DigestOfRealAction(signal);
  itimerval timer = {};
  state.alarm = getitimer(ITIMER_REAL, &timer) == 0 && timerisset(&timer.it_value);
  for (int fd = 0; fd < kDescriptors; ++fd) state.descriptors += DigestOfRealDescriptor(fd);
  return state;
}

}  // namespace client
}  // namespace cmapsim
