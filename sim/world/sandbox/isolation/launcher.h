// The launcher is the process in a sandbox (sim/world/sandbox/keeper.h) that starts the command's
// programs. It allows or refuses their filtered system calls (supervisor.h), and adopts their
// orphans. When a program has ended, it kills all that is left of it.
//
//   LaunchPrograms(control, {.call_filter = *filter, .filter_needed = true});
//
// Command and launcher talk over a SOCK_SEQPACKET socket. When the command ends, the socket closes.
// The launcher does one run after another.
#pragma once

#include <sys/types.h>

#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "sim/world/sandbox/isolation/call_filter.h"

namespace cmapsim {
inline namespace sandbox {

struct LauncherOptions {
  CallFilter call_filter;  // empty: programs are not watched
  // If the filter cannot be installed, no program is started.
  bool filter_needed = true;
  // The launcher is in a namespace of processes of its own, where only process 1 is beside it.
  bool own_processes = false;
  // See IsolationOptions.
  std::function<void(const std::function<void(const std::string& problem)>& ready)> companion = {};
  bool companion_first = false;
};

// A request from the command. kStart brings descriptors: first a file with the words, each with a
// NUL at its end, then `count` descriptors for the program.
struct LauncherRequest {
  static constexpr size_t kMaxDescriptors = 16;
  enum Kind : uint32_t { kStart, kKill };
  Kind kind;
  uint32_t arguments;  // words: the path, arguments (the first is argv[0]), and the environment
  uint32_t variables;
  uint32_t count;
  int numbers[kMaxDescriptors];  // the numbers of these descriptors in the program
};

// A reply from the launcher. A text follows.
struct LauncherReply {
  enum Kind : uint32_t {
    kReady,    // programs can be started
    kFailed,   // the text says what failed; the launcher ends
    kStarted,  // `error`: errno with which the filter was refused, else 0
    kEnded,    // `value`: as from wait; `error`: errno with which it could not be executed, else 0
  };
  Kind kind;
  int value;
  int error;
  uint64_t refused;
};

// Sends the reply kFailed on the socket `control`, and ends this process.
[[noreturn]] void FailLauncher(int control, const std::string& why);

// The launcher's main loop: carries out the requests that arrive on the socket `control`.
[[noreturn]] void LaunchPrograms(int control, const LauncherOptions& options);

}  // namespace sandbox
}  // namespace cmapsim
