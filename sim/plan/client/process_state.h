// What a program would notice if a library changed it: the state of its process, as digests.
//
//   const ProcessState before = world.LookAtProcess();
//   ... a call of the library ...
//   world.LookAtProcess().handlers == before.handlers;
//
// Digests depend on addresses, so a trace only says which of them differ.
#pragma once

#include <csignal>
#include <cstdint>

namespace cmapsim {
inline namespace client {

struct ProcessState {
  uint64_t handlers = 0;     // of signals
  uint64_t mask = 0;         // of signals, for the running thread
  uint64_t alarm = 0;        // whether alarm(2) is pending
  uint64_t descriptors = 0;  // the sum of their digests
  uint64_t settings = 0;     // DigestOfSettings
  uint64_t random = 0;       // whether random(3) has been seeded
};

[[nodiscard]] uint64_t DigestOfAction(int signal, const struct sigaction& action);
// 0 for a descriptor like those that corosync's library keeps.
[[nodiscard]] uint64_t DigestOfDescriptor(int fd, bool closes_on_exec, bool is_blocking_socket);
// Of a standard stream, every flag counts.
[[nodiscard]] uint64_t DigestOfRealDescriptor(int fd);
// The umask, the working directory, resource limits, the priority, the environment and the locale.
[[nodiscard]] uint64_t DigestOfSettings();
// The first call notes the settings and the flags of the standard streams. Later calls restore
// them, so that a change shows in every run of a process.
void RestoreSettings();

// What the program has done with signals before its first call. It varies with the plan's seed,
// because a library that resets a handler or the mask changes nothing in a fresh process.
struct OwnSignals {
  explicit OwnSignals(uint64_t seed);

  static constexpr int kSignals[] = {SIGPIPE, SIGALRM};
  struct sigaction action = {};  // of kSignals; a handler ends the process as the signal would
  sigset_t blocked = {};
  bool has_alarm = false;
};

}  // namespace client
}  // namespace cmapsim
