// Finds out whether the real processes that a program has started only wait, for something that
// none of them can cause.
//
//   if (LookAtStartedProcesses(input, 0) == StartedProcesses::kWork) ...
//
// They do if each of their threads sleeps in a call without a timeout. /proc shows this.
#pragma once

#include <sys/stat.h>
#include <sys/types.h>

#include <cstdint>

namespace cmapsim::inline program {

enum class StartedProcesses : uint8_t {
  kNone,
  kWait,  // no timer runs for them, and they use no processor
  kWork,  // or this is unknown
};

// Looks at the program's descendants, and at processes that these left behind and that now belong
// to the program's parent. kNone if there is only `server`, which serves them. A process that reads
// from a terminal, or from `input` if that is not null, waits for a person.
[[nodiscard]] StartedProcesses LookAtStartedProcesses(const struct stat* input, pid_t server);

// Whether `pid` is one of these processes.
[[nodiscard]] bool StartedHere(pid_t pid);

}  // namespace cmapsim::program
