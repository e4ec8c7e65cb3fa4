// Copies the reports of sanitizers to the notes (sim/runtime/sanitizers/reports.h reads them).
//
// A sanitizer writes by a system call instruction in its own runtime, and a program writes through
// the C library. So the caller's address distinguishes a report from a log line with the same
// words. This works for any descriptor, any sanitizer options, and programs that preload nothing.
#pragma once

#include "sim/world/kernel/calls/calls.h"

namespace cmapsim {
inline namespace kernel {

// Call this after each write(2), with its result. A report counts even if it could not be written.
void NoteSanitizerOutput(const Call& call, long result);

}  // namespace kernel
}  // namespace cmapsim
