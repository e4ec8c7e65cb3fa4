#include "sim/plan/client/process_state.h"

#include <fcntl.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/time.h>
#include <unistd.h>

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
  }

  mode_t mask;
  char directory[PATH_MAX];
  std::array<rlimit, kLimits.size()> limits = {};
};

}  // namespace

uint64_t DigestOfAction(int signal, const struct sigaction& action) {
  // The C library adds a flag of its own to each action that it sets.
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
  struct stat status = {};
  return DigestOfDescriptor(
      fd, (own_flags & FD_CLOEXEC) != 0,
      (flags & O_NONBLOCK) == 0 && fstat(fd, &status) == 0 && S_ISSOCK(status.st_mode));
}

uint64_t DigestOfSettings() {
  const Settings now;
  uint64_t digest = Digest(now.mask, DigestOfText(now.directory), getpriority(PRIO_PROCESS, 0),
                           DigestOfText(std::setlocale(LC_ALL, nullptr)));
  for (const rlimit& limit : now.limits) digest = Digest(digest, limit.rlim_cur, limit.rlim_max);
  for (char** at = environ; at != nullptr && *at != nullptr; ++at) digest += DigestOfText(*at);
  return digest;
}

void RestoreSettings() {
  if (fcntl(STDIN_FILENO, F_GETFD) < 0) open("/dev/null", O_RDONLY);
  static const Settings first;
  static const int flags[] = {fcntl(0, F_GETFL), fcntl(1, F_GETFL), fcntl(2, F_GETFL)};
  umask(first.mask);
  [[maybe_unused]] const int may_be_gone = chdir(first.directory);
  for (size_t i = 0; i < kLimits.size(); ++i) setrlimit(kLimits[i], &first.limits[i]);
  for (int fd = 0; fd <= STDERR_FILENO; ++fd) {
    fcntl(fd, F_SETFL, flags[fd]);
    fcntl(fd, F_SETFD, 0);
  }
}

OwnSignals::OwnSignals(uint64_t seed) : has_alarm(seed % 3 == 1) {
  if (seed % 3 == 1) {
    action.sa_handler = [](int signal) { raise(signal); };
    action.sa_flags = SA_RESETHAND | SA_NODEFER;
  } else if (seed % 3 == 2) {
    for (const int signal : {SIGPIPE, SIGRTMAX}) sigaddset(&blocked, signal);
  }
}

ProcessState ClientEnvironment::LookAtProcess() {
  constexpr int kDescriptors = 48;  // each costs a system call
  ProcessState state = {.settings = DigestOfSettings()};
  for (int signal = 1; signal <= SIGSYS; ++signal) {
    struct sigaction action = {};
    if (sigaction(signal, nullptr, &action) == 0) state.handlers += DigestOfAction(signal, action);
  }
  sigset_t blocked = {};
  pthread_sigmask(SIG_BLOCK, nullptr, &blocked);
  state.mask = FirstBitsOf(blocked);
  itimerval timer = {};
  state.alarm = getitimer(ITIMER_REAL, &timer) == 0 && timerisset(&timer.it_value);
  for (int fd = 0; fd < kDescriptors; ++fd) state.descriptors += DigestOfRealDescriptor(fd);
  return state;
}

}  // namespace client
}  // namespace cmapsim
