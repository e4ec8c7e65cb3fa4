// What a program would notice if a library changed it: the state of its process, as digests.
//
//   const ProcessState before = world.CaptureProcessState();
//   ... a call of the library ...
//   world.CaptureProcessState().handlers == before.handlers;
//
// Digests depend on addresses, so a trace only says which of them differ.
#pragma once

#include <csignal>
#include <cstdint>
#include <string_view>
#include <vector>

#include "sim/plan/plan.h"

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

struct MemoryInUse {
  std::string_view unit;  // "bytes", or "blocks" in a world, which counts only those
  int64_t amount = 0;
};

[[nodiscard]] uint64_t DigestOfAction(int signal, const struct sigaction& action);
// Returns 0 for a descriptor like those that corosync's library keeps. `is_blocking_socket` is only
// for a connection to the service, because no program sees a library's private pair of sockets.
[[nodiscard]] uint64_t DigestOfDescriptor(int fd, bool closes_on_exec, bool is_blocking_socket);
// For a standard stream, the digest covers every flag.
[[nodiscard]] uint64_t DigestOfRealDescriptor(int fd);
// Covers the umask, the working directory, resource limits, the environment and the locale, and the
// running thread's name, priority, scheduling policy and state of cancellation.
[[nodiscard]] uint64_t DigestOfSettings();
// Covers Linux's handlers and mask of the signals that programs commonly handle.
[[nodiscard]] uint64_t DigestOfCommonSignals();
// The first call notes the settings and the flags of the standard streams. Each call restores them,
// so that a change shows in every run of a process. The umask and the soft limits become unusual
// ones, so that a library is also detected if it sets the usual ones.
void RestoreSettings();

// What the program has done with signals before its first call. It varies with the plan's seed,
// because a library that resets a handler or the mask changes nothing in a fresh process. Signals
// that the plan itself uses are left alone.
struct OwnSignals {
  explicit OwnSignals(const Plan& plan);

  std::vector<int> handled;
  struct sigaction action = {};  // for `handled`; it ends the process as the signal would
  sigset_t blocked = {};
  bool has_alarm = false;
};

}  // namespace client
}  // namespace cmapsim
