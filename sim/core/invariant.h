// Checks what must hold unless cmapsim itself has a defect.
//
//   CheckInvariant(until_ns >= now_ns, "virtual time went backwards");
//
// Unlike assert(3), the check is in every build, and does not abort: an abort in a process with the
// code under test would be reported as a crash of that code.
#pragma once

#include <unistd.h>

#include <cstdio>

namespace cmapsim {
inline namespace core {

// A process that runs the code under test sets this, because its exit status counts as that code's.
// The function reports the message as cmapsim's own error, and must end the process.
[[gnu::visibility("hidden")]] inline void (*g_on_internal_error)(const char* message) = nullptr;

// Without such a function, prints the message and exits with the status 2.
[[noreturn, gnu::cold, gnu::noinline]] inline void FailInternally(const char* defect) {
  // The buffer is not allocated, because malloc may be that of the code under test.
  char message[256];
  std::snprintf(
      message, sizeof message,
      "internal error: %s; please report this bug in cmapsim, and include the command line",
      defect);
  if (g_on_internal_error != nullptr) g_on_internal_error(message);
  std::fprintf(stderr, "cmapsim: %s\n", message);
  _exit(2);
}

inline void CheckInvariant(bool holds, const char* defect) {
  if (!holds) FailInternally(defect);
}

}  // namespace core
}  // namespace cmapsim
